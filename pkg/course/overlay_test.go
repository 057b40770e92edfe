package course

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// rootOf returns the absolute path of the module's folder.
func rootOf(t *testing.T) string {
	t.Helper()
	root, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	return root
}

// runOverlay runs a main package as if the module also had the given files, and
// returns what it prints. The files are given by their absolute paths.
func runOverlay(t *testing.T, pkg string, files map[string]string) []byte {
	t.Helper()
	var stderr bytes.Buffer
	run := exec.Command("go", "run", "-overlay", overlayOf(t, files), pkg)
	run.Dir, run.Stderr = rootOf(t), &stderr
	out, err := run.Output()
	if err != nil {
		t.Fatalf("%v\n%s", err, &stderr)
	}
	return out
}

// overlayOf returns the argument of go's flag -overlay for these files.
func overlayOf(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	write := func(name string, data []byte) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, data, 0o644); err != nil {
			t.Fatal(err)
		}
		return path
	}
	overlay := map[string]string{}
	for path, code := range files {
		overlay[path] = write(fmt.Sprintf("%d.go", len(overlay)), []byte(code))
	}
	table, err := json.Marshal(map[string]any{"Replace": overlay})
	if err != nil {
		t.Fatal(err)
	}
	return write("overlay.json", table)
}
