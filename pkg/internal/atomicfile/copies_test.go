package atomicfile

import (
	"io/fs"
	"os"
	"strings"
	"testing"
)

// renames counts the calls of os.Rename that each file may have.
var renames = map[string]int{
	"internal/atomicfile/atomicfile.go": 1,
	"cli/class_folder.go":               1, // It gives the README another name.
	"exercise/release/students.go":      1, // It moves a whole new folder into place.
	"experiment/record.go":              2, // It moves an earlier file aside, and back.
	"internal/setup/replace.go":         3, // It moves a folder aside, a new one into place, and the first one back.
	"jupyter/repeater.go":               1, // It moves a cell's program out of the way of the next one.
}

func TestNoOtherCodeReplacesFilesByRenaming(t *testing.T) {
	pkg, found := os.DirFS("../.."), map[string]int{}
	err := fs.WalkDir(pkg, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.Name() == "node_modules" || entry.Name() == "testdata":
			return fs.SkipDir
		case !strings.HasSuffix(strings.TrimSuffix(name, ".txt"), ".go") || strings.HasSuffix(name, "_test.go"):
			return nil
		}
		code, err := fs.ReadFile(pkg, name)
		if found[name] = strings.Count(string(code), "os.Rename("); found[name] > renames[name] {
			t.Errorf("pkg/%s calls os.Rename: use pkg/internal/atomicfile to replace a file, or list the call in this test if it only moves one", name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for name, allowed := range renames {
		if found[name] < allowed {
			t.Errorf("pkg/%s has %d calls of os.Rename, but this test lists %d", name, found[name], allowed)
		}
	}
}
