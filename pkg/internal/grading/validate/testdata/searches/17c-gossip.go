// Refutes: postpones counts-acknowledged answers-news-only

package main

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/gossiping"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// observed is a Site that may see only its neighbours on the grid, and notes when it last sent.
type observed struct {
	Site
	onGrid bool
	sent   time.Duration
}

type observer struct {
	sim.Env
	site *observed
}

func (o observer) Peers() []sim.ID {
	return slices.DeleteFunc(slices.Clone(o.Env.Peers()), func(id sim.ID) bool {
		rows, columns := id/4-o.ID()/4, id%4-o.ID()%4
		return o.site.onGrid && rows*rows+columns*columns != 1
	})
}

func (o observer) Send(to sim.ID, message any) {
	o.site.sent = o.Now()
	o.Env.Send(to, message)
}

// Start also sets a timer of its own, so that time passes when all sites are quiet.
func (o *observed) Start(env sim.Env) {
	env.SetTimer("tick", time.Second)
	o.Site.Start(observer{env, o})
}

func (o *observed) Timer(env sim.Env, name string) {
	if name == "tick" {
		env.SetTimer("tick", time.Second)
		return
	}
	o.Site.Timer(observer{env, o}, name)
}

func (o *observed) Receive(env sim.Env, from sim.ID, message any) {
	o.Site.Receive(observer{env, o}, from, message)
}

// heardOnce requires that each site outputs only values from 0 to n-1, none of them twice, and
// at least the first few.
func heardOnce(s simtest.State, n, first int) error {
	heard := make([][16]bool, n)
	for out, h := range lesson.Outputs[gossiping.Heard](s) {
		if h.Value < 0 || h.Value >= n || heard[h.Value][out.Node] {
			return fmt.Errorf("site %d hears %d, which is not new or was never broadcast", out.Node, h.Value)
		}
		heard[h.Value][out.Node] = true
	}
	for value := range min(n, first) {
		if id := slices.Index(heard[value][:], false); id >= 0 {
			return fmt.Errorf("site %d has not heard %d", id, value)
		}
	}
	return nil
}

// values returns requests for the values from 0 to n-1, one after each gap, at these sites in turn.
func values(n int, gap time.Duration, sites ...sim.ID) (requests []sim.Request) {
	for i := range n {
		requests = append(requests, lesson.Requests(time.Duration(i)*gap, gossiping.Broadcast{Value: i}, sites[i%len(sites)])...)
	}
	return requests
}

func attacksOn(network string) []attack {
	const few, many, gap = 6, 130, 25 * time.Millisecond
	newSite := func(sim.ID) sim.Node { return &observed{onGrid: network == "grid"} }
	latency := sim.Uniform(80*time.Millisecond, 100*time.Millisecond)
	repeated := lesson.Requests(time.Second, gossiping.Broadcast{Value: 0}, 5, 12)
	heardAndQuiet := func(s simtest.State) error {
		for id := range sim.ID(16) {
			if simtest.Now(s)-s.Node(id).(*observed).sent < time.Second {
				return fmt.Errorf("site %d keeps sending", id)
			}
		}
		return heardOnce(s, few, few)
	}
	return []attack{{"faults on the " + network, simtest.Spec{
		Nodes:      16,
		New:        newSite,
		Requests:   append(values(few, 6*gap, 5, 5, 15, 0), repeated...),
		Latency:    latency,
		Faults:     simtest.Faults{Partitions: 2, Loss: 0.2, Duplication: 0.3, Reordering: 0.2},
		Invariant:  func(s simtest.State) error { return heardOnce(s, few, 0) },
		Eventually: heardAndQuiet,
		Runs:       150,
	}}, {"steady load on the " + network, simtest.Spec{
		Nodes:    16,
		New:      newSite,
		Requests: values(many, gap, 15),
		Latency:  latency,
		Invariant: func(s simtest.State) error {
			return heardOnce(s, many, int((simtest.Now(s)-3*time.Second)/gap))
		},
		Eventually: func(s simtest.State) error { return heardOnce(s, many, many) },
		Timed:      true,
		Runs:       3,
	}}}
}

func attacks() []attack { return append(attacksOn("grid"), attacksOn("full network")...) }
