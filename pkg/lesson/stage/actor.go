package stage

import (
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/sim"
)

// order tells a server that a timer is over or, if it names none, to propose a
// command.
type order struct{ Timer, Command string }

// Done is what a server outputs when it applies an entry. Command is empty for
// entries that were there at the start, and for those without a command.
type Done struct {
	Index   uint64
	Command string
}

func init() { sim.Messages(order{}, Done{}) }

// actor is a server that takes orders.
type actor struct{ *raft.Replica }

// newActor makes a server with this log, a list of terms.
func newActor(c raft.Config, log string) sim.Node {
	for _, word := range strings.Fields(log) {
		term, err := strconv.ParseUint(word, 10, 32)
		if err != nil {
			panic("stage: a log is a list of terms such as \"1 1 2\", and " + strconv.Quote(word) + " is not a term")
		}
		c.Log, c.Term = append(c.Log, raft.Entry{Term: term}), max(c.Term, term)
	}
	return actor{raft.New(c, machine{})}
}

// Receive follows orders, and leaves all other messages to the replica.
func (a actor) Receive(env sim.Env, from sim.ID, message any) {
	o, ordered := message.(order)
	switch {
	case !ordered:
		a.Replica.Receive(env, from, message)
	case o.Timer != "":
		a.Timer(env, o.Timer)
	case !a.Propose(env, o.Command):
		panic("stage: only a leader accepts proposals")
	}
}

// machine outputs what it applies, and has no other state.
type machine struct{}

func (machine) Deliver(env sim.Env, e consensus.Entry) {
	command, _ := e.Command.(string)
	env.Output(Done{e.Index, command})
}
func (machine) Snapshot() any                  { return nil }
func (machine) Restore(sim.Env, any)           {}
func (machine) Readable(sim.Env, uint64, bool) {}
