package course

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

type mute struct {
	exercise.Idle
	Unused int
}

// Every check that fails in a world must be repeatable, or the debugger has no fields.
func TestEveryFailedCheckIsRecorded(t *testing.T) {
	for _, e := range Exercises {
		s := exercise.Submission{Nodes: exercise.Nodes{}, Codes: exercise.Codes{}}
		made := 0
		for _, role := range e.Roles {
			s.Nodes[role] = func() sim.Node { made++; return &mute{} }
		}
		for _, f := range e.Functions {
			s.Codes[f.Name] = func([]byte) ([]byte, error) { return []byte("null"), nil }
		}
		for _, c := range e.Checks {
			made = 0
			r := c.Judge(s, exercise.Options{Runs: 1})
			if c.Replay(s, &r); r.Trace == nil {
				continue
			}
			if r.Recording == "" || made > 0 && !strings.Contains(r.Recording, `"name":"Unused"`) {
				t.Errorf("%s, %s: the recording lacks the node's field: %.200s", e.Name, c.Name, r.Recording)
			}
		}
	}
}
