package site

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Browsers fetch a site again only when its service worker has changed.
func TestEveryChangeIsANewVersion(t *testing.T) {
	dir := t.TempDir()
	worker := func(text string) string {
		if err := os.WriteFile(filepath.Join(dir, "a.ipynb"), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		if err := WriteOffline("../../..", dir); err != nil {
			t.Fatal(err)
		}
		script, _ := os.ReadFile(filepath.Join(dir, workerFile))
		return string(script)
	}
	const listed = `"bytes":3,"files":{"a.ipynb":"ba7816bf8f01cfea"}` // SHA-256 of "abc"
	if one := worker("abc"); one != worker("abc") || one == worker("abd") || !strings.Contains(one, listed) {
		t.Errorf("the worker does not follow the files: %.150s", one)
	}
}
