package simtest_test

import (
	"errors"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

type tenancy struct{}

// landlord grants a lease, and uses the resource itself after a second.
type landlord struct {
	lesson.Idle
	isUsing bool
}

func (l *landlord) Start(env sim.Env) {
	env.Send(1, tenancy{})
	env.SetTimer("reclaim", time.Second)
}

func (l *landlord) Timer(sim.Env, string) { l.isUsing = true }

// tenant counts half a second of its lease in ticks, and reads no clock. If it is careless, it
// counts from the arrival of the grant, which may be late.
type tenant struct {
	isCareless, isGranted bool
	ticks                 int
}

func (t *tenant) isUsing() bool { return t.isGranted && t.ticks < 50 }

func (t *tenant) Start(env sim.Env) { env.SetTimer("tick", 10*time.Millisecond) }

func (t *tenant) Timer(env sim.Env, _ string) {
	t.ticks++
	t.Start(env)
}

func (t *tenant) Receive(sim.Env, sim.ID, any) {
	t.isGranted = true
	if t.isCareless {
		t.ticks = 0
	}
}

func letting(isCareless bool) simtest.Spec {
	return simtest.Spec{
		Nodes: 2, Runs: 200, Faults: simtest.Faults{Reordering: 0.5},
		New: func(id sim.ID) sim.Node {
			return lesson.If[sim.Node](id == 0, new(landlord), &tenant{isCareless: isCareless})
		},
		Invariant: func(s simtest.State) error {
			both := s.Node(0).(*landlord).isUsing && s.Node(1).(*tenant).isUsing()
			return lesson.If(both, errors.New("both use the resource"), nil)
		},
	}
}

// If the landlord's timer fired early, the run would be far shorter, but would also fail without the bug.
func TestTheStoryOfALeaseShowsItsBug(t *testing.T) {
	result := expect(t, letting(true), "both use the resource")
	says(t, result, `the network holds back tenancy\{\} from n0 to n1`)

	fixed := letting(false)
	w, err := sim.New(result.Schedule, fixed.New)
	if err != nil {
		t.Fatal(err)
	}
	holds := simtest.OnWorld(fixed.Invariant)
	if stop := w.RunUntil(func(w *sim.World) bool { return holds(w) != nil }); stop.Why == sim.Met {
		t.Errorf("the correct protocol also fails in this run:\n%s", result)
	}
}
