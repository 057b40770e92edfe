package explore_test

import (
	"errors"
	"testing"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/sim"
)

// beating sets its timer again forever.
type beating struct{ does }

func (b *beating) Start(env sim.Env)         { b.Timer(env, "") }
func (*beating) Timer(env sim.Env, _ string) { env.SetTimer("beat", 1e9) }

func TestLivenessThatIsNotJudgedIsVacuous(t *testing.T) {
	owed := func(s explore.State) error {
		if s.Up(0) {
			return errors.New("never done")
		}
		return nil
	}
	for crashes := range 2 {
		expect(t, sim.Config{Nodes: 1}, func(sim.ID) sim.Node { return &beating{} }, explore.Space{Owed: owed, Timers: 3, Crashes: crashes}, "vacuous")
	}
}

// looping has two chains, each of which ends in a link that points to itself.
type looping struct {
	does
	a, b *chainLink
}

type chainLink struct{ next *chainLink }

func (l *looping) Start(env sim.Env) {
	l.a, l.b = &chainLink{}, &chainLink{}
	l.a.next, l.b.next = l.a, l.b
	if env.Choose(2) == 0 {
		l.a = &chainLink{l.a}
	} else {
		l.b = &chainLink{l.b}
	}
}

func TestCyclesHaveTheirOwnFingerprints(t *testing.T) {
	expect(t, sim.Config{Nodes: 1}, func(sim.ID) sim.Node { return &looping{} }, explore.Space{Holds: anything}, "holds in all 2 states")
}
