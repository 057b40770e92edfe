package flood

import (
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Run is one run of FloodSet.
type Run struct {
	Inputs   []int // of each process
	Rounds   int
	Schedule Schedule
}

// Config is the world of the run, complete but for Seed and Record.
func (r Run) Config() sim.Config { return r.Schedule.Config(len(r.Inputs)) }

// Node is a process of the run.
func (r Run) Node(id sim.ID) sim.Node { return New(r.Inputs[id], r.Rounds) }

// Length is how long the run takes: until all that can have decided.
func (r Run) Length() time.Duration { return time.Duration(r.Rounds)*Round + Round/2 }

// Play makes the run and judges it as consensus.
func (r Run) Play() ([]check.Verdict, error) {
	w, err := sim.New(r.Config(), r.Node)
	if err != nil {
		return nil, err
	}
	if stop := w.Run(r.Length()); stop.Err != nil {
		return nil, stop.Err
	}
	return r.Verdicts(w), nil
}

// Verdicts judges a world in which the run has ended.
func (r Run) Verdicts(w *sim.World) []check.Verdict {
	d := check.Decision{Outputs: w.Outputs(), Assuming: "if a message takes less than a round"}
	for id, input := range r.Inputs {
		d.Proposed = append(d.Proposed, Decided{input})
		if !slices.ContainsFunc(r.Schedule, func(c Crash) bool { return c.Process == sim.ID(id) }) {
			d.Correct = append(d.Correct, sim.ID(id))
		}
	}
	return check.Consensus(d)
}

// String is the run in a sentence.
func (r Run) String() string {
	return fmt.Sprintf("inputs %v, rounds %d, and %v", r.Inputs, r.Rounds, r.Schedule)
}

// Crash is a process that stops in the middle of a round: of the messages of
// that round, only those to Reached leave. Rounds count from 1.
type Crash struct {
	Process sim.ID
	Round   int
	Reached sim.Group
}

// Schedule has the crashes of a run.
type Schedule []Crash

// String is the schedule in words.
func (s Schedule) String() string {
	if len(s) == 0 {
		return "nobody crashes"
	}
	var parts []string
	for _, c := range s {
		reached := "nobody"
		if len(c.Reached) > 0 {
			reached = c.Reached.String()
		}
		parts = append(parts, fmt.Sprintf("process %d crashes in round %d after telling %s", c.Process, c.Round, reached))
	}
	return strings.Join(parts, ", ")
}

// Schedules are all schedules of so many rounds in which at most so many of the
// processes crash: each in any round, after telling any set of the others.
// Those with fewer crashes come first.
func Schedules(processes, crashes, rounds int) iter.Seq[Schedule] {
	return func(yield func(Schedule) bool) {
		for k := range min(crashes, processes) + 1 {
			if !extend(nil, 0, processes, k, rounds, yield) {
				return
			}
		}
	}
}

// extend adds k crashes of processes from first on, in every way.
func extend(s Schedule, first, processes, k, rounds int, yield func(Schedule) bool) bool {
	if k == 0 {
		return yield(slices.Clone(s))
	}
	for id := first; id < processes; id++ {
		for round := 1; round <= rounds; round++ {
			for set := range 1 << (processes - 1) {
				crash := Crash{sim.ID(id), round, subset(sim.ID(id), processes, set)}
				if !extend(append(s, crash), id+1, processes, k-1, rounds, yield) {
					return false
				}
			}
		}
	}
	return true
}

// peer is the i-th of a process's peers, in the order in which it sends.
func peer(of sim.ID, processes, i int) sim.ID { return sim.ID((int(of) + 1 + i) % processes) }

func subset(of sim.ID, processes, set int) (group sim.Group) {
	for i := range processes - 1 {
		if set>>i&1 == 1 {
			group = append(group, peer(of, processes, i))
		}
	}
	return group
}

// Config is a synchronous world in which the schedule happens: it is complete
// but for Seed and Record.
func (s Schedule) Config(processes int) sim.Config {
	march := 6 * Round / 10
	c := sim.Config{Nodes: processes, Link: sim.Link{Latency: sim.Constant(march)}, Timing: sim.Timing{Model: sim.Synchronous, Bound: march}}
	for _, crash := range s {
		begins := time.Duration(crash.Round-1) * Round
		sent := 0 // messages until the last one that leaves
		for i := range processes - 1 {
			if slices.Contains(crash.Reached, peer(crash.Process, processes, i)) {
				sent = i + 1
			}
		}
		if sent == 0 {
			c.Faults = append(c.Faults, sim.Crash(begins, crash.Process))
			continue
		}
		c.Faults = append(c.Faults, sim.CrashAfter(begins, crash.Process, sent))
		for i := range sent {
			if to := peer(crash.Process, processes, i); !slices.Contains(crash.Reached, to) {
				never := sim.MessageName{From: crash.Process, To: to, N: uint64(crash.Round)}
				c.Decisions = append(c.Decisions, sim.Decision{Message: never})
			}
		}
	}
	return c
}
