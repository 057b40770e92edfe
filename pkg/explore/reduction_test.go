package explore_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/paxos"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// model is a system with interchangeable processes.
type model struct {
	name  string
	nodes int
	node  func(sim.ID) sim.Node
	group sim.Group
	space explore.Space
}

// The four ways to search are the combinations of these.
const (
	symmetric = 1 << iota
	reduced
	ways
)

func (m model) search(ctx context.Context, way int) (explore.Verdict, error) {
	if way&symmetric != 0 {
		m.space.Symmetric = []sim.Group{m.group}
	}
	if m.space.Holds == nil && m.space.Owed == nil {
		m.space.Holds = anything
	}
	m.space.Reduce = way&reduced != 0
	return explore.States(ctx, sim.Config{Nodes: m.nodes}, m.node, m.space)
}

// describe writes down what a property can see.
func (m model) describe(s explore.State) string {
	text := ""
	for id := range sim.ID(m.nodes) {
		var kept int
		s.Disk(id).Get("kept", &kept)
		text += fmt.Sprint(s.Node(id), kept, ";")
	}
	for _, o := range s.Outputs() {
		text += fmt.Sprint(o.Node, o.Value, ";")
	}
	return text
}

// visible is all that Holds and Owed are shown in a search.
func (m model) visible(ctx context.Context, way int) (map[string]bool, explore.Verdict, error) {
	var lock sync.Mutex
	all := map[string]bool{}
	note := func(prefix string) func(explore.State) error {
		return func(s explore.State) error {
			lock.Lock()
			defer lock.Unlock()
			all[prefix+m.describe(s)] = true
			return nil
		}
	}
	m.space.Holds, m.space.Owed = note(""), note("stuck ")
	v, err := m.search(ctx, way)
	return all, v, err
}

// compareBroken expects every way to find a run that a World repeats, and that is
// as short as that of the full search.
func (m model) compareBroken(t *testing.T) {
	shortest, property := 0, m.space.Holds
	if property == nil {
		property = m.space.Owed
	}
	for way := range ways {
		v, err := m.search(t.Context(), way)
		if way == 0 {
			shortest = v.Depth
		}
		mayBeLonger := m.space.Owed != nil && way&reduced != 0
		if err != nil || v.Outcome != explore.Broken || v.Depth < shortest || v.Depth > shortest && !mayBeLonger {
			t.Fatalf("%s, way %d: %v, %v; want it broken at event %d", m.name, way, v, err, shortest)
		}
		w, err := sim.New(v.Schedule, m.node)
		if err != nil {
			t.Fatal(err)
		}
		if stop := w.Run(v.Schedule.Budget.Time); stop.Err != nil || property(w) == nil {
			t.Errorf("%s, way %d: the run does not break it: %v", m.name, way, stop)
		}
	}
}

func synod(acceptors int) model {
	group := sim.Group{2, 3, 4, 5, 6}[:acceptors]
	return model{fmt.Sprint("paxos", acceptors), 2 + acceptors, func(id sim.ID) sim.Node {
		if id < 2 {
			return &proposer{acceptors: group}
		}
		return &acceptor{}
	}, group, explore.Space{}}
}

var (
	commit   = model{"commit", 4, func(sim.ID) sim.Node { return &committee{} }, sim.Group{1, 2, 3}, explore.Space{}}
	abort    = model{"abort", 4, func(sim.ID) sim.Node { return &committee{refuses: true} }, sim.Group{1, 2}, explore.Space{Losses: explore.Any}}
	election = model{"election", 4, func(sim.ID) sim.Node { return &candidate{} }, sim.Group{0, 1, 2, 3}, explore.Space{}}
	circle   = model{"ring", 7, func(sim.ID) sim.Node { return &link{} }, nil, explore.Space{}}
)

// TestReducedCounts: with fewer states, the properties see just what they see in
// the full search.
func TestReducedCounts(t *testing.T) {
	for _, c := range []struct {
		model
		states [ways]int
	}{
		{synod(3), [ways]int{157_931, 27_254, 13_387, 2_375}},
		{commit, [ways]int{34, 13, 34, 13}},
		{abort, [ways]int{480, 264, 291, 165}},
		{election, [ways]int{24_077, 1_129, 1_040, 67}},
		{circle, [ways]int{4_608, 4_608, 289, 289}},
	} {
		var full map[string]bool
		for way := range ways {
			seen, v, err := c.visible(t.Context(), way)
			if way == 0 {
				full = seen
			}
			if err != nil || v.Outcome != explore.Holds || v.States != c.states[way] || !maps.Equal(seen, full) {
				t.Errorf("%s, way %d: %v, %v; want %d states; the properties saw %d of %d", c.name, way, v, err, c.states[way], len(seen), len(full))
			}
		}
	}
}

