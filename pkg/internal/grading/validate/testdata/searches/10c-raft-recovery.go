// Refutes: never-syncs rewrites-its-log offers-nothing

package main

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/raftrecovery"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// loaded is a Server that gets commands at regular intervals. A command is the time in
// microseconds, with the server's ID as its last digit.
type loaded struct {
	Server
	every time.Duration
}

// started is the output of a server that starts.
type started struct{}

func (l *loaded) Start(env sim.Env) {
	env.Output(started{})
	l.Server.Start(env)
	env.SetTimer("load", l.every)
}

func (l *loaded) Timer(env sim.Env, name string) {
	if name != "load" {
		l.Server.Timer(observer{Env: env}, name)
		return
	}
	env.SetTimer("load", l.every)
	l.Receive(env, sim.Outside, raftrecovery.Propose{Command: int(env.Now().Microseconds())/10*10 + int(env.ID())})
}

func (l *loaded) Receive(env sim.Env, from sim.ID, message any) {
	l.Server.Receive(observer{env, message}, from, message)
}

// observer outputs a server's votes, and its replies to the leader of its term.
type observer struct {
	sim.Env
	received any
}

// observedVote is a yes, or a candidate's vote for itself.
type observedVote struct {
	Term uint64
	For  sim.ID
}

func (o observer) Send(to sim.ID, message any) {
	switch m := message.(type) {
	case raftrecovery.Vote:
		if m.Granted {
			o.Output(observedVote{m.Term, to})
		}
	case raftrecovery.RequestVote:
		o.Output(observedVote{m.Term, o.ID()})
	case raftrecovery.Appended:
		if request, _ := o.received.(raftrecovery.AppendEntries); m.Success || request.Term == m.Term {
			o.Output(m)
		}
	}
	o.Env.Send(to, message)
}

// keepsItsWord requires that a vote or a refusal contradicts nothing that its server has said.
func keepsItsWord(out sim.Out, earlier []sim.Out) error {
	vote, votes := out.Value.(observedVote)
	reply, replies := out.Value.(raftrecovery.Appended)
	if !votes && (!replies || reply.Success) {
		return nil
	}
	for _, before := range earlier {
		contradicts := false
		switch b := before.Value.(type) {
		case observedVote:
			contradicts = votes && vote.Term <= b.Term && vote != b
		case raftrecovery.Appended:
			contradicts = replies && b.Success && b.Term == reply.Term && b.Index >= reply.Index
		}
		if contradicts && before.Node == out.Node {
			return fmt.Errorf("server %d says %s after %s", out.Node, sim.Show(out.Value), sim.Show(before.Value))
		}
	}
	return nil
}

// agrees requires a server to apply what the others have applied at that index, with a balance
// that follows from the previous entry. Between two crashes, its indexes must grow.
func agrees(id sim.ID, a raftrecovery.Applied, earlier []sim.Out) error {
	var last uint64
	for i := range earlier {
		b, ok := earlier[i].Value.(raftrecovery.Applied)
		if b.Index == a.Index && b != a || ok && b.Index+1 == a.Index && b.Balance+a.Command != a.Balance {
			return fmt.Errorf("server %d applies %v, but server %d has applied %v", id, a, earlier[i].Node, b)
		}
		if earlier[i].Node == id && (ok || earlier[i].Value == started{}) {
			last = b.Index
		}
	}
	if a.Index <= last {
		return fmt.Errorf("server %d applies entry %d after entry %d", id, a.Index, last)
	}
	return nil
}

// newestAgree judges the outputs of the present moment against all earlier ones.
func newestAgree(s simtest.State) error {
	outputs := s.Outputs()
	for i := len(outputs) - 1; i >= 0 && outputs[i].At == simtest.Now(s); i-- {
		if err := keepsItsWord(outputs[i], outputs[:i]); err != nil {
			return err
		}
		if a, ok := outputs[i].Value.(raftrecovery.Applied); ok {
			if err := agrees(outputs[i].Node, a, outputs[:i]); err != nil {
				return err
			}
		}
	}
	return nil
}

const faultsEnd = 1500 * time.Millisecond

// allApply requires that every running server has applied a command that came after the faults.
func allApply(s simtest.State) error {
	var latest [5]int
	for out, a := range lesson.Outputs[raftrecovery.Applied](s) {
		latest[out.Node] = a.Command
	}
	for id, command := range latest {
		if s.Up(sim.ID(id)) && command < int(faultsEnd.Microseconds()) {
			return fmt.Errorf("server %d has applied no command that came after the faults", id)
		}
	}
	return nil
}

func attacks() []attack {
	faulty := simtest.Spec{
		Nodes:      5,
		New:        func(sim.ID) sim.Node { return &loaded{every: 25 * time.Millisecond} },
		Faults:     simtest.Faults{Crashes: 12, Partitions: 5, Loss: 0.2, Duplication: 0.2, Reordering: 0.3},
		Invariant:  newestAgree,
		Eventually: allApply,
		Duration:   faultsEnd,
		Timed:      true,
		Runs:       600,
	}
	busy := faulty
	busy.New = func(sim.ID) sim.Node { return &loaded{every: 4 * time.Millisecond} }
	busy.Runs = 20
	return []attack{{"all apply the same", faulty}, {"under steady load", busy}}
}
