package notebooktest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/sample"
)

// Each file in testdata/properties is a last cell for the lesson of its name. It runs the
// lesson's node over many seeds, and panics if a property is violated.
func TestLessonNodesHaveTheirProperties(t *testing.T) {
	sample.Slow(t)
	tools := packages(t)
	files, err := filepath.Glob("testdata/properties/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatalf("there are no checks (%v)", err)
	}
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".txt")
		t.Run(name, func(t *testing.T) {
			check, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			cells := append(codeOf(t, filepath.Join(home(t).Notebooks(), name+".ipynb")), string(check))
			last := programs(t, tools, cells)[len(cells)-1]
			if last == "" {
				t.Fatal("the check runs nothing")
			}
			if shown, err := runProgram(t, tools, last); err != nil {
				t.Errorf("%v: %.1500s", err, shown)
			}
		})
	}
}