func TestReducedCounterexamples(t *testing.T) {
	elected := func(s explore.State) error {
		if len(s.Outputs()) == 0 {
			return errors.New("there is no leader")
		}
		return nil
	}
	for _, m := range []model{
		{"ignored promise", 5, duel(true), sim.Group{2, 3, 4}, explore.Space{Holds: agreement}},
		{"forgotten vote", 3, election.node, sim.Group{0, 1, 2}, explore.Space{Holds: agreement, Crashes: 1, Restarts: 1}},
		{"split vote", 3, election.node, sim.Group{0, 1, 2}, explore.Space{Owed: elected}},
		{"the library's Paxos", 3, func(id sim.ID) sim.Node {
			return paxos.NewSingle(paxos.SingleConfig{Value: []any{1, nil, nil}[id], First: time.Second})
		}, sim.Group{1, 2}, explore.Space{Timers: 1, Crashes: 1, Holds: func(s explore.State) error {
			if len(s.Outputs()) == 3 {
				return errors.New("all have learned the value")
			}
			return nil
		}}},
	} {
		m.compareBroken(t)
	}
}

// automaton is a random protocol: what it does is drawn from its seed, its state
// and the event. It often ignores a message that it would heed later.
type automaton struct {
	seed   uint64
	biased bool // it treats some messages of process 2 differently
	phase  int
	heard  senders
}

func (a *automaton) Start(env sim.Env) {
	if !env.Disk().Get("kept", &a.phase) && env.ID() == 0 {
		sim.Broadcast(env, Name(0))
	}
}

func (a *automaton) Timer(env sim.Env, _ string) { sim.Broadcast(env, Name(2)) }

func (a *automaton) Receive(env sim.Env, from sim.ID, message any) {
	r := sim.NewRand(a.seed<<12 | uint64(a.phase)<<8 | uint64(message.(Name))<<4 | uint64(min(env.ID(), 1)))
	if a.phase >= 2 || r.IntN(3) == 0 && (a.phase > 0 || message != Name(0)) || a.biased && from == 2 && a.phase == 1 {
		return
	}
	a.phase++
	switch r.IntN(7) {
	case 6:
		env.Send(env.ID(), Name(r.IntN(3)))
	case 0:
		sim.Broadcast(env, Name(r.IntN(3)))
	case 1:
		env.Send(from, Name(env.Choose(2)))
	case 2:
		env.SetTimer("t", time.Second)
	case 3:
		env.Disk().Put("kept", a.phase)
	default:
		a.heard.add(from)
		env.Send(from, Name(r.IntN(3)))
	}
}

// TestRandomProtocols compares the reductions with the full search under each kind
// of fault. A false declaration of symmetry must be refused, or do no harm.
func TestRandomProtocols(t *testing.T) {
	spaces := []explore.Space{{}, {Losses: 1, Timers: 1}, {Duplicates: 1}, {Crashes: 1, Restarts: 1, Timers: 1}, {Crashes: 1, Losses: explore.Any}}
	protocols, refused := 20, 0
	if sample.All() {
		protocols = 500
	}
	for seed := range protocols {
		biased := seed%3 == 0
		m := model{fmt.Sprint("seed ", seed), 3, func(sim.ID) sim.Node { return &automaton{seed: uint64(seed), biased: biased} }, sim.Group{1, 2}, spaces[seed%len(spaces)]}
		var full map[string]bool
		want := explore.Holds
		if seed == 186 || seed == 338 { // Space.Owed finds no finished run to judge
			want = explore.Vacuous
		}
		for way := range ways {
			seen, v, err := m.visible(t.Context(), way)
			if way == 0 {
				full = seen
			}
			if biased && err != nil && strings.Contains(err.Error(), "not symmetric") {
				refused, m.group = refused+1, nil
			} else if err != nil || v.Outcome != want || !maps.Equal(seen, full) {
				t.Fatalf("%s, way %d: %v, %v; the properties saw %d of %d", m.name, way, v, err, len(seen), len(full))
			} else if biased && strings.Contains(v.String(), "without symmetry") {
				m.group = nil // the declaration was never checked, and the next search may refuse it
			}
		}
		m.forbid(slices.Sorted(maps.Keys(full))[sim.NewRand(uint64(seed)).IntN(len(full))]).compareBroken(t)
	}
	if t.Logf("%d of %d declarations were refused", refused, protocols); refused == 0 {
		t.Error("no false declaration was noticed")
	}
}

