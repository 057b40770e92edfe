package clock

import (
	"math"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

const ms = time.Millisecond

// TestExchange is the arithmetic of RFC 5905, section 8: 40 ms there, 5 ms of
// work, 10 ms back, and a client that is 100 ms behind.
func TestExchange(t *testing.T) {
	e := Exchange{T1: 0, T2: 140 * ms, T3: 145 * ms, T4: 55 * ms}
	if e.Delay() != 50*ms || e.Offset() != 115*ms || e.Bound(10*ms) != 15*ms {
		t.Errorf("delay %v, offset %v, bound %v", e.Delay(), e.Offset(), e.Bound(10*ms))
	}
	if !e.Span(10*ms).Contains(100*ms) || e.Span(11*ms).Contains(100*ms) {
		t.Errorf("%v and %v", e.Span(10*ms), e.Span(11*ms))
	}
}

// TestTheSpanHoldsTheOffset: for every two delays, to the nanosecond.
func TestTheSpanHoldsTheOffset(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		least := rapid.Int64Range(0, 1000).Draw(t, "least")
		there, back := least+rapid.Int64Range(0, 1000).Draw(t, "there"), least+rapid.Int64Range(0, 1000).Draw(t, "back")
		offset, work := rapid.Int64Range(-1e6, 1e6).Draw(t, "offset"), rapid.Int64Range(0, 1000).Draw(t, "work")
		e := Exchange{0, time.Duration(there + offset), time.Duration(there + offset + work), time.Duration(there + work + back)}
		span := e.Span(time.Duration(least))
		// Offset itself is rounded by half a nanosecond.
		span.Earliest--
		span.Latest++
		if !span.Contains(time.Duration(offset)) {
			t.Fatalf("%+v: %v does not hold %v", e, span, offset)
		}
	})
}

func TestFilterBelievesTheQuickest(t *testing.T) {
	f := Filter{Size: 3}
	if _, ok := f.Best(); ok || f.Jitter() != 0 {
		t.Error("an empty filter has a best sample")
	}
	exchange := func(there, back time.Duration) Exchange { return Exchange{0, there, there, there + back} }
	for i, e := range []Exchange{exchange(1*ms, 1*ms), exchange(30*ms, 10*ms), exchange(10*ms, 12*ms), exchange(50*ms, 10*ms)} {
		f.Add(e, time.Duration(i)*time.Second)
	}
	best, _ := f.Best()
	if f.Len() != 3 || best.Delay() != 22*ms || best.Offset() != -1*ms {
		t.Errorf("%d samples, the best %+v", f.Len(), best)
	}
	// Offsets −1, 10 and 20 ms: √((11² + 21²)/2).
	if want := math.Sqrt((11*11 + 21*21) / 2.); math.Abs(f.Jitter().Seconds()*1000-want) > 1e-5 {
		t.Errorf("jitter %v, want %v ms", f.Jitter(), want)
	}
	// Ages 2, 3 and 1 s in the order of delays, weighed ½, ¼, ⅛.
	if want, got := 15*(1+.75+.125), float64(f.Dispersion(4*time.Second))/1000; math.Abs(got-want) > .05 {
		t.Errorf("dispersion %v µs, want %v", got, want)
	}
}

// TestIntersect compares Marzullo's algorithm with trying every point.
func TestIntersect(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		var all []Interval
		for range rapid.IntRange(1, 6).Draw(t, "n") {
			a := rapid.Int64Range(0, 20).Draw(t, "from")
			all = append(all, Interval{time.Duration(a), time.Duration(a + rapid.Int64Range(0, 10).Draw(t, "width"))})
		}
		count := func(x time.Duration) (n int) {
			for _, i := range all {
				if i.Contains(x) {
					n++
				}
			}
			return n
		}
		common, in := Intersect(all)
		first, most := time.Duration(-1), 0
		for x := time.Duration(0); x <= 40; x++ {
			if n := count(x); n > most {
				first, most = x, n
			}
		}
		if in != most || common.Earliest != first || count(common.Latest) != most || count(common.Middle()) != most {
			t.Fatalf("%v: %v in %d, want from %d in %d", all, common, in, first, most)
		}
	})
	if i, n := Intersect(nil); n != 0 || i != (Interval{}) {
		t.Error("nothing has an intersection")
	}
}

