package chart

import (
	"image/color"
	"math"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

func (s *scene) paint(c draw.Canvas) {
	card(c)
	s.paintHead(c)
	s.paintPhases(c)
	s.paintCuts(c)
	s.paintAxis(c)
	s.paintWalls(c)
	s.paintNamedMoments(c)
	s.paintLines(c)
	s.paintBreaks(c)
	s.paintTicks(c)
	s.paintArrows(c)
	s.paintMoments(c)
	s.paintPoints(c)
	s.paintSigns(c)
	s.paintLabels(c)
	s.paintFailures(c)
	drawKeys(c, s.legend, draw.Point{X: margin, Y: margin + s.legendHeight})
	s.tell(c)
}

// paintHead writes the title and what is not shown.
func (s *scene) paintHead(c draw.Canvas) {
	y := s.height - margin
	lines := func(st draw.TextStyle, row draw.Length, list []string) {
		st.YAlign = draw.YTop
		for _, line := range list {
			c.Write(st, draw.Point{X: margin, Y: y}, line)
			y -= row
		}
	}
	lines(bold(titleSize, ink), titleRow, s.titles)
	lines(style(smallSize, soft), noteRow, s.notes)
}

// paintCuts lays a grey band over the time of each partition, and a dotted
// line at each change of a law, with their texts above the process lines.
func (s *scene) paintCuts(c draw.Canvas) {
	var edges, moments [][]draw.Point
	roof := s.top + headRoom
	upright := func(x draw.Length) []draw.Point { return []draw.Point{{X: x, Y: s.bottom()}, {X: x, Y: roof}} }
	for _, k := range s.cuts {
		x1, x2 := max(s.x(k.from), s.left), s.right
		if k.to <= s.to {
			x2 = s.x(k.to)
			edges = append(edges, upright(x2))
		}
		if s.inside(k.from) {
			edges = append(edges, upright(x1))
		}
		c.Fill(draw.Rectangle{Min: draw.Point{X: x1, Y: s.bottom()}, Max: draw.Point{X: x2, Y: roof}}.Path(), shade)
	}
	for _, k := range s.changes {
		moments = append(moments, upright(s.x(k.at)))
	}
	c.Stroke(draw.Lines(edges...), stroke(middle, 0.75, 2, 2))
	c.Stroke(draw.Lines(moments...), stroke(soft, 0.75, 1, 2))
	for i, n := range s.notices() {
		if s.levels[i] >= 0 {
			x, text := s.noticeAt(n)
			c.Write(style(smallSize, ink), draw.Point{X: x, Y: s.strip() + stripRow*draw.Length(s.levels[i])}, text)
		}
	}
}

// unit is the unit of the time axis, the one that suits its end.
func (s *scene) unit() axisUnit {
	for _, u := range axisUnits {
		if _, digits := tickStep(float64(s.live()) / u.size / float64(s.pages)); len(s.breaks) > 0 && digits > 3 {
			continue
		}
		if float64(max(s.shown(s.to), -s.shown(s.from), s.view.Scale))/u.size >= u.from {
			return u
		}
	}
	return axisUnits[len(axisUnits)-1]
}

// live is how much of the window is drawn to scale.
func (s *scene) live() (d time.Duration) {
	for _, g := range s.stretches() {
		d += g.length()
	}
	return d
}

// paintAxis draws the time axis. Labels that would meet are left out.
func (s *scene) paintAxis(c draw.Canvas) {
	unit := s.unit()
	st := style(tickSize, ink)
	st.XAlign, st.YAlign = draw.XCenter, draw.YTop
	y, end := s.bottom(), draw.Length(-1)
	step, digits := tickStep(float64(max(s.live(), s.view.Scale)) / unit.size / float64(s.pages))
	var ticks, lines [][]draw.Point
	mark := func(v float64, label string) {
		x := s.x(s.view.Origin + time.Duration(v*unit.size))
		lines = append(lines, []draw.Point{{X: x, Y: y}, {X: x, Y: s.top + headRoom}})
		ticks = append(ticks, []draw.Point{{X: x, Y: y}, {X: x, Y: y - 4}})
		if half := st.Width(label) / 2; x-half > end {
			c.Write(st, draw.Point{X: x, Y: y - 5}, label)
			end = x + half + 3
		}
	}
	for _, g := range s.stretches() {
		low, high := float64(s.shown(g.from))/unit.size, float64(s.shown(g.to))/unit.size
		n := 0
		for i := math.Ceil(low/step - 1e-9); i <= high/step+1e-9 && n < int(20*s.pages) && i+1 != i; i, n = i+1, n+1 {
			mark(i*step+0, tickLabel(i*step+0, digits))
		}
		if middle := (low + high) / 2; n == 0 && len(s.breaks) > 0 {
			mark(middle, tickLabel(middle, digits+1))
		}
	}
	c.Stroke(draw.Lines(lines...), stroke(grid, 0.5))
	ticks = append(ticks, []draw.Point{{X: s.left, Y: y}, {X: s.right, Y: y}})
	c.Stroke(draw.Lines(ticks...), stroke(soft, 0.75))
	c.Write(st, draw.Point{X: (s.left + s.right) / 2, Y: y - 17}, "virtual time ("+unit.name+")")
}

// paintLines draws the process lines with their names, and in their place what
// is wrong with a process.
func (s *scene) paintLines(c draw.Canvas) {
	st := style(labelSize, ink)
	st.XAlign, st.YAlign = draw.XRight, draw.YCenter
	var lines [][]draw.Point
	for _, id := range s.order {
		y := s.y(id)
		lines = append(lines, []draw.Point{{X: s.left, Y: y}, {X: s.right, Y: y}})
		c.Write(st, draw.Point{X: s.left - 6, Y: y}, fit(st, s.name(id), s.left-margin-6))
	}
	s.paintBands(c, false)
	c.Stroke(draw.Lines(lines...), stroke(soft, 1.25))
	s.paintBands(c, true)
}

func (s *scene) paintLabels(c draw.Canvas) {
	for _, l := range s.labels {
		l.style.YAlign = draw.YBottom
		if l.ground {
			c.Fill(draw.Rectangle{Min: draw.Point{X: l.box.Min.X - 0.5, Y: l.box.Min.Y}, Max: draw.Point{X: l.box.Max.X + 0.5, Y: l.box.Max.Y}}.Path(), ground)
		}
		// A box is as high as the font's size; descenders reach a fifth below
		// the base line.
		c.Write(l.style, draw.Point{X: l.box.Min.X, Y: l.box.Min.Y + l.box.Size().Y*0.2}, l.text)
	}
}

// ground lies under labels that lines run through: they show, but do not
// disturb.
var ground = color.NRGBA{0xff, 0xff, 0xff, 0xd0}

func widest(st draw.TextStyle, lines []string) (w draw.Length) {
	for _, line := range lines {
		w = max(w, st.Width(line))
	}
	return w
}
