package explore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Space says which runs States searches, and what it looks for. At least one of Holds,
// Owed and Sometimes must be set.
type Space struct {
	// Holds is the safety property: it returns an error if a state violates it. It must depend
	// only on the State, and is called concurrently.
	Holds func(State) error
	// Owed is the liveness property: it returns an error if something is still missing in a
	// final state. A state is final if no timer is set and no message is in flight to a
	// process that is up, so that only a failure or a restart could follow. The same rules
	// apply to it as to Holds. If no final state has every process up, as with a permanent
	// heartbeat, the verdict is Vacuous.
	Owed func(State) error
	// Sometimes are named conditions, such as "a value is chosen", that must each be true in
	// at least one state. If one never is, the verdict is Vacuous, because Holds may be true
	// only because nothing happens. The same rules apply to them as to Holds.
	Sometimes map[string]func(State) bool

	// Losses, Duplicates, Crashes and Restarts limit how often each may happen in a run: 0 to
	// 63, or Any. A crash happens between two events or, as with sim.CrashAfter, between two
	// effects of an event. It may lose any number of the latest unsynced writes. A message that
	// arrives while a process is down is lost, whatever Losses says.
	Losses, Duplicates, Crashes, Restarts int
	// Timers is how often timers may fire: 1 to 63, Any or None. Zero means Any.
	Timers int

	// Depth limits the number of events in a run. Zero means no limit.
	Depth int
	// States limits, approximately, how many states are visited. Zero means 10 million, which
	// take up to 2 GB.
	States int

	// Symmetric are groups of interchangeable processes, such as the acceptors of
	// Paxos. States that differ only by a permutation within groups count as one;
	// there may be up to 720 permutations. The search checks the declaration, and
	// returns an error if a node or a property tells such processes apart. Nodes may store IDs
	// in any form, but must not name a timer after a peer, or pick a peer with Env.Choose. Each
	// state costs time in proportion to the number of permutations, and the probability of a
	// hash collision grows by up to that factor.
	//
	// A crash in the middle of a broadcast reaches the first peers and not the last, which is
	// not symmetric. If that can be observed (with Owed, InFlight or FIFO links, and limited
	// Losses), the search does without symmetry and says so.
	Symmetric []sim.Group
	// Reduce turns on partial-order reduction. The search then tries only one order for
	// deliveries that cannot affect other steps, namely those of messages that the receiver
	// will always ignore, such as votes after a quorum. Holds and Owed still see every State.
	// Such deliveries do not count towards Depth, or towards the length of a shortest run that
	// violates Owed, and a search that is interrupted claims no depth.
	//
	// Before its verdict, the search delivers each such message in all later states of its
	// receiver. If one has an effect after all, the search starts again and keeps that message.
	// Where few messages are ignored, or restarts make them matter again, it is therefore
	// slower than the full search.
	Reduce bool

	// Ignore names fields that have no effect on what nodes do or what the properties
	// say, such as "main.Server.metrics". They are left out when states are compared,
	// like fields with the tag `explore:"-"`, and the verdict lists them.
	Ignore []string

	// Rules exempt processes from crashes. Symmetric must not exchange processes that they treat differently.
	Rules Rules
}

// Outcome is the result of an exhaustive search.
type Outcome uint8

// The outcomes of a Verdict.
const (
	Stopped Outcome = iota // a limit was reached, and nothing is known about the runs beyond it
	Holds                  // the properties hold in all runs
	Broken                 // a property is violated in the run that Schedule replays
	Vacuous                // nothing is broken, but a condition of Space.Sometimes was never met, or Space.Owed was not judged
)

// Verdict is the result of States.
type Verdict struct {
	Outcome Outcome
	Err     error // the violation, the condition that was never met, or the reason for stopping
	States  int
	// Transitions is the number of transitions into the visited states, including one into the
	// initial state. Stateright and TLC count them in the same way.
	Transitions int
	// Depth is the number of events up to which all runs were searched.
	Depth int
	// Schedule replays a shortest failing run, if the outcome is Broken. Create a sim.World
	// from it, and run that for Schedule.Budget.Time.
	//
	// It is an ordinary schedule if possible. If a message to oneself has to wait, it has
	// Timing.ToSelf, and if that is not enough, also Timing.Stepwise. If the shortest run holds
	// back a timer of 0 and a longer one does not need to, Schedule is the longer one.
	Schedule sim.Config

	bounds      string
	assumptions []string
}

