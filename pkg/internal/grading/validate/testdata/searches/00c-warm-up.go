// Refutes: one-retry wrong-timer ignores-retries

package main

import (
	"errors"
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/warmup"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// observed is a Client that outputs each message that it sends or receives.
type observed struct{ Client }

type observer struct{ sim.Env }

func (o observer) Send(to sim.ID, message any) {
	o.Output(message)
	o.Env.Send(to, message)
}

func (o *observed) Start(env sim.Env)              { o.Client.Start(observer{env}) }
func (o *observed) Timer(env sim.Env, name string) { o.Client.Timer(observer{env}, name) }

func (o *observed) Receive(env sim.Env, from sim.ID, message any) {
	env.Output(message)
	o.Client.Receive(observer{env}, from, message)
}

// converse returns whether Ann has her Pong. Until then she must send the same Ping at the
// stated pace, and afterwards nothing.
func converse(s simtest.State) (answered bool, err error) {
	var previous time.Duration
	for i, out := range s.Outputs() {
		switch wait := out.At - previous; {
		case out.Value == warmup.Pong{Number: 1}:
			answered = true
		case answered || out.Value != warmup.Ping{Number: 1}:
			return answered, fmt.Errorf("%+v is out of place", out.Value)
		case i > 0 && (wait < 100*time.Millisecond || wait > time.Second):
			return answered, fmt.Errorf("Ann retries after %v", wait)
		}
		previous = out.At
	}
	return answered, nil
}

func attacks() []attack {
	return []attack{{"ping and pong", simtest.Spec{
		Nodes: 2,
		New: func(id sim.ID) sim.Node {
			if id == warmup.ServerID {
				return new(Server)
			}
			return new(observed)
		},
		Faults: simtest.Faults{Crashes: 2, Exempt: sim.Group{1}, Partitions: 2, Loss: 0.8, Duplication: 0.3, Reordering: 0.3},
		Invariant: func(s simtest.State) error {
			_, err := converse(s)
			return err
		},
		Eventually: func(s simtest.State) error {
			if answered, _ := converse(s); !answered {
				return errors.New("Ann has no Pong")
			}
			return nil
		},
		Timed: true,
	}}}
}
