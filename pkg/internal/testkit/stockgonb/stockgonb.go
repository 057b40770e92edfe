// Package stockgonb gives tests an unmodified GoNB.
package stockgonb

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// Install builds GoNB and goimports as their modules have them, and registers
// them under a kernel's name in a Jupyter data folder.
func Install(t testing.TB, data, name string) {
	t.Helper()
	dir := filepath.Join(data, "kernels", name)
	for _, program := range []string{"github.com/janpfeifer/gonb", "golang.org/x/tools/cmd/goimports@v0.51.0"} {
		build := exec.Command("go", "install", program)
		build.Env = append(os.Environ(), "GOBIN="+dir)
		if said, err := build.CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, said)
		}
	}
	spec, err := json.Marshal(map[string]any{
		"argv":           []string{filepath.Join(dir, "gonb"), "--kernel", "{connection_file}", "--raw_error"},
		"display_name":   "Go (gonb)",
		"language":       "go",
		"interrupt_mode": "message",
		"env": map[string]string{
			"PATH":    dir + ":" + os.Getenv("PATH"),
			"GOFLAGS": "-buildvcs=false " + os.Getenv("GOFLAGS"),
			"TMPDIR":  t.TempDir(),
		},
	})
	if err == nil {
		err = os.WriteFile(filepath.Join(dir, "kernel.json"), spec, 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
}
