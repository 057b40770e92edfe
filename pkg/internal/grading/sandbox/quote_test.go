package sandbox

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// The go command starts the helper for its cache, whatever the helper's folder is called.
func TestGoFindsTheHelperInAnyFolder(t *testing.T) {
	for _, name := range []string{`Zoë's course \ 1`, `Zoë's "course"`} {
		dir := filepath.Join(t.TempDir(), name)
		helper := filepath.Join(dir, "helper")
		if err := firstError(os.MkdirAll(dir, 0o755), os.WriteFile(helper, []byte("#!/bin/sh\n: > started\n"), 0o755)); err != nil {
			t.Fatal(err)
		}
		word, err := quoteProgram(helper, dir)
		if err != nil {
			t.Fatal(err)
		}
		build := exec.Command("go", "build", "unsafe")
		build.Dir, build.Env = dir, append(os.Environ(), "GOCACHEPROG="+word+" cache")
		said, _ := build.CombinedOutput() // it fails, since this helper does not answer
		if _, err := os.Stat(filepath.Join(dir, "started")); err != nil {
			t.Errorf("in %s, the helper has not started: %s", name, said)
		}
	}
}
