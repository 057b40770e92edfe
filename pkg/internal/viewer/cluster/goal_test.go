package cluster

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/move"
	"github.com/faultline-go/faultline/pkg/sim"
)

type mirror struct{}

func (mirror) Start(sim.Env)                           {}
func (mirror) Timer(sim.Env, string)                   {}
func (mirror) Receive(env sim.Env, from sim.ID, m any) { env.Send(from, m) }

// echoSpec has two servers, and a client that asks the first one three times, 20 ms apart.
func echoSpec() Spec {
	return Spec{
		Config: sim.Config{Nodes: 2, Clients: 1}, Goal: "Crash n0.", Duration: time.Second,
		NewNode: func(id sim.ID) sim.Node {
			if id < 2 {
				return mirror{}
			}
			return &sim.Client{
				Operations: 3, Request: func(op uint64) any { return op },
				Answer: func(m any) (uint64, any, bool) { return m.(uint64), nil, true },
			}
		},
	}
}

func crashAt(at time.Duration, id sim.ID) Question {
	return Question{Moves: []Move{{Move: move.Move{Kind: move.Crash, At: at, Process: id}}}}
}

func TestWhenAGoalIsReached(t *testing.T) {
	const ms = time.Millisecond
	down := func(w *sim.World) bool { return !w.Up(0) }
	judge := []func(*sim.World) []Verdict{Property("n0 is up", func(w *sim.World) error {
		if down(w) {
			return errors.New("it is down")
		}
		return nil
	})}
	scripted := []sim.Fault{sim.Crash(45*ms, 0)}
	for name, c := range map[string]struct {
		reached func(*sim.World) bool
		judge   []func(*sim.World) []Verdict
		faults  []sim.Fault
		q       Question
		want    string
	}{
		"no condition":                      {nil, nil, nil, crashAt(25*ms, 0), "no condition"},
		"no move":                           {down, nil, nil, Question{}, "never"},
		"its own condition":                 {down, nil, nil, crashAt(25*ms, 0), "25ms"},
		"its own condition, by a control":   {down, nil, scripted, Question{}, "45ms"},
		"a condition replaces the property": {func(w *sim.World) bool { return !w.Up(1) }, judge, nil, crashAt(25*ms, 0), "never"},
		"a violation":                       {nil, judge, nil, crashAt(25*ms, 0), "25ms"},
		"a violation without a move":        {nil, judge, scripted, Question{}, "never"},
		"a violation despite a move":        {nil, judge, scripted, crashAt(25*ms, 1), "never"},
		"an earlier violation":              {nil, judge, scripted, crashAt(25*ms, 0), "25ms"},
	} {
		spec := echoSpec()
		spec.Reached, spec.Judge, spec.Config.Faults = c.reached, c.judge, c.faults
		r, got := spec.Answer(c.q).Recording, "no condition"
		if r.Reached != nil && *r.Reached < 0 {
			got = "never"
		} else if r.Reached != nil {
			got = r.Frames[*r.Reached].At.String()
		}
		if got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestAPanicInTheConditionIsReported(t *testing.T) {
	spec := echoSpec()
	spec.Reached = func(*sim.World) bool { panic("oops") }
	if r := spec.Answer(Question{}).Recording; *r.Reached >= 0 || strings.Count(fmt.Sprint(r.Notes), "Reached panicked: oops") != 1 {
		t.Errorf("the goal is reached in frame %d, and the notes are %q", *r.Reached, r.Notes)
	}
}

func TestAClientWaitsFromItsLatestRequest(t *testing.T) {
	var waits []string
	for _, f := range echoSpec().Answer(crashAt(25*time.Millisecond, 0)).Recording.Frames {
		for _, s := range f.States {
			if s.Waiting != nil {
				waits = append(waits, fmt.Sprint(s.Process, " ", *s.Waiting, " ", f.At))
			}
		}
	}
	if want := []string{"2 true 0s", "2 true 20ms"}; !slices.Equal(waits, want) {
		t.Errorf("got %q, want %q", waits, want)
	}
}
