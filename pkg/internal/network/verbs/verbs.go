// Package verbs lets a node add commands to the console of a real cluster, without
// importing the code that starts processes.
package verbs

import "github.com/faultline-go/faultline/pkg/sim"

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
