package explore_test

import (
	"context"
	"fmt"
	"os"
	"time"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/export"
	"github.com/faultline-go/faultline/pkg/sim"
)

type Pay struct{ Number, Amount int }
type Receipt struct{ Number int }

// Payer pays once, and again when no receipt has come for a second.
type Payer struct{}

func (p Payer) Start(env sim.Env)                  { p.Timer(env, "again") }
func (Payer) Receive(env sim.Env, _ sim.ID, _ any) { env.CancelTimer("again") }
func (Payer) Timer(env sim.Env, _ string) {
	env.Send(0, Pay{Number: 1, Amount: 10})
	env.SetTimer("again", time.Second)
}

// Bank books payments. If it is careful, it books each number once.
type Bank struct {
	careful         bool
	booked, balance int
}

func (*Bank) Start(sim.Env)         {}
func (*Bank) Timer(sim.Env, string) {}
func (b *Bank) Receive(env sim.Env, from sim.ID, message any) {
	pay := message.(Pay)
	if !b.careful || pay.Number > b.booked {
		b.booked = pay.Number
		b.balance += pay.Amount
	}
	env.Send(from, Receipt{pay.Number})
}

// once says what is wrong with a state.
func once(s explore.State) error {
	if balance := s.Node(0).(*Bank).balance; balance > 10 {
		return fmt.Errorf("the balance is %d", balance)
	}
	return nil
}

// Write a node, say what must never happen, and look at all that can happen.
func ExampleStates() {
	config := sim.Config{Nodes: 2, Names: []string{"bank", "payer"}, Record: sim.Everything}
	for _, careful := range []bool{false, true} {
		newNode := func(id sim.ID) sim.Node {
			if id == 0 {
				return &Bank{careful: careful}
			}
			return Payer{}
		}
		verdict, err := explore.States(context.Background(), config, newNode,
			explore.Space{Holds: once, Timers: 5, Losses: 3})
		if err != nil {
			panic(err)
		}
		fmt.Println(verdict)
		if verdict.Outcome == explore.Broken {
			run, _ := sim.New(verdict.Schedule, newNode) // the same run again, to be looked at
			run.Run(verdict.Schedule.Budget.Time)
			export.Ladder(os.Stdout, run.Trace(), 20, 60)
		}
	}
	// Output:
	// broken at event 3: the balance is 20
	//                    bank                   payer
	//           0s         ▲ starts               │
	//           0s         │                      ▲ starts
	//          1ms         │                      ○ again
	//          2ms         │◀─Pay{1 10}───────────● (sent at 0s)
	//          2ms         ●─Receipt{1}──────…    │ (in flight)
	//          3ms         │◀─Pay{1 10}───────────●
	//          3ms         ●─Receipt{1}──────…    │ (in flight)
	// Signs: ○ timer
	// holds in all 209 states (549 transitions) of 2 processes with timers ≤ 5, losses ≤ 3, nothing else
	//   assumes that nodes depend only on the contents of their fields, not on package variables, addresses or map order
	//   assumes that no two states have the same 64-bit fingerprint
}
