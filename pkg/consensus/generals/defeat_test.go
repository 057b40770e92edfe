package generals

import (
	"fmt"
	"hash/fnv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// defeated fails the test unless Defeat finds a battle with few enough traitors,
// which breaks something.
func defeated(t rapid.TB, p Protocol, n int) Outcome {
	t.Helper()
	b, err := Defeat(p, n)
	if err != nil {
		t.Fatal(err)
	}
	o, err := b.Run()
	if err != nil || o.Broken() == Whole || 3*len(b.Traitors) > n+2 {
		t.Fatalf("%v: %q, %v", b, o.Broken(), err)
	}
	return o
}

// TestEveryPlanIsDefeated, and no two of them are the same.
func TestEveryPlanIsDefeated(t *testing.T) {
	different := map[string]bool{}
	for p := range Plans() {
		defeated(t, p.Protocol(), 3)
		rules := ""
		for _, me := range []sim.ID{1, 2} {
			for _, heard := range orders {
				rules += fmt.Sprint(p.Tell(me, heard), p.Obey(me, heard, Attack), p.Obey(me, heard, Retreat), " ")
			}
		}
		different[rules] = true
	}
	if len(different) != 4096 {
		t.Errorf("%d different plans", len(different))
	}
}

// hashed is a general of some protocol or other: what he says and does is drawn by
// hashing all that he has heard.
type hashed struct {
	rounds int
	seed   uint64
	heard  string
}

func (g *hashed) Round(env sim.Env, r int, in []sim.Received) {
	for _, m := range in {
		g.heard += fmt.Sprint(r, m.From, m.Message, ";")
	}
	pick := func(about any) Order {
		h := fnv.New64a()
		fmt.Fprint(h, g.seed, g.heard, env.ID(), r, about)
		return orders[h.Sum64()>>17&1]
	}
	if r < g.rounds {
		for _, to := range env.Peers() {
			env.Send(to, Hearsay{[]sim.ID{env.ID()}, pick(to)})
		}
	} else if r == g.rounds {
		decide(env, pick("in the end"))
	}
}

// TestEveryProtocolIsDefeated by a third: random protocols, and OM(m).
func TestEveryProtocolIsDefeated(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		rounds, seed := rapid.IntRange(1, 4).Draw(t, "rounds"), rapid.Uint64().Draw(t, "seed")
		p := Protocol{Name: "drawn", Rounds: rounds, General: func(o Order) sim.RoundNode {
			return &hashed{rounds: rounds, seed: seed, heard: string(o)}
		}}
		defeated(t, p, rapid.IntRange(3, 9).Draw(t, "generals"))
	})
	for m := range 3 {
		for n := 3; n <= 3*m+3; n++ {
			defeated(t, Oral(m), n)
		}
	}
}

// TestTraitorsPlayTheirPart: the loyal ones of two neighbouring scenes do in both
// what they do in the ring, so that the lieutenant who is in both does the same.
func TestTraitorsPlayTheirPart(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		n := rapid.IntRange(3, 7).Draw(t, "generals")
		seed := rapid.Uint64().Draw(t, "seed")
		p := Protocol{Name: "drawn", Rounds: 3, General: func(o Order) sim.RoundNode {
			return &hashed{rounds: 3, seed: seed, heard: string(o)}
		}}
		scenes, err := Scenes(p, n)
		if err != nil {
			t.Fatal(err)
		}
		var does [3][]Order
		for i, b := range scenes {
			o, err := b.Run()
			if err != nil {
				t.Fatal(err)
			}
			does[i] = o.Does
		}
		for id := range sim.ID(n) {
			for i := range 2 {
				if scenes[i].Loyal(id) && scenes[i+1].Loyal(id) && id != Commander && does[i][id] != does[i+1][id] {
					t.Fatalf("L%d does %s in scene %d and %s in the next", id, does[i][id], i, does[i+1][id])
				}
			}
		}
	})
}

// telepath obeys whatever the last loyal commander wants, without being told.
type telepath struct{ wants *Order }

func (g telepath) Round(env sim.Env, r int, _ []sim.Received) {
	if r == 1 {
		decide(env, *g.wants)
	}
}

func TestWhatCannotBeDefeated(t *testing.T) {
	wants := Attack
	telepathy := Protocol{Name: "telepathy", Rounds: 1, General: func(o Order) sim.RoundNode {
		if o != "" {
			wants = o
		}
		return telepath{&wants}
	}}
	for want, defeat := range map[string]func() (Battle, error){
		"the generals of SM(1) sign":            func() (Battle, error) { return Defeat(Signed(1), 3) },
		"there are 2 generals":                  func() (Battle, error) { return Defeat(Oral(1), 2) },
		"has no General":                        func() (Battle, error) { return Defeat(Protocol{Rounds: 1}, 3) },
		"has 0 rounds":                          func() (Battle, error) { return Defeat(Protocol{General: Oral(1).General}, 3) },
		"telepathy is not deterministic: a ":    func() (Battle, error) { return Defeat(telepathy, 3) },
		"general 7 is named as a traitor, but":  func() (Battle, error) { _, _, err := Search(Oral(1), 4, sim.Group{7}); return Battle{}, err },
		"does not define what traitors can do":  func() (Battle, error) { _, _, err := Search(telepathy, 4, sim.Group{1}); return Battle{}, err },
		"more than 1048576 strategies in OM(2)": func() (Battle, error) { _, _, err := Search(Oral(2), 12, sim.Group{1, 2}); return Battle{}, err },
	} {
		if _, err := defeat(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
}
