//go:build !windows

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/committed"
)

// changedClone is a folder that passes for a clone, with the real solutions
// and blank exercises, one of which may be changed or removed.
func changedClone(t *testing.T, change string) string {
	t.Helper()
	dir := t.TempDir()
	names := []string{"go.mod"}
	for _, e := range course.Exercises {
		names = append(names, "solutions/"+e.Name+".ipynb", "exercises/"+e.Name+".ipynb", layout.Blank+"/"+e.Name+".ipynb")
	}
	for _, name := range names {
		data, err := os.ReadFile(filepath.Join(clone, strings.Replace(name, "exercises/", layout.Blank+"/", 1)))
		if err != nil {
			t.Fatal(err)
		}
		if name == firstExercise && change == "remove" {
			continue
		}
		if name == firstExercise && change != "" {
			data = append(data, '\n')
		}
		to := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(to, data, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// unusedClone is a folder that passes for a clone in which nobody has worked, with the lessons.
func unusedClone(t *testing.T) string {
	t.Helper()
	dir := changedClone(t, "")
	if err := os.CopyFS(filepath.Join(dir, layout.Lessons), os.DirFS(committed.Lesson("."))); err != nil {
		t.Fatal(err)
	}
	return dir
}

const firstExercise = "exercises/03a-exactly-once.ipynb"

// clone is the repository's root, as seen when the tests start.
var clone = func() string {
	root, err := filepath.Abs("../..")
	if err != nil {
		panic(err)
	}
	return root
}()
