package course

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestExercisesNameALessonAndARole(t *testing.T) {
	for _, e := range Exercises {
		if lessons, _ := filepath.Glob("../../notebooks/" + e.Lesson + "-*.ipynb"); len(lessons) == 0 && e.Lesson != "project" {
			t.Errorf("%s belongs to the notebook %s, which does not exist: set Lesson in its Exercise", e.Name, e.Lesson)
		}
		if role := e.Cluster.ClientRole; role != "" && !slices.Contains(e.Roles, role) {
			t.Errorf("the ClientRole of %s is %q, but its roles are %q", e.Name, role, e.Roles)
		}
	}
}

func TestTheManualListsEveryExercise(t *testing.T) {
	page, err := os.ReadFile("../../docs/learn/course.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range Exercises {
		number, _, _ := strings.Cut(e.Name, "-")
		link := "](../../exercises/" + e.Name + ".ipynb) |"
		if !strings.Contains(string(page), link) {
			t.Errorf("add this row to the exercises in docs/learn/course.md, and run go test ./pkg/internal/testkit/notebooktest -run CourseMinutes -update:\n| [%s %s%s THE TASK | 0 |", number, e.Title, link)
		}
	}
}
