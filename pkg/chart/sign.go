package chart

import (
	"math"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	"github.com/faultline-go/faultline/pkg/sim"
)

// signKind is what a sign on a process line stands for.
type signKind uint8

const (
	signTimer signKind = iota
	signOutput
	signStatus
	signNote
	signCrash
	signRestart
	signDisk
	signClock
)

// sign is a mark on a process line with the text that belongs to it.
type sign struct {
	kind  signKind
	id    sim.ID
	at    draw.Point
	text  string
	name  naming // of an output
	hover string // the event at length
	order int    // its place in the trace, from 1
	// carried is a status from before the window: only its text is drawn.
	carried bool
}

// radius bounds what is drawn for a sign, from its middle.
func (k signKind) radius() draw.Length {
	switch k {
	case signOutput:
		return 4.2
	case signRestart:
		return 4
	case signStatus:
		return 0.5
	case signNote, signDisk:
		return 2
	}
	return 3
}

var signOf = map[sim.EventKind]signKind{
	sim.EventTimer: signTimer, sim.EventOutput: signOutput, sim.EventStatus: signStatus,
	sim.EventNote: signNote, sim.EventCrash: signCrash, sim.EventStart: signRestart,
	sim.EventWrite: signDisk, sim.EventSync: signDisk, sim.EventClock: signClock,
}

// box is what a sign covers.
func (g sign) box() draw.Rectangle {
	if g.kind == signStatus {
		return draw.Rectangle{Min: g.at, Max: draw.Point{X: g.at.X + 5, Y: g.at.Y + flagHeight}}
	}
	return around(g.at, g.kind.radius(), g.kind.radius())
}

// mark lays out a sign for every event on a process line in the window.
func (s *scene) mark() {
	s.carry()
	booted := map[sim.ID]bool{}
	for i, e := range s.trace.Events {
		kind, marked := signOf[e.Kind]
		if !marked || !s.counts(e) || !s.inside(e.At) {
			continue
		}
		if e.Kind == sim.EventStart && !booted[e.Node] && !s.wasDown(e.Node, e.At) {
			booted[e.Node] = true
			continue // the first boot is no news
		}
		at := draw.Point{X: s.x(e.At), Y: s.y(e.Node)}
		s.signs = append(s.signs, sign{kind: kind, id: e.Node, at: at, text: s.signText(e), hover: s.signHover(e), order: i + 1})
		if kind == signOutput {
			s.signs[len(s.signs)-1].name = s.naming(e.Value)
		}
	}
}

// carry writes the status that each process has when the window begins.
func (s *scene) carry() {
	status := map[sim.ID]string{}
	for _, e := range s.trace.Events {
		if e.At > s.from {
			break
		}
		switch {
		case e.Kind == sim.EventStatus && e.At < s.from:
			status[e.Node] = clean(e.Text)
		case e.Kind == sim.EventStatus, e.Kind == sim.EventCrash: // a status in the window has its own sign
			delete(status, e.Node)
		}
	}
	for _, id := range s.order {
		if status[id] != "" {
			at := draw.Point{X: s.left, Y: s.y(id)}
			s.signs = append(s.signs, sign{kind: signStatus, id: id, at: at, text: status[id], carried: true})
		}
	}
}

// wasDown tells whether a process was down until a moment.
func (s *scene) wasDown(id sim.ID, at time.Duration) bool {
	return slices.ContainsFunc(s.bands, func(d band) bool { return d.id == id && d.kind == isDown && d.to == at })
}

func (s *scene) signText(e sim.Event) string {
	switch e.Kind {
	case sim.EventOutput:
		return s.naming(e.Value).long
	case sim.EventWrite:
		return clean(e.Text + " = " + s.naming(e.Value).long)
	case sim.EventSync:
		return clean(strings.TrimSuffix("sync: "+e.Text, ": "))
	case sim.EventClock:
		return clean("clock " + clockChange(e.Text))
	case sim.EventCrash, sim.EventStart:
		return ""
	}
	return clean(e.Text)
}

const (
	pi         = math.Pi
	flagHeight = draw.Length(9)
)

func (s *scene) paintSigns(c draw.Canvas) {
	for _, g := range s.signs {
		if !g.carried {
			g.paint(c)
		}
	}
}

// paint draws the sign. An output that mentions a colour has that colour.
func (g sign) paint(c draw.Canvas) {
	if g.kind == signOutput {
		c.Fill(polygon(nil, g.at, 4.2, 4, 0), mentionedOr(g.text, green))
		return
	}
	paintSign(c, g.kind, g.at)
}

func signStyle(k signKind) draw.TextStyle {
	switch k {
	case signOutput:
		return bold(smallSize, deepGreen)
	case signStatus:
		return bold(smallSize, ink)
	}
	return style(smallSize, soft)
}

func paintSign(c draw.Canvas, k signKind, at draw.Point) {
	switch k {
	case signTimer:
		shape(c, disc(nil, at, 2.6), true)
	case signOutput:
		c.Fill(polygon(nil, at, 4.2, 4, 0), green)
	case signStatus:
		paintFlag(c, at)
	case signNote:
		c.Fill(disc(nil, at, 1.8), soft)
	case signCrash:
		c.Fill(polygon(nil, at, 2.8, 4, pi/4), ink)
	case signRestart:
		c.Fill(polygon(nil, at, 4, 3, 0), ink)
	case signDisk:
		shape(c, polygon(nil, at, 1.8, 4, pi/4), true)
	case signClock:
		shape(c, polygon(nil, at, 3.2, 3, pi/2), true)
	}
}

// paintFlag plants a flag on the line, so that what happens there at the same
// moment can be seen too.
func paintFlag(c draw.Canvas, at draw.Point) {
	c.StrokeLine(stroke(ink, 1), at.X, at.Y, at.X, at.Y+flagHeight)
	var cloth draw.Path
	cloth.Move(draw.Point{X: at.X, Y: at.Y + flagHeight})
	cloth.Line(draw.Point{X: at.X + 5, Y: at.Y + flagHeight - 2.5})
	cloth.Line(draw.Point{X: at.X, Y: at.Y + flagHeight - 5})
	cloth.Close()
	c.Fill(cloth, ink)
}

// shape draws an outline, white inside if it is hollow.
func shape(c draw.Canvas, path draw.Path, hollow bool) {
	if hollow {
		c.Fill(path, white)
	}
	c.Stroke(path, stroke(ink, 1))
}
