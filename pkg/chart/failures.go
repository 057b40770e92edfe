package chart

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	"github.com/faultline-go/faultline/pkg/sim"
)

// mostViolations are drawn; the text says how many there are.
const mostViolations = 4

// violations are all that went wrong, in order of time.
func (v View) violations() []Failure {
	var all []Failure
	for _, f := range append([]Failure{v.Failure}, v.Failures...) {
		if f.Text != "" {
			all = append(all, f)
		}
	}
	slices.SortStableFunc(all, func(a, b Failure) int { return cmp.Compare(a.At, b.At) })
	return all
}

// violation is a failure laid out: the lines of its sentence, and the row of
// the lowest of them, counted from the lowest of all.
type violation struct {
	Failure
	lines []string
	row   int
}

// placeFailures lays out the failures of the window. Sentences stand right of their
// moments' lines, and later ones lower, so that no line runs through another's
// sentence; where there is no room for that, left of them and earlier ones
// lower.
func (s *scene) placeFailures() {
	st, rows := bold(failureSize, deepRed), 0
	for _, f := range s.view.violations() {
		if s.inside(f.At) && len(s.violations) < mostViolations {
			s.violations = append(s.violations, violation{Failure: f, lines: wrap(st, f.Text, (s.width-2*margin)*0.8, 2)})
		}
	}
	s.leftward = s.allFit(true) && !s.allFit(false)
	for i := range s.violations {
		if !s.leftward {
			i = len(s.violations) - 1 - i
		}
		s.violations[i].row = rows
		rows += len(s.violations[i].lines)
	}
	s.failureRows = rows
}

// allFit tells whether all sentences have room on one side of their lines.
func (s *scene) allFit(left bool) bool {
	st := bold(failureSize, deepRed)
	return !slices.ContainsFunc(s.violations, func(v violation) bool {
		x, w := s.x(v.At), widest(st, v.lines)+sentenceGap
		return left && x-w < margin || !left && x+w > s.width-margin
	})
}

const sentenceGap = draw.Length(7) // between a sentence and its line

// where is the last event at the moment of a failure that has a place on a
// process line.
func (s *scene) where(at time.Duration) (id sim.ID, known bool) {
	for _, e := range s.trace.Events {
		if e.At == at && s.stands(e) && (s.counts(e) || e.Kind == sim.EventTimer) {
			id, known = e.Node, true
		}
	}
	return id, known
}

// stands tells whether an event happens at a process that is shown.
func (s *scene) stands(e sim.Event) bool {
	switch e.Kind {
	case sim.EventDuplicate, sim.EventDrop, sim.EventCorrupt, sim.EventFault:
		return false
	}
	_, shown := s.rows[e.Node]
	return shown
}

// sentenceRow is the Y of a failure's lowest line.
func (s *scene) sentenceRow(v violation) draw.Length {
	return s.strip() + stripRow*draw.Length(s.stripRows()) + failureRow*draw.Length(v.row)
}

// paintMoments draws a line through the moment of each failure.
func (s *scene) paintMoments(c draw.Canvas) {
	for _, v := range s.violations {
		x := s.x(v.At)
		c.StrokeLine(stroke(vermillion, 1.5), x, s.bottom(), x, s.sentenceRow(v)+2)
	}
}

// paintFailures draws a ring round the event at each failure's moment, and the
// sentence at the line's upper end.
func (s *scene) paintFailures(c draw.Canvas) {
	for _, v := range s.violations {
		x := s.x(v.At)
		if id, known := s.where(v.At); known {
			c.Stroke(disc(nil, draw.Point{X: x, Y: s.y(id)}, 6), stroke(vermillion, 1.5))
		}
	}
	st := bold(failureSize, deepRed)
	for _, v := range s.violations {
		x, top := s.x(v.At), s.sentenceRow(v)
		c.Fill(polygon(nil, draw.Point{X: x, Y: top + 2}, 4.5, 3, -pi/2), vermillion)
		left := s.sentenceAt(x, widest(st, v.lines))
		for i, line := range v.lines {
			writeOnWhite(c, st, draw.Point{X: left, Y: top + failureRow*draw.Length(len(v.lines)-1-i)}, line)
		}
	}
}

// sentenceAt is where a failure's sentence begins: right of its line, or left.
func (s *scene) sentenceAt(x, width draw.Length) draw.Length {
	left := x + sentenceGap
	if left+width <= s.width-margin && !s.leftward {
		return left
	}
	if left = x - sentenceGap - width; left < margin {
		return s.width - margin - width
	}
	return left
}

// failuresText says in words what went wrong, and how much of it is not drawn.
func (s *scene) failuresText() (text string) {
	for i, f := range s.view.violations() {
		if i == mostViolations {
			return text + fmt.Sprintf(" And %d more.", len(s.view.violations())-i)
		}
		text += fmt.Sprintf(" At %v: %s", s.shown(f.At), clean(f.Text))
	}
	return text
}

// unseen counts the failures that the window does not show.
func (s *scene) unseen() string {
	all := s.view.violations()
	if n := len(all) - len(s.violations); n > 0 {
		return fmt.Sprintf("%d of %d failures are not marked.", n, len(all))
	}
	return ""
}
