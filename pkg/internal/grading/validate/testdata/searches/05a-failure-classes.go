// Refutes: besteffort highest-number joinsnobody

package main

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/broadcast"
	"github.com/faultline-go/faultline/pkg/exercise/failureclasses"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// broadcastValues are what each process broadcasts, in this order.
var broadcastValues = []string{"", "attack", "attack"}

func isCorrect(s simtest.State, id sim.ID) bool { return s.Up(id) && simtest.Honest(s, id) }

// deliversSafely requires that the correct processes deliver a broadcast at most once, with
// the same value, which is the origin's unless that is faulty.
func deliversSafely(s simtest.State) error {
	outputs := s.Outputs()
	if len(outputs) == 0 || !isCorrect(s, outputs[len(outputs)-1].Node) {
		return nil
	}
	latest := outputs[len(outputs)-1] // an event delivers at most one broadcast
	d := latest.Value.(failureclasses.Delivered)
	if isCorrect(s, d.Origin) && (d.Number < 1 || int(d.Number) > len(broadcastValues) || d.Value != broadcastValues[d.Number-1]) {
		return fmt.Errorf("process %d delivers %v, which was never broadcast", latest.Node, d)
	}
	for _, out := range outputs[:len(outputs)-1] {
		e := out.Value.(failureclasses.Delivered)
		if e.Origin == d.Origin && e.Number == d.Number && (out.Node == latest.Node || e != d && isCorrect(s, out.Node)) {
			return fmt.Errorf("process %d delivers %v after process %d has delivered %v", latest.Node, d, out.Node, e)
		}
	}
	return nil
}

// allDeliver requires that all correct processes deliver what one of them has broadcast or delivered.
func allDeliver(processes int) func(simtest.State) error {
	return func(s simtest.State) error {
		var due []failureclasses.Delivered
		times, correct := map[failureclasses.Delivered]int{}, 0
		for id := range sim.ID(processes) {
			if isCorrect(s, id) {
				correct++
				for i, value := range broadcastValues {
					due = append(due, failureclasses.Delivered{Origin: id, Number: uint64(i + 1), Value: value})
				}
			}
		}
		for out, d := range lesson.Outputs[failureclasses.Delivered](s) {
			if isCorrect(s, out.Node) {
				times[d]++
				due = append(due, d)
			}
		}
		for _, d := range due {
			if times[d] != correct {
				return fmt.Errorf("%d of %d correct processes deliver %v", times[d], correct, d)
			}
		}
		return nil
	}
}

// omitting drops half of a node's messages.
func omitting(node sim.Node) sim.Node {
	return sim.Mutate(node, func(env sim.Env, _ sim.ID, message any) any {
		if env.Choose(2) == 0 {
			return nil
		}
		return message
	})
}

// contrary is a Bracha that broadcasts another value than it is told to.
type contrary struct{ Bracha }

func (c *contrary) Receive(env sim.Env, from sim.ID, message any) {
	if _, says := message.(failureclasses.Say); says {
		message = failureclasses.Say{Value: "retreat"}
	}
	c.Bracha.Receive(env, from, message)
}

func broadcasting(processes, runs int, node func(sim.ID) sim.Node) simtest.Spec {
	var requests []sim.Request
	for i := range processes * len(broadcastValues) {
		say := failureclasses.Say{Value: broadcastValues[i/processes]}
		requests = append(requests, lesson.Requests(time.Duration(i)*2*time.Millisecond, say, sim.ID(i%processes))...)
	}
	return simtest.Spec{
		Nodes:      processes,
		New:        node,
		Requests:   requests,
		Faults:     simtest.Faults{Duplication: 0.3, Reordering: 0.3},
		Invariant:  deliversSafely,
		Eventually: allDeliver(processes),
		Duration:   100 * time.Millisecond,
		Runs:       runs,
	}
}

// betrayed makes some processes lie about every broadcast, each to a random half of the others.
func betrayed(traitors ...sim.ID) func(sim.ID) sim.Node {
	return func(id sim.ID) sim.Node {
		if slices.Contains(traitors, id) {
			return omitting(&broadcast.Traitor{Left: sim.Group{0, 1, 4, 5}, Friends: traitors, Truth: "", Lie: "retreat"})
		}
		return new(Bracha)
	}
}

func attacks() []attack {
	crashes := broadcasting(5, 300, func(sim.ID) sim.Node { return new(Relay) })
	crashes.Faults.Crashes = 3
	crashes.Faults.Permanent = true
	omissions := broadcasting(5, 300, func(id sim.ID) sim.Node {
		if id < 3 {
			return omitting(new(Relay))
		}
		return new(Relay)
	})
	twins := broadcasting(4, 200, betrayed())
	twins.Faults.Byzantine = sim.Group{3}
	twins.Twin = func(sim.ID) sim.Node { return new(contrary) }
	return []attack{
		{"Relay survives crashes", crashes},
		{"Relay survives omissions", omissions},
		{"Bracha survives twins", twins},
		{"Bracha survives a traitor", broadcasting(4, 200, betrayed(3))},
		{"Bracha survives two traitors", broadcasting(7, 40, betrayed(2, 3))},
	}
}
