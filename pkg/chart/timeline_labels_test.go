package chart

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/sim"
)

func TestEveryProcessHasItsDecisionLabelled(t *testing.T) {
	wide := States(Spec{}, []StateSpan{
		{"Ann", "waits", 0, 10 * ms}, {"Ann", "decided red", 10 * ms, 1000 * ms},
		{"Ben", "waits", 0, 999 * ms}, {"Ben", "decided blue", 999 * ms, 1000 * ms},
		{"Cho", "waits", 0, 500 * ms}, {"Cho", "decided 42nd", 500 * ms, 501 * ms}, {"Cho", "down", 501 * ms, 1000 * ms},
	})
	for _, p := range []*Picture{wide, wide.forPhone()} {
		l := p.lettering()
		if w := l.words; w["decided"] != 3 || w["red"] != 1 || w["blue"] != 1 || w["42nd"] != 1 || l.collisions() > 0 {
			t.Errorf("at %d pixels, the words are %v, with %d collisions", pixels(p.width), w, l.collisions())
		}
	}
}

func TestALegendHasOnlyTheKeysThatBarsNeed(t *testing.T) {
	l := newTimeline(Spec{}, []StateSpan{
		{"proposal", "round 1: red", 0, ms}, {"proposal", "round 2: blue", ms, 100 * ms},
		{"V0", "prevoted red", 0, ms}, {"V0", "locked red", ms, 2 * ms}, {"V0", "decided red", 2 * ms, 100 * ms},
	}, nil)
	l.gather()
	l.makeRoom()
	got := convert.All(l.legend(l.unlabelled()), func(e entry) string { return e.label })
	if want := []string{"round 1: red or prevoted red", "locked red"}; !slices.Equal(got, want) {
		t.Errorf("the legend is %q", got)
	}
}

func TestADecisionNearTheEndOfATraceLasts(t *testing.T) {
	for _, after := range [][]sim.Event{nil, {{At: 101 * ms, Kind: sim.EventNote}}} {
		trace := &sim.Trace{Names: []string{"Ann"}, Servers: 1, Events: append([]sim.Event{
			{Kind: sim.EventStatus, Text: "waits"}, {At: 100 * ms, Kind: sim.EventStatus, Text: "decided red"},
		}, after...)}
		done := false // the function remembers, so it must see each event once and in order
		got := StatesOf(trace, func(e sim.Event) (string, bool) {
			was := done
			done = done || strings.HasPrefix(e.Text, "decided")
			return e.Text, !was
		})
		if want := []StateSpan{{"Ann", "waits", 0, 100 * ms}, {"Ann", "decided red", 100 * ms, 125 * ms}}; !slices.Equal(got, want) {
			t.Errorf("got %v", got)
		}
	}
}

// Two nanoseconds after 512 hours are at the limit of a float64, so several ticks fall together.
func TestATimeAxisRepeatsNoLabel(t *testing.T) {
	const from = 512 * time.Hour
	if err := checkPicture(States(Spec{}, []StateSpan{{"Ann", "waits", from, from + 2}})); err != nil {
		t.Error(err)
	}
}
