package chart

import (
	"image/color"
	"math"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	hues "github.com/faultline-go/faultline/pkg/internal/viewer/palette"
	"github.com/faultline-go/faultline/pkg/sim"
)

// arrow is the line of one copy of a message: two points, or four for the
// curve of a message to oneself.
type arrow struct {
	flight
	path  []draw.Point
	style hues.Style // of its group; zero if the diagram has no groups
	tail  bool       // whether its beginning is in the window
	head  bool       // whether its end is in the window, and with it its sign
}

// pen is a colour and a dash, as a key: arrows of one pen are one path.
type pen struct {
	colour color.RGBA
	dash   string
}

// pen is how the arrow's line is drawn. What became of it is told by its end,
// and by signs on the line, so that colour is not needed.
func (a arrow) pen() pen {
	switch {
	case a.grouped() && a.fate == underway:
		return pen{a.style.Color, "dotted"}
	case a.grouped() && a.copy > 1:
		return pen{a.style.Color, "dashed"}
	case a.grouped():
		return pen{a.style.Color, ""}
	case a.from == sim.Outside && a.fate == arrived:
		return pen{purple, ""}
	case a.fate == underway:
		return pen{soft, "dotted"}
	case a.fate != arrived && a.copy > 1:
		return pen{vermillion, "dashed"}
	case a.fate != arrived:
		return pen{vermillion, ""}
	case a.copy > 1:
		return pen{blue, "dashed"}
	}
	return pen{blue, ""}
}

func (p pen) dashes() []draw.Length {
	switch p.dash {
	case "dashed":
		return []draw.Length{4, 2.5}
	case "dotted":
		return []draw.Length{1, 2}
	}
	return nil
}

const (
	requestLength = draw.Length(20)
	clearance     = draw.Length(1.5) // between an arrow's tip and the line
	endRoom       = draw.Length(7)   // between a sign at an arrow's end and the line
	stub          = draw.Length(12)  // of a message that its sender omits
)

// route lays out every flight.
func (s *scene) route() {
	transit := typical(s.flights, s.to-s.from)
	for _, f := range s.flights {
		a := arrow{flight: f, tail: f.known && s.inside(f.sent)}
		switch {
		case f.from == sim.Outside:
			a.path, a.head = s.fromOutside(f), s.inside(f.ended)
		case f.from == f.to:
			a.path, a.head = s.loop(f), s.inside(f.ended)
		default:
			a.path, a.head = s.slant(f, transit)
		}
		if len(a.path) > 0 {
			s.arrows = append(s.arrows, a)
		}
	}
}

func (s *scene) fromOutside(f flight) []draw.Point {
	at := f.ended
	if f.fate == underway {
		at = f.sent
	}
	if !s.inside(at) {
		return nil
	}
	x, y := s.x(at), s.y(f.to)
	end := clearance
	if f.fate > arrived {
		end = endRoom
	}
	return []draw.Point{{X: x, Y: y + requestLength}, {X: x, Y: y + end}}
}

func (s *scene) loop(f flight) []draw.Point {
	if !s.inside(f.sent) || f.fate == underway {
		return nil
	}
	x1, x2, y := s.x(f.sent), min(s.x(f.ended), s.right), s.y(f.from)
	x2 = max(x2, x1+8)
	h := min(s.gap/3, 14)
	return []draw.Point{{X: x1, Y: y}, {X: x1 + 2, Y: y + h}, {X: x2 - 2, Y: y + h}, {X: x2, Y: y + clearance}}
}

// slant is the line of a message between two processes. Where the trace does
// not say when it would have arrived, the slope is that of a typical message.
func (s *scene) slant(f flight, transit time.Duration) (path []draw.Point, head bool) {
	from := draw.Point{X: s.x(f.sent), Y: s.y(f.from)}
	to := draw.Point{X: s.x(f.ended), Y: s.y(f.to)}
	switch {
	case !f.known:
		from.X = to.X - s.wide(transit)
	case f.fate == underway || f.stoppedAtOnce() && f.fate != refused:
		to.X = from.X + s.wide(transit)
	}
	part := f.part(length(from, to))
	to = draw.Point{X: from.X + (to.X-from.X)*part, Y: from.Y + (to.Y-from.Y)*part}
	return s.clip(from, to)
}

