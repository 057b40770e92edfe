package lesson_test

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
)

type Ballot string

type voter struct {
	lesson.Idle
	votes lesson.Tally
}

func (v *voter) Start(env sim.Env) {
	lesson.SendAll(env, Ballot("yes"))
	lesson.SendAll(env, Ballot("yes")) // voting twice does not help
}

func (v *voter) Receive(_ sim.Env, from sim.ID, message any) { v.votes.Add(message, from) }

func ExampleTally() {
	w := lesson.Run(sim.Config{Nodes: 3}, time.Second, func(sim.ID) sim.Node { return &voter{} })
	votes := w.Node(0).(*voter).votes
	fmt.Println(votes.Count(Ballot("yes")), votes.Count(Ballot("no")))
	// Output: 3 0
}
