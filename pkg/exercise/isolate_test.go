package exercise

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
)

func TestIsolateGivesEachBootItsOwnVariables(t *testing.T) {
	boots, seen := 7, map[sim.ID]bool{9: true}
	Isolate([]any{(*hello)(nil)}, func() { seen = map[sim.ID]bool{} }, &boots, &seen)
	defer func() { variables, typesAreDeclared = nil, false }()
	report := try(node{
		start: func(env sim.Env) {
			boots++
			seen[env.ID()] = true
			env.Send(1-env.ID(), hello{})
		},
		receive: func(env sim.Env, _ any) {
			if boots == 1 && len(seen) == 1 && seen[env.ID()] {
				env.Output(hello{})
			}
		},
	})
	if !report.Passed() {
		t.Errorf("a process saw the variables of another: %+v", report)
	}
	if boots != 7 || len(seen) != 1 || !seen[9] {
		t.Errorf("the cell's own values became %d and %v", boots, seen)
	}
}

func TestLostCheckIsNotRunAgain(t *testing.T) {
	t.Setenv("FAULTLINE_LOST_greet", "2 It hung.")
	boots := 0
	r := try(node{start: func(env sim.Env) { boots++; env.Output(hello{}) }}).Results
	if r[0].Passed || r[0].Seed != 2 || r[0].Happened != "It hung." || !r[1].Passed || boots != 2 {
		t.Errorf("%d boots, %+v", boots, r)
	}
}

type deaf struct{ Idle }

func (deaf) Start(env sim.Env) { env.Send(1-env.ID(), hello{}) }

type deafAsInALesson struct{ lesson.Idle }

func (deafAsInALesson) Start(env sim.Env) { deaf{}.Start(env) }

func TestMissingReceiveIsNamed(t *testing.T) {
	for _, node := range []sim.Node{deaf{}, deafAsInALesson{}} {
		r := greet.Try(Submission{Nodes: Nodes{"Node": Fresh(node)}}, Options{}).Results[0]
		if r.Passed || !strings.Contains(r.Hint, "Node ignores every message") {
			t.Errorf("%T: %+v", node, r)
		}
	}
}
