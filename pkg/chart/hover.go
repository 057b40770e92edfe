package chart

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	"github.com/faultline-go/faultline/pkg/sim"
)

const hoverValue = 120 // characters of a value

// tell says each message and event under the mouse, with the moments that
// tell what caused what.
func (s *scene) tell(c draw.Canvas) {
	for _, w := range s.bands {
		c.Tell(s.bandBox(w).Path(), fmt.Sprintf("%s: %s %s", s.name(w.id), w.text, s.period(w.from, w.to)))
	}
	for _, a := range s.arrows {
		t := draw.Tip{Shape: a.trace(nil), Line: true, Text: s.arrowText(a.flight)}
		if a.grouped() {
			t.Colors = colours(a.style.Color)
		}
		if a.begin >= 0 {
			t.From = draw.Moment{Process: int(a.from), Order: a.begin + 1}
		}
		if a.fate == arrived {
			t.To = draw.Moment{Process: int(a.to), Order: a.end + 1}
		}
		c.Tip(t)
	}
	for _, g := range s.signs {
		if !g.carried {
			c.Tip(draw.Tip{Shape: disc(nil, g.box().Center(), 5), Text: g.hover, From: draw.Moment{Process: int(g.id), Order: g.order}})
		}
	}
}

func (s *scene) period(from, to time.Duration) string {
	if to > s.to {
		return fmt.Sprintf("from %v on", s.shown(from))
	}
	return fmt.Sprintf("from %v to %v", s.shown(from), s.shown(to))
}

// arrowText is a message in words: who, what, when, and what became of it.
func (s *scene) arrowText(f flight) string {
	text := fmt.Sprintf("%s → %s: %s", s.name(f.from), s.name(f.to), s.atLength(f.value))
	if f.copy > 1 {
		text += fmt.Sprintf(" (copy %d)", f.copy)
	}
	if f.forged != "" {
		text += ", forged as " + clean(f.forged)
	}
	if f.corrupt && f.fate == arrived {
		text += ", a bit flipped: it arrives as " + s.atLength(f.got)
	}
	switch {
	case f.from == sim.Outside || !f.known:
	case f.fate == arrived:
		text += fmt.Sprintf("; sent %v, received %v, %v later", s.shown(f.sent), s.shown(f.ended), f.ended-f.sent)
		if f.late {
			text += ": late"
		}
		return text
	case f.fate == underway:
		return text + fmt.Sprintf("; sent %v, still under way", s.shown(f.sent))
	default:
		text += fmt.Sprintf("; sent %v", s.shown(f.sent))
	}
	return text + fmt.Sprintf("; %s %v", f.fate.words(), s.shown(f.ended))
}

// atLength is a value as traces show it, or as View.Label names it.
func (s *scene) atLength(v any) string {
	if s.view.Label != nil {
		return cutTo(clean(s.view.Label(v)), hoverValue)
	}
	return cutTo(clean(sim.Show(v)), hoverValue)
}

// signHover returns the tooltip of an event on a process line.
func (s *scene) signHover(e sim.Event) string {
	what := e.Kind.String()
	switch e.Kind {
	case sim.EventStart:
		what = "restart"
	case sim.EventClock:
		what = "clock " + clockChange(e.Text)
	case sim.EventOutput:
		what += " " + s.atLength(e.Value)
	case sim.EventWrite:
		what += " " + e.Text + ": " + s.atLength(e.Value)
	default:
		what += " " + e.Text
	}
	text := fmt.Sprintf("%s at %v: %s", s.name(e.Node), s.shown(e.At), cutTo(clean(what), hoverValue))
	if e.Local != 0 && e.Local != e.At {
		text += fmt.Sprintf(" (its clock shows %v)", e.Local)
	}
	return text
}
