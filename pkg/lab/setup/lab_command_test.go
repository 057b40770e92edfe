//go:build !windows

package setup

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestAFolderNeedsACourseFile(t *testing.T) {
	var c LabCommand
	dir := t.TempDir()
	if err := c.Accept([]string{dir}, nil); err == nil || !strings.Contains(err.Error(), "no course.yaml") {
		t.Errorf("a plain folder gets the error %v", err)
	}
	if err := os.WriteFile(filepath.Join(dir, "course.yaml"), nil, 0o644); err != nil {
		t.Fatal(err)
	}
	if err := c.Accept([]string{dir}, nil); err != nil || !c.OpensClass() {
		t.Errorf("a class's folder is not opened: %v", err)
	}
}
