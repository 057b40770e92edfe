package twogenerals

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
	"pgregory.net/rapid"
)

// TestTheWorldAgreesWithTheBattle plays battles both ways.
func TestTheWorldAgreesWithTheBattle(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		rounds, seed := rapid.IntRange(1, 6).Draw(t, "rounds"), rapid.Uint64().Draw(t, "seed")
		p := table(rounds, seed)
		key := 0
		if rapid.Bool().Draw(t, "random") {
			p = RandomAttack(rounds, rounds)
			key = rapid.IntRange(1, rounds).Draw(t, "key")
		}
		b := p.Play(inputs[seed%4], key, Slots(rapid.Uint64().Draw(t, "caught")))
		trace, err := b.Trace()
		if err != nil {
			t.Fatal(err)
		}
		decided, lost := 0, 0
		for _, e := range trace.Events {
			switch e.Kind {
			case sim.EventOutput:
				decided++
				if got := e.Value.(Decision).Attack; got != b.Attacks[e.Node] {
					t.Fatalf("%v: in the world %v attacks is %v", b, General(e.Node), got)
				}
			case sim.EventDrop:
				lost++
			}
		}
		if decided != 2 || lost != b.Caught.Count() {
			t.Fatalf("%v: %d decisions, %d lost", b, decided, lost)
		}
	})
}

// TestADrawsItsKey: without one given, from the world's random numbers.
func TestADrawsItsKey(t *testing.T) {
	p := RandomAttack(4, 4)
	b := p.Play([2]bool{true, true}, 1, Slot(3, A)|Slot(4, A))
	split := 0
	const runs = 4000
	for seed := range uint64(runs) {
		c := b.Config()
		c.Seed = seed
		w, err := sim.New(c, func(id sim.ID) sim.Node { return p.Node(General(id), true, 0) })
		if err != nil {
			t.Fatal(err)
		}
		w.Run(p.Length())
		if out := w.Outputs(); out[0].Value != out[1].Value {
			split++
		}
	}
	// 4 standard errors of a chance of 1/4.
	if share := float64(split) / runs; share < .25-.0274 || share > .25+.0274 {
		t.Errorf("they disagree in %g of the runs, want 1/4", share)
	}
}
