package setup

import (
	"context"
	"os"
	"path"
	"path/filepath"

	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
)

// These files, below the root, pin the ECharts library, and its world map and extensions.
// The first also pins MathJax for exports, so that set-up runs npm only once.
const (
	echartsPins       = "pkg/lab/jupyter/echarts.json"
	echartsExtrasPins = "pkg/lab/jupyter/echarts.extras.json"
)

// echartsStep adds ECharts to our JupyterLab extension. It must follow the step
// that installs the extension, because that one replaces the folder.
func (h Home) echartsStep() step {
	s := h.echartsFilesStep(echartsPins)
	s.name, s.says, s.missing = "echarts", "ECharts and MathJax", "go-echarts charts cannot be shown, and exports show formulas as text"
	return s
}

// echartsExtrasStep does ahead what a chart otherwise asks for through [Home.InstallEChartsExtras].
func (h Home) echartsExtrasStep() step {
	s := h.echartsFilesStep(echartsExtrasPins)
	s.name, s.says, s.missing = "echarts-extras", "ECharts' map and extensions", "the first chart that needs them downloads them"
	return s
}

func (h Home) echartsFilesStep(pins string) step {
	return step{
		key: func() (string, error) {
			list, _ := os.ReadFile(filepath.Join(h.Root, pins)) // installECharts reports a missing file
			return fingerprint("2", string(list)), nil
		},
		check: func(context.Context) error {
			files, err := h.pinned(pins)
			for _, f := range files {
				if _, err := os.Stat(filepath.Join(h.echartsDir(), path.Base(f.Path))); err != nil {
					return err
				}
			}
			return err
		},
		do:       func(ctx context.Context) error { return h.installECharts(ctx, pins) },
		optional: true, background: true,
	}
}

// InstallEChartsExtras adds ECharts' world map and extensions to our JupyterLab extension.
func (h Home) InstallEChartsExtras(ctx context.Context) error {
	return h.installECharts(ctx, echartsExtrasPins)
}

func (h Home) echartsDir() string { return filepath.Join(h.extensionDir(), "static", "echarts") }

func (h Home) installECharts(ctx context.Context, pins string) error {
	files, err := h.PinnedFiles(ctx, pins)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(h.echartsDir(), 0o755); err != nil {
		return h.writable(err)
	}
	for name, content := range files {
		if err := atomicfile.Write(filepath.Join(h.echartsDir(), name), content, 0o644); err != nil {
			return h.writable(err)
		}
	}
	return nil
}
