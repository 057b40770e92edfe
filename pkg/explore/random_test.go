package explore_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// chaotic is a random protocol whose events have several effects of every kind. What it
// does is drawn from its seed, its state and the event. Processes 1 and 2 are symmetric.
type chaotic struct {
	seed         uint64
	busy         bool // it calls Env.Busy, which a World does not treat as atomic
	loud         bool // it also outputs each event that it handles
	started      bool
	events, last int
}

func (c *chaotic) Start(env sim.Env) {
	if c.started = true; env.Disk().Get("kept", &c.last) {
		c.events++
	} else if env.ID() == 0 {
		sim.Broadcast(env, Name(0))
	}
	if c.seed%4 == 0 {
		c.act(env, 0, 7, 2)
	}
}

func (c *chaotic) Timer(env sim.Env, name string) { c.handle(env, 0, 4+len(name)) }

func (c *chaotic) Receive(env sim.Env, from sim.ID, m any) { c.handle(env, from, int(m.(Name))) }

func (c *chaotic) handle(env sim.Env, from sim.ID, event int) {
	if c.events < 2-int(min(env.ID(), 1)&sim.ID(c.seed>>2)) {
		c.events, c.last = c.events+1, event
		if c.loud {
			env.Output(event)
		}
		c.act(env, from, event, 4)
	}
}

func (c *chaotic) act(env sim.Env, from sim.ID, event, effects int) {
	r := sim.NewRand(c.seed<<12 | uint64(c.events)<<8 | uint64(event)<<4 | uint64(min(env.ID(), 1)))
	for range 1 + r.IntN(effects) {
		switch r.IntN(14) {
		case 0:
			env.Send(env.ID(), Name(r.IntN(3)))
		case 1:
			env.Send(from, Name(env.Choose(2)))
		case 2, 3:
			env.Send(from, Name(r.IntN(3)))
		case 4:
			if env.ID() == 0 {
				sim.Broadcast(env, Name(r.IntN(3)))
			}
		case 5:
			env.SetTimer("t", time.Second)
		case 6:
			env.SetTimer("t0", 0)
		case 7, 8:
			env.Disk().Put("kept", 1+r.IntN(3))
		case 9:
			env.Disk().Sync()
		case 10:
			env.Output(sim.Invoke{Op: 1})
		case 11:
			env.Output(sim.Return{Op: 1})
		case 12:
			env.Output(sim.Invoke{Op: 2})
			env.Output(sim.Return{Op: 2})
		default:
			if env.CancelTimer("t"); c.busy {
				env.Busy(3 * time.Millisecond)
			}
		}
	}
}

// experiment is a random protocol, the faults that it meets, and what is observed.
type experiment struct {
	seed                       uint64
	busy, loud                 bool
	config                     sim.Config
	space                      explore.Space
	messages, operations, owed bool
}

func newExperiment(seed uint64) experiment {
	r := sim.NewRand(seed)
	spaces := []explore.Space{{}, {Losses: 1}, {Duplicates: 1}, {Crashes: 1}, {Crashes: 1, Restarts: 1}, {Crashes: 1, Restarts: 1}, {Crashes: 1, Restarts: 1, Duplicates: 1}, {Crashes: 2, Losses: explore.Any}}
	x := experiment{seed: seed, config: sim.Config{Nodes: 3}, space: spaces[r.IntN(len(spaces))], messages: r.Bool(0.3), operations: r.Bool(0.4), owed: r.Bool(0.3)}
	x.config.Link.FIFO, x.space.Reduce, x.space.States = r.Bool(0.5), r.Bool(0.5), 5000
	if r.Bool(0.5) {
		x.space.Symmetric = []sim.Group{{1, 2}}
	}
	return x
}

func (x experiment) String() string {
	return fmt.Sprintf("seed %d, FIFO %v, messages %v, operations %v, owed %v, %+v", x.seed, x.config.Link.FIFO, x.messages, x.operations, x.owed, x.space)
}

