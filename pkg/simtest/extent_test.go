package simtest_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/library/claim"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

type sentAt time.Duration

// stopwatch sends the time to its peers ten times, and collects the delays of what it receives.
type stopwatch struct {
	sent   int
	delays *[]time.Duration
}

func (s *stopwatch) Start(env sim.Env) { env.SetTimer("send", 200*time.Millisecond) }

func (s *stopwatch) Timer(env sim.Env, _ string) {
	sim.Broadcast(env, sentAt(env.Now()))
	if s.sent++; s.sent < 10 {
		s.Start(env)
	}
}

func (s *stopwatch) Receive(env sim.Env, _ sim.ID, message any) {
	*s.delays = append(*s.delays, env.Now()-time.Duration(message.(sentAt)))
}

func durationAfter(t *testing.T, text, pattern string) time.Duration {
	t.Helper()
	match := regexp.MustCompile(pattern + `([0-9.]+[mµn]?s)`).FindStringSubmatch(text)
	if match == nil {
		t.Fatalf("nothing matches %s in:\n%s", pattern, text)
	}
	d, err := time.ParseDuration(match[1])
	if err != nil {
		t.Fatal(err)
	}
	return d
}

func TestAPassStatesTheDelaysThatTheNodesSaw(t *testing.T) {
	for name, c := range map[string]struct {
		spec  simtest.Spec
		upper string // the words before the longest delay
	}{
		"uniform":   {simtest.Spec{Latency: sim.Uniform(5*time.Millisecond, 40*time.Millisecond)}, `take \S+ to `},
		"wide":      {simtest.Spec{Latency: sim.Uniform(time.Millisecond, 3*time.Second)}, `take 1ms to `},
		"default":   {simtest.Spec{}, `take \S+ to `},
		"held back": {simtest.Spec{Faults: simtest.Faults{Reordering: 0.3}}, `or up to `},
	} {
		t.Run(name, func(t *testing.T) {
			var delays []time.Duration
			spec := c.spec
			spec.Nodes, spec.Runs = 3, 200
			spec.Duration = 4 * time.Second // otherwise the search shifts the clocks to look for deadlines
			spec.New = func(sim.ID) sim.Node { return &stopwatch{delays: &delays} }
			spec.Invariant = func(simtest.State) error { return nil }
			text := expect(t, spec, "").String()
			lower, upper := durationAfter(t, text, "could take "), durationAfter(t, text, c.upper)
			outside, nearTop := 0, 0
			for _, d := range delays {
				outside += lesson.If(d < lower || d > upper, 1, 0)
				nearTop += lesson.If(d > upper*3/4, 1, 0)
			}
			if outside > len(delays)/1000 || nearTop == 0 {
				t.Errorf("of %d delays, %d are outside the range and %d near its top:\n%s", len(delays), outside, nearTop, text)
			}
			if !strings.Contains(text, "at most 93 events") || strings.Contains(text, "Byzantine") {
				t.Errorf("the pass says:\n%s", text)
			}
		})
	}
}

func TestAPassStatesItsWorkload(t *testing.T) {
	spec := simtest.Spec{
		Nodes: 2, Runs: 5, New: func(sim.ID) sim.Node { return writer{} }, Latency: sim.Constant(time.Second),
		Requests:  []sim.Request{{To: 0, Message: pen{}}},
		Invariant: func(simtest.State) error { return nil },
	}
	says(t, expect(t, spec, ""), `(?m)^a message took 1s, and a run had at most 1 request, 2 operations and 3 events$`)
}

type traitor struct{ lesson.Idle }

func (traitor) Byzantine() {}

func TestAPassSaysWhatItsByzantineNodesCouldDo(t *testing.T) {
	twins := lending("")
	twins.Faults.Byzantine = sim.Group{2}
	scripted := lending("")
	scripted.New = func(id sim.ID) sim.Node { return lesson.If[sim.Node](id == 2, traitor{}, new(lender)) }
	exhaustive := scripted
	exhaustive.Exhaustive = &simtest.Bounds{}
	for want, spec := range map[string]simtest.Spec{
		"never invented a message or timed one":  twins,
		"did not time its messages":              scripted,
		"node did only what its own code says.]": exhaustive,
	} {
		outcome, err := claim.Search(spec)
		if details := fmt.Sprint(outcome.Details); err != nil || !outcome.Passed || !strings.Contains(details, want) {
			t.Errorf("want %q, got %+v and %v", want, outcome, err)
		}
	}
}
