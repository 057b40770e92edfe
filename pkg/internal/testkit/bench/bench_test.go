package bench

import (
	"fmt"
	"math"
	"strings"
	"testing"
)

// recorder notes what happens, in order, and keeps the last message.
type recorder struct{ events, message string }

func (*recorder) Helper() {}

func (*recorder) Name() string { return "TestCost" }

func (r *recorder) Logf(format string, args ...any) {
	r.events, r.message = r.events+"report", fmt.Sprintf(format, args...)
}

func (r *recorder) Errorf(format string, args ...any) {
	r.events, r.message = r.events+"fail", fmt.Sprintf(format, args...)
}

func TestOnlyARepeatedMissBeyondTheNoiseFails(t *testing.T) {
	lead := func(t Reporter, what string, figure, _ float64, again func() float64) { Lead(t, what, figure, again) }
	for _, c := range []struct {
		name                 string
		judge                func(Reporter, string, float64, float64, func() float64)
		bound, first, second float64
		want                 string
	}{
		{"a cost at its budget", AtMost, 2.2, 2.2, 9, ""},
		{"a cost slightly too high", AtMost, 2.2, 2.23, 9, "report"},
		{"a cost at the edge of the noise", AtMost, 2, 2.5, 9, "report"},
		{"a cost that is too high once", AtMost, 2, 2.51, 2.4, "again, report"},
		{"a cost that is too high twice", AtMost, 2, 2.51, 2.52, "again, fail"},
		{"a cost that is not a number", AtMost, 2, math.NaN(), math.NaN(), "again, fail"},
		{"a gain above its goal", AtLeast, 1.7, 1.86, 0, ""},
		{"a gain slightly too low", AtLeast, 1.7, 1.57, 0, "report"},
		{"a gain that is too low once", AtLeast, 1.7, 1.3, 1.8, "again, report"},
		{"no gain", AtLeast, 1.7, 1, 0, "again, fail"},
		{"a small lead", lead, 0, 1.08, 0, ""},
		{"slightly behind a peer", lead, 0, 0.9, 0, "report"},
		{"far behind a peer", lead, 0, 0.7, 0.75, "again, fail"},
	} {
		var r recorder
		c.judge(&r, c.name, c.first, c.bound, func() float64 { r.events += "again, "; return c.second })
		if r.events != c.want || c.want != "" && !strings.Contains(r.message, fmt.Sprintf("%s is %.2f", c.name, c.first)) {
			t.Errorf("%s: got %q with the message %q, want %q with the figure", c.name, r.events, r.message, c.want)
		}
	}
}

func TestTheLatestReleaseRaisesOnlyABudgetThatItMisses(t *testing.T) {
	file := t.TempDir() + "/costs.json"
	t.Setenv(recordVariable, file)
	AtMost(t, "a drag", 900, 100, nil) // in another test
	AtMost(new(recorder), "a click", 200, 100, nil)
	AtMost(new(recorder), "a move", 10, 100, nil)
	t.Setenv(recordVariable, "")
	t.Setenv(baselineVariable, file)
	for _, c := range []struct {
		what   string
		figure float64
		fails  bool
	}{{"a click", 240, false}, {"a click", 260, true}, {"a move", 100, false}, {"a move", 130, true}, {"a drag", 130, true}} {
		var r recorder
		AtMost(&r, c.what, c.figure, 100, func() float64 { return c.figure })
		if strings.Contains(r.events, "fail") != c.fails {
			t.Errorf("%+v: %s", c, r.message)
		}
	}
}
