package chart

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	hues "github.com/faultline-go/faultline/pkg/internal/viewer/palette"
	"github.com/faultline-go/faultline/pkg/sim"
)

// keys is the legend: only what occurs.
func (s *scene) keys() []entry {
	list := s.groupKeys()
	add := func(label string, key func(draw.Canvas, draw.Rectangle)) {
		list = append(list, entry{label, key})
	}
	for _, k := range arrowKeys {
		sample := arrow{flight: k.sample}
		if s.styles != nil && sample.internal() {
			if k.label == "message" {
				continue // the groups stand for it
			}
			sample.style = hues.Grey
		}
		if slices.ContainsFunc(s.arrows, k.is) {
			add(k.label, sample.key)
		}
	}
	for kind, label := range signLabels {
		for _, g := range s.signs {
			if int(g.kind) == kind {
				add(label, func(c draw.Canvas, box draw.Rectangle) { g.at = g.kind.middle(box); g.paint(c) })
				break
			}
		}
	}
	for kind, label := range bandLabels {
		if slices.ContainsFunc(s.bands, func(d band) bool { return bandLabels[d.kind] == label }) && !slices.Contains(bandLabels[:kind], label) {
			add(label, func(c draw.Canvas, box draw.Rectangle) { paintBand(c, bandBoxKey(box, trouble(kind)), trouble(kind)) })
		}
	}
	if len(s.cuts) > 0 {
		add("partition", partitionKey)
	}
	if len(s.changes) > 0 {
		add("links change", func(c draw.Canvas, box draw.Rectangle) {
			x := box.Center().X
			c.Stroke(draw.Lines([]draw.Point{{X: x, Y: box.Min.Y}, {X: x, Y: box.Max.Y}}), stroke(soft, 0.75, 1, 2))
		})
	}
	if len(s.breaks) > 0 {
		add("idle time, skipped", breakKey)
	}
	return list
}

// arrowKeys are the kinds of arrows, each with an example to draw. One arrow
// may be of several.
var arrowKeys = []struct {
	label  string
	is     func(arrow) bool
	sample flight
}{
	{"message", func(a arrow) bool { return a.usual() && a.copy == 1 }, flight{fate: arrived}},
	{"second copy", func(a arrow) bool { return a.internal() && a.copy > 1 }, flight{fate: arrived, copy: 2}},
	{"request from outside", func(a arrow) bool { return a.from == sim.Outside }, flight{from: sim.Outside, fate: arrived}},
	{"late", func(a arrow) bool { return a.head && a.late }, flight{fate: arrived, late: true}},
	{"bit flipped", func(a arrow) bool { return a.flipped() }, flight{fate: arrived, corrupt: true}},
	{"forged sender", func(a arrow) bool { return a.forged != "" }, flight{fate: arrived, forged: "?"}},
	{"lost", func(a arrow) bool { return a.endsAs(lost) }, flight{fate: lost}},
	{"link is cut", func(a arrow) bool { return a.endsAs(cut) }, flight{fate: cut}},
	{"receiver is down", func(a arrow) bool { return a.head && a.fate == refused }, flight{fate: refused}},
	{"unreadable", func(a arrow) bool { return a.endsAs(damaged) }, flight{fate: damaged}},
	{"omitted", func(a arrow) bool { return a.endsAs(unsent) || a.endsAs(unheard) }, flight{fate: unsent}},
	{"still under way", func(a arrow) bool { return a.internal() && a.fate == underway }, flight{fate: underway}},
}

func (a arrow) internal() bool      { return a.from != sim.Outside }
func (a arrow) usual() bool         { return a.internal() && a.fate == arrived && !a.unusual() }
func (a arrow) endsAs(as fate) bool { return a.internal() && a.head && a.fate == as }

var bandLabels = [...]string{isDown: "down", isPaused: "paused", isSlow: "slow", omitsSend: "omits messages", omitsReceive: "omits messages"}

func bandBoxKey(box draw.Rectangle, kind trouble) draw.Rectangle {
	box = inset(box)
	if !(band{kind: kind}).stops() {
		box.Min.Y, box.Max.Y = box.Min.Y+1.5, box.Max.Y-1.5
	}
	return box
}

func breakKey(c draw.Canvas, box draw.Rectangle) {
	m := box.Center()
	c.Stroke(draw.Lines([]draw.Point{{X: box.Min.X, Y: m.Y}, {X: box.Max.X, Y: m.Y}}), stroke(soft, 1.25))
	box = draw.Rectangle{Min: draw.Point{X: m.X - 5, Y: box.Min.Y}, Max: draw.Point{X: m.X + 5, Y: box.Max.Y}}
	paintTear(c, box)
	c.Stroke(tear(tear(nil, box.Min.X, box, false), box.Max.X, box, false), stroke(middle, 0.75))
}

var signLabels = [...]string{
	signTimer: "timer", signOutput: "output", signStatus: "new status", signNote: "note",
	signCrash: "crash", signRestart: "restart", signDisk: "disk", signClock: "clock changed",
}

// middle is where a sign stands in a legend's box: a flag on its foot.
func (k signKind) middle(box draw.Rectangle) draw.Point {
	at := box.Center()
	if k == signStatus {
		at.Y -= flagHeight / 2
	}
	return at
}

// key draws an arrow of the same kind lying in a legend's box.
func (a arrow) key(c draw.Canvas, box draw.Rectangle) {
	y := box.Center().Y
	end := box.Max.X
	if a.fate != arrived && a.fate != underway {
		end -= 4
	}
	a.path = []draw.Point{{X: box.Min.X, Y: y}, {X: end, Y: y}}
	if a.from == sim.Outside {
		a.path[0].X += 4
	}
	a.head, a.tail = true, true
	p := a.pen()
	c.Stroke(a.trace(nil), stroke(p.colour, 0.9, p.dashes()...))
	paintEnds(c, p, []arrow{a})
}

func inset(box draw.Rectangle) draw.Rectangle {
	box.Min.Y, box.Max.Y = box.Min.Y+2, box.Max.Y-2
	return box
}

func partitionKey(c draw.Canvas, box draw.Rectangle) {
	box = inset(box)
	c.Fill(box.Path(), shade)
	c.Stroke(draw.Lines([]draw.Point{{X: box.Min.X, Y: box.Min.Y}, {X: box.Min.X, Y: box.Max.Y}}, []draw.Point{{X: box.Max.X, Y: box.Min.Y}, {X: box.Max.X, Y: box.Max.Y}}), stroke(middle, 0.75, 2, 2))
}
