// Package realnet runs a sim.Node, unchanged, as an operating-system process. [Main] starts
// a cluster of such processes, which communicate over TCP and have real timers, files and
// Ed25519 signatures. [LinKV] and [Broadcast] speak the protocol of the Maelstrom test
// harness instead. There, a message between nodes is a body with the name of its Go type as
// "type" and its encoded value in base64; the field "empty" tells empty maps and slices from
// nil ones.
//
// The package is meant for teaching. Traffic is not encrypted, and nothing defends a node
// against overload. docs/library/network.md lists the limits, and the differences from the simulator.
package realnet

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"github.com/faultline-go/faultline/pkg/internal/network/localcluster"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Options describe the cluster that Main starts.
type Options struct {
	// Nodes and Clients are as in sim.Config. Zero Nodes means 3. The flags --nodes and
	// --clients override them.
	Nodes, Clients int
	// Messages has a value of each type that the user may send from the console. Main
	// registers these types with sim.Messages. Every other type that a node sends must
	// also be registered, either here or there.
	Messages []any
}

// Main is the body of a program's main function. It parses the command line, starts a copy
// of the program for each node, prints the nodes' statuses and outputs, and reads commands
// from standard input that send requests, kill and restart nodes, and partition the network.
// It returns, with all processes stopped, after Ctrl-C, "quit" or the end of the input. If
// the cluster cannot start, it prints the reason and exits with status 2. If the input is not
// a terminal, it exits with status 1 after a command has failed or a process has ended by itself.
//
// A process that does not respond for three seconds is reported, and skipped until it does.
//
// Timers and messages to oneself share one queue, as in the simulator. Those without a delay go
// before other processes' messages, but for at most 20 ms at a time. Env.Now and Env.Elapsed
// count from the creation of the cluster. Env.Adjust changes only Now, and is forgotten when
// the process ends. Env.Busy sleeps.
//
// Whatever the program does before calling Main, it also does in each node's process.
func Main(newNode func(sim.ID) sim.Node, o Options) {
	settings := localcluster.Settings{Nodes: cmp.Or(o.Nodes, 3), Clients: o.Clients, Protocol: os.Getenv(localcluster.ProtocolVariable),
		Script: !terminal.Is(os.Stdin) && os.Getenv(localcluster.TerminalVariable) == ""}
	settings.Flags(flag.CommandLine)
	flag.Parse()
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // Subscribing to it would undo nohup.
		signals = append(signals, syscall.SIGHUP)
	}
	ctx, stop := signal.NotifyContext(context.Background(), signals...)
	defer stop()
	if err := localcluster.Console(ctx, settings, newNode, o.Messages, os.Stdin, os.Stdout); errors.Is(err, localcluster.ErrFailed) {
		os.Exit(1)
	} else if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
}
