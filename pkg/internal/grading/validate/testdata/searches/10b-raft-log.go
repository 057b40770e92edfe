// Refutes: two-suffice keeps-own postpones-its-batch

package main

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/raftlog"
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

func (l *loaded) Start(env sim.Env) {
	l.Server.Start(env)
	env.SetTimer("load", l.every)
}

func (l *loaded) Timer(env sim.Env, name string) {
	if name != "load" {
		l.Server.Timer(env, name)
		return
	}
	env.SetTimer("load", l.every)
	l.Receive(env, sim.Outside, raftlog.Propose{Command: int(env.Now().Microseconds())/10*10 + int(env.ID())})
}

// agrees requires a server to apply its next entry, with the command that the others have
// applied at that index, and at no other.
func agrees(id sim.ID, a raftlog.Applied, earlier []sim.Out) error {
	var last uint64
	for i := range earlier {
		b, ok := earlier[i].Value.(raftlog.Applied)
		if ok && (b.Index == a.Index) != (b.Command == a.Command) {
			return fmt.Errorf("server %d applies %v, but server %d has applied %v", id, a, earlier[i].Node, b)
		}
		if ok && earlier[i].Node == id {
			last = b.Index
		}
	}
	if a.Index != last+1 {
		return fmt.Errorf("server %d applies entry %d after entry %d", id, a.Index, last)
	}
	return nil
}

// newestAgree judges the outputs of the present moment against all earlier ones.
func newestAgree(s simtest.State) error {
	outputs := s.Outputs()
	for i := len(outputs) - 1; i >= 0 && outputs[i].At == simtest.Now(s); i-- {
		if a, ok := outputs[i].Value.(raftlog.Applied); ok {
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
	for out, a := range lesson.Outputs[raftlog.Applied](s) {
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
		New:        func(sim.ID) sim.Node { return &loaded{every: 40 * time.Millisecond} },
		Faults:     simtest.Faults{Crashes: 2, Permanent: true, Partitions: 5, Loss: 0.2, Duplication: 0.2, Reordering: 0.3},
		Invariant:  newestAgree,
		Eventually: allApply,
		Duration:   faultsEnd,
		Timed:      true,
		Runs:       2500,
	}
	busy := faulty
	busy.New = func(sim.ID) sim.Node { return &loaded{every: 4 * time.Millisecond} }
	busy.Runs = 20
	return []attack{{"all apply the same", faulty}, {"under steady load", busy}}
}
