package register_test

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/register"
	"github.com/faultline-go/faultline/pkg/sim"
)

const account = 100

// bank lets customers take 20 at a time from two machines, at servers 0 and
// the last one.
func bank(t interface{ Fatal(...any) }, c sim.Config, server func() sim.Node) *sim.World {
	c.Clients = 2
	w, err := sim.New(c, func(id sim.ID) sim.Node {
		if int(id) < c.Nodes {
			return server()
		}
		machine := int(id) - c.Nodes
		return &register.Teller{Machine: machine, Machines: 2, Server: sim.ID(machine * (c.Nodes - 1)), Account: account,
			Customers: 12, Arrivals: sim.Exponential(100 * ms), Amount: 20, Patience: 500 * ms}
	})
	if err != nil {
		t.Fatal(err)
	}
	if stop := w.Run(5 * time.Second); stop.Err != nil {
		t.Fatal(stop.Err)
	}
	return w
}

func TestMoneyNeverAppearsOnAtomicRegisters(t *testing.T) {
	if testing.Short() {
		t.Skip("under -short, rapid draws too few cases for the count at the end")
	}
	paid := 0
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		cash := register.Cash(bank(t, weather(t, 2), atomic).Outputs())
		if paid += cash; cash > account {
			t.Fatalf("%d paid out of %d", cash, account)
		}
	})
	if paid < 1000 {
		t.Errorf("only %d was paid at all", paid)
	}
}

func TestMoneyAppearsOnLastWriterWins(t *testing.T) {
	c := sim.Config{Nodes: 5, Link: sim.Link{Latency: sim.Constant(10 * ms)},
		Faults: []sim.Fault{sim.Partition(0, sim.Group{0, 1}, sim.Group{2, 3, 4}), sim.Heal(3 * time.Second)}}
	for seed := range uint64(20) {
		c.Seed = seed
		if cash := register.Cash(bank(t, c, dynamo).Outputs()); cash != 2*account {
			t.Errorf("seed %d: %d paid out of %d; both machines should have emptied the account", seed, cash, account)
		}
		if cash := register.Cash(bank(t, c, atomic).Outputs()); cash > account {
			t.Errorf("seed %d: %d paid out of %d by atomic registers", seed, cash, account)
		}
	}
}

func TestTheWholeAccountIsPaidOut(t *testing.T) {
	c := sim.Config{Nodes: 3, Link: sim.Link{Latency: sim.Constant(2 * ms)}}
	least := account
	for seed := range uint64(50) {
		c.Seed = seed
		w := bank(t, c, atomic)
		least = min(least, register.Cash(w.Outputs()))
		for _, o := range sim.Operations(w.Outputs()) {
			if o.Pending {
				t.Fatalf("seed %d: customer %d was not served", seed, o.Op)
			}
		}
	}
	if least < account-20 { // two machines may refuse the last note to each other
		t.Errorf("only %d paid out of %d", least, account)
	}
}