func TestFaultTolerantAverage(t *testing.T) {
	for _, c := range []struct {
		values  []time.Duration
		mean    time.Duration
		counted string
	}{
		{nil, 0, ""},
		{[]time.Duration{7}, 7, "x"},
		{[]time.Duration{0, 10, -4, 5000}, 2, "xxx-"},
		{[]time.Duration{-9000, 0, 3, 9000}, 1, "-xx-"},
		{[]time.Duration{0, 100, 50, 1}, 0, "x--x"},
		{[]time.Duration{-3, -4}, -4, "xx"},
	} {
		mean, counted := FaultTolerant(c.values, 20)
		said := ""
		for _, is := range counted {
			said += map[bool]string{true: "x", false: "-"}[is]
		}
		if mean != c.mean || said != c.counted {
			t.Errorf("%v: %v of %s, want %v of %s", c.values, mean, said, c.mean, c.counted)
		}
	}
}

func world(t *testing.T, c sim.Config, node func(sim.ID) sim.Node) *sim.World {
	t.Helper()
	w, err := sim.New(c, node)
	if err != nil {
		t.Fatal(err)
	}
	return w
}

func run(t *testing.T, w *sim.World, d time.Duration) {
	t.Helper()
	if stop := w.Run(d); stop.Err != nil {
		t.Fatal(stop.Err)
	}
}

// TestClientKeepsItsClock: a clock that loses 100 ppm and begins 300 ms wrong
// is kept within the network's own bound, over links that lose messages.
func TestClientKeepsItsClock(t *testing.T) {
	for seed := uint64(1); seed <= 20; seed++ {
		w := world(t, sim.Config{Nodes: 2, Seed: seed,
			Link:   sim.Link{Latency: sim.Uniform(2*ms, 12*ms), Loss: .2},
			Clocks: []sim.ClockRule{{Node: 1, Clock: sim.Clock{Offset: 300 * ms, Rate: -100 * sim.PPM}}},
		}, func(id sim.ID) sim.Node {
			if id == 0 {
				return Server{Work: sim.Constant(ms)}
			}
			return &Client{Samples: 8, Gap: 10 * ms, Every: 5 * time.Second, Timeout: 40 * ms, Slew: 100_000 * sim.PPM}
		})
		run(t, w, 10*time.Second)
		last := w.ClockOf(1)
		for range 600 {
			run(t, w, 100*ms)
			if wrong := w.ClockOf(1) - w.Now(); wrong.Abs() > 6*ms {
				t.Fatalf("seed %d: %v wrong at %v", seed, wrong, w.Now())
			}
			if w.ClockOf(1) <= last {
				t.Fatalf("seed %d: a clock that is slewed went back at %v", seed, w.Now())
			}
			last = w.ClockOf(1)
		}
	}
}

// TestTheFilterHelps: with exponential delays the error is half of the
// difference of two draws, m/2 on average for a mean of m. Of k samples the
// one with the least sum of both ways is chosen. Given a sum s, one way is
// uniform in 0 … s, so the error is s/4 on average; and the least of k sums
// has the mean ∫ P(S > s)ᵏ ds with P(S > s) = (1 + s/m) e^(−s/m).
func TestTheFilterHelps(t *testing.T) {
	for _, k := range []int{1, 2, 8} {
		least := 0.0
		for s := 0.; s < 60; s += .001 {
			least += math.Pow((1+s)*math.Exp(-s), float64(k)) * .001
		}
		const runs, rounds, mean = 60, 100, 20.
		sum, squares := 0., 0.
		for seed := uint64(1); seed <= runs; seed++ {
			w := world(t, sim.Config{Nodes: 2, Seed: seed, Link: sim.Link{Latency: sim.Exponential(20 * ms)}}, func(id sim.ID) sim.Node {
				if id == 0 {
					return Server{}
				}
				return &Client{Samples: k, Rounds: rounds, Watch: true}
			})
			run(t, w, time.Hour)
			if len(w.Outputs()) != rounds {
				t.Fatalf("%d estimates", len(w.Outputs()))
			}
			for _, out := range w.Outputs() {
				wrong := out.Value.(Estimate).Offset().Abs().Seconds() * 1000
				sum, squares = sum+wrong, squares+wrong*wrong
			}
		}
		n := float64(runs * rounds)
		got, want := sum/n, mean*least/4
		stderr := math.Sqrt((squares/n - got*got) / n)
		if 4*stderr > .1*want || math.Abs(got-want) > 4*stderr {
			t.Errorf("k = %d: error %.4g ms, want %.4g ± %.2g", k, got, want, 4*stderr)
		}
	}
}

