// Command heartbeat runs a failure detector through a partition and a crash, and then
// repeats the run from its saved schedule. See docs/library/simulator.md.
package main

import (
	"fmt"
	"log"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

type Heartbeat struct{}

// Sender sends a heartbeat to node 0 every 100 ms.
type Sender struct{}

func (s Sender) Start(env sim.Env)          { s.Timer(env, "beat") }
func (Sender) Receive(sim.Env, sim.ID, any) {}
func (Sender) Timer(env sim.Env, _ string) {
	env.Send(0, Heartbeat{})
	env.SetTimer("beat", 100*time.Millisecond)
}

// Monitor suspects the sender after 350 ms without a heartbeat.
type Monitor struct{ suspects bool }

func (*Monitor) Start(sim.Env) {}
func (m *Monitor) Receive(env sim.Env, _ sim.ID, _ any) {
	if m.suspects {
		m.suspects = false
		env.Output("trusts the sender again")
	}
	env.SetTimer("silence", 350*time.Millisecond)
}
func (m *Monitor) Timer(env sim.Env, _ string) {
	m.suspects = true
	env.Output("suspects the sender")
}

func newNode(id sim.ID) sim.Node {
	if id == 0 {
		return &Monitor{}
	}
	return Sender{}
}

func main() {
	world := must(sim.New(sim.Config{
		Nodes: 2, Names: []string{"monitor", "sender"}, Seed: 1,
		Link: sim.Link{Latency: sim.Uniform(5*time.Millisecond, 20*time.Millisecond), Loss: 0.05},
		Faults: []sim.Fault{
			sim.Partition(1*time.Second, sim.Group{0}, sim.Group{1}),
			sim.Heal(2 * time.Second),
			sim.Crash(3*time.Second, 1),
		},
	}, newNode))
	if stop := world.Run(5 * time.Second); stop.Err != nil {
		log.Fatal(stop.Err)
	}
	for _, out := range world.Outputs() {
		fmt.Println(out.At.Round(time.Millisecond), "the monitor", out.Value)
	}

	saved := must(sim.EncodeSchedule(world.Schedule()))
	again := must(sim.New(must(sim.DecodeSchedule(saved)), newNode))
	again.Run(5 * time.Second)
	fmt.Println("the replay is the same run:", again.Checksum() == world.Checksum())
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
