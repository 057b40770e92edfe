// Refutes: nosync ignoresletters ties

package main

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/lamportclock"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// observed is a Process whose outputs also say which letter has caused them.
type observed struct{ Process }

type observedEvent struct {
	lamportclock.Stamped
	Letter uint64
}

type observer struct {
	sim.Env
	letter  uint64
	outputs int
}

func (o *observer) Output(value any) {
	o.outputs++
	o.Env.Output(observedEvent{value.(lamportclock.Stamped), o.letter})
}

func (o *observed) Receive(env sim.Env, from sim.ID, message any) {
	letter, _ := message.(lamportclock.Letter)
	seen := &observer{Env: env, letter: letter.Time}
	o.Process.Receive(seen, from, message)
	if seen.outputs != 1 {
		panic(fmt.Sprintf("an event has %d outputs", seen.outputs))
	}
}

// stampsGrow requires each stamp to exceed the previous one of its process, and that of its letter.
func stampsGrow(s simtest.State) error {
	var latest [4]uint64
	for out, event := range lesson.Outputs[observedEvent](s) {
		if least := max(latest[out.Node], event.Letter); event.Time <= least {
			return fmt.Errorf("process %d gives the stamp %d after %d", out.Node, event.Time, least)
		}
		latest[out.Node] = event.Time
	}
	return nil
}

// totalOrder requires Before to give the latest event one place among the earlier ones.
func totalOrder(s simtest.State) error {
	var events []lamportclock.Stamped
	for _, event := range lesson.Outputs[observedEvent](s) {
		events = append(events, event.Stamped)
	}
	if len(events) == 0 {
		return nil
	}
	before := func(a, b lamportclock.Stamped) bool { return Before(lamportclock.Pair{A: a, B: b}) }
	earlier, b := events[:len(events)-1], events[len(events)-1]
	for _, a := range earlier {
		if before(a, b) == before(b, a) || a.Time != b.Time && before(a, b) != (a.Time < b.Time) {
			return fmt.Errorf("%v and %v are not in order", a, b)
		}
		closes := func(c lamportclock.Stamped) bool { return c != a && before(b, c) && before(c, a) }
		if a.Time == b.Time && before(a, b) && slices.ContainsFunc(earlier, closes) {
			return fmt.Errorf("%v and %v are in a cycle", a, b)
		}
	}
	return nil
}

func attacks() []attack {
	var requests []sim.Request
	for i := range 60 {
		var message any = lamportclock.Work{}
		from := sim.ID(i * i % 7 % 4)
		if i%3 > 0 {
			message = lamportclock.Write{To: (from + sim.ID(i%3)) % 4}
		}
		requests = append(requests, lesson.Requests(time.Duration(i)*5*time.Millisecond, message, from)...)
	}
	grow := simtest.Spec{
		Nodes:     4,
		New:       func(sim.ID) sim.Node { return new(observed) },
		Requests:  requests,
		Faults:    simtest.Faults{Crashes: 6, Loss: 0.1, Duplication: 0.3, Reordering: 0.3},
		Invariant: stampsGrow,
		Duration:  300 * time.Millisecond,
	}
	order := grow
	order.Invariant, order.Runs = totalOrder, 200
	return []attack{{"stamps grow", grow}, {"total order", order}}
}
