package setup

import (
	"context"
	"os"
	"path/filepath"

	"github.com/faultline-go/faultline/pkg/internal/publish/frontend"
)

// echartsPins is the file, below the root, that pins the ECharts library.
const echartsPins = "pkg/jupyter/echarts.json"

// echartsStep adds ECharts to our JupyterLab extension. It must follow the step
// that installs the extension, because that one empties the folder.
func (h Home) echartsStep() step {
	return step{
		name: "echarts", says: "the ECharts library",
		key: func() (string, error) {
			pins, _ := os.ReadFile(filepath.Join(h.Root, echartsPins)) // installECharts reports a missing file
			return fingerprint("2", string(pins)), nil
		},
		makes:    []string{h.echartsDir()},
		do:       h.installECharts,
		optional: true, missing: "go-echarts charts cannot be shown", background: true,
	}
}

func (h Home) echartsDir() string { return filepath.Join(h.extensionDir(), "static", "echarts") }

func (h Home) installECharts(ctx context.Context) error {
	if err := os.RemoveAll(h.echartsDir()); err != nil {
		return h.writable(err)
	}
	files, err := h.PinnedFiles(ctx, echartsPins)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(h.echartsDir(), 0o755); err != nil {
		return h.writable(err)
	}
	return h.writable(frontend.Files(files).Write(h.echartsDir()))
}
