package detector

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

// beatAt is a heartbeat that comes, and until when its sender is trusted then.
type beatAt struct {
	seq        int64
	now, until time.Duration
}

// TestRulesByHand: heartbeats every 100 ms; number 3 overtakes number 2, and
// number 5 is late.
func TestRulesByHand(t *testing.T) {
	tests := map[string]struct {
		rule  Rule
		beats []beatAt
	}{
		"timeout": {&Timeout{After: 150 * ms}, []beatAt{
			{1, 110 * ms, 260 * ms}, {3, 305 * ms, 455 * ms}, {2, 310 * ms, 455 * ms}, {5, 700 * ms, 850 * ms},
		}},
		"NFD-S: freshness points are 100i + 50": {&NFDS{Eta: 100 * ms, Delta: 50 * ms}, []beatAt{
			{1, 110 * ms, 250 * ms}, {3, 305 * ms, 450 * ms}, {2, 310 * ms, 450 * ms}, {5, 700 * ms, 650 * ms},
		}},
		"NFD-E: expects the next after the mean lag": {&NFDE{Eta: 100 * ms, Alpha: 50 * ms, Window: 2}, []beatAt{
			{1, 110 * ms, 260 * ms}, {2, 220 * ms, 365 * ms}, {3, 340 * ms, 480 * ms}, {2, 345 * ms, 480 * ms},
		}},
		"accrual: mean 100, deviation 10, one in ten": {&Accrual{Threshold: 1, Mean: 100 * ms, Deviation: 10 * ms}, []beatAt{
			{1, 110 * ms, 222816 * time.Microsecond}, {3, 300 * ms, 412816 * time.Microsecond}, {2, 310 * ms, 412816 * time.Microsecond},
		}},
		"accrual: before ten gaps, a quarter": {&Accrual{Threshold: 1, First: 100 * ms}, []beatAt{
			{1, 0, 132039 * time.Microsecond}, {2, 90 * ms, 222039 * time.Microsecond},
		}},
		"accrual: gaps of 90 and 110": {&Accrual{Threshold: 1, Window: 2, First: time.Second}, []beatAt{
			{1, 0, 1320388 * time.Microsecond}, {2, 90 * ms, 1410388 * time.Microsecond}, {3, 200 * ms, 312816 * time.Microsecond},
		}},
		"accrual: a regular network, and a least deviation": {&Accrual{Threshold: 1, Window: 2, Least: 5 * ms}, []beatAt{
			{1, 100 * ms, 1420388 * time.Microsecond}, {2, 200 * ms, 1520388 * time.Microsecond}, {3, 300 * ms, 406408 * time.Microsecond},
		}},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			for i, b := range test.beats {
				if got := test.rule.Heartbeat(b.seq, b.now); got != b.until {
					t.Errorf("beat %d (number %d at %v): trusted until %v, want %v", i, b.seq, b.now, got, b.until)
				}
			}
		})
	}
}

// TestPhiReachesItsThresholdAtTheDeadline: a Rule that suspects when φ exceeds
// Φ must agree with φ, for windows of any content.
func TestPhiReachesItsThresholdAtTheDeadline(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		a := &Accrual{Threshold: rapid.Float64Range(.1, 12).Draw(t, "threshold"), Window: rapid.IntRange(1, 20).Draw(t, "window"), First: 100 * ms}
		now := time.Duration(0)
		for seq := range int64(rapid.IntRange(1, 50).Draw(t, "beats")) {
			now += time.Duration(rapid.Int64Range(int64(20*ms), int64(200*ms)).Draw(t, "gap"))
			until := a.Heartbeat(seq, now)
			if got := a.Phi(until); math.Abs(got-a.Threshold) > .02*a.Threshold+.02 && a.deviation() > ms {
				t.Fatalf("φ at the deadline is %v, Φ %v", got, a.Threshold)
			}
			if a.Phi(until+ms) < a.Phi(until) {
				t.Fatal("φ falls while nothing comes")
			}
		}
	})
}

func (a *Accrual) deviation() time.Duration {
	_, deviation := a.law()
	return seconds(deviation)
}

// TestTheWindowForgets: what is estimated is that of the latest gaps alone.
func TestTheWindowForgets(t *testing.T) {
	r := sim.NewRand(1)
	old, young := &Accrual{Threshold: 3, Window: 10}, &Accrual{Threshold: 3, Window: 10}
	oldE, youngE := &NFDE{Eta: 100 * ms, Window: 10}, &NFDE{Eta: 100 * ms, Window: 10}
	now := time.Duration(0)
	for seq := range int64(1000) {
		now += 80*ms + r.Duration(sim.Uniform(0, 40*ms))
		a, e := old.Heartbeat(seq, now), oldE.Heartbeat(seq, now)
		if seq < 989 {
			continue
		}
		b, f := young.Heartbeat(seq, now), youngE.Heartbeat(seq, now)
		if seq == 999 && ((a-b).Abs() > 2*time.Microsecond || e != f) {
			t.Errorf("after 1000 heartbeats %v and %v, after the last eleven %v and %v", a, e, b, f)
		}
	}
}

// TestPhiFarOut: the tail's chances are far below what a float64 near 1 tells.
func TestPhiFarOut(t *testing.T) {
	a := &Accrual{Threshold: 40, Mean: time.Second, Deviation: 100 * ms}
	until := a.Heartbeat(1, 0)
	if phi := a.Phi(until); math.Abs(phi-40) > 1e-3 {
		t.Errorf("φ is %v where it reaches 40", phi)
	}
	if a.Phi(time.Hour) < 300 {
		t.Errorf("φ after an hour: %v", a.Phi(time.Hour))
	}
	if early := (&Accrual{}).Phi(time.Hour); early != 0 {
		t.Errorf("φ before any heartbeat: %v", early)
	}
}

func TestWhatIsNotSetIsNamed(t *testing.T) {
	for want, node := range map[string]sim.Node{
		"Heart.Every": &Heart{}, "Monitor.Rule": &Monitor{}, "SWIM.Wait": &SWIM{Period: time.Second},
	} {
		w, err := sim.New(sim.Config{Nodes: 1}, func(sim.ID) sim.Node { return node })
		if err != nil {
			t.Fatal(err)
		}
		if stop := w.Run(time.Second); stop.Err == nil || !strings.Contains(stop.Err.Error(), want) {
			t.Errorf("%v, want something about %s", stop.Err, want)
		}
	}
}
