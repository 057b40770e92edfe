package chart

import (
	"fmt"
	"image/color"
	"iter"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Stamping selects the logical timestamps that a diagram writes at events.
type Stamping uint8

// The kinds of timestamps: none, Lamport timestamps, or vector clocks.
const (
	NoStamps Stamping = iota
	LamportStamps
	VectorStamps
)

// stamped is the stamp at a point of a process line; of several events of one
// moment, the last one's.
type stamped struct {
	id   sim.ID
	time time.Duration
	at   draw.Point
	text string
}

// stampEvents writes down the stamps of the events in the window, if asked.
func (s *scene) stampEvents() {
	if s.view.Stamps == NoStamps {
		return
	}
	stamps, err := s.logicalTimes()
	if err != nil {
		return // check has found none
	}
	last := map[sim.ID]int{}
	for i, stamp := range stamps {
		e := s.trace.Events[i]
		if e.At > s.to {
			break
		}
		if !s.inside(e.At) || !s.stands(e) || !s.counts(e) {
			continue
		}
		text := s.stampText(stamp)
		if k, is := last[e.Node]; is && s.stamps[k].time == e.At {
			s.stamps[k].text = text
			continue
		}
		last[e.Node] = len(s.stamps)
		s.stamps = append(s.stamps, stamped{e.Node, e.At, draw.Point{X: s.x(e.At), Y: s.y(e.Node)}, text})
	}
}

// logicalTimes returns the events' stamps. It computes their vectors only if they are shown.
func (s *scene) logicalTimes() (iter.Seq2[int, sim.Stamp], error) {
	if s.view.Stamps == VectorStamps {
		return s.trace.Stamps()
	}
	times, err := s.trace.LamportStamps()
	return func(yield func(int, sim.Stamp) bool) {
		times(func(i int, lamport uint64) bool { return yield(i, sim.Stamp{Lamport: lamport}) })
	}, err
}

// stampText is a number, or the vector's entries of the processes shown, in
// their order, and last that of the outside, if it counts any.
func (s *scene) stampText(stamp sim.Stamp) string {
	if s.view.Stamps == LamportStamps {
		return fmt.Sprint(stamp.Lamport)
	}
	text := joined(s.order, " ", func(id sim.ID) string { return fmt.Sprint(stamp.Vector[id]) })
	if s.asked() {
		text += fmt.Sprint(" ", stamp.Vector[len(stamp.Vector)-1])
	}
	return "[" + text + "]"
}

// asked tells whether anything came from outside.
func (s *scene) asked() bool {
	for _, e := range s.trace.Events {
		if e.Node == sim.Outside && e.Kind == sim.EventSend {
			return true
		}
	}
	return false
}

// stampNote says how stamps are to be read.
func (s *scene) stampNote() string {
	switch s.view.Stamps {
	case LamportStamps:
		return "Numbers are Lamport timestamps; where events coincide, the last one is shown."
	case VectorStamps:
		names := joined(s.order, " ", s.name)
		if s.asked() {
			names += " outside"
		}
		return "Stamps are vectors [" + names + "]; where events coincide, the last one is shown."
	}
	return ""
}

// writeStamps places the stamps beside their events.
func (s *scene) writeStamps(b *board) {
	st, h := style(tinySize, deepBlue), tinySize
	if s.view.Stamps == LamportStamps {
		st, h = bold(smallSize, deepBlue), smallSize
	}
	for _, p := range s.stamps {
		w := st.Width(p.text)
		var spots []draw.Point
		for _, dy := range []draw.Length{3.5, -3.5 - h} {
			for _, dx := range []draw.Length{2, -w - 2, -w / 2, 6, -w - 6} {
				spots = append(spots, draw.Point{X: p.at.X + dx, Y: p.at.Y + dy})
			}
		}
		s.put(b, st, p.text, w, h, spots, 2)
	}
}

// paintPoints dots the events that have stamps.
func (s *scene) paintPoints(c draw.Canvas) {
	var path draw.Path
	for _, p := range s.stamps {
		path = disc(path, p.at, 1.7)
	}
	c.Fill(path, deepBlue)
}

// deepBlue is for stamps: dark enough for small print.
var deepBlue = color.RGBA{0x00, 0x4c, 0x7a, 0xff}
