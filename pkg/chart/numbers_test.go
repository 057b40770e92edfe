package chart

import (
	"math"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// TestRuled: numbers on an axis are short, and its name says in what they are.
func TestRuled(t *testing.T) {
	for _, c := range []struct {
		axis      Axis
		low, high float64
		name      string
		first     string
	}{
		{Axis{Label: "time", Unit: "s"}, 0, 24, "time (s)", "0"},
		{Axis{Label: "time", Unit: "s"}, 0, 5e-9, "time (ns)", "0"},
		{Axis{Label: "time", Unit: "ns"}, 1e9, 8e9, "time (s)", "1"},
		{Axis{Label: "time (ns)"}, 1e9, 8e9, "time (s)", "1"},
		{Axis{Label: "state", Unit: "B"}, 0, 3e7, "state (MB)", "0"},
		{Axis{Label: "messages"}, 0, 2e9, "messages (billions)", "0.0"},
		{Axis{Label: "messages"}, 0, 2e5, "messages", "0"},
		{Axis{Label: "error"}, -1e-6, 1e-6, "error (millionths)", "−1.0"},
		{Axis{Label: "day", Unit: "d"}, 0, 7e6, "day (1e6 d)", "0"},
		{Axis{Label: "time", Unit: "s"}, 1e9, 1e9 + 8, "time − 1\u202f000\u202f000\u202f000 s (s)", "0"},
		{Axis{Label: "share (95 % interval)"}, 0, 1, "share (95 % interval)", "0.0"},
	} {
		r := ruled(c.axis, c.low, c.high)
		ticks := linearTicks{ruler: r}.Ticks(c.low, c.high)
		if r.name != c.name || ticks[0].Label != c.first {
			t.Errorf("%v from %v to %v: %q from %q, want %q from %q", c.axis, c.low, c.high, r.name, ticks[0].Label, c.name, c.first)
		}
	}
	for v, want := range map[float64]string{
		0: "0", 0.005: "0.005", 1234: "1234", 20000: "20\u202f000", -1234567: "−1\u202f234\u202f567", 2e-9: "2e−9", 1e20: "1e20",
	} {
		if got := written(v); got != want {
			t.Errorf("%v is written %q, want %q", v, got, want)
		}
	}
}

// TestTickLabels: whatever the range, the numbers along an axis differ, lie in
// the range, and do not touch.
func TestTickLabels(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		span := math.Pow(10, rapid.Float64Range(-12, 12).Draw(t, "span"))
		spec := Axis{Label: "time", Unit: rapid.SampledFrom([]string{"", "s", "h"}).Draw(t, "unit"), Log: rapid.Bool().Draw(t, "log")}
		low := rapid.SampledFrom([]float64{0, 1, -1, 1e6, -1e6}).Draw(t, "low") * span
		if spec.Log {
			low = math.Pow(10, rapid.Float64Range(-12, 3).Draw(t, "log low"))
			span = low * (math.Pow(10, rapid.Float64Range(0.5, 14).Draw(t, "decades")) - 1)
		}
		room := draw.Length(rapid.IntRange(120, 900).Draw(t, "room"))
		a := newAxis(ruled(spec, low, low+span), room, func(s draw.TextStyle, t string) draw.Length { return s.Width(t) + 8 })
		ticks := a.ticks
		if len(ticks) < 2 || len(ticks) > 11 {
			t.Fatalf("%d ticks from %v over %v", len(ticks), low, span)
		}
		seen, end := map[string]bool{}, draw.Length(math.Inf(-1))
		for _, k := range ticks {
			if k.Value < low-span/100 || k.Value > low+span*1.01 || seen[k.Label] || strings.ContainsAny(k.Label, "NI") {
				t.Fatalf("ticks %v from %v over %v", ticks, low, span)
			}
			seen[k.Label] = true
			at, half := room*a.share(k.Value), a.style.Width(k.Label)/2
			if at-half < end {
				t.Fatalf("the label of %v touches the one before: %v", k, ticks)
			}
			end = at + half
		}
	})
}

// TestNotes: labels within a plot touch neither each other nor its edge.
func TestNotes(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		canvas := draw.Canvas{Surface: &draw.SVG{}, Rectangle: draw.Rectangle{Max: draw.Point{X: 300, Y: 200}}}
		n := &notes{canvas: canvas, style: style(smallSize, ink)}
		for range rapid.IntRange(1, 25).Draw(t, "labels") {
			x, y := draw.Length(rapid.IntRange(0, 300).Draw(t, "x")), draw.Length(rapid.IntRange(0, 200).Draw(t, "y"))
			text := rapid.StringN(1, 30, -1).Draw(t, "text")
			switch rapid.IntRange(0, 2).Draw(t, "kind") {
			case 0:
				n.beside(text, y)
			case 1:
				n.below(text, x, min(x+20, 300))
			default:
				n.ring(text, draw.Point{X: x, Y: y})
			}
		}
		for i, box := range n.taken {
			if hits(n.taken[:i], box) || box.Min.X < 0 || box.Max.X > 300 || box.Min.Y < 0 || box.Max.Y > 201 {
				t.Fatalf("the labels' boxes are %v", n.taken)
			}
		}
	})
}
