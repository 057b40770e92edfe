package toolchain

import (
	"os"
	"path/filepath"
	"testing"
)

// The stamp is computed for every cell, so it must not look into the front end's thousands of files.
func TestTheStampCoversOnlyOurPackages(t *testing.T) {
	tools := &Toolchain{options: Options{Root: t.TempDir()}}
	for _, c := range []struct {
		folder  string
		changes bool
	}{{"sim", true}, {"sim/testdata", false}, {"web/node_modules/flatted", false}} {
		before, dir := tools.now(), filepath.Join(tools.options.Root, "pkg", c.folder)
		if err := os.MkdirAll(dir, 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, "a.go"), nil, 0o644); err != nil {
			t.Fatal(err)
		}
		if changed := tools.now() != before; changed != c.changes {
			t.Errorf("a file in %s changes the stamp: %v, want %v", c.folder, changed, c.changes)
		}
	}
}
