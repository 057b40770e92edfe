package chart

import (
	"math"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	"github.com/faultline-go/faultline/pkg/sim"
)

// label is a text that found room.
type label struct {
	text  string
	style draw.TextStyle
	box   draw.Rectangle
	// ground says that lines run through it, so that it needs one.
	ground bool
}

// write places the labels, the important ones first; one that finds no room
// without covering another, a sign or a process line is left out.
func (s *scene) write() {
	b := s.board()
	s.writeBreaks(b)
	for _, kind := range []signKind{signOutput, signStatus} {
		s.writeSigns(b, kind)
	}
	s.writeTicks(b)
	s.writeSigns(b, signClock)
	s.writeStamps(b)
	s.writeBands(b)
	if !s.view.NoLabels {
		s.writeMessages(b)
	}
	for _, kind := range []signKind{signTimer, signDisk, signNote} {
		s.writeSigns(b, kind)
	}
}

// unusual tells whether something happened to the message, so that its label is
// placed first.
func (a arrow) unusual() bool {
	return a.from == sim.Outside || a.fate != arrived || a.corrupt || a.forged != "" || a.late
}

func (s *scene) writeSigns(b *board, kind signKind) {
	st := signStyle(kind)
	for _, g := range s.signs {
		if g.kind != kind || g.text == "" {
			continue
		}
		texts := withShort(g.text)
		if kind == signOutput {
			st.Color = mentionedOr(g.text, deepGreen)
			if len(g.name.fewer) > 0 {
				texts = g.name.texts()
			}
		}
		for _, t := range texts {
			w, h := st.Width(t), smallSize
			r := kind.radius() + 2
			var spots []draw.Point // lower left corners
			if kind == signStatus {
				spots = append(spots, draw.Point{X: g.at.X + 7, Y: g.at.Y + 2}, draw.Point{X: g.at.X - w - 2, Y: g.at.Y + 4.5},
					draw.Point{X: g.at.X - w, Y: g.at.Y + flagHeight + 1}, draw.Point{X: g.at.X, Y: g.at.Y + flagHeight + 1})
			}
			for _, dy := range []draw.Length{r, -r - h} {
				for _, dx := range []draw.Length{-w / 2, 1, -w - 1, -w / 4, -3 * w / 4} {
					spots = append(spots, draw.Point{X: g.at.X + dx, Y: g.at.Y + dy})
				}
			}
			if kind == signOutput && s.isNarrow() { // the markers of its arrows may take the nearer spots
				spots = append(spots, draw.Point{X: g.at.X - w + r, Y: g.at.Y + r + h}, draw.Point{X: g.at.X - w + r, Y: g.at.Y + r + 2*h})
			}
			if s.view.Scale > 0 { // the process lines may end early, which leaves room after them
				spots = append(spots, draw.Point{X: g.at.X + r, Y: g.at.Y + 2})
			}
			if kind == signTimer && !s.view.Clocks {
				spots = append(spots[5:], spots[:5]...)
			}
			if s.put(b, st, t, w, h, spots, kind.covers()*s.leeway()) {
				break
			}
		}
	}
}

// covers is how many arrows a sign's label may cover.
func (k signKind) covers() int {
	switch k {
	case signStatus:
		return 6
	case signOutput:
		return 3
	case signClock:
		return 2
	}
	return 0
}

// leeway multiplies the arrows that a label may cover, because they lie closer together on a phone.
func (s *scene) leeway() int {
	if s.isNarrow() {
		return 3
	}
	return 1
}

func (s *scene) isNarrow() bool { return pixels(s.width) == phoneWidth }

// withShort lists a text and, if it is long, its beginning.
func withShort(t string) []string {
	if short := cutTo(t, 10); short != t {
		return []string{cutTo(t, 2*longest), short}
	}
	return []string{t}
}

// fewArrows is how many arrows may all have a label. Where there are more, one
// of those that are sent at once and say the same has it.
const fewArrows = 40

