// Command golden runs every scenario of a table and prints what came of it,
// one line each: the same on every machine, or the simulator is broken. A run
// is named by its checksum, and by a hash of its whole trace, contents, clocks
// and all; its schedule, saved, loaded and run, must give both again.
//
//	go run ./pkg/internal/testkit/golden
//
// Its tests compare the lines with testdata/table.txt, on this machine and, as
// other programs, for other processors: see machines_test.go.
package main

import (
	"bytes"
	"fmt"
	"hash/fnv"
	"io"
	"os"
	"reflect"
	"regexp"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// scenario is one row of the table.
type scenario struct {
	name    string
	config  sim.Config
	newNode func(sim.ID) sim.Node
	length  time.Duration        // of the run; zero: the usual one
	oppose  func() sim.Adversary // nil: nobody
}

const usual = 700 * ms

func main() {
	if err := table(os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// table writes the line of every scenario.
func table(to io.Writer) error {
	for _, s := range scenarios() {
		line, err := s.line()
		if err != nil {
			return fmt.Errorf("%s: %w", s.name, err)
		}
		if _, err := fmt.Fprintln(to, line); err != nil {
			return err
		}
	}
	return nil
}

// line runs the scenario, and again from its saved schedule.
func (s scenario) line() (string, error) {
	s.config.Record = sim.Everything
	world, err := s.run(s.config, s.oppose)
	if err != nil {
		return "", err
	}
	saved, err := sim.EncodeSchedule(world.Schedule())
	if err != nil {
		return "", err
	}
	loaded, err := sim.DecodeSchedule(saved)
	if err != nil {
		return "", err
	}
	again, err := s.run(loaded, nil)
	if err != nil {
		return "", err
	}
	identical := reflect.DeepEqual(again.Trace(), world.Trace()) // much faster than a second hash
	trace := hashOf(world.Trace())
	if again.Checksum() != world.Checksum() || !identical && hashOf(again.Trace()) != trace {
		return "", fmt.Errorf("its schedule gives another run")
	}
	return fmt.Sprintf("%-32s %016x %016x %6d steps, %v", s.name, world.Checksum(), trace, world.Steps(), world.Stats()), nil
}

func (s scenario) run(c sim.Config, oppose func() sim.Adversary) (*sim.World, error) {
	world, err := sim.New(c, s.newNode)
	if err != nil {
		return nil, err
	}
	if oppose != nil {
		if err := world.Oppose(oppose()); err != nil {
			return nil, err
		}
	}
	length := s.length
	if length == 0 {
		length = usual
	}
	if stop := world.Run(length); stop.Why != sim.TimeUp {
		return nil, fmt.Errorf("%v: %w", stop.Why, stop.Err)
	}
	return world, nil
}

// innerType matches the type of a struct in a field of an interface type, which is called Input
// or Output. A pattern that begins with a literal is much faster than one with a choice.
var innerType = regexp.MustCompile(`put:\w+\{`)

// hashOf is a hash of all that a trace says, except for what the traces of the released table
// do not have: the end of the run, what a Keep has removed, and the types within interfaces.
func hashOf(trace *sim.Trace) uint64 {
	trace.End = 0
	for i, e := range trace.Events {
		if _, isKeep := e.Value.(sim.Shown); isKeep && e.Kind == sim.EventWrite {
			trace.Events[i].Value = nil
		}
	}
	var text bytes.Buffer
	if err := trace.WriteJSON(&text); err != nil {
		panic(err) // a buffer takes everything
	}
	h := fnv.New64a()
	h.Write(innerType.ReplaceAll(text.Bytes(), []byte("put:{")))
	return h.Sum64()
}
