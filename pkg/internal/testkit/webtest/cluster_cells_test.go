//go:build browser

package webtest

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/game"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

type (
	Pay      struct{ Amount int }
	Transfer struct{ Amount int }
	Rumour   struct{ Hops int }
	Ping     struct{ N int }
	Pong     struct{ N int }
)

// account sends money to its first peer when it is asked to.
type account struct {
	Balance int
	history []Transfer
}

func (a *account) Start(env sim.Env) {
	a.Balance = 100
	env.Disk().Get("balance", &a.Balance)
}

func (a *account) Receive(env sim.Env, _ sim.ID, message any) {
	switch m := message.(type) {
	case Pay:
		a.Balance -= m.Amount
		env.Send(env.Peers()[0], Transfer(m))
	case Transfer:
		a.Balance, a.history = a.Balance+m.Amount, append(a.history, m)
		fmt.Println("credited", m.Amount)
		env.Output(fmt.Sprint("+", m.Amount))
	}
	env.Disk().Put("balance", a.Balance)
}

func (*account) Timer(sim.Env, string) {}

type gossiper struct{ Hops int }

func (g *gossiper) Start(env sim.Env) {
	if env.ID() == 0 {
		g.Receive(env, 0, Rumour{})
	}
}

func (g *gossiper) Receive(env sim.Env, _ sim.ID, message any) {
	if g.Hops == 0 {
		g.Hops = message.(Rumour).Hops + 1
		env.Status("informed")
		g.Timer(env, "")
	}
}

func (g *gossiper) Timer(env sim.Env, _ string) {
	env.Send(env.Peers()[env.Rand().IntN(len(env.Peers()))], Rumour{g.Hops})
	env.SetTimer("push", 30*time.Millisecond)
}

// chatter keeps three messages going between itself and each peer.
type chatter struct{ Heard int }

func (c *chatter) Start(env sim.Env) {
	for n := range 3 {
		sim.Broadcast(env, Ping{n})
	}
}

func (c *chatter) Receive(env sim.Env, from sim.ID, message any) {
	if c.Heard++; message == (Ping{0}) {
		env.Send(from, Pong{})
	} else {
		env.Send(from, Ping{})
	}
}

func (*chatter) Timer(sim.Env, string) {}

var link = sim.Link{Latency: sim.Uniform(20*time.Millisecond, 40*time.Millisecond)}

func bank(c sim.Config) {
	c.Link, c.Requests = link, []sim.Request{{When: sim.When{At: 10 * time.Millisecond}, Message: Pay{30}}}
	nb.Cluster(c, func(sim.ID) sim.Node { return &account{} }, nb.ClusterOptions{
		Title: "A bank", Goal: "Make money appear from nowhere.", Requests: []nb.Request{{Label: "Pay 10", Message: Pay{10}}},
		Properties: []nb.Property{{Name: "no money is created", Check: func(w *sim.World) error {
			total := 0
			for id := range sim.ID(c.Nodes) {
				if w.Up(id) {
					total += w.Node(id).(*account).Balance
				}
			}
			if total > 100*c.Nodes {
				return fmt.Errorf("the accounts hold %d", total)
			}
			return nil
		}}},
	})
}

func gossip(c sim.Config) {
	c.Link = link
	nb.Cluster(c, func(sim.ID) sim.Node { return &gossiper{} })
}

// cells are the programs behind the tests' clusters. Any other name is that of a game.
var cells = map[string]func(){
	"bank":   func() { bank(sim.Config{Nodes: 2, Names: []string{"Alice", "Bob"}}) },
	"bank3":  func() { bank(sim.Config{Nodes: 3}) },
	"gossip": func() { gossip(sim.Config{Nodes: 10}) },
	"grid":   func() { gossip(sim.Config{Nodes: 24, Graph: sim.Graph{Kind: sim.Grid, Size: 6}}) },
	"large":  func() { gossip(sim.Config{Nodes: 25}) },
	"held":   func() { game.Cluster("raft/votes-twice", game.ClusterOptions{Hold: true}) },
	"split": func() {
		game.Cluster("casper", game.ClusterOptions{
			Faults: []sim.Fault{sim.Partition(12*time.Second, sim.Group{0, 1, 2, 3, 4}, sim.Group{5, 6, 7, 8, 9})}, Duration: 28 * time.Second,
		})
	},
	"busy": func() {
		nb.Cluster(sim.Config{Nodes: 7, Link: link}, func(sim.ID) sim.Node { return &chatter{} }, nb.ClusterOptions{Duration: 400 * time.Millisecond})
	},
}
