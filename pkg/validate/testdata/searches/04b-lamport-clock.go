// Refutes: forgets nosync ignoresletters

package main

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/lamportclock"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// observed is a Process whose outputs also say which letter has caused them.
type observed struct{ Process }

type observedEvent struct{ Stamp, Letter uint64 }

type observer struct {
	sim.Env
	letter uint64
}

func (o observer) Output(value any) {
	o.Env.Output(observedEvent{value.(lamportclock.Stamped).Time, o.letter})
}

func (o *observed) Receive(env sim.Env, from sim.ID, message any) {
	letter, _ := message.(lamportclock.Letter)
	o.Process.Receive(observer{env, letter.Time}, from, message)
}

// stampsGrow requires each stamp to exceed the previous one of its process, and that of its letter.
func stampsGrow(s simtest.State) error {
	var latest [4]uint64
	for out, event := range lesson.Outputs[observedEvent](s) {
		if least := max(latest[out.Node], event.Letter); event.Stamp <= least {
			return fmt.Errorf("process %d gives the stamp %d after %d", out.Node, event.Stamp, least)
		}
		latest[out.Node] = event.Stamp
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
	return []attack{{"stamps grow", simtest.Spec{
		Nodes:     4,
		New:       func(sim.ID) sim.Node { return new(observed) },
		Requests:  requests,
		Faults:    simtest.Faults{Crashes: 6, Loss: 0.1, Duplication: 0.3, Reordering: 0.3},
		Invariant: stampsGrow,
		Duration:  300 * time.Millisecond,
	}}}
}
