package explore_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// violatedBy returns a random property of the given kind that these outputs violate.
func violatedBy(kind string, outs []sim.Out, r *sim.Rand) func(explore.State) error {
	like := func(a sim.Out) func(sim.Out) bool {
		return func(b sim.Out) bool { return a.Node == b.Node && a.Value == b.Value }
	}
	a, b := outs[r.IntN(len(outs))], outs[r.IntN(len(outs))]
	gap := func(list []sim.Out) (time.Duration, bool) {
		i, j := slices.IndexFunc(list, like(a)), slices.IndexFunc(list, like(b))
		if i < 0 || j < 0 {
			return 0, false
		}
		return list[j].At - list[i].At, true
	}
	seen, _ := gap(outs)
	pattern := slices.DeleteFunc(slices.Clone(outs), func(sim.Out) bool { return r.Bool(0.3) })
	return func(s explore.State) error {
		list := s.Outputs()
		d, wrong := gap(list)
		switch kind {
		case "comparing times":
			wrong = wrong && (d > 0) == (seen > 0) && (d < 0) == (seen < 0)
		case "duration":
			wrong = wrong && d.Abs() >= seen.Abs()
		default: // a subsequence is forbidden
			rest := pattern
			for _, o := range list {
				if len(rest) > 0 && like(rest[0])(o) {
					rest = rest[1:]
				}
			}
			wrong = len(rest) == 0 && (kind == "order" || len(list) == len(outs))
		}
		if wrong {
			return errors.New("forbidden")
		}
		return nil
	}
}

// TestWhatAWorldViolatesNeverHolds gives the search properties that a World has just
// violated within the budgets. Half of the protocols have a default sim.Client.
func TestWhatAWorldViolatesNeverHolds(t *testing.T) {
	sample.Slow(t)
	kinds := []string{"order", "comparing times", "duration", "liveness"}
	broken, refused, other := map[string]int{}, 0, 0
	for seed := range uint64(sample.Size(1600)) {
		x, kind := newExperiment(seed+20_000), kinds[seed%4]
		if x.loud, x.space.Symmetric = true, nil; seed%8 < 4 {
			x.config.Nodes, x.config.Clients = 2, 1
		}
		w := x.world(t, seed)
		if w.Run(time.Hour); len(w.Outputs()) < 2 {
			continue
		}
		property := violatedBy(kind, w.Outputs(), sim.NewRand(seed))
		if property(w) == nil {
			t.Fatalf("%v: the world does not violate its property of %s", x, kind)
		}
		if x.space.Holds = property; kind == "liveness" {
			x.space.Holds, x.space.Owed = nil, property
		}
		switch v, err := explore.States(t.Context(), x.config, x.node, x.space); {
		case err != nil && (kind == "order" || kind == "liveness" || !strings.Contains(err.Error(), "time")):
			t.Errorf("%v, %s: %v", x, kind, err)
		case err != nil:
			refused++
		case v.Outcome == explore.Broken:
			broken[kind]++
		case v.Outcome == explore.Stopped:
			other++
		default:
			t.Errorf("%v: a world violates a property of %s, but: %v", x, kind, v)
		}
	}
	if t.Logf("broken: %v; refused: %d; stopped: %d", broken, refused, other); len(broken) < len(kinds) || refused == 0 || other > sample.Size(1600)/4 {
		t.Error("too few searches have come to an end")
	}
}

// TestRulesLimitCrashes uses processes that have two effects in Start, so that they can also crash there.
func TestRulesLimitCrashes(t *testing.T) {
	newNode := func(sim.ID) sim.Node {
		return &does{start: func(_ *does, env sim.Env) { env.Output(1); env.Output(2) }}
	}
	for _, c := range []struct {
		rules explore.Rules
		down  sim.Group
		want  explore.Outcome
	}{
		{explore.Rules{}, sim.Group{0, 1, 2}, explore.Broken},
		{explore.Rules{ReliableClients: true}, sim.Group{2}, explore.Holds},
		{explore.Rules{ReliableClients: true}, sim.Group{0, 1}, explore.Broken},
		{explore.Rules{MostDown: 1}, sim.Group{0, 1}, explore.Holds},
		{explore.Rules{MostDown: 1}, sim.Group{1}, explore.Broken},
	} {
		v, err := explore.States(t.Context(), sim.Config{Nodes: 2, Clients: 1}, newNode, explore.Space{Crashes: 3, Restarts: 1, Rules: c.rules,
			Holds: func(s explore.State) error {
				if slices.ContainsFunc(c.down, s.Up) {
					return nil
				}
				return errors.New("they are down")
			}})
		if err != nil || v.Outcome != c.want {
			t.Errorf("%+v: %v, %v", c, v, err)
		}
	}
}
