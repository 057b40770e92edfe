package blind

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Two-phase commit with presumed abort, in which a participant in doubt also asks its peers.
// Node 0 coordinates transactions 1 to Txs, one every 400 ms, among the participants 1 to 3.
const Txs, Parts = 6, 3

type (
	Work     struct{ Tx int }
	Worked   struct{ Tx int }
	GetReady struct{ Tx int }
	Ready    struct {
		Tx  int
		Yes bool
	}
	Decision struct { // also an output
		Tx     int
		Commit bool
	}
	Done    struct{ Tx int }
	Inquire struct{ Tx int }
	States  [Txs + 1]string
	Record  struct {
		Tx    int
		State string
	}
)

func states(disk sim.Stored) (s States) {
	_, end := disk.Bounds("log")
	for i := range end {
		var r Record
		disk.At("log", i, &r)
		s[r.Tx] = r.State
	}
	return s
}

func write(env sim.Env, s *States, tx int, state string, sync bool) {
	s[tx] = state
	env.Disk().Append("log", Record{tx, state})
	if sync {
		env.Disk().Sync()
	}
}

type Coordinator struct {
	Bug   string
	State States // "", "working", "voting" (both only in memory), "committed"
	Begun int
	heard [Txs + 1]uint
	tries [Txs + 1]int
}

const everybody = 1<<(Parts+1) - 2

func (c *Coordinator) Start(env sim.Env) {
	env.Disk().Get("begun", &c.Begun)
	c.State = states(env.Disk())
	env.Disk().Sync()
	for tx, s := range c.State {
		if s == "committed" {
			c.Timer(env, fmt.Sprint(tx))
		}
	}
	env.SetTimer("begin", 50*ms)
}

func (c *Coordinator) Timer(env sim.Env, name string) {
	if name == "begin" {
		if c.Begun < Txs {
			c.Begun++
			env.Disk().Put("begun", c.Begun)
			env.Disk().Sync()
			c.enter(env, c.Begun, "working", Work{c.Begun})
			env.SetTimer("begin", 400*ms)
		}
		return
	}
	switch tx := int(name[0] - '0'); c.State[tx] {
	case "working", "voting":
		c.abort(env, tx)
	case "committed":
		if c.tries[tx]++; c.Bug == "expiry" && c.tries[tx] > 5 {
			env.Note("forgets transaction %d", tx)
			write(env, &c.State, tx, "", false)
			return
		}
		broadcast(env, Decision{tx, true})
		env.SetTimer(name, 200*ms)
	}
}

func (c *Coordinator) enter(env sim.Env, tx int, state string, m any) {
	c.State[tx], c.heard[tx] = state, 0
	env.Status(state)
	broadcast(env, m)
	env.SetTimer(fmt.Sprint(tx), 200*ms)
}

func (c *Coordinator) abort(env sim.Env, tx int) {
	c.State[tx] = ""
	env.Note("aborts transaction %d", tx)
	env.Output(Decision{tx, false})
	broadcast(env, Decision{tx, false})
}

func (c *Coordinator) all(from sim.ID, tx int, state string) bool {
	if c.State[tx] == state {
		c.heard[tx] |= 1 << from
	}
	return c.State[tx] == state && c.heard[tx] == everybody
}

func (c *Coordinator) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case Worked:
		if c.all(from, m.Tx, "working") {
			c.enter(env, m.Tx, "voting", GetReady{m.Tx})
		}
	case Ready:
		if !m.Yes && c.State[m.Tx] == "voting" {
			c.abort(env, m.Tx)
		} else if m.Yes && c.all(from, m.Tx, "voting") {
			write(env, &c.State, m.Tx, "committed", true)
			env.Note("commits transaction %d", m.Tx)
			env.Output(Decision{m.Tx, true})
			c.enter(env, m.Tx, "committed", Decision{m.Tx, true})
		}
	case Done:
		if c.all(from, m.Tx, "committed") {
			env.Note("forgets transaction %d", m.Tx)
			write(env, &c.State, m.Tx, "", false)
		}
	case Inquire:
		if s := c.State[m.Tx]; s == "" || s == "committed" || c.Bug == "eager-recovery" {
			env.Send(from, Decision{m.Tx, s == "committed"})
		}
	}
}

type Participant struct {
	Bug   string
	State States // "", "working" (only in memory), "prepared", "committed", "aborted"
}

func (p *Participant) Start(env sim.Env) {
	p.State = states(env.Disk())
	env.Disk().Sync()
	for tx, s := range p.State {
		if s == "prepared" {
			p.Timer(env, fmt.Sprint(tx))
		}
	}
}

func (p *Participant) Timer(env sim.Env, name string) {
	switch tx := int(name[0] - '0'); p.State[tx] {
	case "working":
		p.end(env, tx, false)
	case "prepared":
		broadcast(env, Inquire{tx})
		env.SetTimer(name, 300*ms)
	}
}

func (p *Participant) end(env sim.Env, tx int, commit bool) {
	state := map[bool]string{true: "committed", false: "aborted"}[commit]
	write(env, &p.State, tx, state, true)
	env.Status(state)
	env.Note("has %s transaction %d", state, tx)
	env.Output(Decision{tx, commit})
}

func (p *Participant) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case Work:
		if p.State[m.Tx] == "" {
			p.State[m.Tx] = "working"
			env.Status("working")
			env.SetTimer(fmt.Sprint(m.Tx), 300*ms)
			env.Send(from, Worked{m.Tx})
		}
	case GetReady:
		if s := p.State[m.Tx]; s == "working" && env.Choose(12) > 0 {
			write(env, &p.State, m.Tx, "prepared", true)
			env.Status("prepared")
			env.Note("prepares transaction %d", m.Tx)
			env.SetTimer(fmt.Sprint(m.Tx), 300*ms)
		} else if s == "working" || s == "" {
			p.end(env, m.Tx, false)
		}
		env.Send(from, Ready{m.Tx, p.State[m.Tx] != "aborted"})
	case Decision:
		if s := p.State[m.Tx]; s == "prepared" || !m.Commit && (s == "" || s == "working") {
			p.end(env, m.Tx, m.Commit)
		}
		if m.Commit && from == 0 {
			env.Send(from, Done{m.Tx})
		}
	case Inquire:
		if s := p.State[m.Tx]; s == "" || s == "working" {
			p.end(env, m.Tx, false)
		}
		if s := p.State[m.Tx]; s != "prepared" {
			env.Send(from, Decision{m.Tx, s == "committed"})
		}
	}
}
