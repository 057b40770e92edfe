package chart

import (
	"fmt"
	"math"
	"sort"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/show"
	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	"github.com/faultline-go/faultline/pkg/sim"
)

// reading is what a process's own clock shows at a moment of true time. After
// a jump it is what it shows from then on.
type reading struct {
	at, local time.Duration
	jump      bool // the clock was changed at this moment
}

// readingsOf collects what the trace tells of every process's clock, in order
// of time, one reading a moment. A trace that tells nothing (all its readings
// are zero) gives none.
func readingsOf(t *sim.Trace) map[sim.ID][]reading {
	all := map[sim.ID][]reading{}
	told := false
	for _, e := range t.Events {
		if e.Node < 0 {
			continue
		}
		told = told || e.Local != 0
		list := all[e.Node]
		jump := e.Kind == sim.EventClock
		if n := len(list); n > 0 && list[n-1].at == e.At {
			list[n-1] = reading{e.At, e.Local, jump || list[n-1].jump}
			continue
		}
		all[e.Node] = append(list, reading{e.At, e.Local, jump})
	}
	if !told {
		return nil
	}
	return all
}

// localAt is what a clock shows at a moment, from its readings: exact at each
// of them, on the line between two where it was not changed, and at the speed
// of the last stretch that is known elsewhere.
func localAt(list []reading, at time.Duration) (local time.Duration, known bool) {
	if len(list) == 0 {
		return 0, false
	}
	next := sort.Search(len(list), func(i int) bool { return list[i].at > at })
	if next == 0 {
		return list[0].local - stretch(list[0].at-at, rateNear(list, 0)), true
	}
	before := list[next-1]
	switch {
	case before.at == at:
		return before.local, true
	case next < len(list) && !list[next].jump:
		return before.local + stretch(at-before.at, rateAfter(list, next-1)), true
	}
	return before.local + stretch(at-before.at, rateNear(list, next-1)), true
}

// rateAfter is the speed of a clock between a reading and the next.
func rateAfter(list []reading, i int) float64 {
	return float64(list[i+1].local-list[i].local) / float64(list[i+1].at-list[i].at)
}

// rateNear is the speed of the last stretch before a reading over which
// the clock was not changed, else of the first after it, else 1.
func rateNear(list []reading, i int) float64 {
	for k := i; k > 0; k-- {
		if !list[k].jump {
			return rateAfter(list, k-1)
		}
	}
	for k := i; k+1 < len(list); k++ {
		if !list[k+1].jump {
			return rateAfter(list, k)
		}
	}
	return 1
}

func stretch(d time.Duration, rate float64) time.Duration {
	return time.Duration(math.Round(float64(d) * rate))
}

// clockChange says in short how a clock was changed, from an EventClock's
// text: +1s, −20ms, at +50 ppm, +3ms over 1s.
func clockChange(text string) string {
	is := func(format string, values ...any) bool {
		_, err := fmt.Sscanf(text, format, values...)
		return err == nil
	}
	var node, ppb int64
	var by, over string
	switch {
	case is(show.ClockStepped, &node, &by):
		return signed(by)
	case is(show.ClockAdjusted, &by, &over):
		if over == "0s" {
			return signed(by)
		}
		return signed(by) + " over " + over
	case is(show.ClockRate, &node, &ppb):
		return "at " + signed(fmt.Sprintf("%g ppm", float64(ppb)/1000))
	}
	return clean(text)
}

// signed writes a number's sign in any case, and a minus as long as a plus.
func signed(number string) string {
	if rest, negative := strings.CutPrefix(number, "-"); negative {
		return "−" + rest
	}
	return "+" + number
}

// tick is a round reading of a process's own clock, on its line.
type tick struct {
	id   sim.ID
	at   draw.Point
	text string
}

// course is a stretch of true time over which a clock runs evenly: from
// reading to reading.
type course struct {
	from, to       time.Duration
	showed, showes time.Duration
}

// courses are what a clock does within the window.
func courses(list []reading, from, to time.Duration) []course {
	var all []course
	edges := []time.Duration{from}
	for _, r := range list {
		if r.at > from && r.at < to {
			edges = append(edges, r.at)
		}
	}
	edges = append(edges, to)
	for i := 1; i < len(edges); i++ {
		begin, known := localAt(list, edges[i-1])
		if !known || edges[i] == edges[i-1] {
			continue
		}
		// Just before the edge, since the clock may jump there.
		before, _ := localAt(list, edges[i]-1)
		all = append(all, course{edges[i-1], edges[i], begin, before + 1})
	}
	return all
}

// dial lays out the ticks of every process's clock, at the distance of those
// of the time axis.
func (s *scene) dial() {
	if !s.view.Clocks {
		return
	}
	unit := s.unit()
	width, digits := tickStep(float64(s.live()) / unit.size)
	step := width * unit.size
	readings := readingsOf(s.trace)
	for _, id := range s.order {
		most := len(s.ticks) + mostTicks
		for _, c := range courses(readings[id], s.from, s.to) {
			s.dialCourse(id, c, step, most, func(local float64) string { return tickLabel(local/unit.size, digits) })
		}
	}
}

// dialCourse visits only the stretches of time that are drawn: in one that is
// folded a fast clock may show any number of round readings.
func (s *scene) dialCourse(id sim.ID, c course, step float64, most int, text func(float64) string) {
	if c.showes <= c.showed {
		return
	}
	slope := float64(c.to-c.from) / float64(c.showes-c.showed)
	first := math.Ceil(float64(c.showed) / step)
	for _, g := range s.stretches() {
		begin := math.Floor((float64(c.showed) + float64(g.from-c.from)/slope) / step)
		for i := max(first, begin); i*step < float64(c.showes) && len(s.ticks) < most && i+1 != i; i++ {
			at := c.from + time.Duration((i*step-float64(c.showed))*slope)
			if at > g.to {
				break
			}
			if at >= g.from {
				s.ticks = append(s.ticks, tick{id, draw.Point{X: s.x(at), Y: s.y(id)}, text(i*step + 0)})
			}
		}
	}
}

const mostTicks = 40 // of one clock

// writeTicks places the readings below the process lines.
func (s *scene) writeTicks(b *board) {
	st := style(tinySize, deepGreen)
	for _, t := range s.ticks {
		w, h := st.Width(t.text), tinySize
		y := t.at.Y - 5 - h
		spots := []draw.Point{{X: t.at.X - w/2, Y: y}, {X: t.at.X + 1, Y: y}, {X: t.at.X - w - 1, Y: y}}
		s.put(b, st, t.text, w, h, spots, 3)
	}
}

func (s *scene) paintTicks(c draw.Canvas) {
	var lines [][]draw.Point
	for _, t := range s.ticks {
		lines = append(lines, []draw.Point{t.at, {X: t.at.X, Y: t.at.Y - 5}})
	}
	c.Stroke(draw.Lines(lines...), stroke(deepGreen, 1))
}

// clockNote says how the ticks are to be read.
func (s *scene) clockNote() string {
	if !s.view.Clocks {
		return ""
	}
	return "Ticks below each line show that process's own clock (" + s.unit().name + ")."
}
