package sandbox

import (
	"os"
	"path/filepath"
	"testing"
)

func TestSourcesFollowGoAndTheCode(t *testing.T) {
	w := Workshop{root: t.TempDir(), goCmd: "/usr/bin/go", version: "go1.26.1"}
	before := w.Sources()
	w.goCmd = "/usr/lib/go/bin/go"
	if w.Sources() != before {
		t.Error("another path to the same Go counts")
	}
	newer := w
	newer.version = "go1.26.2"
	if newer.Sources() == before {
		t.Error("a newer Go does not count")
	}
	if err := os.WriteFile(filepath.Join(w.root, "go.mod"), []byte("module m\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	if w.Sources() == before {
		t.Error("go.mod does not count")
	}
}
