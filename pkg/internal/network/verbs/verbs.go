// Package verbs lets a node add commands to the console of a real cluster, without
// importing the code that starts processes.
package verbs

import "github.com/faultline-go/faultline/pkg/sim"

// Commands are what a node adds to the console of a real cluster, by a method of this name.
type Commands struct {
	Help string
	// Welcome suggests a few first commands, and More continues Help. Both are only for a
	// person at a terminal, so that the output of a script does not change.
	Welcome, More string
	// Clients has the names of the first clients, which commands accept in place of their numbers.
	Clients []string
	// Down continues the advice to restart a server that a command needs.
	Down string
	// Verbs are the commands that Parse knows. The console suggests one for a mistyped command.
	Verbs []string
	// Parse returns the requests that carry out a command. It returns none if it does not know the verb.
	Parse func(verb string, args []string, servers, clients int) ([]sim.Request, error)
	// IsReply reports whether an output answers such a request.
	IsReply func(output any) bool
	// IsPart reports whether a reply is not printed by itself. Merge returns the text to print
	// for all the replies to one command. Both may be nil.
	IsPart func(output any) bool
	Merge  func(replies []any) string
}
