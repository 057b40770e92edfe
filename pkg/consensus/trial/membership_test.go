package trial_test

import (
	"math/bits"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/sim"
)

// changing is Raft with single-server membership changes, on four servers that never crash.
// A Put to the key "remove" takes the server Value%4 out of the quorums. Unless it is fixed,
// it has the published bug: a leader may change the membership before it has committed an
// entry of its own term.
type changing struct {
	fixed bool

	term, commit int
	voted        bool
	leads        bool
	votes        uint8 // as a candidate
	match        [4]int
	log          []changeEntry
	store        consensus.Store
	done         map[sim.ID]consensus.Reply
}

type (
	changeEntry struct {
		Term     int
		Removed  uint8
		Proposal consensus.Proposal
	}
	changeAsk    struct{ Term, LastTerm, Length int }
	changeVote   struct{ Term int }
	changeAppend struct {
		Term, Commit int
		Log          []changeEntry
	}
	changeAck struct{ Term, Length int }
)

func init() { sim.Messages(changeAsk{}, changeVote{}, changeAppend{}, changeAck{}) }

// membership returns a service in which client 0 removes server 3, and client 1 server 2.
func membership(fixed bool) trial.Service {
	s := safely(changing{fixed: fixed}, func(client int, op uint64) any {
		if op > 1 {
			return trial.Mixed(client, op)
		}
		return consensus.Put{Key: "remove", Value: int64(3 - client%4)}
	})
	s.Servers, s.Weather = 4, trial.Storm
	s.Weather.Crashes = 0
	return s
}

func (c *changing) Start(env sim.Env) { c.done = map[sim.ID]consensus.Reply{}; c.wait(env) }

func (c *changing) wait(env sim.Env) {
	env.SetTimer("tick", time.Duration(150+env.Rand().IntN(150))*time.Millisecond)
}

func (c *changing) termAt(length int) int {
	if length == 0 {
		return 0
	}
	return c.log[length-1].Term
}

func (c *changing) members() uint8 {
	set := uint8(0b1111)
	for _, e := range c.log {
		set &^= e.Removed
	}
	return set
}

func (c *changing) quorum(set uint8) bool {
	return 2*bits.OnesCount8(set&c.members()) > bits.OnesCount8(c.members())
}

func (c *changing) replicate(env sim.Env) {
	env.SetTimer("tick", 50*time.Millisecond)
	if len(c.log) > 0 {
		sim.Broadcast(env, changeAppend{c.term, c.commit, slices.Clone(c.log)})
	}
}

func (c *changing) Timer(env sim.Env, _ string) {
	if c.leads {
		c.replicate(env)
		return
	}
	c.current(env, c.term+1)
	c.voted, c.votes = true, 1<<env.ID()
	sim.Broadcast(env, changeAsk{c.term, c.termAt(len(c.log)), len(c.log)})
}

// current moves on to a later term, and reports whether the term is the current one.
func (c *changing) current(env sim.Env, term int) bool {
	if term > c.term {
		c.term, c.voted, c.leads, c.votes, c.match = term, false, false, 0, [4]int{}
		env.Status("follower")
		c.wait(env)
	}
	return term == c.term
}

func (c *changing) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case consensus.Request:
		c.request(env, from, m)
	case changeAsk:
		last := c.termAt(len(c.log))
		if c.current(env, m.Term) && !c.voted && (m.LastTerm > last || m.LastTerm == last && m.Length >= len(c.log)) {
			c.voted = true
			env.Send(from, changeVote{c.term})
		}
	case changeVote:
		if m.Term != c.term || c.votes == 0 {
			return
		}
		if c.votes |= 1 << from; c.quorum(c.votes) {
			c.leads, c.votes = true, 0
			env.Status("leader")
			if c.fixed || len(c.log) > 0 {
				c.log = append(slices.Clip(c.log), changeEntry{Term: c.term})
			}
			c.replicate(env)
		}
	case changeAppend:
		if !c.current(env, m.Term) {
			return
		}
		if c.votes = 0; c.termAt(len(c.log)) != m.Term || len(m.Log) > len(c.log) {
			c.log = m.Log
		}
		c.wait(env)
		c.apply(env, m.Commit)
		env.Send(from, changeAck{c.term, len(m.Log)})
	case changeAck:
		if m.Term != c.term || !c.leads || m.Length <= c.commit {
			return
		}
		c.match[from] = max(c.match[from], m.Length)
		have := uint8(1) << env.ID()
		for id, length := range c.match {
			if length >= m.Length {
				have |= 1 << id
			}
		}
		if c.quorum(have) && c.termAt(m.Length) == c.term {
			c.apply(env, m.Length)
		}
	}
}

func (c *changing) request(env sim.Env, client sim.ID, r consensus.Request) {
	if !c.leads {
		return
	}
	if c.done[client].Op >= r.Op {
		env.Send(client, c.done[client])
		return
	}
	e := changeEntry{Term: c.term, Proposal: consensus.Proposal{Client: client, Op: r.Op, Command: r.Command}}
	if put, is := r.Command.(consensus.Put); is && put.Key == "remove" && c.members() == 0b1111 {
		if c.fixed && c.termAt(c.commit) != c.term {
			return
		}
		e.Removed = 1 << (put.Value % 4)
	}
	c.log = append(slices.Clip(c.log), e)
	c.replicate(env)
}

func (c *changing) apply(env sim.Env, length int) {
	for ; c.commit < min(length, len(c.log)); c.commit++ {
		p, entry := c.log[c.commit].Proposal, consensus.Entry{Index: uint64(c.commit + 1)}
		if p.Op > 0 {
			entry.Command = p
		}
		env.Output(consensus.Delivered{Entry: entry})
		if p.Op > c.done[p.Client].Op {
			if c.done[p.Client] = (consensus.Reply{Op: p.Op, Answer: c.store.Apply(p.Command)}); c.leads {
				env.Send(p.Client, c.done[p.Client])
			}
		}
	}
}
