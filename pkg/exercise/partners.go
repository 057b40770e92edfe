package exercise

import "github.com/faultline-go/faultline/pkg/sim"

// Cluster describes the processes that an exercise's nodes expect on a real network.
type Cluster struct {
	// Servers is the number of servers, including partners. The default is five.
	Servers int
	// ServerRole is the type that the servers run, if that is not one of the exercise's roles.
	ServerRole string
	// Clients is the number of clients, whose IDs follow those of the servers.
	Clients int
	// ClientRole is the role that the clients run. The default is the role of the servers.
	ClientRole string
	// Partner returns the node of a process that the student does not write, and nil for
	// any other process. The student's servers run the given role.
	Partner func(id sim.ID, servers int, role string) sim.Node
	// Host returns the process that runs one of the student's nodes, if that node needs more
	// than a network, as a miner needs a hash rate.
	Host func(id sim.ID, servers int, node sim.Node) sim.Node
	// Messages holds a value of each type that only the partners or hosts handle, and that a user
	// may send from the console.
	Messages []any
}

// Partners describes the processes of a real cluster that the student does not write, such as
// a time server, when the student's servers run the given role. The function returns the
// node of such a process, and nil for any other. The messages hold a value of each type that
// only these processes handle.
func (e *Exercise) Partners(servers int, role string) (node func(sim.ID) sim.Node, messages []any) {
	cluster := e.Cluster
	return func(id sim.ID) sim.Node {
		if cluster.Partner == nil {
			return nil
		}
		return cluster.Partner(id, servers, role)
	}, cluster.Messages
}

// Host returns the process of a real cluster that runs one of the student's nodes. In most
// exercises that is the node itself.
func (e *Exercise) Host(id sim.ID, servers int, node sim.Node) sim.Node {
	if host := e.Cluster.Host; host != nil {
		return host(id, servers, node)
	}
	return node
}
