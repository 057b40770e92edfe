package jupyter

import (
	"context"
	"os"
	"path/filepath"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/setup"
	"github.com/faultline-go/faultline/pkg/lab/toolchain"
)

// Toolchain compiles what cells run. A notebook that may require other modules
// than ours names a go.mod of its own, which begins as a copy
// of ours; "" is ours itself.
func (h Home) Toolchain(ctx context.Context, modfile string) (*toolchain.Toolchain, error) {
	goCmd, err := setup.Go()
	if err != nil {
		return nil, err
	}
	if modfile != "" {
		if err := h.copyModule(modfile); err != nil {
			return nil, h.inner().Unwritable(err)
		}
	}
	return toolchain.Open(ctx, toolchain.Options{
		Go: goCmd, Root: h.Root, Modfile: modfile,
		Packages: h.inner().CellImports, Index: filepath.Join(h.Dir(), "packages.json"),
		OnDemand: modfile != "" && setup.Unfinished(),
	})
}

// copyModule puts our go.mod and go.sum beside a notebook's program under the
// name modfile.
func (h Home) copyModule(modfile string) error {
	for from, to := range map[string]string{"go.mod": modfile, "go.sum": strings.TrimSuffix(modfile, ".mod") + ".sum"} {
		content, err := os.ReadFile(filepath.Join(h.Root, from))
		if err != nil {
			return err
		}
		if err := os.WriteFile(to, content, 0o644); err != nil {
			return err
		}
	}
	return nil
}
