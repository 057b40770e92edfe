package replica

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// deposit is a parcel's body; account is what the receiver keeps, inbox and
// effect in one write.
type deposit struct{ Amount int }

type account struct {
	Inbox   Inbox
	Balance int
}

// teller has both ends: node 1 sends ten deposits to node 0.
type teller struct {
	Out     Outbox
	account account
}

func (n *teller) Start(env sim.Env) {
	env.Disk().Get("account", &n.account)
	if env.ID() == 1 && !env.Disk().Get("out", &n.Out) {
		n.Out.Every = 200 * ms
		for range 10 {
			n.Out.Send(env, 0, deposit{5})
		}
		n.save(env)
		return
	}
	n.Out.Resume(env)
}

func (n *teller) save(env sim.Env) {
	env.Disk().Put("out", n.Out)
	env.Disk().Put("account", n.account)
	env.Disk().Sync()
}

func (n *teller) Timer(env sim.Env, name string) { n.Out.Timer(env, name) }

func (n *teller) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case Receipt:
		n.Out.Receipt(env, from, m)
		n.save(env)
	case Parcel:
		if n.account.Inbox.Take(from, m.N) {
			n.account.Balance += m.Body.(deposit).Amount
			n.save(env)
		}
		env.Send(from, Receipt{m.N})
	}
}

func init() { sim.Messages(deposit{}, account{}, Outbox{}) }

// TestExactlyOnceEffects: ten deposits, losses, copies and crashes at both ends.
func TestExactlyOnceEffects(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		c := sim.Config{Nodes: 2, Seed: rapid.Uint64().Draw(t, "seed"), Check: true, Link: sim.Link{Latency: sim.Exponential(30 * ms), Loss: .4, Duplicate: .3}}
		for at := time.Duration(0); at < 2*time.Second; {
			at += time.Duration(rapid.IntRange(20, 500).Draw(t, "gap")) * ms
			id := sim.ID(rapid.IntRange(0, 1).Draw(t, "id"))
			c.Faults = append(c.Faults, sim.Crash(at, id), sim.Restart(at+10*ms, id))
			at += 10 * ms
		}
		w, err := sim.New(c, func(sim.ID) sim.Node { return &teller{} })
		if err != nil {
			t.Fatal(err)
		}
		if stop := w.RunUntil(nil); stop.Why != sim.Quiet {
			t.Fatal(stop)
		}
		if got := w.Node(0).(*teller).account.Balance; got != 50 {
			t.Fatalf("the balance is %d, want 50", got)
		}
	})
}
