package explore

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Space says which runs States searches, and what it looks for.
type Space struct {
	// Holds says what is wrong with a state; nil: nothing is. It must depend on
	// the State alone, and is called on several cores at once.
	Holds func(State) error
	// Owed says what is still missing in a state in which nothing can happen any
	// more, unless something fails or restarts: no timer is set, and no message is
	// under way to a process that is up. Nil: nothing is. It is called as Holds is.
	Owed func(State) error

	// How often each may happen in a run: 0 to 63, or Any. A crash comes between
	// two events, and may lose any number of the latest writes that no Sync has
	// made safe.
	Losses, Duplicates, Crashes, Restarts int
	// Timers is how often timers may fire. Zero: any number of times.
	Timers int

	// Depth is how many events a run may have. Zero: any number.
	Depth int
	// States is how many states may be looked at, about. Zero: 10 million, which
	// take up to 2 GB.
	States int

	// Symmetric are groups of interchangeable processes, such as the acceptors of
	// Paxos. States that differ only by a permutation within groups count as one;
	// there may be up to 720 permutations. The search checks the declaration, and
	// returns an error if a node or a property tells such processes apart.
	Symmetric []sim.Group
	// Reduce searches only one order for steps that are independent of all others:
	// the deliveries of messages that their receivers ignore from then on, such as
	// votes after a quorum. Holds and Owed still see every State. The bound Depth
	// does not count such deliveries, and a run that breaks Owed is a shortest one
	// only if they are not counted.
	Reduce bool
}

// Outcome is what a search of all runs has found out.
type Outcome uint8

// The outcomes of a Verdict.
const (
	Stopped Outcome = iota // by a bound: nothing is known of the runs beyond it
	Holds                  // in all runs
	Broken                 // in the run that Schedule repeats
)

// Verdict is what came of States.
type Verdict struct {
	Outcome Outcome
	Err     error // what is wrong, or what has stopped the search
	States  int
	// Transitions is how many ways into these states there are, that into the
	// first one included, as Stateright and TLC count them.
	Transitions int
	// Depth is the longest run, in events, that was searched: all runs up to
	// there were.
	Depth int
	// Schedule repeats the run that is Broken, one of the shortest: run a
	// sim.World of it for Schedule.Budget.Time.
	Schedule sim.Config
	bounds   string
}

// String says it in a sentence, with its bounds.
func (v Verdict) String() string {
	if v.bounds == "" {
		return "nothing was searched" // States has returned an error
	}
	size := fmt.Sprintf("%d states (%d transitions) of %s", v.States, v.Transitions, v.bounds)
	switch v.Outcome {
	case Holds:
		return "holds in all " + size
	case Broken:
		return fmt.Sprintf("broken at event %d: %v", v.Depth, v.Err)
	}
	return fmt.Sprintf("stopped, %v: it holds in all runs of up to %d events, in %s", v.Err, v.Depth, size)
}

// State is what can be seen of the processes at one moment. A *sim.World is one,
// so that the same function judges a run and a search of all. In a search, outputs
// are in order for each process alone, and their moments mean nothing.
type State interface {
	Up(id sim.ID) bool
	Node(id sim.ID) sim.Node // read only; nil while it is crashed
	Disk(id sim.ID) sim.Stored
	Outputs() []sim.Out
}

// view is the State of a row.
type view []*local

func (v view) Up(id sim.ID) bool         { return v[id].node != nil }
func (v view) Node(id sim.ID) sim.Node   { return v[id].node }
func (v view) Disk(id sim.ID) sim.Stored { return &v[id].disk }

func (v view) Outputs() (list []sim.Out) {
	for _, l := range v {
		for _, value := range l.outputs {
			list = append(list, sim.Out{Node: l.id, Value: value})
		}
	}
	return list
}

func (s *breadth) view(row []uint32) view {
	v := make(view, s.processes())
	for id := range v {
		v[id] = s.locals[row[id]]
	}
	return v
}

