package lesson

import (
	"fmt"
	"strconv"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Send is a message that a [Sender] sends. If Note is not empty, the sender notes it.
type Send struct {
	At      time.Duration
	To      sim.ID
	Message any
	Note    string
}

// Sender is a node that only sends these messages, each at its time. It stands for a person.
type Sender []Send

// Start sets a timer for each message.
func (s Sender) Start(env sim.Env) {
	for i, send := range s {
		env.SetTimer(strconv.Itoa(i), send.At)
	}
}

// Receive ignores the message.
func (Sender) Receive(sim.Env, sim.ID, any) {}

// Timer sends a message.
func (s Sender) Timer(env sim.Env, name string) {
	i, _ := strconv.Atoi(name) // Start has made the name
	if env.Send(s[i].To, s[i].Message); s[i].Note != "" {
		env.Note("%s", s[i].Note)
	}
}

// Nodes returns a function for sim.New that gives each process the node at its index.
// A process that restarts gets the same node again, with its old state.
func Nodes(nodes ...sim.Node) func(sim.ID) sim.Node {
	return func(id sim.ID) sim.Node {
		if int(id) >= len(nodes) {
			panic(fmt.Sprintf("Config.Nodes asks for more nodes than the %d in lesson.Nodes: "+
				"lower that number, or give lesson.Nodes one node for each process", len(nodes)))
		}
		return nodes[id]
	}
}
