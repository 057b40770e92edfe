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

// Payer makes five payments in turn, and retries each one until it gets a receipt.
type Payer struct{ paid *int }

func (p Payer) Start(env sim.Env) { p.Timer(env, "retry") }

func (p Payer) Timer(env sim.Env, _ string) {
	if *p.paid < 5 {
		env.Send(0, Pay{Number: *p.paid + 1, Amount: 10})
		env.SetTimer("retry", time.Second)
	}
}

func (p Payer) Receive(env sim.Env, _ sim.ID, message any) {
	if message.(Receipt).Number > *p.paid {
		*p.paid++
		p.Timer(env, "retry")
	}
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

// once returns an error if a payment has been credited more than once.
func once(s simtest.State) error {
	bank := s.Node(0).(*Bank)
	if bank.balance > 10*bank.latest {
		return fmt.Errorf("the balance is %d after payment %d", bank.balance, bank.latest)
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
			return Payer{paid: new(int)}
		},
		Faults:    simtest.Faults{Loss: 0.2},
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
