// Package catalog records an exercise's place in the course: its lesson, the release that
// added it, and the cluster that its nodes expect. An exercise declares these with its name:
//
//	var Exercise = &exercise.Exercise{
//		Name: catalog.Declare("17a-total-order", catalog.Entry{Lesson: "17.2"}),
//
// They are not fields of exercise.Exercise, because released programs may write that struct
// without field names. Do not call Declare from func init: the sandbox keeps whatever init
// refers to, so its guests would grow.
package catalog

import (
	"cmp"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Project is the Lesson of the exercises that end the course, and belong to no notebook.
const Project = "project"

// Entry describes one exercise. Every field has a default.
type Entry struct {
	// Lesson is the number of the notebook that the exercise belongs to, such as "13.2".
	// The default is the two digits at the start of the exercise's name.
	Lesson string
	// Added is the first release that has the exercise, or "next" if none has it yet. It is
	// empty for the exercises of the first release, and for an instructor's own.
	Added string
	// Cluster is what the command cluster starts.
	Cluster Cluster
}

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

// Commands are what a node adds to the console of a real cluster, by a method of this name.
type Commands struct {
	Help string
	// Down continues the advice to restart a server that a command needs.
	Down string
	// Parse returns the requests that carry out a command. It returns none if it does not know the verb.
	Parse func(verb string, args []string, servers, clients int) ([]sim.Request, error)
	// IsReply reports whether an output answers such a request.
	IsReply func(output any) bool
}

// entries is written only while packages are initialised. It starts as nil so that a
// program without exercises has nothing to initialise.
var entries map[string]Entry

// Declare records the entry of the named exercise, and returns the name.
func Declare(name string, e Entry) string {
	if entries == nil {
		entries = map[string]Entry{}
	}
	entries[name] = e
	return name
}

// Of returns the entry of the named exercise, with the default lesson and number of servers filled in.
func Of(name string) Entry {
	e := entries[name]
	e.Lesson = cmp.Or(e.Lesson, name[:min(2, len(name))])
	e.Cluster.Servers = cmp.Or(e.Cluster.Servers, 5)
	return e
}
