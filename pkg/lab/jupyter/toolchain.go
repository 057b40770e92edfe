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
func Toolchain(ctx context.Context, h setup.Home, modfile string) (*toolchain.Toolchain, error) {
	goCmd, err := setup.Go()
	if err != nil {
		return nil, err
	}
	if modfile != "" {
		if err := copyModule(h, modfile); err != nil {
			return nil, h.Unwritable(err)
		}
	}
	return toolchain.Open(ctx, toolchain.Options{
		Go: goCmd, Root: h.Root, Modfile: modfile,
		Packages: h.CellImports, Index: filepath.Join(h.Dir(), "packages.json"),
		OnDemand: modfile != "" && setup.Unfinished(),
	})
}

// copyModule puts our go.mod and go.sum beside a notebook's program under the
// name modfile.
func copyModule(h setup.Home, modfile string) error {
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
