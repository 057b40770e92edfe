package simtest

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

type Number int

// witness sends numbers to its peers, answers clients, and outputs the name of whatever it notices.
type witness struct {
	lies bool
	sent Number
	got  map[sim.ID][]Number
}

type Lie struct{ Told bool }

const tick = 400 * time.Millisecond

func (n *witness) Start(env sim.Env) {
	n.got = map[sim.ID][]Number{}
	if env.Elapsed() > 0 {
		env.Output("restart")
	}
	sim.Broadcast(env, Lie{n.lies})
	n.Timer(env, "")
}

func (n *witness) Timer(env sim.Env, _ string) {
	if env.Now() != env.Elapsed() {
		env.Output("jump")
	}
	if env.Elapsed() > time.Duration(n.sent)*tick/2+2*time.Second {
		env.Output("long pause")
	}
	for range 2 {
		n.sent++
		sim.Broadcast(env, n.sent)
	}
	if n.sent < 6 {
		env.SetTimer("tick", tick)
	}
}

func (n *witness) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case consensus.Request:
		env.Send(from, consensus.Reply{Op: m.Op, Answer: m.Command})
	case Lie:
		if m.Told {
			env.Output("lie")
		}
	case Number:
		switch got := n.got[from]; {
		case slices.Contains(got, m):
			env.Output("duplicate")
		case m > 2 && !slices.Contains(got, m-2):
			env.Output("gap")
		case m > 1 && !slices.Contains(got, m-1):
			env.Output("disorder")
		}
		n.got[from] = append(n.got[from], m)
	}
}

// forbidding returns a Spec that fails if a witness notices something.
func forbidding(noticed string) Spec {
	return Spec{
		Nodes: 3, Runs: 100,
		New:  func(sim.ID) sim.Node { return &witness{} },
		Twin: func(sim.ID) sim.Node { return &witness{lies: true} },
		Invariant: func(s State) error {
			if slices.ContainsFunc(s.Outputs(), func(o sim.Out) bool { return o.Value == noticed }) {
				return errors.New(noticed)
			}
			return nil
		},
	}
}

// saveFailure returns the file of the Spec's failure, or "" if it has none.
func saveFailure(t *testing.T, spec Spec) string {
	t.Helper()
	r, err := Search(t.Context(), spec)
	if err != nil {
		t.Fatal(err)
	} else if r.run == nil {
		return ""
	}
	dir := t.TempDir()
	name, err := r.run.save(dir, t.Name())
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(dir, name+".json")
	if again, doubt, err := spec.replayFile(file); err != nil || doubt != "" || again.err == nil || again.describe() != r.run.describe() {
		t.Fatalf("the file does not repeat the failure under its own Spec (%v, %q):\n%+v\n%v", err, doubt, spec, r)
	}
	return file
}

func TestASavedFailureFollowsEverySetting(t *testing.T) {
	same := func(*Spec) {}
	for name, c := range map[string]struct {
		noticed       string
		before, after func(*Spec)
	}{
		"FIFO":        {"disorder", same, func(s *Spec) { s.FIFO = true }},
		"Latency":     {"disorder", same, func(s *Spec) { s.Latency = sim.Constant(time.Millisecond) }},
		"Loss":        {"gap", func(s *Spec) { s.Faults.Loss = 0.5 }, same},
		"Reordering":  {"gap", func(s *Spec) { s.Faults.Reordering = 0.5 }, same},
		"Partitions":  {"gap", func(s *Spec) { s.Faults.Partitions = 1 }, same},
		"Duplication": {"duplicate", func(s *Spec) { s.Faults.Duplication = 0.5 }, same},
		"ClockJumps":  {"jump", func(s *Spec) { s.Faults.ClockJumps = 1 }, same},
		"Byzantine":   {"lie", func(s *Spec) { s.Faults.Byzantine = sim.Group{0} }, same},
		"Requests":    {"lie", func(s *Spec) { s.Requests = []sim.Request{{Message: Lie{true}}} }, same},
		"Permanent":   {"restart", func(s *Spec) { s.Faults.Crashes = 1 }, func(s *Spec) { s.Faults = Faults{Crashes: 1, Permanent: true} }},
		"Duration":    {"long pause", func(s *Spec) { s.Faults.Pauses = 1 }, func(s *Spec) { s.Faults.Pauses, s.Duration = 1, time.Second }},
	} {
		t.Run(name, func(t *testing.T) {
			before, after := forbidding(c.noticed), forbidding(c.noticed)
			c.before(&before)
			c.after(&after)
			file := saveFailure(t, before)
			if _, doubt, err := after.replayFile(file); err != nil || !strings.HasSuffix(doubt, forbidden) {
				t.Errorf("under the narrower Spec: %q, %v", doubt, err)
			}
			before.Faults.Pauses, before.Duration = 3, time.Minute
			if r, doubt, err := before.replayFile(file); err != nil || doubt != "" || r.err == nil {
				t.Errorf("under a wider Spec: %q, %v", doubt, err)
			}
		})
	}
}

func TestAnyMixOfSettingsSavesAFailureThatItAllows(t *testing.T) {
	cases, failures := sample.Size(320), 0
	for seed := range uint64(cases) {
		r := sim.NewRand(seed)
		spec := forbidding([]string{"gap", "duplicate", "disorder", "restart", "lie", "jump"}[r.IntN(6)])
		chance := func() float64 { return 0.3 * float64(r.IntN(2)) }
		f := Faults{Crashes: r.IntN(3), Partitions: r.IntN(3), Pauses: r.IntN(2), ClockJumps: r.IntN(2)}
		f.Loss, f.Duplication, f.Reordering, f.Byzantine = chance(), chance(), chance(), sim.Group{0}[:r.IntN(2)]
		f.Permanent, f.MaxDown = f.Crashes > 0 && r.Bool(0.3), r.IntN(f.Crashes+1)
		spec.Faults, spec.Seed, spec.Runs = f, seed, 22
		spec.FIFO, spec.Timed = f.Reordering == 0 && r.Bool(0.4), r.Bool(0.3)
		spec.Duration = []time.Duration{0, time.Second, time.Minute}[r.IntN(3)]
		spec.Latency = []sim.Law{{}, sim.Constant(time.Millisecond), sim.Pareto(time.Millisecond, 1.5)}[r.IntN(3)]
		if r.Bool(0.4) {
			spec.Invariant, spec.Eventually = nil, spec.Invariant
		}
		if r.Bool(0.4) {
			spec.Clients = &Clients{
				Command: func(_ int, op uint64) any { return op },
				Model:   check.Model{Initial: 0, Apply: func(state, input any) (any, any) { return state, input }},
			}
		}
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			if saveFailure(t, spec) != "" {
				failures++
			}
		})
	}
	if failures < cases/3 {
		t.Errorf("only %d of %d Specs have failed", failures, cases)
	}
}
