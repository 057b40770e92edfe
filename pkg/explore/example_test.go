package explore_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/export"
	"github.com/faultline-go/faultline/pkg/sim"
)

// store is a server that keeps numbers on its disk, and forgets to sync it:
// with env.Disk().Sync() after the Put, no run fails.
type store struct{}

type Request struct {
	Op uint64
	Do any // a check.Read or a check.Write
}

type Answer struct {
	Op    uint64
	Value any
}

func (store) Start(sim.Env)         {}
func (store) Timer(sim.Env, string) {}
func (store) Receive(env sim.Env, from sim.ID, message any) {
	request := message.(Request)
	answer := Answer{Op: request.Op}
	switch do := request.Do.(type) {
	case check.Write:
		env.Disk().Put(do.Key, do.Value)
	case check.Read:
		var value int
		env.Disk().Get(do.Key, &value)
		answer.Value = value
	}
	env.Send(from, answer)
}

// newNode makes the server, and clients that write and read in turn.
func newNode(id sim.ID) sim.Node {
	if id == 0 {
		return store{}
	}
	return &sim.Client{
		Operations: 2, Think: sim.Exponential(time.Second), Timeout: time.Second, Attempts: 1,
		Request: func(op uint64) any {
			if op%2 == 0 {
				return Request{op, check.Read{Key: "x"}}
			}
			return Request{op, check.Write{Key: "x", Value: 10*int(id) + int(op)}}
		},
		Answer: func(m any) (uint64, any, bool) { return m.(Answer).Op, m.(Answer).Value, true },
	}
}

// run is one run. It fails if its clients could tell the store from a register
// that never does.
func run(c sim.Config) (*sim.World, error) {
	world, err := sim.New(c, newNode)
	if err != nil {
		return nil, err
	}
	if stop := world.Run(trial.Calm + 10*time.Second); stop.Err != nil {
		return world, stop.Err
	}
	history := sim.Operations(world.Outputs())
	for i := range history {
		history[i].Input = history[i].Input.(Request).Do
	}
	if verdict := check.Linearizable(check.Registers(0), history); !verdict.Passed() {
		return world, errors.New(verdict.Reason)
	}
	return world, nil
}

// Write a node, search for a run that breaks it, shrink that run, perform it
// again and look at it.
func Example() {
	storm := func(seed uint64) sim.Config {
		c := trial.Storm.Config(seed, 1, 2)
		c.Names = []string{"store", "client 1", "client 2"}
		return c
	}
	fails := func(c sim.Config) error { _, err := run(c); return err }
	result, err := explore.Seeds(context.Background(), explore.Options{Runs: 1000}, func(seed uint64) error { return fails(storm(seed)) })
	fmt.Println(result)
	if err != nil || len(result.Failures) == 0 {
		return
	}
	before := storm(result.Failures[0].Seed)
	c := explore.Shrink(before, fails) // sim.EncodeSchedule saves it
	fmt.Printf("%d of %d faults and %d of %d clients are enough:\n", len(c.Faults), len(before.Faults), c.Clients, before.Clients)

	c.Record = sim.Everything
	world, err := run(c)
	fmt.Println(err)
	export.Ladder(os.Stdout, world.Trace(), 50, 80) // chart.SpaceTime draws it; Trace.WriteJSON saves it for the trace command
	// Output:
	// 1 of 9 runs failed, the first with seed 9: No order explains client 2's read of x (it returned 0), begun at 919.18ms, answered at 937.271ms. The last write to finish before it began was client 2's write of 21 to x, begun at 0s, answered at 16.465ms.
	// 2 of 13 faults and 1 of 2 clients are enough:
	// No order explains client 1's read of x (it returned 0), begun at 352.889ms, answered at 358.566ms. The last write to finish before it began was client 1's write of 11 to x, begun at 0s, answered at 5.184ms.
	//                       store                       client 1
	//           0s            ▲ starts                      │
	//           0s            │                             ▲ starts
	//           0s            │                             ◆ Invoke{1 Request{1 Write
	//        2.1ms            │◀─Request{1 Write{x 11}}─────●
	//        2.1ms            ▪ x 11                        │
	//        5.2ms            ●─Answer{1 <nil>}────────────▶│
	//        5.2ms            │                             ◆ Return{1 <nil>}
	//         40ms            ✗ crashes                     │
	//        300ms            ▲ starts                      │
	//      352.9ms            │                             ○ think
	//      352.9ms            │                             ◆ Invoke{2 Request{2 Read{
	//      355.6ms            │◀─Request{2 Read{x}}─────────●
	//      358.6ms            ●─Answer{2 0}────────────────▶│
	//      358.6ms            │                             ◆ Return{2 0}
	//      642.4ms            │                             ○ think
	// Signs: ○ timer, ◆ output, ▪ write to disk
}
