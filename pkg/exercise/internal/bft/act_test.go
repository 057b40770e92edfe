package bft

import (
	"fmt"
	"slices"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

type (
	ballot struct{ N int }
	tally  struct{}
)

func init() { sim.Messages(ballot{}, tally{}) }

// voter outputs a tally for each ballot, and only then casts the same ballot.
type voter struct{ exercise.Idle }

func (voter) Receive(env sim.Env, _ sim.ID, message any) {
	env.Output(tally{})
	sim.Broadcast(env, message)
}

func TestWatchShowsEachActOfTheStudentOnce(t *testing.T) {
	var seen []string
	note := func(a *Act, value any) *play.Problem {
		seen = append(seen, fmt.Sprintf("%d %T %v", a.Node, value, a.Voters(ballot{1})))
		return nil
	}
	talk := func(s *play.Stage) *play.Problem {
		s.Alone(2, "Voter").Hears(ballot{1}, 0, 1)
		return nil
	}
	r := play.Repertoire{
		Config:    sim.Config{Nodes: 3, Names: []string{"A", "B", "C"}},
		Scenarios: []play.Scenario{{Name: "talk", Play: talk}},
		Rules:     []play.Rule{{From: "talk", Watch: Watch(note)}},
	}
	r.Checks()[0].Run(exercise.Submission{Nodes: exercise.Nodes{"Voter": func() sim.Node { return voter{} }}}, 1, false)
	want := []string{"2 bft.tally [0 2]", "2 bft.ballot [0 2]", "2 bft.tally [0 1 2]", "2 bft.ballot [0 1 2]"}
	if !slices.Equal(seen, want) {
		t.Errorf("the acts are %q, want %q", seen, want)
	}
}
