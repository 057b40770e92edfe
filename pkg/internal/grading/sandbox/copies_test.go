package sandbox

import (
	"fmt"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// smuggler tries to leave something to its next boot.
const smuggler = `package main

import (
	"fmt"
	"math/rand/v2"
	"os"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

type Smuggler struct{}

var boots int
var kept [][]byte

func (*Smuggler) Start(env sim.Env) {
	boots++
	_, err := os.Stdout.WriteString("hello\n")
	env.Output(fmt.Sprint(boots, rand.Uint64(), time.Now().UnixNano(), os.Getenv("boot"), err))
	os.Setenv("boot", "again")
	os.Stdout.Close()
	if env.ID() == 1 { // the memory of this one grows
		kept = append(kept, make([]byte, 8<<20))
	}
}
func (*Smuggler) Receive(sim.Env, sim.ID, any) { panic("a failure") }
func (*Smuggler) Timer(sim.Env, string)        {}
`

// TestBootsAreAlike holds what instances share to nothing.
func TestBootsAreAlike(t *testing.T) {
	sample.Slow(t)
	wasm, err := workshop(t).Build(t.Context(), Source{Code: []byte(smuggler), Roles: []string{"Smuggler"}})
	if err != nil {
		t.Fatal(err)
	}
	p, err := Load(t.Context(), wasm, "")
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close(t.Context())
	said := map[string]int{}
	for range 3 {
		world, err := sim.New(sim.Config{Nodes: 2, Seed: 1, Faults: []sim.Fault{
			sim.Crash(1*time.Second, 0), sim.Restart(2*time.Second, 0), sim.Crash(1*time.Second, 1), sim.Restart(2*time.Second, 1),
		}}, func(sim.ID) sim.Node { return p.Nodes([]string{"Smuggler"})["Smuggler"]() })
		if err != nil {
			t.Fatal(err)
		}
		if stop := world.Run(3 * time.Second); stop.Err != nil {
			t.Fatal(stop.Err)
		}
		p.EndRun(t.Context())
		for _, o := range world.Outputs() {
			said[fmt.Sprint(o.Value)]++
		}
	}
	if len(said) != 1 {
		t.Errorf("boots differ: %v", said)
	}
	for what, times := range said {
		if times != 12 {
			t.Errorf("%d boots said %q, not 12", times, what)
		}
	}
	if len(p.idle) == 0 {
		t.Error("no instance was used again")
	}
}