// String summarises the verdict and its bounds in one sentence. If the properties hold, a
// line follows for each assumption that the search could not check.
func (v Verdict) String() string {
	if v.bounds == "" {
		return "nothing was searched" // States has returned an error
	}
	size := fmt.Sprintf("%d states (%d transitions) of %s\n  %s", v.States, v.Transitions, v.bounds, strings.Join(v.assumptions, "\n  "))
	switch v.Outcome {
	case Holds:
		return "holds in all " + size
	case Broken:
		return fmt.Sprintf("broken at event %d: %v", v.Depth, v.Err)
	case Vacuous:
		return fmt.Sprintf("vacuous: %v among all %s", v.Err, size)
	}
	return fmt.Sprintf("stopped, %v: it holds in all runs of up to %d events, in %s", v.Err, v.Depth, size)
}

// States is a model checker: it visits every state that the nodes can reach, breadth
// first. The Config specifies the processes, the Requests, which may arrive at any moment,
// and whether links preserve order (Link.FIFO). In the Config of a failing run, States
// sets Link, Timing, Faults, Decisions and Choices so that they reproduce it. Links are all
// FIFO or all unordered. Other faults in the Config, such as corruption, are rejected.
//
// All processes start before anything else happens. A restart and its Start are one step.
//
// A state consists of the processes' memory, disks and outputs, the timers that are set,
// and the messages in flight. A node that counts forever therefore has infinitely many
// states; set Space.Timers to limit it. If a property reads operations, a state also
// records which of them had returned when each one began.
//
// Memory is compared deeply, including unexported fields and aliasing. Channels are
// rejected. Loggers and fields with the tag `explore:"-"` are ignored. If a node holds a
// closure, its states are distinguished by the events that led to them, and the node is
// rejected if there are too many. A failing run is then real, but may not be a shortest one.
// Other functions, and closures that are made once outside newNode, are compared by identity.
// A closure whose captured values never change, such as "sim.Client.Request" in most
// programs, can be listed in Space.Ignore. A closure in a message or an output is rejected.
// So is a map with pointers as keys, if its entries have equal contents and share memory with
// another part of the node.
//
// To detect dependence on map order or package variables, the first event of each kind is run
// 64 times, and every event is run once more before the verdict Holds. This can miss a rare
// dependence, and cannot see addresses or the spare capacity of a slice. States are identified
// by a 64-bit hash, so the probability of a collision among 10 million is 1 in 400,000.
//
// Time stands still: Env.Now and Env.Elapsed return 0, and a timer may fire as soon as it
// is set. Messages that a node sends to itself and timers of length 0 keep their order,
// but other events may come before them. Use Env.Rand only for the lengths of timers. For
// other choices use Env.Choose, all of whose outcomes are searched, up to 10,000 per
// event. Other uses of Rand are rejected if trying eight more seeds reveals them. The
// verdict lists every assumption that the search could not check.
//
// States returns an error if the nodes cannot be searched. The verdict does not depend on
// the number of cores. If ctx ends, the outcome is Stopped.
func States(ctx context.Context, c sim.Config, newNode func(sim.ID) sim.Node, space Space) (v Verdict, err error) {
	p := problem{config: c, newNode: newNode, space: space, rules: space.Rules}
	if err = p.validate(); err == nil {
		v, err = p.solve(ctx)
	}
	if err != nil {
		return Verdict{}, fmt.Errorf("explore.States: %w", err)
	}
	return v, nil
}

// verdict searches, and gives a run that is Broken its schedule.
func (s *breadth) verdict(ctx context.Context) (Verdict, error) {
	v, err := s.search(ctx)
	if err == nil && v.Outcome != Broken {
		if s.saw(sawTimesMatter) {
			return v, errTimes
		}
		err = s.repeatAll(ctx)
	}
	switch {
	case err != nil && errors.Is(err, ctx.Err()) && s.saw(sawTimesMatter):
		return v, errTimes
	case err != nil && errors.Is(err, ctx.Err()):
		v.Outcome, v.Err = Stopped, ctx.Err()
		if s.space.Reduce || s.needs(nil) != s.detail {
			v.Depth = 0 // independence has not been checked, or the states lack detail
		}
		return v, nil
	case err != nil || v.Outcome != Broken:
		return v, err
	case s.wrong.panic:
		return v, v.Err
	case s.changedItsMind():
		return v, fmt.Errorf("the property accepted the first state, and rejects the same state now (%w): it must depend on the State alone, not on a package variable", v.Err)
	case s.wrong.image:
		return v, fmt.Errorf("the property holds in a state, but not with its processes permuted (%w): remove the processes that it distinguishes from Space.Symmetric", v.Err)
	}
	err = s.schedule(&v)
	return v, err
}