// writeMessages names the messages: first those to which something happened.
func (s *scene) writeMessages(b *board) {
	type broadcast struct {
		from sim.ID
		sent time.Duration
		text string
	}
	said := map[broadcast]bool{}
	var first, second, third []arrow
	for _, a := range s.arrows {
		call := broadcast{a.from, a.sent, s.naming(a.value).long}
		special := a.from == sim.Outside || a.corrupt || a.forged != ""
		again := said[call] && !special
		switch {
		case again && len(s.arrows) > fewArrows || a.copy > 1 && !a.unusual():
		case again:
			third = append(third, a)
		case a.unusual():
			first = append(first, a)
		default:
			second = append(second, a)
		}
		said[call] = true
	}
	s.writeArrows(b, first, s.leeway())
	s.writeArrows(b, second, s.leeway())
	s.writeArrows(b, third, 0)
}

// writeArrows gives each arrow the longest of its names that finds room. To keep
// its most important field, a label may cover the given number of arrows.
func (s *scene) writeArrows(b *board, list []arrow, covers int) {
	for _, a := range list {
		st, n := style(smallSize, a.textColour()), s.arrowNaming(a.flight)
		texts := n.texts()
		if len(s.arrows) > fewArrows && len(texts) > 2 {
			texts = texts[len(texts)-2:] // leave room for the other labels
		}
		for i, t := range texts {
			most := 0
			if i == max(len(texts)-2, 0) || s.isNarrow() {
				most = covers
			}
			w, h := st.Width(t), smallSize
			spots := spotsBeside(a, w, h)
			if s.isNarrow() { // a label that must cover an arrow should cover its own
				spots = append(spotsOn(a, w, h), spots...)
			}
			if s.put(b, st, t, w, h, spots, most) {
				break
			}
		}
	}
}

// spotsOn lists the lower left corners of places for a box across an arrow, near its middle first.
func spotsOn(a arrow, w, h draw.Length) (spots []draw.Point) {
	from, to := a.path[0], a.path[len(a.path)-1]
	for _, t := range alongArrow {
		spots = append(spots, draw.Point{X: from.X + (to.X-from.X)*t - w/2, Y: from.Y + (to.Y-from.Y)*t - h/2})
	}
	return spots
}

// alongArrow are the shares of an arrow's length at which its label may stand.
var alongArrow = []draw.Length{0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8}

// spotsBeside lists the lower left corners of places for a box next to an arrow:
// near its middle first, on either side, as close as the slope allows.
func spotsBeside(a arrow, w, h draw.Length) []draw.Point {
	from, to := a.path[0], a.path[len(a.path)-1]
	dx, dy := math.Abs(float64(to.X-from.X)), math.Abs(float64(to.Y-from.Y))
	sideways := draw.Length(3) // of the box's edge from the line, at its middle
	if dy > 0 {
		sideways += h / 2 * draw.Length(dx/dy)
	}
	upwards := draw.Length(3)
	if dx > 0 {
		upwards += w / 2 * draw.Length(dy/dx)
	}
	var spots []draw.Point
	for _, t := range alongArrow {
		p := draw.Point{X: from.X + (to.X-from.X)*t, Y: from.Y + (to.Y-from.Y)*t}
		if sideways <= upwards || dx == 0 {
			spots = append(spots, draw.Point{X: p.X + sideways, Y: p.Y - h/2}, draw.Point{X: p.X - sideways - w, Y: p.Y - h/2})
		} else {
			spots = append(spots, draw.Point{X: p.X - w/2, Y: p.Y + upwards}, draw.Point{X: p.X - w/2, Y: p.Y - upwards - h})
		}
	}
	return spots
}

// arrowNaming is what a message is called beside its arrow: in whose name it
// was sent, if that is a lie, and what a flipped bit made of it.
func (s *scene) arrowNaming(f flight) naming {
	n := s.naming(f.value)
	if f.corrupt && f.fate == arrived {
		n.long, n.fewer = n.long+" → "+strings.TrimPrefix(s.naming(f.got).long, n.short+" "), nil
	}
	if f.forged != "" {
		as := "as " + cutTo(clean(f.forged), longest/2)
		n = naming{long: as + ": " + n.long, short: as}
	}
	return n
}

func cutTo(s string, n int) string {
	runes := []rune(s)
	if len(runes) <= n {
		return s
	}
	return strings.TrimSpace(string(runes[:n-1])) + "…"
}
