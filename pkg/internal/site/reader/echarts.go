package reader

import (
	"context"
	"path/filepath"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/viewer/frontend"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

func isECharts(o *notebook.Output) bool { return o.Data[live.EChartsMIME] != nil }

func (l *lesson) hasECharts() bool {
	return slices.ContainsFunc(l.notebook.Cells, func(c *notebook.Cell) bool { return slices.ContainsFunc(c.Outputs, isECharts) })
}

// ECharts returns the files of the ECharts library that the pages need, by name.
func ECharts(ctx context.Context, h setup.Home) (map[string][]byte, error) {
	files, err := h.PinnedFiles(ctx, "pkg/lab/jupyter/echarts.json")
	if err != nil {
		return nil, err
	}
	return map[string][]byte{"echarts.min.js": files["echarts.min.js"], "v5.js": files["v5.js"]}, nil
}

// writeECharts copies the ECharts library beside the lessons, if one of them needs it.
func (w *writer) writeECharts() error {
	if w.ECharts == nil || !slices.ContainsFunc(w.lessons, (*lesson).hasECharts) {
		return nil
	}
	files := frontend.Files(w.ECharts)
	address := "scripts/" + files.Version() + "/"
	for _, l := range w.lessons {
		l.echarts = address
	}
	return files.Write(filepath.Join(w.dir, folder, filepath.FromSlash(address)))
}