func (x experiment) node(id sim.ID) sim.Node {
	if int(id) >= x.config.Nodes {
		return &sim.Client{Operations: 2, Request: nameOf, Answer: anyName}
	}
	return &chaotic{seed: x.seed, busy: x.busy, loud: x.loud}
}

func nameOf(op uint64) any { return Name(op) }

func anyName(m any) (op uint64, output any, ok bool) { return 1 + uint64(m.(Name))/2, m, true }

// describe writes down what is observed.
func (x experiment) describe(s explore.State) string {
	var parts [3][]byte
	for id := range sim.ID(3) {
		var kept int
		s.Disk(id).Get("kept", &kept)
		parts[id] = append(parts[id], '|', byte('0'+kept))
		if c, up := s.Node(id).(*chaotic); up {
			parts[id] = append(parts[id], byte('0'+c.events), byte('0'+c.last))
		}
	}
	if x.operations {
		outs := s.Outputs()
		for i, o := range outs {
			_, invokes := o.Value.(sim.Invoke)
			returned := []byte("[000]")
			for j, p := range outs {
				if _, returns := p.Value.(sim.Return); returns && j < i {
					returned[1+p.Node]++
				}
			}
			if parts[o.Node] = append(parts[o.Node], '.'); invokes {
				parts[o.Node] = append(parts[o.Node], returned...)
			}
		}
	}
	if x.messages {
		flying := explore.InFlight(s)
		if !x.config.Link.FIFO {
			slices.SortFunc(flying, func(a, b sim.Envelope) int { return int(a.To-b.To)*9 + int(a.Message.(Name)-b.Message.(Name)) })
		}
		for _, m := range flying {
			parts[m.From] = append(parts[m.From], '>', byte('0'+m.To), byte('0'+m.Message.(Name)))
		}
	}
	return string(slices.Concat(parts[:]...))
}

// seen returns all that the properties are shown, or nil if there are too many states.
func (x experiment) seen(t *testing.T) map[string]bool {
	var lock sync.Mutex
	all := map[string]bool{}
	note := func(prefix string) func(explore.State) error {
		return func(s explore.State) error {
			text := prefix + x.describe(s)
			lock.Lock()
			defer lock.Unlock()
			all[text] = true
			return nil
		}
	}
	if x.space.Holds = note(""); x.owed {
		x.space.Owed = note("stuck ")
	}
	v, err := explore.States(t.Context(), x.config, x.node, x.space)
	if err != nil {
		t.Fatalf("%v: %v", x, err)
	}
	if v.Outcome != explore.Holds {
		return nil
	}
	return all
}

// world returns a World whose faults stay within the budgets.
func (x experiment) world(t *testing.T, run uint64) *sim.World {
	r, c := sim.NewRand(hash(x.seed, run)), x.config
	c.Seed, c.Link.Latency = run, sim.Exponential(time.Second)
	if run%3 == 0 { // so that messages arrive at the same moment
		c.Link.Latency = sim.Constant(time.Second)
	}
	for i := range x.space.Crashes {
		at, id := time.Duration(r.IntN(5))*500*time.Millisecond, sim.ID(r.IntN(3))
		c.Faults = append(c.Faults, sim.CrashAfter(at, id, r.IntN(5)))
		if i < x.space.Restarts {
			c.Faults = append(c.Faults, sim.Restart(at+1+r.Duration(sim.Exponential(time.Second)), id))
		}
	}
	name := sim.MessageName{To: sim.ID(1 + r.IntN(2)), N: uint64(1 + r.IntN(2))}
	if r.Bool(0.5) {
		name.From, name.To = name.To, name.From
	}
	if x.space.Losses != 0 {
		c.Decisions = []sim.Decision{{Message: name}}
	} else if x.space.Duplicates != 0 {
		c.Decisions = []sim.Decision{{Message: name, Delays: []time.Duration{r.Duration(c.Link.Latency), r.Duration(c.Link.Latency)}}}
	}
	w, err := sim.New(c, x.node)
	if err != nil {
		t.Fatal(err)
	}
	return w
}