// forbid makes it wrong for automata to have the phases, in any order, that they
// have in a visible state.
func (m model) forbid(state string) model {
	phases := func(text string) (list []string) {
		for _, found := range phase.FindAllStringSubmatch(text, -1) {
			list = append(list, found[1])
		}
		return slices.Sorted(slices.Values(list))
	}
	forbidden := phases(state)
	property := func(s explore.State) error {
		if slices.Equal(phases(m.describe(s)), forbidden) {
			return errors.New("these phases are forbidden")
		}
		return nil
	}
	if strings.HasPrefix(state, "stuck") {
		m.space.Owed = property
	} else {
		m.space.Holds = property
	}
	return m
}

// phase finds that field in a printed automaton.
var phase = regexp.MustCompile(`e (\d)`)

// highest remembers the highest ID that it has heard from. Nothing that it sends
// shows that it prefers one.
type highest struct{ id sim.ID }

func (h *highest) Start(env sim.Env)                     { env.Send(0, Vote{}) }
func (h *highest) Receive(_ sim.Env, from sim.ID, _ any) { h.id = max(h.id, from) }
func (h *highest) Timer(sim.Env, string)                 {}

// TestSymmetryKeepsBudgets: permuting two idle processes merges no states, not even
// those that differ only in the faults that are left.
func TestSymmetryKeepsBudgets(t *testing.T) {
	m := model{"bank", 4, func(id sim.ID) sim.Node {
		return []sim.Node{&bank{remembers: true}, &payer{}, &acceptor{}, &acceptor{}}[id]
	}, sim.Group{2, 3}, explore.Space{Timers: 3, Losses: 2, Duplicates: 1}}
	full, _ := m.search(t.Context(), 0)
	if v, err := m.search(t.Context(), symmetric); err != nil || v.States != full.States {
		t.Errorf("%v, %v; want %d states", v, err, full.States)
	}
}

func TestFalseSymmetry(t *testing.T) {
	notLast := func(s explore.State) error {
		if s.Node(3).(*candidate).voted {
			return errors.New("n3 has voted")
		}
		return nil
	}
	for want, m := range map[string]model{
		"n0 and n1 are not symmetric":     {nodes: 5, node: duel(false), group: sim.Group{0, 1}},
		"n2 and n3 are not symmetric":     {nodes: 4, node: abort.node, group: sim.Group{2, 3}},
		"what n0 does in Start":           {nodes: 3, node: circle.node, group: sim.Group{0, 1, 2}},
		"permuted (n3 has voted)":         {nodes: 4, node: election.node, group: election.group, space: explore.Space{Holds: notLast}},
		"process 4, which does not exist": {nodes: 4, node: election.node, group: sim.Group{0, 4}},
		"what n0 does in Receive":         {nodes: 3, node: func(sim.ID) sim.Node { return &highest{} }, group: sim.Group{1, 2}},
		"process 1 twice":                 {nodes: 4, node: election.node, group: sim.Group{1, 1}},
		"more than 720":                   {nodes: 7, node: election.node, group: sim.Group{0, 1, 2, 3, 4, 5, 6}},
	} {
		if v, err := m.search(t.Context(), symmetric); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, %v; want %s", v, err, want)
		}
	}
	c := sim.Config{Nodes: 4, Requests: []sim.Request{{To: 2, Message: Vote{}}}}
	space := explore.Space{Holds: anything, Symmetric: []sim.Group{{0, 1}, {2, 3}}, Depth: 3}
	if _, err := explore.States(t.Context(), c, election.node, space); err == nil || !strings.Contains(err.Error(), "Requests differ") {
		t.Errorf("a request to one of a group: %v", err)
	}
	c.Requests = append(c.Requests, sim.Request{To: 3, Message: Vote{}})
	if v, err := explore.States(t.Context(), c, election.node, space); err != nil || v.Outcome != explore.Stopped || !strings.Contains(v.String(), "4 permutations") {
		t.Errorf("a request to each: %v, %v", v, err)
	}
}

// TestInterruptedReduction: a search that has not checked independence claims nothing.
func TestInterruptedReduction(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	m := election
	m.space.Holds = func(s explore.State) error {
		if len(s.Outputs()) > 0 {
			cancel()
		}
		return nil
	}
	if v, err := m.search(ctx, reduced); err != nil || v.Outcome != explore.Stopped || v.Depth != 0 {
		t.Error(v, err)
	}
}
