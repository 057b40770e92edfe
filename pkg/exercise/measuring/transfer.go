package measuring

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// messagesPerRun is how many different messages one Transfer sends.
const messagesPerRun = 10

// Network describes a measurement of delivery.
type Network struct {
	// Loss is the probability that one transmission is lost, from 0 to 1.
	Loss float64
	// Attempts is how many times each message is transmitted.
	Attempts int
	// Runs is how many runs to measure, with the seeds 1 to Runs. Transfer ignores it.
	Runs int
}

// Tally is the result of one Transfer. A message counts once, however many copies arrive.
type Tally struct{ Sent, Delivered int }

// Transfer simulates one run in which a process sends ten messages to another.
// It panics if the network's Loss is not a probability.
func Transfer(network Network, seed int) Tally {
	arrived := map[int]bool{}
	receiver := exercise.NodeFunc(func(_ sim.Env, _ sim.ID, message any) { arrived[message.(int)] = true })
	link := sim.Link{Latency: sim.Constant(time.Millisecond), Loss: network.Loss}
	run(sim.Config{Nodes: 2, Seed: uint64(seed), Link: link}, nil, func(id sim.ID) sim.Node {
		if id == 0 {
			return sender{attempts: network.Attempts}
		}
		return receiver
	})
	return Tally{Sent: messagesPerRun, Delivered: len(arrived)}
}

// sender transmits each message to process 1 a fixed number of times.
type sender struct {
	exercise.Idle
	attempts int
}

func (s sender) Start(env sim.Env) {
	for range s.attempts {
		for number := range messagesPerRun {
			env.Send(1, number)
		}
	}
}

// run simulates a world until done reports true or, if done is nil, until nothing is left
// to happen. It panics if the configuration is invalid or the run fails.
func run(c sim.Config, done func(*sim.World) bool, newNode func(sim.ID) sim.Node) {
	world, err := sim.New(c, newNode)
	if err == nil {
		err = world.RunWithin(time.Minute, done).Err
	}
	if err != nil {
		panic(fmt.Sprintf("the experiment cannot run: %v", err))
	}
}
