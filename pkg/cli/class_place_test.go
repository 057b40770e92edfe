//go:build !windows

package cli

import (
	"os"
	"path/filepath"
	"testing"
)

func TestClassCreatesNoFolderInTheClone(t *testing.T) {
	o := office{t, t.TempDir()}
	root, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink(root, o.path("link")); err != nil {
		t.Fatal(err)
	}
	for _, dir := range []string{filepath.Join(root, "refused-class"), o.path("link/refused-class/autumn")} {
		_, said := o.run(2, "class "+dir)
		o.has(said, "is inside the clone")
	}
	if _, err := os.Stat(filepath.Join(root, "refused-class")); err == nil {
		t.Error("the folder was created")
	}
}

func TestClassRefusesAnUnwritableFolderFirst(t *testing.T) {
	o := office{t, t.TempDir()}
	o.write("course.yaml", "this is never read")
	o.write("out", "a file, because root can write in any folder")
	_, said := o.run(2, "class @")
	o.has(said, "results cannot be written in "+o.path("out"))
}