// States looks at every state that the nodes can reach, and at those that are
// nearest first. The Config says who takes part, and which Requests come, at any
// moment; in the run that it gives back, Link, Faults, Decisions and Choices make
// things happen as they must. Links do not keep order.
//
// A state is what the processes have in memory and on disk and what they have
// output, which of their timers are set, and which messages are under way. So a
// node must not count for ever: give Timers a number if it does. What memory holds
// is compared, with unexported fields and with which of its parts share memory. A
// function counts as its code and must not remember anything, a type counts as its name,
// and a channel is refused. States are told apart by 64 bits:
// that two of 10 million look the same has a chance of 1 in 400,000.
//
// Time stands still: Env.Now and Env.Elapsed are 0, and a timer may fire as soon as
// it is set. Messages to oneself and timers of 0 keep their order, but other events may
// come before them. Env.Rand may only say how long a timer takes: use Env.Choose for the
// rest, whose every outcome is searched, up to 10,000 in one event. Other uses of Rand
// are refused if eight more seeds show them, so a verdict names this assumption.
// A signature that a node reads back from its disk proves nothing.
//
// The error is about nodes that cannot be searched. The verdict does not depend on
// the number of cores. When ctx ends, it is Stopped.
func States(ctx context.Context, c sim.Config, newNode func(sim.ID) sim.Node, space Space) (Verdict, error) {
	s, err := begin(c, newNode, space)
	if err != nil {
		return Verdict{}, fmt.Errorf("explore.States: %w", err)
	}
	v, err := s.verdict(ctx)
	if errors.Is(err, errReplay) {
		// No schedule holds a timer of 0 back, but a longer run may not need that.
		s.eager = true
		if other, failed := s.verdict(ctx); failed == nil && other.Outcome == Broken {
			return other, nil
		}
	}
	return v, err
}

// verdict searches, and gives a run that is Broken its schedule.
func (s *breadth) verdict(ctx context.Context) (Verdict, error) {
	v, err := s.search(ctx)
	switch {
	case err != nil && ctx.Err() != nil:
		v.Outcome, v.Err = Stopped, ctx.Err()
		if s.space.Reduce {
			v.Depth = 0 // independence has not been checked
		}
		return v, nil
	case err != nil:
		return Verdict{}, fmt.Errorf("explore.States: %w", err)
	case v.Outcome == Broken && s.wrong.panic:
		return Verdict{}, fmt.Errorf("explore.States: %w", v.Err)
	case v.Outcome == Broken && s.wrong.image:
		return Verdict{}, fmt.Errorf("explore.States: the property holds in a state, but not with its processes permuted (%w): remove the processes that it distinguishes from Space.Symmetric", v.Err)
	case v.Outcome == Broken:
		v.Schedule, v.Depth, err = s.schedule()
	}
	return v, err
}

