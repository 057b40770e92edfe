// Command bank tests a payment protocol. It finds a short run that breaks a careless bank,
// and no run that breaks a careful one. See docs/library/testing.md.
package main

import (
	"context"
	"fmt"
	"log"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

type Pay struct{ Number, Amount int }
type Receipt struct{ Number int }

// Payer sends one payment, and retries every second until it gets a receipt.
type Payer struct{}

func (p Payer) Start(env sim.Env)                  { p.Timer(env, "retry") }
func (Payer) Receive(env sim.Env, _ sim.ID, _ any) { env.CancelTimer("retry") }
func (Payer) Timer(env sim.Env, _ string) {
	env.Send(0, Pay{Number: 1, Amount: 10})
	env.SetTimer("retry", time.Second)
}

// Bank credits payments. If it is careful, it credits each payment number only once.
type Bank struct {
	careful         bool
	latest, balance int
}

func (*Bank) Start(sim.Env)         {}
func (*Bank) Timer(sim.Env, string) {}
func (b *Bank) Receive(env sim.Env, from sim.ID, message any) {
	pay := message.(Pay)
	if !b.careful || pay.Number > b.latest {
		b.latest = pay.Number
		b.balance += pay.Amount
	}
	env.Send(from, Receipt{pay.Number})
}

// once returns an error if the payment has been credited more than once.
func once(s simtest.State) error {
	if balance := s.Node(0).(*Bank).balance; balance > 10 {
		return fmt.Errorf("the balance is %d", balance)
	}
	return nil
}

// spec lets the network lose messages, so that the payer retries.
func spec(careful bool) simtest.Spec {
	return simtest.Spec{
		Nodes: 2,
		Names: []string{"bank", "payer"},
		New: func(id sim.ID) sim.Node {
			if id == 0 {
				return &Bank{careful: careful}
			}
			return Payer{}
		},
		Faults:    simtest.Faults{Loss: 0.5},
		Invariant: once,
	}
}

func main() {
	for _, careful := range []bool{false, true} {
		result, err := simtest.Search(context.Background(), spec(careful))
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(result)
	}
}
