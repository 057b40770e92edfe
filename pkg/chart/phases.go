package chart

import (
	"fmt"
	"image/color"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// Phase is a named stretch of a run, such as a protocol's "prepare".
type Phase struct {
	Name     string
	From, To time.Duration
}

const (
	phaseRow = draw.Length(15) // the height of the strip with the phases' names
	// scaledLeft is the room for the processes' names under View.Scale. It is
	// fixed, so that the names do not change the scale.
	scaledLeft = draw.Length(56)
)

// phaseTints alternate from one phase to the next. They are neutral, because
// colours stand for messages.
var phaseTints = [2]color.RGBA{{0xf1, 0xf4, 0xf9, 0xff}, {0xfb, 0xf8, 0xf0, 0xff}}

func (v View) checkTimes() error {
	switch {
	case v.Scale < 0:
		return fmt.Errorf("the scale is %v: give the time that the diagram's width stands for, or 0", v.Scale)
	case v.Scale > 0 && v.To-v.From > v.Scale:
		return fmt.Errorf("the window of %v does not fit the scale of %v: give a larger Scale or an earlier To", v.To-v.From, v.Scale)
	case v.Origin < 0:
		return fmt.Errorf("the origin is %v: give a time within the run", v.Origin)
	case len(v.Phases) > maxSpans || len(v.Moments) > maxSpans:
		return fmt.Errorf("there are %d phases and %d moments: give at most %d of each", len(v.Phases), len(v.Moments), maxSpans)
	}
	for i, p := range v.Phases {
		if p.From >= p.To {
			return fmt.Errorf("phase %s goes from %v to %v: From must be before To", named(p.Name, i), p.From, p.To)
		}
		for k, q := range v.Phases[:i] {
			if p.From < q.To && q.From < p.To {
				return fmt.Errorf("the phases %s and %s overlap: let one end before the other begins", named(q.Name, k), named(p.Name, i))
			}
		}
	}
	return nil
}

// gatherPhases keeps the phases and moments that touch the window.
func (s *scene) gatherPhases() {
	for _, p := range s.view.Phases {
		if p.From < s.to && p.To > s.from {
			s.phases = append(s.phases, p)
		}
	}
	for _, m := range s.view.Moments {
		if s.inside(m.At) {
			s.named = append(s.named, m)
		}
	}
}

// phaseRoom returns the height that the phases' names take.
func (s *scene) phaseRoom() draw.Length {
	if len(s.phases) == 0 {
		return 0
	}
	return phaseRow
}

// phaseBox returns the strip that holds a phase's name.
func (s *scene) phaseBox(p Phase) draw.Rectangle {
	roof := s.top + headRoom
	return boxAt(s.x(max(p.From, s.from)), roof, s.x(min(p.To, s.to)), roof+phaseRow)
}

// paintPhases draws each phase as a band with its name on top.
func (s *scene) paintPhases(c draw.Canvas) {
	for i, p := range s.phases {
		box := s.phaseBox(p)
		c.Fill(boxAt(box.Min.X, s.bottom(), box.Max.X, box.Min.Y).Path(), phaseTints[i%2])
		c.Fill(boxAt(box.Min.X+0.5, box.Min.Y, box.Max.X-0.5, box.Max.Y).Path(), grid)
		st, name := bold(smallSize, ink), clean(p.Name)
		if st.Width(name) > box.Size().X-3 {
			st = style(tinySize, ink)
		}
		letters(c, st, box.Center().Add(draw.Point{Y: 1.5}), fit(st, name, box.Size().X-2))
		c.Tell(box.Path(), fmt.Sprintf("%s: %s", name, s.period(p.From, p.To)))
	}
}

// paintNamedMoments draws a dashed line at each of the view's moments.
func (s *scene) paintNamedMoments(c draw.Canvas) {
	var lines [][]draw.Point
	for _, m := range s.named {
		lines = append(lines, []draw.Point{{X: s.x(m.At), Y: s.bottom()}, {X: s.x(m.At), Y: s.strip() - 2}})
	}
	c.Stroke(draw.Lines(lines...), stroke(ink, 1, 4, 3))
}

func (s *scene) paintWalls(c draw.Canvas) { c.Stroke(draw.Lines(s.walls()...), wallLine) }

// walls returns a line between neighbouring process lines for as long as a
// partition separates them.
func (s *scene) walls() (walls [][]draw.Point) {
	for _, k := range s.cuts {
		from, to := max(s.x(k.from), s.left), s.right
		if k.to <= s.to {
			to = s.x(k.to)
		}
		for i := 1; i < len(s.order); i++ {
			if a, b := s.order[i-1], s.order[i]; k.severs(a, b) && k.severs(b, a) {
				y := s.y(a) - s.gap/2
				walls = append(walls, []draw.Point{{X: from, Y: y}, {X: to, Y: y}})
			}
		}
	}
	return walls
}

var wallLine = stroke(middle, 2, 6, 3)

// phasesText lists the phases and moments, for the description.
func (s *scene) phasesText() (text string) {
	if len(s.phases) > 0 {
		text = " Phases: " + joined(s.phases, ", ", func(p Phase) string { return p.Name + " " + s.period(p.From, p.To) }) + "."
	}
	for _, m := range s.named {
		text += fmt.Sprintf(" At %v: %s.", s.shown(m.At), m.Text)
	}
	return text
}

// shown returns a moment as the time axis counts it.
func (s *scene) shown(at time.Duration) time.Duration { return at - s.view.Origin }

// annotateAbove draws the spans and marks of an X axis across a box, with their labels above it.
func annotateAbove(c draw.Canvas, box draw.Rectangle, axis Axis, x func(float64) draw.Length) {
	b := &board{frame: boxAt(c.Min.X, box.Max.Y, c.Max.X, box.Max.Y+timeNoteRoom)}
	label := func(text string, centre draw.Length) {
		st := bold(smallSize, ink)
		text = fit(st, clean(text), box.Size().X)
		w := st.Width(text)
		left := centred(centre, w, box.Min.X, box.Max.X) - w/2
		y := box.Max.Y + 2
		b.write(c, st, text, []draw.Point{{X: left, Y: y}, {X: centre + 2, Y: y}, {X: centre - w - 2, Y: y}}, apart, 0)
	}
	for _, k := range axis.Spans {
		if from, to := max(x(k.From), box.Min.X), min(x(k.To), box.Max.X); from < to {
			c.Fill(boxAt(from, box.Min.Y, to, box.Max.Y+timeNoteRoom).Path(), shade)
			label(k.Label, (from+to)/2)
		}
	}
	for _, k := range axis.Marks {
		if at := x(k.At); at >= box.Min.X && at <= box.Max.X {
			c.StrokeLine(stroke(ink, 1, 4, 3), at, box.Min.Y, at, box.Max.Y)
			label(k.Label, at)
		}
	}
}

// timeNoteRoom is the height of the labels of a time axis' spans and marks.
const timeNoteRoom = draw.Length(12)

// noteRoom returns the height that annotateAbove needs for an axis.
func (a Axis) noteRoom() draw.Length {
	if a.annotated() {
		return timeNoteRoom
	}
	return 0
}
