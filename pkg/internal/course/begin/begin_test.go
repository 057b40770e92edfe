package begin

import (
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/course/version"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// clone is a folder with a list of exercises as ours begins.
func clone(t *testing.T) string {
	t.Helper()
	root := t.TempDir()
	data, err := os.ReadFile(filepath.Join("../../../..", listFile))
	if err != nil {
		t.Fatal(err)
	}
	if err := os.MkdirAll(filepath.Join(root, filepath.Dir(listFile)), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(root, listFile), data, 0o644); err != nil {
		t.Fatal(err)
	}
	return root
}

// TestNew looks at every file of a new exercise; .ci/full builds and judges one.
func TestNew(t *testing.T) {
	for _, p := range []Plan{{Name: "99c-some-thing"}, {Name: "98d-other", Title: "What else?", Function: true}} {
		root := clone(t)
		paths, err := New(root, p)
		if err != nil || len(paths) < 6 {
			t.Fatal(paths, err)
		}
		for _, path := range paths {
			data, err := os.ReadFile(filepath.Join(root, path))
			if err != nil || strings.Contains(string(data), "{{") {
				t.Errorf("%s: %v\n%s", path, err, data)
			}
			switch filepath.Ext(path) {
			case ".go":
				if _, err := parser.ParseFile(token.NewFileSet(), path, data, 0); err != nil {
					t.Error(err)
				}
			case ".ipynb":
				lookAt(t, data)
				if strings.Contains(string(data), "nb.Cluster(") == p.Function {
					t.Errorf("%s: an exercise has a cluster if and only if it asks for a node", path)
				}
			}
		}
		list, err := version.Read(filepath.Join(root, filepath.Dir(paths[0]), "_versions"))
		if err != nil || len(list) != 2 {
			t.Error(list, err)
		}
		if _, err := New(root, p); err == nil || !strings.Contains(err.Error(), "choose another name") {
			t.Errorf("a second time: %v", err)
		}
		if _, err := New(root, Plan{Name: p.Name[:4] + "twin"}); err == nil || !strings.Contains(err.Error(), "is taken") {
			t.Errorf("the same number: %v", err)
		}
	}
}

func lookAt(t *testing.T, data []byte) {
	t.Helper()
	n, err := notebook.Parse(data)
	if err != nil {
		t.Fatal(err)
	}
	solutions, checks := 0, 0.0
	for _, c := range n.Cells {
		g, err := c.Grading()
		switch {
		case err != nil:
			t.Error(err)
		case g != nil && g.Solution:
			solutions++
		case g != nil:
			checks += g.Points
		}
	}
	if solutions != 1 || checks != 100 {
		t.Errorf("%d solution cells, checks for %v points", solutions, checks)
	}
}

func TestNames(t *testing.T) {
	for _, name := range []string{"", "x", "12-x", "1a-x", "12a-X", "12a-", "12a-x--y", "../12a-x"} {
		if _, err := New(t.TempDir(), Plan{Name: name}); err == nil || !strings.Contains(err.Error(), "13f-eclipse-attack") {
			t.Errorf("%q: %v", name, err)
		}
	}
}