// part is how much of the way to its receiver a message of a fate is drawn.
func (f flight) part(way draw.Length) draw.Length {
	switch {
	case f.fate == underway:
		return 0.3
	case f.fate == arrived:
		return 1 - clearance/max(way, 2*clearance)
	case f.fate == unsent:
		return min(stub/max(way, stub), 0.3)
	case f.fate == cut && f.stoppedAtOnce():
		return 0.25
	case f.fate == lost && f.stoppedAtOnce():
		return 0.45
	}
	return 1 - endRoom/max(way, 2*endRoom)
}

// clip cuts a line to the window; head tells whether its end is left.
func (s *scene) clip(from, to draw.Point) (path []draw.Point, head bool) {
	left, right := s.left, s.right
	if from.X > right || to.X < left {
		return nil, false
	}
	at := func(x draw.Length) draw.Point {
		return draw.Point{X: x, Y: from.Y + (to.Y-from.Y)*(x-from.X)/(to.X-from.X)}
	}
	head = to.X <= right
	if from.X < left {
		from = at(left)
	}
	if !head {
		to = at(right)
	}
	return []draw.Point{from, to}, head
}

func length(a, b draw.Point) draw.Length {
	return draw.Length(math.Hypot(float64(b.X-a.X), float64(b.Y-a.Y)))
}

// tip is an arrow's end and its direction there, of length 1.
func (a arrow) tip() (at, direction draw.Point) {
	at = a.path[len(a.path)-1]
	before := a.path[len(a.path)-2]
	d := length(before, at)
	if d == 0 {
		return at, draw.Point{X: 1}
	}
	return at, draw.Point{X: (at.X - before.X) / d, Y: (at.Y - before.Y) / d}
}

// along is the point at a part of a straight arrow's way.
func (a arrow) along(part draw.Length) draw.Point {
	from, to := a.path[0], a.path[len(a.path)-1]
	return draw.Point{X: from.X + (to.X-from.X)*part, Y: from.Y + (to.Y-from.Y)*part}
}

// clockAt is where the clock face of a late message stands: near its head.
func (a arrow) clockAt() draw.Point {
	return a.along(max(1-17/max(length(a.path[0], a.path[len(a.path)-1]), 1), 0.4))
}

// flipped tells whether the arrow has the kink of a flipped bit, in its middle.
func (a arrow) flipped() bool {
	return len(a.path) == 2 && (a.corrupt || a.fate == damaged) && length(a.path[0], a.path[1]) > 2*kink
}

// kink is half the length of the kink in the line of a message with a flipped
// bit.
const kink = draw.Length(6)

// paintArrows draws all arrows of one pen as one path, then their ends.
func (s *scene) paintArrows(c draw.Canvas) {
	var pens []pen
	lines, ends := map[pen]draw.Path{}, map[pen][]arrow{}
	for _, a := range s.arrows {
		p := a.pen()
		if _, known := lines[p]; !known {
			pens = append(pens, p)
		}
		lines[p] = a.trace(lines[p])
		ends[p] = append(ends[p], a)
	}
	for _, p := range pens {
		c.Stroke(lines[p], stroke(p.colour, 0.9, p.dashes()...))
	}
	for _, p := range pens {
		paintEnds(c, p, ends[p])
	}
}

// trace appends the arrow's line to a path.
func (a arrow) trace(path draw.Path) draw.Path {
	path.Move(a.path[0])
	if len(a.path) == 4 {
		path.Curve(a.path[1], a.path[2], a.path[3])
		return path
	}
	if a.flipped() {
		_, d := a.tip()
		m := a.along(0.5)
		at := func(forward, aside draw.Length) {
			path.Line(draw.Point{X: m.X + forward*d.X - aside*d.Y, Y: m.Y + forward*d.Y + aside*d.X})
		}
		at(-kink, 0)
		at(-kink/4, kink*0.7)
		at(kink/4, -kink*0.7)
		at(kink, 0)
	}
	path.Line(a.path[1])
	return path
}

// ends collects the shapes at the ends of arrows of one pen.
type ends struct {
	full  draw.Path // filled
	open  draw.Path // outlines, white inside
	lines draw.Path // strokes
	half  draw.Path // filled with ink
	stops draw.Path // strokes that say why a message did not arrive
}

