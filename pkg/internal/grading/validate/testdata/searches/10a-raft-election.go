// Refutes: vote-first leads-again deposed-for-ever

package main

import (
	"errors"
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/raftelection"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// observed is a Server that also outputs its votes, and notes its heartbeats.
type observed struct {
	Server
	beatTerm uint64 // of the latest heartbeat that it has sent or received
	beatAt   time.Duration
}

// observedVote is a yes, or a candidate's vote for itself.
type observedVote struct {
	Term uint64
	For  sim.ID
}

type observer struct {
	sim.Env
	server *observed
}

func (o observer) Send(to sim.ID, message any) {
	switch m := message.(type) {
	case raftelection.Vote:
		if m.Granted {
			o.Output(observedVote{m.Term, to})
		}
	case raftelection.RequestVote:
		if to == o.Peers()[0] {
			o.Output(observedVote{m.Term, o.ID()})
		}
	}
	o.note(message)
	o.Env.Send(to, message)
}

func (o observer) note(message any) {
	if m, ok := message.(raftelection.Heartbeat); ok {
		o.server.beatTerm, o.server.beatAt = m.Term, o.Now()
	}
}

func (o *observed) Timer(env sim.Env, name string) { o.Server.Timer(observer{env, o}, name) }

func (o *observed) Receive(env sim.Env, from sim.ID, message any) {
	observer{env, o}.note(message)
	o.Server.Receive(observer{env, o}, from, message)
}

// oneVoteAndLeader requires that no server votes twice in a term or returns to an earlier
// one, and that no term has two leaders.
func oneVoteAndLeader(s simtest.State) error {
	if outputs := s.Outputs(); len(outputs) == 0 || outputs[len(outputs)-1].At < simtest.Now(s) {
		return nil // nothing is new
	}
	var latest [5]observedVote
	led := map[uint64]bool{}
	for _, out := range s.Outputs() {
		switch v := out.Value.(type) {
		case observedVote:
			if before := latest[out.Node]; v.Term <= before.Term && v != before {
				return fmt.Errorf("server %d gives the vote %v after %v", out.Node, v, before)
			}
			latest[out.Node] = v
		case raftelection.Leader:
			if led[v.Term] {
				return fmt.Errorf("a leader is elected twice in term %d", v.Term)
			}
			led[v.Term] = true
		}
	}
	return nil
}

// allFollow requires that every running server has recently had a heartbeat of the latest leader.
func allFollow(s simtest.State) error {
	var term uint64
	for _, l := range lesson.Outputs[raftelection.Leader](s) {
		term = max(term, l.Term)
	}
	for id := range sim.ID(5) {
		o, up := s.Node(id).(*observed)
		if up && (term == 0 || o.beatTerm != term || simtest.Now(s)-o.beatAt > 150*time.Millisecond) {
			return fmt.Errorf("server %d follows no current leader", id)
		}
	}
	return nil
}

// keepsItsLeader requires a leader within 3 seconds, and no other once it has settled.
func keepsItsLeader(s simtest.State) error {
	var first time.Duration
	for out := range lesson.Outputs[raftelection.Leader](s) {
		if first == 0 {
			first = out.At
		} else if out.At > first+300*time.Millisecond {
			return errors.New("the leader is replaced although nothing has failed")
		}
	}
	if first == 0 && simtest.Now(s) > 3*time.Second {
		return errors.New("there is no leader after 3 seconds")
	}
	return nil
}

func attacks() []attack {
	newServer := func(sim.ID) sim.Node { return new(observed) }
	var entries []sim.Request // they make the servers' logs differ
	for i := range 12 {
		entries = append(entries, lesson.Requests(time.Duration(i)*100*time.Millisecond, raftelection.Entry{Term: 1}, sim.ID(i*i%5))...)
	}
	return []attack{{"with restarts", simtest.Spec{
		Nodes:      5,
		New:        newServer,
		Requests:   entries,
		Faults:     simtest.Faults{Crashes: 12, Partitions: 3, Pauses: 2, Loss: 0.3, Duplication: 0.3, Reordering: 0.5},
		Invariant:  oneVoteAndLeader,
		Eventually: allFollow,
		Duration:   1500 * time.Millisecond,
		Runs:       3000,
	}}, {"with two servers down", simtest.Spec{
		Nodes:      5,
		New:        newServer,
		Requests:   entries,
		Faults:     simtest.Faults{Crashes: 2, Permanent: true, Partitions: 3, Loss: 0.2},
		Invariant:  oneVoteAndLeader,
		Eventually: allFollow,
		Duration:   1500 * time.Millisecond,
		Runs:       500,
	}}, {"without faults", simtest.Spec{
		Nodes:     5,
		New:       newServer,
		Latency:   sim.Uniform(5*time.Millisecond, 15*time.Millisecond),
		Invariant: keepsItsLeader,
		Timed:     true,
		Runs:      100,
	}}}
}
