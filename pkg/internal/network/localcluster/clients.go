package localcluster

import (
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// A consensus.Server keeps one session for each client, so the consoles of a cluster that
// spans several machines cannot all be sim.Outside. Each has the client ID that is the number
// of processes plus the ID of its own first process.

// toConsole carries a message for a console to the servers, one of which that console controls.
type toConsole struct {
	Console sim.ID
	Message any
}

func init() { sim.Messages(toConsole{}) }

// routed is a server that can send to consoles.
type routed struct {
	sim.Node
	processes int
	console   sim.ID // the one that has started this process
}

// withConsoles leaves a node alone unless it is a consensus.Server.
func withConsoles(node sim.Node, processes int, console sim.ID) sim.Node {
	if _, ok := node.(*consensus.Server); !ok {
		return node
	}
	return &routed{node, processes, console}
}

func (r *routed) Start(env sim.Env)              { r.Node.Start(routedEnv{env, r}) }
func (r *routed) Timer(env sim.Env, name string) { r.Node.Timer(routedEnv{env, r}, name) }

func (r *routed) Receive(env sim.Env, from sim.ID, message any) {
	if m, ok := message.(toConsole); !ok {
		r.Node.Receive(routedEnv{env, r}, from, message)
	} else if m.Console == r.console {
		env.Output(m.Message)
	}
}

type routedEnv struct {
	sim.Env
	node *routed
}

func (e routedEnv) Send(to sim.ID, message any) {
	switch n := sim.ID(e.node.processes); {
	case to == e.node.console:
		e.Output(message)
	case to < n || to >= 2*n:
		e.Env.Send(to, message)
	default:
		for _, peer := range e.Peers() {
			e.Env.Send(peer, toConsole{to, message})
		}
	}
}