// search starts again until all steps that were taken for independent are.
func (s *breadth) search(ctx context.Context) (Verdict, error) {
	for {
		if err := s.first(); err != nil {
			return Verdict{}, err
		}
		v, err := s.levels(ctx)
		if err != nil || !s.space.Reduce {
			return v, err
		}
		if sound, err := s.checkIndependence(ctx); sound || err != nil {
			return v, err
		}
	}
}

// levels deepens the search until there is a verdict.
func (s *breadth) levels(ctx context.Context) (Verdict, error) {
	for {
		v := Verdict{States: s.states, Transitions: s.moves, Depth: s.depth, bounds: s.bounds()}
		v.assumptions = s.assumptions()
		missed := slices.DeleteFunc(slices.Clone(s.goals), func(name string) bool { return slices.Contains(s.reached, name) })
		switch {
		case s.needs(nil) != s.detail:
			return v, errDetail
		case s.wrong != nil:
			v.Outcome, v.Err = Broken, s.wrong.err
			return v, nil
		case len(s.level) == 0:
			v.Outcome, v.Depth = Holds, v.Depth-1
			if len(missed) > 0 {
				v.Outcome, v.Err = Vacuous, &wording.Unmet{Names: missed}
			} else if s.space.Owed != nil && !s.ended.Load() {
				v.Outcome, v.Err = Vacuous, errors.New("Space.Owed has judged no run that ends with every process up")
			}
			return v, nil
		case s.full():
			v.Err = errors.New("since the limit Space.States was reached")
			return v, nil
		case s.space.Depth > 0 && s.depth == s.space.Depth:
			v.Err = errors.New("since the limit Space.Depth was reached")
			return v, nil
		}
		if err := s.deepen(ctx); err != nil {
			return v, err
		}
	}
}

// validate returns an error for the first thing that makes no sense, and fills in defaults.
func (p *problem) validate() error {
	w, err := sim.New(p.config, func(sim.ID) sim.Node { return idle{} })
	switch {
	case err != nil:
		return err
	case p.newNode == nil:
		return errors.New("newNode is nil: give a function that makes a node")
	case p.space.Depth < 0 || p.space.States < 0:
		return errors.New("Space.Depth or Space.States is negative: give a positive bound, or 0 for the default")
	}
	p.names, p.space.States = w.Trace().Names, cmp.Or(p.space.States, 10_000_000)
	_, budgets := p.space.limits()
	_, groups := newSymmetry(p.space.Symmetric, p.config.Nodes+p.config.Clients)
	return cmp.Or(counts(p.config), budgets, groups, p.space.validateProperties())
}

func (s *Space) validateProperties() error {
	if s.Holds == nil && s.Owed == nil && len(s.Sometimes) == 0 {
		return errors.New("the Space has no property, so there is nothing to prove: set Holds, Owed or Sometimes")
	}
	for _, name := range slices.Sorted(maps.Keys(s.Sometimes)) {
		if s.Sometimes[name] == nil {
			return fmt.Errorf("Space.Sometimes[%q] is nil: give a function that recognises the state", name)
		}
	}
	return nil
}

// counts refuses a Config with something in it that a search does not heed. The search
// covers every delay, so it does not matter how a link draws them.
func counts(c sim.Config) error {
	if l := c.Link; l.Loss != 0 || l.Burst != nil || l.Duplicate != 0 || l.Corrupt != 0 {
		return errors.New("a search of all runs does not support Config.Link with rates of loss, duplication or corruption: leave them out, and set Space.Losses and Space.Duplicates")
	}
	c.Nodes, c.Clients, c.Names, c.Requests, c.Link = 0, 0, nil, nil, sim.Link{}
	c.Seed, c.Budget, c.Check, c.Record = 0, sim.Budget{}, false, 0
	for v, i := reflect.ValueOf(c), 0; i < v.NumField(); i++ {
		if !v.Field(i).IsZero() {
			return fmt.Errorf("a search of all runs does not support Config.%s: leave it out, and say in Space what may happen", v.Type().Field(i).Name)
		}
	}
	return nil
}
