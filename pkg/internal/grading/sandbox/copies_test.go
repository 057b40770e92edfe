package sandbox

import (
	"bytes"
	"context"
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

// loadedProgram builds and loads a program, which is closed when the test ends.
func loadedProgram(t *testing.T, source Source) *Program {
	t.Helper()
	wasm, err := workshop(t).Build(t.Context(), source)
	if err != nil {
		t.Fatal(err)
	}
	p, err := Load(t.Context(), wasm, "")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { p.Close(context.Background()) })
	return p
}

// TestBootsAreAlike holds what instances share to nothing.
func TestBootsAreAlike(t *testing.T) {
	sample.Slow(t)
	p := loadedProgram(t, Source{Code: []byte(smuggler), Roles: []string{"Smuggler"}})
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

// hoarder grows its memory, says what it has found there, and leaves it dirty. Go
// does not clear memory that it gets from the host.
const hoarder = `package main

import "github.com/faultline-go/faultline/pkg/sim"

type Hoarder struct{ hoard []byte }

func (h *Hoarder) Start(env sim.Env) {
	h.hoard = make([]byte, 3<<20)
	found := 0
	for i, b := range h.hoard {
		found += int(b)
		h.hoard[i] = 0xff
	}
	env.Output(found)
}
func (*Hoarder) Receive(sim.Env, sim.ID, any) {}
func (*Hoarder) Timer(sim.Env, string)        {}
`

// Together, the boots of one instance grow by more than its limit.
func TestAGrownInstanceIsUsedAgainAsNew(t *testing.T) {
	sample.Slow(t)
	roles := []string{"Hoarder"}
	p := loadedProgram(t, Source{Code: []byte(hoarder), Roles: roles})
	used, sizes := map[*instance]bool{}, map[int]bool{}
	for run := range 30 {
		faults := []sim.Fault{sim.Crash(1*time.Second, 0), sim.Restart(2*time.Second, 0), sim.Crash(3*time.Second, 1), sim.Restart(4*time.Second, 1)}
		world, err := sim.New(sim.Config{Nodes: 2, Seed: 1, Faults: faults}, func(sim.ID) sim.Node { return p.Nodes(roles)["Hoarder"]() })
		if err != nil {
			t.Fatal(err)
		}
		if stop := world.Run(5 * time.Second); stop.Err != nil || len(world.Outputs()) != 4 {
			t.Fatalf("run %d has %d boots: %v", run, len(world.Outputs()), stop.Err)
		}
		for _, o := range world.Outputs() {
			if o.Value != 0 {
				t.Fatalf("in run %d, a boot has found bytes with the sum %v", run, o.Value)
			}
		}
		for _, i := range p.run.instances {
			used[i], sizes[i.memory()] = true, true
		}
		p.EndRun(t.Context())
	}
	if len(used) > 3 || len(sizes) != 1 || sizes[len(p.born.memory)] {
		t.Errorf("%d instances have grown from %d bytes to %v, want at most three and one larger size", len(used), len(p.born.memory), sizes)
	}
	i, err := p.take()
	if err != nil {
		t.Fatal(err)
	}
	memory := i.module.Memory()
	if all, _ := memory.Read(0, memory.Size()); !bytes.Equal(all, p.born.memory) {
		t.Error("a used instance does not begin with a newborn's memory")
	}
	born := memory.Size()
	if _, ok := memory.Grow(memoryPages - born>>16); !ok {
		t.Fatal("a used instance cannot grow to its limit")
	}
	if added, _ := memory.Read(born, memory.Size()-born); bytes.Count(added, []byte{0}) != len(added) {
		t.Error("a used instance grows into memory that is not zero")
	}
	if _, ok := memory.Grow(1); ok {
		t.Error("a used instance can grow beyond its limit")
	}
}
