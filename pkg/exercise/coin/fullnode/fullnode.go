// Package fullnode is the exercise 20b-full-node, the second part of the project: a node that
// keeps a pool of payments, mines, and follows the valid chain with the most work.
//
// Package [coin] declares the messages. [Check] judges a Node.
package fullnode

import (
	_ "embed"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/coin/launch"
	"github.com/faultline-go/faultline/pkg/sim"
)

//go:embed mistakes.json
var mistakes []byte

// Exercise is the exercise as data.
var Exercise = &exercise.Exercise{
	Name:       "20b-full-node",
	Lesson:     "project",
	Added:      "7caf8003",
	Cluster:    exercise.Cluster{Servers: 3, Host: launch.Real, Messages: []any{launch.HashRate(0), launch.MineNow{}}},
	Title:      "The node",
	Package:    "github.com/faultline-go/faultline/pkg/exercise/coin/fullnode",
	Roles:      []string{"Node"},
	Checks:     repertoire.Checks(),
	Mistakes:   exercise.Known(mistakes),
	Hints:      hints,
	CheckHints: checkHints,
	LaterHints: laterHints,
}

// Check judges the type of node, such as new(Node). It runs the named checks, or all of
// them if none is named.
func Check(node sim.Node, names ...string) check.Report {
	return Exercise.Try(exercise.Submission{Nodes: Exercise.Nodes(node)}, exercise.Options{Only: names})
}
