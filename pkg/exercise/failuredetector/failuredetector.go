// Package failuredetector is the exercise 02a-failure-detector: five processes
// that watch each other, find every crash, and forgive whoever was only slow.
//
// Every process runs a Detector. It trusts everybody when it starts. Its
// outputs are [Suspect], when it begins to take another process for crashed,
// and [Trust], when it changes its mind. [Alive] is a message that Detectors
// may send each other; they may send others as well. [Check] judges a Detector.
package failuredetector

import (
	_ "embed"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Alive is a heartbeat: its sender is alive. Number counts them, for whoever
// wants to; a process that restarts has forgotten how far it had counted.
type Alive struct{ Number uint64 }

// Suspect is an output: from now on this process takes Who for crashed.
type Suspect struct{ Who sim.ID }

// Trust is an output: this process takes Who, whom it suspected, for alive.
type Trust struct{ Who sim.ID }

// Idle does nothing. Embed it, and write the methods one by one.
type Idle = exercise.Idle

func init() { sim.Messages(Alive{}, Suspect{}, Trust{}) }

//go:embed mistakes.json
var mistakes []byte

// Exercise is the exercise as data.
var Exercise = &exercise.Exercise{
	Name:     "02a-failure-detector",
	Title:    "A failure detector",
	Package:  "github.com/faultline-go/faultline/pkg/exercise/failuredetector",
	Roles:    []string{"Detector"},
	Checks:   checks(),
	Mistakes: exercise.Known(mistakes),
	Hints: []string{
		"You can only judge a peer by its silence. Remember when you last heard from each one. Set that time in Start for all of them, and then whenever a message comes.",
		"One timer is enough. Each time it expires, set it again, send a heartbeat to every peer, and look for peers that have been silent for too long. Output Suspect{who} once, when you begin to suspect a peer.",
		"A message from a peer that you suspect proves that you were wrong: output Trust{who}. Do not compare heartbeat numbers: a process that has restarted counts from the beginning.",
		"To learn, keep a patience for each peer. Whenever you were wrong about a peer, give that peer half a second more. Do it only for that one, since a crash of the others must still be found within two seconds.",
	},
}

// Check judges the type of detector, such as new(Detector); each process gets a
// zero value of its own. Without names it runs all checks, else those named.
func Check(detector sim.Node, names ...string) check.Report {
	return Exercise.Try(exercise.Submission{Nodes: Exercise.Nodes(detector)}, exercise.Options{Only: names})
}

// Run is the trace of one run of the check of that name with that seed.
func Run(name string, seed uint64, detector sim.Node) *sim.Trace {
	return repertoire.Trace(name, seed, Exercise.Nodes(detector))
}
