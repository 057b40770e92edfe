// Package director tells a run what happens while it goes on: which process
// crashes or restarts, which links are cut, what is requested, and how much time
// passes. Lessons, the plays that judge exercises and the scripts that test
// protocols are all directed with these verbs. Start with [Open].
package director

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Stage is a world that a script directs. Directions that cannot be followed, such as
// crashing a process that does not exist, are mistakes in the program and panic.
type Stage struct {
	*sim.World
	seen int // events that News has returned
}

// mostEvents is what a run may take if its Config sets no Budget.Events: many
// times what the course's runs need, and over in a few seconds.
const mostEvents = 1_000_000

// Open makes a world that records everything.
func Open(c sim.Config, newNode func(sim.ID) sim.Node) *Stage {
	c.Record, c.Budget.Events = sim.Everything, cmp.Or(c.Budget.Events, mostEvents)
	world, err := sim.New(c, newNode)
	must(err)
	return &Stage{World: world}
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

// Run lets time pass. It panics if a node does, and if the run exceeds its event budget: a
// timer of 0 that is set again and again lets no time pass.
func (s *Stage) Run(d time.Duration) {
	end := s.Now() + d
	stop := s.World.Run(d)
	if stop.Why == sim.BudgetSpent && s.Schedule().Budget.Time == 0 {
		panic(fmt.Sprintf("after %d events this run has reached only %v of %v. Is a timer set to 0, or does each message cause several others? "+
			"If it is meant to be this long, give its sim.Config a larger Budget.Events", s.Steps(), s.Now().Round(time.Millisecond), end))
	}
	must(stop.Err)
}

// Crash stops a process. It loses everything except what it has synced to disk.
func (s *Stage) Crash(id sim.ID) { s.Apply(sim.Crash(0, id)) }

// Restart brings a crashed process back with what is on its disk.
func (s *Stage) Restart(id sim.ID) { s.Apply(sim.Restart(0, id)) }

// Cut separates these servers from all others.
func (s *Stage) Cut(ids ...sim.ID) { s.Apply(Cut(s.Schedule().Nodes, ids...)) }

// Heal ends all cuts.
func (s *Stage) Heal() { s.Apply(sim.Heal(0)) }

// Apply makes faults happen now, or at their time if that is in the future.
func (s *Stage) Apply(faults ...sim.Fault) {
	for _, f := range faults {
		must(s.World.Apply(f))
	}
}

// Request gives a process a message from Outside now.
func (s *Stage) Request(to sim.ID, message any) { must(s.World.Request(to, message)) }

// News returns the events since the last call.
func (s *Stage) News() []sim.Event {
	events := s.EventsFrom(s.seen)
	s.seen += len(events)
	return events
}

// Cut returns the fault that partitions ids from the rest of the given number of servers.
func Cut(servers int, ids ...sim.ID) sim.Fault {
	var rest sim.Group
	for id := range sim.ID(servers) {
		if !slices.Contains(ids, id) {
			rest = append(rest, id)
		}
	}
	return sim.Partition(0, ids, rest)
}
