// Refutes: believes toofast postponed-correction

package main

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/clocksync"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// observed is a Keeper whose clock starts 20 ms off, and which outputs its reading ten times per second.
type observed struct{ Keeper }

// server also outputs its reading, because the search lets its clock drift too.
type server struct{ sim.Node }

func (server) Start(env sim.Env)           { env.SetTimer("reading", 10*time.Second) }
func (server) Timer(env sim.Env, _ string) { read(env) }

func read(env sim.Env) {
	env.Output(env.Now())
	env.SetTimer("reading", 100*time.Millisecond)
}

// observer refuses a correction that changes the clock's speed by more than 1 %.
type observer struct{ sim.Env }

func (o observer) Adjust(by, over time.Duration) {
	if 100*by.Abs() > over {
		panic(fmt.Sprintf("a correction of %v takes only %v", by, over))
	}
	o.Env.Adjust(by, over)
}

func (o *observed) Start(env sim.Env) {
	env.Adjust(time.Duration(40*env.Choose(2)-20)*time.Millisecond, 0)
	env.SetTimer("reading", 10*time.Second)
	o.Keeper.Start(observer{env})
}

func (o *observed) Timer(env sim.Env, name string) {
	if name != "reading" {
		o.Keeper.Timer(observer{env}, name)
		return
	}
	read(env)
}

func (o *observed) Receive(env sim.Env, from sim.ID, message any) {
	o.Keeper.Receive(observer{env}, from, message)
}

// accurate requires the latest reading to be within 5 ms of the server's clock.
func accurate(s simtest.State) error {
	var ahead [2]time.Duration // of the true time
	var known [2]bool
	for _, out := range slices.Backward(s.Outputs()) {
		if known[0] && known[1] {
			break
		}
		if !known[out.Node] {
			ahead[out.Node], known[out.Node] = out.Value.(time.Duration)-out.At, true
		}
	}
	if off := ahead[1] - ahead[0]; known[0] && known[1] && off.Abs() > clocksync.Close {
		return fmt.Errorf("the clock is off by %v", off)
	}
	return nil
}

func attacks() []attack {
	calm := simtest.Spec{
		Nodes: 2,
		New: func(id sim.ID) sim.Node {
			if id == clocksync.Server {
				return server{clocksync.TimeServer()}
			}
			return &observed{}
		},
		Latency:   sim.Uniform(clocksync.Least, 4*time.Millisecond),
		Faults:    simtest.Faults{Drift: 100 * sim.PPM}, // for each of the two clocks
		Invariant: accurate,
		Sometimes: map[string]func(simtest.State) bool{"a clock is read": func(s simtest.State) bool { return len(s.Outputs()) > 0 }},
		Duration:  40 * time.Second,
		Timed:     true,
		Runs:      300,
	}
	storm := calm
	storm.Faults.Loss, storm.Faults.Duplication = 0.2, 0.2
	storm.Latency = sim.Mixture(
		sim.Part{Weight: 7, Law: sim.Uniform(clocksync.Least, 3*time.Millisecond)},
		sim.Part{Weight: 3, Law: sim.Uniform(20*time.Millisecond, 150*time.Millisecond)})
	return []attack{{"calm", calm}, {"storm", storm}}
}