// starting says whether a process has restarted, but its Start has not run yet. In a
// search these are one step.
func starting(w *sim.World) bool {
	return slices.ContainsFunc([]sim.ID{0, 1, 2}, func(id sim.ID) bool { return w.Up(id) && !w.Node(id).(*chaotic).started })
}

func hash(a, b uint64) uint64 { return sim.NewRand(a<<20 | b).Uint64() }

// TestWorldsStayWithinTheSearch checks that the search has seen whatever a World shows
// after any event, with every kind of fault, link, observation and reduction. Otherwise
// "holds" would prove nothing.
func TestWorldsStayWithinTheSearch(t *testing.T) {
	sample.Slow(t)
	searched, cut := 0, 0
	for seed := range uint64(sample.Size(800)) {
		x := newExperiment(seed)
		seen := x.seen(t)
		if seen == nil {
			continue
		}
		searched++
		for run := range uint64(60) {
			w := x.world(t, run)
			for w.Run(0); ; {
				if !starting(w) && !seen[x.describe(w)] {
					t.Fatalf("%v, run %d: the search has not seen %s", x, run, x.describe(w))
				}
				if !w.Step() {
					break
				}
			}
			if x.owed && !seen["stuck "+x.describe(w)] {
				t.Fatalf("%v, run %d: the search has not seen the end, %s", x, run, x.describe(w))
			}
			if w.Stats().Crashes > 0 && w.Schedule().Faults[0].Effects > 0 {
				cut++
			}
		}
	}
	if t.Logf("%d protocols; %d runs crashed in the middle of an event", searched, cut); searched < sample.Size(800)/2 || cut < searched {
		t.Error("that is too few")
	}
}

// TestEveryCounterexampleReplays forbids states that the search reaches, one at a time.
// The schedule must lead a World to exactly that state, within the budgets.
func TestEveryCounterexampleReplays(t *testing.T) {
	replayed, stepwise, missed := 0, 0, 0
	for seed := range uint64(sample.Size(320)) {
		x := newExperiment(seed + 10_000)
		x.busy, x.space.Symmetric = seed%2 == 0, nil
		states := slices.Sorted(maps.Keys(x.seen(t)))
		for i := uint64(0); i < 3 && len(states) > 0; i++ {
			if v := x.forbid(t, states[hash(seed, i)%uint64(len(states))]); v.Outcome == explore.Broken {
				replayed++
				if v.Schedule.Timing.Stepwise {
					stepwise++
				}
			} else {
				missed++
			}
		}
	}
	// A few of the states are not real: a search showed them before it started again with more detail.
	if t.Logf("%d counterexamples, of which %d need Timing.Stepwise; %d states not found again", replayed, stepwise, missed); replayed < 10*missed || stepwise == 0 {
		t.Error("that is too few")
	}
}

func (x experiment) forbid(t *testing.T, state string) explore.Verdict {
	property := func(s explore.State) error {
		if text := x.describe(s); text == state || "stuck "+text == state {
			return errors.New("this state is forbidden")
		}
		return nil
	}
	if x.space.Holds = property; state[0] == 's' {
		x.space.Holds, x.space.Owed = nil, property
	} else if x.owed {
		x.space.Owed = anything
	}
	v, err := explore.States(t.Context(), x.config, x.node, x.space)
	if err != nil {
		t.Fatalf("%v, %s: %v", x, state, err)
	}
	if v.Outcome != explore.Broken {
		return v
	}
	w := replay(t, v, x.node)
	within := func(n uint64, budget int) bool { return budget == explore.Any || int(n) <= budget }
	if s := w.Stats(); property(w) == nil || !within(s.Crashes, x.space.Crashes) || !within(s.Duplicated, x.space.Duplicates) ||
		!v.Schedule.Timing.ToSelf && !within(s.Lost, x.space.Losses) || v.Schedule.Link.FIFO != x.config.Link.FIFO {
		t.Fatalf("%v: the run ends in %s, not in %s: %s", x, x.describe(w), state, fmt.Sprint(s))
	}
	return v
}
