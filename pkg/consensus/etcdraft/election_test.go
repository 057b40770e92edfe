package etcdraft_test

import (
	"math"
	"slices"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/etcdraft"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// idle is an application that takes no notice.
type idle struct{}

func (idle) Deliver(sim.Env, consensus.Entry) {}
func (idle) Snapshot() any                    { return nil }
func (idle) Restore(sim.Env, any)             {}
func (idle) Readable(sim.Env, uint64, bool)   {}

// times are how long elections take, in milliseconds, by seed from the first
// on: all timers of the five servers begin at 0, of whom server 0 is down. With
// distinct logs each is longer than the one before it.
func times(t *testing.T, first uint64, runs int, newNode func(id sim.ID) sim.Node) []float64 {
	list := make([]float64, runs)
	_, err := explore.Seeds(t.Context(), explore.Options{First: first, Runs: runs}, func(seed uint64) error {
		w, err := sim.New(sim.Config{Nodes: 5, Seed: seed, Link: sim.Link{Latency: sim.Exponential(2500 * time.Microsecond).Plus(time.Millisecond)},
			Faults: []sim.Fault{sim.Crash(0, 0)}}, newNode)
		if err != nil {
			return err
		}
		stop := w.RunUntil(func(w *sim.World) bool { return len(w.Outputs()) > 0 })
		list[seed-first] = w.Now().Seconds() * 1000
		return stop.Err
	})
	if err != nil {
		t.Fatal(err)
	}
	return list
}

func ours(c raft.Config, distinct bool) func(sim.ID) sim.Node {
	return func(id sim.ID) sim.Node {
		c := c
		if distinct {
			c.Term, c.Log = 1, slices.Repeat([]raft.Entry{{Term: 1}}, int(id)+1)
		}
		return raft.New(c, idle{})
	}
}

func theirs(c etcdraft.Config, distinct bool) func(sim.ID) sim.Node {
	return func(id sim.ID) sim.Node {
		c := c
		if distinct {
			c.Term, c.Log = 1, slices.Repeat([]uint64{1}, int(id)+1)
		}
		return etcdraft.New(c, idle{})
	}
}

func mean(list []float64) float64 {
	sum := 0.0
	for _, x := range list {
		sum += x
	}
	return sum / float64(len(list))
}

// distance is that of Kolmogorov and Smirnov.
func distance(a, b []float64) (d float64) {
	a, b = slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b))
	j := 0
	for i, x := range a {
		for j < len(b) && b[j] <= x {
			j++
		}
		d = max(d, math.Abs(float64(i+1)/float64(len(a))-float64(j)/float64(len(b))))
	}
	return d
}

// TestElectionsTakeAsLongAsOurs: with equal logs, every new term that a server
// learns of comes with a vote to give, so that the library's one rule of its
// own has next to no occasion: the distributions of two implementations agree.
// With the same seeds, which give both the same timeouts and delays, so do the
// elections, one by one.
func TestElectionsTakeAsLongAsOurs(t *testing.T) {
	sample.Slow(t)
	const runs = 5_000
	for _, most := range []time.Duration{200, 300} {
		a := times(t, 1, runs, ours(raft.Config{ElectionMax: most * time.Millisecond}, false))
		b := times(t, runs+1, runs, theirs(etcdraft.Config{ElectionMax: most * time.Millisecond}, false))
		d := distance(a, b)
		t.Logf("150–%d ms: ours %.1f ms, the library's %.1f, distance %.4f", most, mean(a), mean(b), d)
		if d > 1.63*math.Sqrt(2.0/runs) {
			t.Errorf("150–%d ms: the distributions are %.4f apart", most, d)
		}
		same := 0
		for i, x := range times(t, 1, runs, theirs(etcdraft.Config{ElectionMax: most * time.Millisecond}, false)) {
			if x == a[i] {
				same++
			}
		}
		if same < runs*95/100 {
			t.Errorf("150–%d ms: only %d of %d elections are the same with the same seed", most, same, runs)
		}
	}
}

// TestRefusedVotesCostTime: with distinct logs two of the four cannot win. In
// the library they make the others wait anew, by a term that they refuse; by
// §5.2 only a vote that is given does so.
func TestRefusedVotesCostTime(t *testing.T) {
	const runs = 4000
	a, b := mean(times(t, 1, runs, ours(raft.Config{}, true))), mean(times(t, 1, runs, theirs(etcdraft.Config{}, true)))
	t.Logf("distinct logs: ours %.1f ms, the library's %.1f", a, b)
	if b < 1.1*a {
		t.Errorf("distinct logs: ours take %.1f ms, the library's %.1f", a, b)
	}
}