// paintEnds draws what arrows of one pen end in: a head if received, a cross
// if lost, two bars if the link was cut, one if its sender or its receiver
// omitted it, a crossed ring if the receiver was down, a crossed box if it
// could not be read. A late one has a clock face before its head, a forged one
// a hollow head, and a half black disc where it begins. Requests begin with a
// ring.
func paintEnds(c draw.Canvas, p pen, arrows []arrow) {
	var e ends
	for _, a := range arrows {
		e.add(a)
	}
	c.Fill(e.full, p.colour)
	c.Fill(e.open, white)
	c.Stroke(e.open, stroke(p.colour, 1))
	c.Stroke(e.lines, stroke(p.colour, 1.4))
	c.Stroke(e.stops, stroke(vermillion, 1.4))
	c.Fill(e.half, ink)
}

func (e *ends) add(a arrow) {
	if at, ok := a.marker(); ok {
		e.full = appendShape(e.full, a.style.Shape, at, markerRadius)
	}
	if a.from == sim.Outside {
		e.open = disc(e.open, a.path[0], 2.2)
	}
	if a.forged != "" && a.tail && len(a.path) == 2 {
		at := a.path[0]
		e.open = disc(e.open, at, 3)
		e.half.Move(draw.Point{X: at.X, Y: at.Y - 3})
		e.half.Arc(at, 3, -pi/2, pi)
		e.half.Close()
	}
	if !a.head {
		return
	}
	tip, d := a.tip()
	switch a.fate {
	case arrived:
		e.arrive(a, tip, d)
	case lost:
		e.stops = cross(e.stops, tip, 3.4)
	case cut:
		e.stops = bars(e.stops, tip, d, 0, 3)
	case unsent, unheard:
		e.stops = bars(e.stops, tip, d, 0)
	case refused:
		e.open = disc(e.open, tip, 3.8)
		e.stops = cross(e.stops, tip, 2.2)
	case damaged:
		e.open = polygon(e.open, tip, 3.4, 4, pi/4)
		e.stops = cross(e.stops, tip, 3.4)
	}
}

func (e *ends) arrive(a arrow, tip, d draw.Point) {
	if a.forged != "" {
		e.open = head(e.open, tip, d)
	} else {
		e.full = head(e.full, tip, d)
	}
	if !a.late || len(a.path) != 2 {
		return
	}
	at := a.clockAt()
	e.open = disc(e.open, at, 4)
	e.lines.Move(draw.Point{X: at.X, Y: at.Y + 2.9})
	e.lines.Line(at)
	e.lines.Line(draw.Point{X: at.X + 2.2, Y: at.Y})
}

// endBox is what the head or the sign at the arrow's end covers.
func (a arrow) endBox() draw.Rectangle {
	tip, d := a.tip()
	if a.fate > arrived {
		return around(tip, 4.5, 4.5)
	}
	return around(draw.Point{X: tip.X - 3*d.X, Y: tip.Y - 3*d.Y}, 3.5, 3.5)
}

func head(path draw.Path, tip, d draw.Point) draw.Path {
	const long, half = 6.5, 2.5
	base := draw.Point{X: tip.X - long*d.X, Y: tip.Y - long*d.Y}
	path.Move(tip)
	path.Line(draw.Point{X: base.X - half*d.Y, Y: base.Y + half*d.X})
	path.Line(draw.Point{X: base.X + half*d.Y, Y: base.Y - half*d.X})
	path.Close()
	return path
}

func cross(path draw.Path, at draw.Point, r draw.Length) draw.Path {
	path.Move(draw.Point{X: at.X - r, Y: at.Y - r})
	path.Line(draw.Point{X: at.X + r, Y: at.Y + r})
	path.Move(draw.Point{X: at.X - r, Y: at.Y + r})
	path.Line(draw.Point{X: at.X + r, Y: at.Y - r})
	return path
}

// bars are short lines across an arrow, so far back from its end.
func bars(path draw.Path, tip, d draw.Point, backs ...draw.Length) draw.Path {
	for _, back := range backs {
		at := draw.Point{X: tip.X - back*d.X, Y: tip.Y - back*d.Y}
		path.Move(draw.Point{X: at.X - 4*d.Y, Y: at.Y + 4*d.X})
		path.Line(draw.Point{X: at.X + 4*d.Y, Y: at.Y - 4*d.X})
	}
	return path
}
