package course

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/catalog"
)

// Commit 7caf8003 wrote these declarations for instructors.
var (
	plainOf7caf8003  = &exercise.Exercise{Name: catalog.Declare("97a-plain", catalog.Entry{})}
	filledOf7caf8003 = &exercise.Exercise{Name: catalog.Declare("97b-filled", catalog.Entry{
		Lesson: catalog.Project, Added: "next", Cluster: catalog.Cluster{Servers: 3, Clients: 2, ClientRole: "Client"},
	})}
)

func TestAnExerciseOf7caf8003KeepsItsEntry(t *testing.T) {
	e := plainOf7caf8003
	complete(e)
	if e.Name != "97a-plain" || e.Lesson != "97" || e.Added != "" || e.Cluster.Servers != 5 {
		t.Errorf("an empty entry gives %+v", e)
	}
	e = filledOf7caf8003
	complete(e)
	if c := e.Cluster; e.Lesson != "project" || e.Added != "next" || c.Servers != 3 || c.Clients != 2 || c.ClientRole != "Client" {
		t.Errorf("a filled entry gives %+v", e)
	}
}
