// Refutes: early-acknowledgement sequencer waits-for-a-pause

package main

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/totalorder"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// observed is a Process that also outputs which texts it knew whenever it spoke. It has heard
// a letter when that letter and all earlier ones of its sender have arrived.
type observed struct {
	Process
	known   []string
	letters [4][]totalorder.Letter
	inOrder [4]uint64
}

type observedSay struct {
	Text  string
	After []string
}

func (o *observed) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case totalorder.Say:
		env.Output(observedSay{m.Text, slices.Clone(o.known)})
		o.known = append(o.known, m.Text)
	case totalorder.Letter:
		o.letters[from] = append(o.letters[from], m)
		isNext := func(l totalorder.Letter) bool { return l.N == o.inOrder[from]+1 }
		for i := slices.IndexFunc(o.letters[from], isNext); i >= 0; i = slices.IndexFunc(o.letters[from], isNext) {
			o.inOrder[from]++
			if text := o.letters[from][i].Text; text != "" {
				o.known = append(o.known, text)
			}
		}
	}
	o.Process.Receive(env, from, message)
}

// oneCausalOrder requires that all processes deliver prefixes of one list, in which each text
// occurs once, and after all texts that its sender knew.
func oneCausalOrder(s simtest.State) error {
	causes := map[string][]string{}
	var order []string
	var delivered [4]int
	for _, out := range s.Outputs() {
		switch v := out.Value.(type) {
		case observedSay:
			causes[v.Text] = v.After
		case totalorder.Deliver:
			place := delivered[out.Node]
			delivered[out.Node]++
			if place < len(order) {
				if order[place] != v.Text {
					return fmt.Errorf("process %d delivers %q instead of %q", out.Node, v.Text, order[place])
				}
				continue
			}
			after, said := causes[v.Text]
			isMissing := func(text string) bool { return !slices.Contains(order, text) }
			if !said || !isMissing(v.Text) || slices.ContainsFunc(after, isMissing) {
				return fmt.Errorf("process %d delivers %q after %q, but its sender knew %q", out.Node, v.Text, order, after)
			}
			order = append(order, v.Text)
		}
	}
	return nil
}

// deliveries requires that every process has delivered at least so many texts.
func deliveries(s simtest.State, least int) error {
	var delivered [4]int
	for out := range lesson.Outputs[totalorder.Deliver](s) {
		delivered[out.Node]++
	}
	if slices.Min(delivered[:]) < least {
		return fmt.Errorf("the processes have delivered %v of %d texts", delivered, least)
	}
	return nil
}

// texts returns so many requests, one after each gap, for which the speakers take turns.
func texts(n int, gap time.Duration, speakers ...sim.ID) (requests []sim.Request) {
	for i := range n {
		say := totalorder.Say{Text: fmt.Sprint("text ", i)}
		requests = append(requests, lesson.Requests(time.Duration(i)*gap, say, speakers[i%len(speakers)])...)
	}
	return requests
}

func attacks() []attack {
	const gap = 5 * time.Millisecond
	return []attack{{"one causal order", simtest.Spec{
		Nodes:      4,
		New:        func(sim.ID) sim.Node { return new(observed) },
		Requests:   texts(9, gap/2, 3, 3, 0, 2, 1, 2),
		Faults:     simtest.Faults{Reordering: 0.3},
		Invariant:  oneCausalOrder,
		Eventually: func(s simtest.State) error { return deliveries(s, 9) },
		Runs:       600,
	}}, {"steady load", simtest.Spec{
		Nodes:    4,
		New:      func(sim.ID) sim.Node { return new(Process) },
		Requests: texts(240, gap, 1),
		Latency:  sim.Uniform(95*time.Millisecond, 100*time.Millisecond),
		Invariant: func(s simtest.State) error {
			return deliveries(s, min(240, int((simtest.Now(s)-time.Second)/gap)))
		},
		Duration: 2 * time.Second,
		Timed:    true,
		Runs:     5,
	}}}
}