// search starts again until all steps that were taken for independent are.
func (s *breadth) search(ctx context.Context) (Verdict, error) {
	for {
		s.first()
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
		switch {
		case s.wrong != nil:
			v.Outcome, v.Err = Broken, s.wrong.err
			return v, nil
		case len(s.level) == 0:
			v.Outcome = Holds
			v.Depth--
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

// bounds says what was searched, and which states count as one.
func (s *breadth) bounds() string {
	text := fmt.Sprintf("%d processes with %v", s.processes(), &s.limits)
	if n := len(s.symmetry.products); n > 0 {
		text += fmt.Sprintf("; symmetric under %d permutations", n+1)
	}
	if s.space.Reduce {
		text += "; ignored messages left out"
	}
	if s.used.clock {
		text += "; with clocks that always read 0"
	}
	if s.used.rand {
		text += "; assuming that Env.Rand only sets the lengths of timers"
	}
	return text
}

func begin(c sim.Config, newNode func(sim.ID) sim.Node, space Space) (*breadth, error) {
	w, err := sim.New(c, func(sim.ID) sim.Node { return idle{} })
	if err != nil {
		return nil, err
	}
	if newNode == nil {
		return nil, errors.New("newNode is nil: give a function that makes a node")
	}
	if err := counts(c); err != nil {
		return nil, err
	}
	if space.Depth < 0 || space.States < 0 {
		return nil, errors.New("Space.Depth or Space.States is negative: give a positive bound, or 0 for the default")
	}
	if space.States == 0 {
		space.States = 10_000_000
	}
	s := &breadth{machine: newMachine(c, newNode, space.Crashes != 0), space: space, dependent: map[uint32]bool{}}
	s.names = w.Trace().Names
	if s.limits, err = space.limits(); err != nil {
		return nil, err
	}
	if s.symmetry, err = newSymmetry(space.Symmetric, s.processes()); err != nil {
		return nil, err
	}
	return s, s.boot()
}

// counts refuses a Config with something in it that a search does not heed.
func counts(c sim.Config) error {
	c.Nodes, c.Clients, c.Names, c.Requests = 0, 0, nil, nil
	c.Seed, c.Budget, c.Check, c.Record = 0, sim.Budget{}, false, 0
	for v, i := reflect.ValueOf(c), 0; i < v.NumField(); i++ {
		if !v.Field(i).IsZero() {
			return fmt.Errorf("a search of all runs does not support Config.%s: leave it out, and say in Space what may happen", v.Type().Field(i).Name)
		}
	}
	return nil
}

// boot numbers the requests, and learns how each process starts.
func (s *breadth) boot() error {
	for _, r := range s.config.Requests {
		l := letter{from: sim.Outside, to: r.To, value: r.Message}
		if err := s.seal(&l); err != nil {
			return err
		}
		s.asked = append(s.asked, s.arrival(l))
	}
	var pairs []uint64
	for id := range s.processes() {
		off := &local{id: sim.ID(id)}
		if err := s.recognise(off); err != nil {
			return err
		}
		s.off = append(s.off, s.number(off))
		pairs = append(pairs, pairOf(s.off[id], s.start))
	}
	if err := s.mirrorStart(); err != nil {
		return err
	}
	return s.learnAll(context.Background(), pairs)
}

// first makes the level of the first states, in which all processes have
// started.
func (s *breadth) first() {
	s.frontier = frontier{looked: map[uint64]struct{}{}}
	b, n := &batch{}, s.processes()
	rows, states := [][]uint32{append(make([]uint32, n+1), s.asked...)}, []uint64{0}
	for _, c := range s.asked {
		states[0] += s.causes[c].letter.digest
	}
	starts := [][]uint32{nil}
	for id, off := range s.off {
		var grown [][]uint32
		var sums []uint64
		var steps [][]uint32
		for i, row := range rows {
			for at := s.stepOf[pairOf(off, s.start)]; at != 0; at = s.steps[at].more {
				row := slices.Concat(row, s.steps[at].sent)
				row[id] = s.steps[at].next
				grown, sums = append(grown, row), append(sums, states[i]+s.steps[at].delta)
				steps = append(steps, append(slices.Clip(starts[i]), at))
			}
		}
		rows, states, starts = grown, sums, steps
	}
	looked := map[uint64]struct{}{}
	for i, row := range rows {
		if s.reduced() {
			states[i] = s.symmetry.fingerprint(row[:n], 0, row[n+1:])
		}
		if state := max(states[i], 1); s.seen[state>>58].add(state, 0) {
			slices.Sort(row[n+1:])
			b.rows = append(b.rows, row...)
			b.ends, b.states = append(b.ends, len(b.rows)), append(b.states, state)
			s.starts = append(s.starts, starts[i])
			s.look(b, row, state, looked)
		}
	}
	s.root, s.level, s.states, s.moves, s.wrong = b, []*batch{b}, len(b.ends), len(rows), b.wrong
}
