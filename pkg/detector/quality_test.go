package detector

import (
	"math"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// outsOf makes outputs of process 1 about 0 at the given seconds: trust,
// suspicion, trust ….
func outsOf(at ...int) []sim.Out {
	var outs []sim.Out
	for i, s := range at {
		var v any = Trust{0}
		if i%2 == 1 {
			v = Suspect{0}
		}
		outs = append(outs, sim.Out{Node: 1, At: time.Duration(s) * time.Second, Value: v})
	}
	return outs
}

// TestQualityByHand: trusted from 10 to 20, 22 to 30, 34 to 50, and from 51.
func TestQualityByHand(t *testing.T) {
	outs := outsOf(10, 20, 22, 30, 34, 50, 51)
	tests := []struct {
		from, to time.Duration
		want     Quality
	}{
		{0, 60, Quality{3, 15 * time.Second, 7 * time.Second / 3, 1 - 17./60}},
		{10, 60, Quality{3, 15 * time.Second, 7 * time.Second / 3, 1 - 7./50}},
		{21, 60, Quality{2, 20 * time.Second, 5 * time.Second / 2, 1 - 6./39}},
		{10, 32, Quality{2, 10 * time.Second, 2 * time.Second, 1 - 4./22}},
		{0, 5, Quality{0, 0, sim.Never, 0}},
		{12, 18, Quality{0, sim.Never, 0, 1}},
		{12, 21, Quality{1, 0, sim.Never, 1 - 1./9}},
		{12, 24, Quality{1, sim.Never, 2 * time.Second, 1 - 2./12}},
	}
	for _, test := range tests {
		got := QualityOf(outs, 1, 0, false, test.from*time.Second, test.to*time.Second)
		if math.Abs(got.Accuracy-test.want.Accuracy) > 1e-9 {
			t.Errorf("%d to %d: accuracy %v, want %v", test.from, test.to, got.Accuracy, test.want.Accuracy)
		}
		if got.Accuracy = test.want.Accuracy; got != test.want {
			t.Errorf("%d to %d: %+v, want %+v", test.from, test.to, got, test.want)
		}
	}
}

// TestAccuracyIsTheShareOfMoments compares with the opinion at every second.
func TestAccuracyIsTheShareOfMoments(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		var at []int
		for s := 0; s < 200; s += rapid.IntRange(1, 30).Draw(t, "gap") {
			at = append(at, s)
		}
		from := rapid.IntRange(0, 100).Draw(t, "from")
		to := from + rapid.IntRange(1, 100).Draw(t, "length")
		right := 0
		for s := from; s < to; s++ {
			trusted := false
			for i, change := range at {
				if change <= s {
					trusted = i%2 == 0
				}
			}
			if trusted {
				right++
			}
		}
		q := QualityOf(outsOf(at...), 1, 0, false, time.Duration(from)*time.Second, time.Duration(to)*time.Second)
		if want := float64(right) / float64(to-from); math.Abs(q.Accuracy-want) > 1e-9 {
			t.Fatalf("changes at %v, from %d to %d: accuracy %v, want %v", at, from, to, q.Accuracy, want)
		}
	})
}

func TestDetectionByHand(t *testing.T) {
	tests := []struct {
		at       []int
		took     time.Duration
		detected bool
	}{
		{[]int{1, 12}, 2, true}, {[]int{1, 5}, 0, true}, {[]int{1, 12, 13, 20}, 10, true}, {[]int{1, 12, 13}, 0, false}, {nil, 0, true},
	}
	for _, test := range tests {
		took, detected := DetectionOf(outsOf(test.at...), 1, 0, 10*time.Second)
		if detected != test.detected || detected && took != test.took*time.Second {
			t.Errorf("%v: %v, %v; want %d s, %v", test.at, took, detected, test.took, test.detected)
		}
	}
}

// TestNFDSAgreesWithTheory runs it where a mistake needs several heartbeats to
// fail, and where delays alone make them.
func TestNFDSAgreesWithTheory(t *testing.T) {
	for _, c := range []struct{ delta, mean, loss float64 }{{.5, .02, .1}, {1.5, .02, .3}, {.1, .05, 0}, {.7, .5, .05}} {
		n := NFDS{Eta: time.Second, Delta: seconds(c.delta)}
		want := n.Theory(c.loss, func(d time.Duration) float64 { return math.Exp(-d.Seconds() / c.mean) })
		q := watched(t, sim.Link{Latency: sim.Exponential(seconds(c.mean)), Loss: c.loss}, 100_000, func() Rule {
			return &NFDS{Eta: n.Eta, Delta: n.Delta}
		})
		near(t, "recurrence", q.Recurrence.Seconds(), want.Recurrence, 5*want.Recurrence/math.Sqrt(float64(q.Mistakes)))
		near(t, "duration", q.Duration.Seconds(), want.Duration, 5*want.Duration/math.Sqrt(float64(q.Mistakes)))
		wrong := 1 - want.Accuracy
		near(t, "share of time wrong", 1-q.Accuracy, wrong, 6*wrong/math.Sqrt(float64(q.Mistakes)))
	}
}

func near(t *testing.T, what string, got, want, by float64) {
	t.Helper()
	if !(math.Abs(got-want) <= by) {
		t.Errorf("%s is %v, want %v ± %v", what, got, want, by)
	}
}

// TestThePublishedExample is that of the paper's definitions, worked out: η =
// 1 s, loss .01, delays Exp(.02 s), δ = .5 s.
func TestThePublishedExample(t *testing.T) {
	n := NFDS{Eta: time.Second, Delta: 500 * ms}
	got := n.Theory(.01, func(d time.Duration) float64 { return math.Exp(-d.Seconds() / .02) })
	near(t, "recurrence", got.Recurrence, 101.01, .005)
	near(t, "duration", got.Duration, .5301, .00005)
	near(t, "accuracy", got.Accuracy, .994752, .0000005)
}

// watched is the quality of a Monitor of a Heart with a beat a second.
func watched(t *testing.T, link sim.Link, beats int, rule func() Rule) Quality {
	t.Helper()
	w, err := sim.New(sim.Config{Nodes: 2, Seed: 1, Link: link}, func(id sim.ID) sim.Node {
		if id == 0 {
			return &Heart{Every: time.Second}
		}
		return &Monitor{Rule: rule}
	})
	if err != nil {
		t.Fatal(err)
	}
	length := time.Duration(beats) * time.Second
	if stop := w.Run(length); stop.Err != nil {
		t.Fatal(stop.Err)
	}
	return QualityOf(w.Outputs(), 1, 0, false, 10*time.Second, length)
}
