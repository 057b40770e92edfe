package explore_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/paxos"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/sim"
)

// deferring grants a lock in two steps, and forgets that a second request may come
// between them. later starts the second step.
type deferring struct {
	later func(sim.Env)
	held  bool
}

func (d *deferring) Start(env sim.Env) {
	if env.ID() != 0 {
		env.Send(0, Ask{})
	}
}

func (d *deferring) Timer(sim.Env, string) { d.held = true }

func (d *deferring) Receive(env sim.Env, from sim.ID, _ any) {
	if from == env.ID() {
		d.Timer(env, "")
	} else if !d.held {
		env.Output(Grant{})
		d.later(env)
	}
}

func atMostOneOutput(s explore.State) error {
	if len(s.Outputs()) > 1 {
		return errors.New("two outputs")
	}
	return nil
}

// TestOthersMayComeFirst, before a message to oneself or a timer of 0.
func TestOthersMayComeFirst(t *testing.T) {
	with := func(later func(sim.Env)) model {
		return model{"lock", 3, func(sim.ID) sim.Node { return &deferring{later: later} }, sim.Group{1, 2}, explore.Space{Holds: atMostOneOutput}}
	}
	with(func(env sim.Env) { env.Send(env.ID(), Grant{}) }).compareBroken(t)
	with(func(env sim.Env) { env.SetTimer("grant", 0) }).compareBroken(t)
}

// restless sets a timer of 0 again and again.
type restless struct{ does }

func (r *restless) Start(env sim.Env)           { r.Timer(env, "") }
func (r *restless) Timer(env sim.Env, _ string) { env.SetTimer("again", 0) }

func TestEndlessInstantsAreBroken(t *testing.T) {
	c := sim.Config{Nodes: 1, Budget: sim.Budget{Events: 1000}}
	v, err := explore.States(t.Context(), c, func(sim.ID) sim.Node { return &restless{} }, explore.Space{Holds: anything})
	if err != nil || !strings.Contains(v.String(), "loops for ever") {
		t.Error(v, err)
	}
}

// twins has two references to equal contents, which share memory or do not.
type twins struct {
	does
	a, b []int
	p    *int
	m, n map[int]int
}

// TestSharedMemoryCounts: in either order of the two choices, the search must find
// the state in which a write through one reference shows in the other.
func TestSharedMemoryCounts(t *testing.T) {
	for name, share := range map[string]func(*twins){
		"slices":    func(n *twins) { n.b = n.a[:1] },
		"a pointer": func(n *twins) { n.p = &n.a[0] },
		"maps":      func(n *twins) { n.n = n.m },
	} {
		for choice := range 2 {
			newNode := func(sim.ID) sim.Node {
				n := &twins{a: []int{0, 0}, b: []int{0}, p: new(int), m: map[int]int{}, n: map[int]int{}}
				n.start = func(_ *does, env sim.Env) {
					if env.SetTimer("write", time.Second); env.Choose(2) == choice {
						share(n)
					}
				}
				return n
			}
			apart := func(s explore.State) error {
				if n := s.Node(0).(*twins); n.b[0]+*n.p+n.n[0] > 0 {
					return errors.New("the write shows")
				}
				return nil
			}
			if v, err := explore.States(t.Context(), sim.Config{Nodes: 1}, newNode, explore.Space{Holds: apart}); err != nil || v.Outcome != explore.Broken {
				t.Errorf("%s, choice %d: %v, %v", name, choice, v, err)
			}
		}
	}
}

func (n *twins) Timer(sim.Env, string) { n.a[0], n.m[0] = 1, 1 }

// TestCrashLosesMessages, whatever Space.Losses says: a protocol that sends only once
// may be stuck after its receiver's restart.
func TestCrashLosesMessages(t *testing.T) {
	granted := func(s explore.State) error {
		if s.Up(0) && s.Up(1) && len(s.Outputs()) == 0 {
			return errors.New("both are up, and nothing is granted")
		}
		return nil
	}
	newNode := func(sim.ID) sim.Node { return &deferring{later: func(sim.Env) {}} }
	model{"lock", 2, newNode, nil, explore.Space{Owed: granted, Crashes: 1, Restarts: 1}}.compareBroken(t)
}

// TestReplayBreaksHolds, and not only Owed, which any unfinished run breaks.
func TestReplayBreaksHolds(t *testing.T) {
	newNode := func(sim.ID) sim.Node { return &deferring{later: func(env sim.Env) { env.Send(0, Grant{}) }} }
	space := explore.Space{Holds: atMostOneOutput, Owed: func(explore.State) error { return errors.New("never enough") }}
	v, err := explore.States(t.Context(), sim.Config{Nodes: 3}, newNode, space)
	if err != nil {
		t.Fatal(err)
	}
	w, err := sim.New(v.Schedule, newNode)
	if err != nil {
		t.Fatal(err)
	}
	if w.Run(v.Schedule.Budget.Time); v.Err.Error() != "two outputs" || atMostOneOutput(w) == nil {
		t.Error(v, w.Outputs())
	}
}

// TestTimerOfZeroReplays: these proposers begin with one, and the shortest runs hold
// it back.
func TestTimerOfZeroReplays(t *testing.T) {
	oneValue := func(s explore.State) error {
		if outs := s.Outputs(); slices.ContainsFunc(outs, func(o sim.Out) bool { return o.Value.(paxos.Chosen).Value != outs[0].Value.(paxos.Chosen).Value }) {
			return errors.New("two values are chosen")
		}
		return nil
	}
	v, err := explore.States(t.Context(), sim.Config{Nodes: 3}, func(id sim.ID) sim.Node {
		return paxos.NewSingle(paxos.SingleConfig{Mutant: paxos.ForgetsReproposal, Value: []any{1, 2, nil}[id]})
	}, explore.Space{Holds: oneValue, Timers: 1})
	if err != nil || v.Outcome != explore.Broken {
		t.Error(v, err)
	}
}

// collector keeps the first list that it gets, which it passes on, and the latest one.
// The others send it a list, and return what it passes on.
type collector struct {
	first, latest list
	from          sim.ID
}

type returned list

func (*collector) Timer(sim.Env, string) {}

func (*collector) Start(env sim.Env) {
	if env.ID() != 0 {
		env.Send(0, list{1})
	}
}

func (c *collector) Receive(env sim.Env, from sim.ID, message any) {
	switch m, isList := message.(list); {
	case !isList:
		c.latest = list(message.(returned))
	case env.ID() != 0:
		env.Send(0, returned(m))
	case c.first == nil:
		c.first, c.from = m, from
		sim.Broadcast(env, m)
	default:
		c.latest = m
	}
}

// TestKeptMessagesStaySymmetric, whichever of them share memory in the search.
func TestKeptMessagesStaySymmetric(t *testing.T) {
	m := model{"lists", 3, func(sim.ID) sim.Node { return &collector{} }, sim.Group{1, 2}, explore.Space{Holds: anything}}
	if v, err := m.search(t.Context(), symmetric); err != nil || v.Outcome != explore.Holds {
		t.Error(v, err)
	}
}
