package play

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/library/steps"
	"github.com/faultline-go/faultline/pkg/sim"
)

func TestRulesApplyFromTheirStepUntilTheyAreReplaced(t *testing.T) {
	greets := func(name string, n int) Scenario {
		return Scenario{Name: name, Expect: "It answers.", Play: func(s *Stage) *Problem {
			s.Student = 0
			s.Talk("Echo", &Cast{})
			s.Ask(1, greeting{n})
			if n == 100 {
				return Wrong(s.Now(), "later", "this is only a consequence.")
			}
			return nil
		}}
	}
	below := func(limit int) func(*Stage) *Problem {
		return func(s *Stage) *Problem {
			for out, g := range Outputs[greeting](s) {
				if g.N >= limit {
					return Wrong(out.At, "large", "the output is too large.")
				}
			}
			return nil
		}
	}
	r := Repertoire{
		Config:    sim.Config{Nodes: 2},
		Runs:      1,
		Scenarios: []Scenario{greets("a", 5), greets("b", 5), greets("c", 5), greets("d", 5), greets("e", 100)},
		Rules: []Rule{
			{From: "b", Until: "d", Says: "Outputs are below 2.", Watch: below(2)},
			{From: "d", Says: "Outputs are below 9.", Watch: below(9)},
		},
	}
	var got []string
	for _, c := range r.Checks() {
		got = append(got, c.Judge(exercise.Submission{Nodes: nodes}, exercise.Options{}).Expected)
	}
	if want := []string{"", "Outputs are below 2.", "Outputs are below 2.", "", "Outputs are below 9."}; !slices.Equal(got, want) {
		t.Errorf("the checks expected %q, want %q", got, want)
	}
}

func TestAFailureNamesTheEarlierStepThatStatesItsRule(t *testing.T) {
	scene := func(s *Stage) *Problem {
		s.Talk("Echo", &Cast{})
		s.Run(time.Second)
		return nil
	}
	broken := func(s *Stage) *Problem { return Wrong(s.Now(), "", "it failed.") }
	r := Repertoire{Config: sim.Config{Nodes: 2}, Runs: 1,
		Scenarios: []Scenario{{Name: "a", Play: scene}, {Name: "b", Play: scene}, {Name: "c", Play: scene}},
		Rules:     []Rule{{From: "a", Says: "It holds.", Watch: broken}}}
	o := exercise.Options{Steps: steps.List{
		{Checks: []string{"a"}, Number: 2}, {Checks: []string{"b"}, Number: 2}, {Checks: []string{"c"}, Number: 3},
	}}
	for i, want := range []string{"It holds.", "It holds.", "It holds. The broken rule comes from step 2, and still applies."} {
		got := r.Checks()[i].Judge(exercise.Submission{Nodes: nodes}, o)
		if !strings.HasSuffix(got.Message, want) || got.Happened != "It failed." {
			t.Errorf("%s says %q", got.Name, got.Message)
		}
	}
}

func TestAStageDrawsIDsAndExtremes(t *testing.T) {
	ids, ends := map[sim.ID]bool{}, map[time.Duration]bool{}
	scene := func(s *Stage) *Problem {
		s.Talk("Echo", &Cast{})
		s.Expect(s.Others()[0], greeting{1}, greeting{2}, "", "2 follows 1")
		ids[s.Student] = true
		if d := s.Between(0, time.Hour); d%time.Hour == 0 {
			ends[d] = true
		}
		return s.Problem
	}
	r := Repertoire{Config: sim.Config{Nodes: 3}, Runs: 60, Scenarios: []Scenario{{Play: scene}}}
	result := r.Checks()[0].Judge(exercise.Submission{Nodes: nodes}, exercise.Options{})
	if !result.Passed || len(ids) != 3 || len(ends) != 2 {
		t.Errorf("the IDs are %v, and the ends %v. %s", ids, ends, result.Message)
	}
}

func TestRulesShareAReadingUntilTheRunGoesOn(t *testing.T) {
	var read []time.Duration
	watch := func(s *Stage) *Problem {
		Once(s, func(s *Stage) int {
			read = append(read, s.Now())
			return 0
		})
		return nil
	}
	scene := func(s *Stage) *Problem {
		s.Talk("Echo", &Cast{})
		s.ApplyRules()
		s.Run(time.Second)
		return nil
	}
	r := Repertoire{Config: sim.Config{Nodes: 3}, Scenarios: []Scenario{{Name: "a", Play: scene}},
		Rules: []Rule{{From: "a", Watch: watch}, {From: "a", Watch: watch}}}
	r.Checks()[0].Run(exercise.Submission{Nodes: nodes}, 1, false)
	if want := []time.Duration{0, time.Second}; !slices.Equal(read, want) {
		t.Errorf("the run was read at %v, want %v", read, want)
	}
}

func TestARunIsJudgedAgainOnlyIfItHasGoneOn(t *testing.T) {
	for name, c := range map[string]struct {
		then func(*Stage)
		want int
	}{
		"nothing happens":   {func(*Stage) {}, 1},
		"time passes":       {func(s *Stage) { s.Run(time.Second) }, 2},
		"a server crashes":  {func(s *Stage) { s.Crash(s.Student) }, 2},
		"another run opens": {func(s *Stage) { s.Talk("Echo", &Cast{}) }, 2},
	} {
		judged := 0
		watch := func(*Stage) *Problem {
			judged++
			return nil
		}
		scene := func(s *Stage) *Problem {
			s.Talk("Echo", &Cast{})
			s.ApplyRules()
			c.then(s)
			return nil
		}
		r := Repertoire{Config: sim.Config{Nodes: 3}, Scenarios: []Scenario{{Name: "a", Play: scene}}, Rules: []Rule{{From: "a", Watch: watch}}}
		r.Checks()[0].Run(exercise.Submission{Nodes: nodes}, 1, false)
		if judged != c.want {
			t.Errorf("%s: the run was judged %d times, want %d", name, judged, c.want)
		}
	}
}

func TestStaggeredServersStartOnceAtDifferentTimes(t *testing.T) {
	var starts []time.Duration
	r := Repertoire{Config: sim.Config{Nodes: 3}, Scenarios: []Scenario{{Play: func(s *Stage) *Problem {
		s.Stagger(time.Second)
		s.Open(nil, func(sim.ID) string { return "Echo" })
		s.Run(2 * time.Second)
		for _, e := range s.Events() {
			if e.Kind == sim.EventStart {
				starts = append(starts, e.At)
			}
		}
		return nil
	}}}}
	r.Checks()[0].Run(exercise.Submission{Nodes: nodes}, 1, false)
	if len(starts) != 3 || starts[0] == starts[1] || starts[1] == starts[2] || starts[2] > time.Second {
		t.Errorf("the servers start at %v", starts)
	}
}
