package frontend

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/setup"
)

// Unlike our other libraries, pako is committed, so that a site that is built without access to npm
// still works in the oldest browsers. To upgrade it, edit pako.json and run this test with -update.
func TestPakoIsThePinnedFile(t *testing.T) {
	const pins = "pkg/internal/publish/frontend/pako.json"
	module, err := filepath.Abs(root)
	if err != nil {
		t.Fatal(err)
	}
	pinned, err := os.ReadFile(filepath.Join(module, pins))
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(module, Dir, "browser/pako.mjs")
	content, _ := os.ReadFile(path) // a missing file has the wrong hash
	if bytes.Contains(pinned, fmt.Appendf(nil, "%x", sha256.Sum256(content))) {
		return
	}
	if !*update {
		t.Fatalf("%s is not the file that %s pins: run go test ./pkg/internal/publish/frontend -update", path, pins)
	}
	files, err := setup.Home{Root: module}.PinnedFiles(t.Context(), pins)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, files["pako_inflate.esm.min.mjs"], 0o644); err != nil {
		t.Fatal(err)
	}
}