// TestBerkeley: five clocks, one of them an hour wrong. The others come as
// close as the network allows, nobody follows the mad one, and it is brought
// back; nobody's time stands still.
func TestBerkeley(t *testing.T) {
	for seed := uint64(1); seed <= 10; seed++ {
		w := world(t, sim.Config{Nodes: 5, Seed: seed,
			Link:   sim.Link{Latency: sim.Uniform(1*ms, 5*ms)},
			Clock:  sim.Clock{OffsetUpTo: 50 * ms, RateUpTo: 50 * sim.PPM},
			Clocks: []sim.ClockRule{{Node: 4, Clock: sim.Clock{Offset: time.Hour}}},
		}, func(id sim.ID) sim.Node {
			if id == 0 {
				return &Master{Every: time.Second, Wait: 100 * ms, Samples: 4, Gamma: 200 * ms}
			}
			return Slave{}
		})
		run(t, w, 500*ms)
		poll := w.Outputs()[0].Value.(Poll)
		if poll.Answered != 4 || len(poll.Outliers) != 1 || poll.Outliers[0] != 4 || poll.Average.Abs() > 100*ms {
			t.Fatalf("seed %d: %v", seed, poll)
		}
		for range 50 {
			run(t, w, 100*ms)
			for id := range sim.ID(5) {
				for other := range id {
					if apart := (w.ClockOf(id) - w.ClockOf(other)).Abs(); apart > 5*ms {
						t.Fatalf("seed %d: %d and %d are %v apart", seed, id, other, apart)
					}
				}
			}
		}
	}
}

// TestSlewing: a correction takes as long as the rate allows, and no clock
// goes back on the way.
func TestSlewing(t *testing.T) {
	if got := SlewFor(-3*ms, 500*sim.PPM); got != 6*time.Second {
		t.Errorf("3 ms at 500 ppm take %v", got)
	}
	if SlewFor(time.Hour, 0) != 0 || SlewFor(1, 3) != 333333334 {
		t.Errorf("%v, %v", SlewFor(time.Hour, 0), SlewFor(1, 3))
	}
}

func TestADefaultClientSurvivesLoss(t *testing.T) {
	for seed := range uint64(10) {
		w := world(t, sim.Config{Nodes: 2, Seed: seed,
			Link:   sim.Link{Latency: sim.Constant(ms), Loss: 0.05},
			Clocks: []sim.ClockRule{{Node: 1, Clock: sim.Drift(50 * sim.PPM)}},
			Faults: []sim.Fault{sim.Crash(10*time.Minute, 0), sim.Restart(15*time.Minute, 0)},
		}, serverAnd(&Client{Every: 10 * time.Second}))
		run(t, w, time.Hour)
		if rounds, wrong := len(w.Outputs()), w.ClockOf(1)-w.Now(); rounds < 315 || wrong.Abs() > ms {
			t.Errorf("seed %d: %d rounds, and the clock is %v wrong", seed, rounds, wrong)
		}
	}
}

func TestADefaultClientWaitsForASlowNetwork(t *testing.T) {
	w := world(t, sim.Config{Nodes: 2, Link: sim.Link{Latency: sim.Constant(time.Minute)},
		Clocks: []sim.ClockRule{{Node: 1, Clock: sim.Clock{Offset: time.Second}}},
	}, serverAnd(&Client{Rounds: 100}))
	run(t, w, 24*time.Hour)
	if rounds, wrong := len(w.Outputs()), w.ClockOf(1)-w.Now(); rounds != 100 || wrong != 0 || w.Stats().Sent > 220 {
		t.Errorf("%d rounds took %d messages, and the clock is %v wrong", rounds, w.Stats().Sent, wrong)
	}
}

func TestAMasterNeedsItsSettings(t *testing.T) {
	for advice, m := range map[string]*Master{
		"Master.Wait is 0s":  {Every: time.Second, Gamma: ms},
		"Master.Gamma is 0s": {Every: time.Second, Wait: ms},
	} {
		stop := world(t, sim.Config{Nodes: 2}, serverAnd(m)).Run(time.Minute)
		if stop.Err == nil || !strings.Contains(stop.Err.Error(), advice) {
			t.Errorf("got %v, want %q", stop.Err, advice)
		}
	}
}

func serverAnd(other sim.Node) func(sim.ID) sim.Node {
	return func(id sim.ID) sim.Node { return []sim.Node{Server{}, other}[id] }
}
