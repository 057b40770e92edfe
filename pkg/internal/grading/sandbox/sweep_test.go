package sandbox

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestKeepNewest(t *testing.T) {
	dir := t.TempDir()
	for i, name := range []string{"c", "b", "a"} {
		path := filepath.Join(dir, name)
		made := time.Now().Add(-time.Duration(i) * time.Minute)
		if err := os.WriteFile(path, make([]byte, 100), 0o644); err != nil {
			t.Fatal(err)
		}
		if err := os.Chtimes(path, made, made); err != nil {
			t.Fatal(err)
		}
	}
	keepNewest(dir, 250)
	left, err := os.ReadDir(dir)
	if err != nil || len(left) != 2 || left[0].Name() != "b" || left[1].Name() != "c" {
		t.Errorf("%v, %v", left, err)
	}
}
