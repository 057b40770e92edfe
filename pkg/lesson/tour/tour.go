// Package tour stages the scenes of the blockchain tour. A cell of that notebook holds a
// protocol, and passes its nodes to [Play]. This package supplies everything around them:
// the customers, Alice's trick, the network, the picture, the bet and the goals.
//
// A scene learns about its run only from the nodes' outputs, status, notes and messages,
// so it goes on working when a reader changes the cell.
package tour

import (
	"fmt"
	"strings"

	"github.com/faultline-go/faultline/pkg/sim"
)

// scene is one scene of the tour. Its function makes the controls, and then calls nb.Scene.
type scene struct {
	name string
	play func(newNode func(sim.ID) sim.Node)
}

// scenes lists the scenes in the order of the story.
var scenes = []scene{
	// Chapter 1: One coin
	{"double-spend", playDoubleSpend},
	{"timestamps", playTimestamps},
	{"one-computer", playOneComputer},
	{"retries", playRetries},
	{"two-generals", playTwoGenerals},

	// Chapter 2: Copies
	{"backup", playBackup},
	{"raft", playRaft},
	{"cap", playCAP},

	// Chapter 3: Alice runs a computer
	{"who-lies", playWhoLies},
	{"two-thirds", playTwoThirds},
	{"timeouts", playTimeouts},

	// Chapter 4: Anybody may join
	{"proof-of-work", playProofOfWork},
	{"longest-chain", playLongestChain},
	{"confirmations", playConfirmations},
	{"latency", playLatency},

	// Chapter 5: Your chain
}

// Play shows the named scene with the nodes that newNode makes. Make the cell's controls
// first. If no scene has that name, Play panics with a sentence that lists the names.
func Play(scene string, newNode func(sim.ID) sim.Node) {
	if newNode == nil {
		panic("tour.Play: newNode is nil: pass a function that returns the node for an ID")
	}
	var names []string
	for _, s := range scenes {
		if s.name == scene {
			s.play(newNode)
			return
		}
		names = append(names, s.name)
	}
	choices := strings.Join(names, ", ")
	panic(fmt.Sprintf("tour.Play: there is no scene %q: choose one of %s", scene, choices))
}
