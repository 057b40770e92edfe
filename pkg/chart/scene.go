package chart

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	hues "github.com/faultline-go/faultline/pkg/internal/viewer/palette"
	"github.com/faultline-go/faultline/pkg/sim"
)

// scene is a space-time diagram laid out: where everything is, before any of
// it is drawn. Y grows upwards, as on gonum's canvas.
type scene struct {
	trace    *sim.Trace
	view     View
	title    string
	folded   string
	from, to time.Duration
	order    []sim.ID
	rows     map[sim.ID]int
	flights  []flight
	bands    []band
	cuts     []span
	changes  []change
	phases   []Phase
	named    []Moment
	pages    draw.Length // how many times as wide as usual it is
	breaks   []gap       // of time, not drawn to scale
	scale    float64     // points a nanosecond

	breakWidth draw.Length

	width, height draw.Length
	left, right   draw.Length // the ends of the process lines
	top, gap      draw.Length // of the first line; between lines
	titles, notes []string
	violations    []violation
	failureRows   int
	leftward      bool  // whether failures' sentences stand left of their lines
	levels        []int // the row of each cut's label, from the lowest; −1: none
	legend        []place
	legendHeight  draw.Length

	groups []string // of messages, in the order of their first arrows
	styles map[string]hues.Style

	arrows []arrow
	signs  []sign
	stamps []stamped
	ticks  []tick
	labels []label
}

const (
	spaceWidth  = 720 // pixels
	stripRow    = draw.Length(11)
	headRoom    = draw.Length(30) // above the first line, for labels and requests
	footRoom    = draw.Length(20) // below the last line
	axisRoom    = draw.Length(32)
	titleRow    = 1.25 * titleSize
	noteRow     = 1.3 * smallSize
	tinySize    = draw.Length(7) // of stamps, clock readings and breaks
	failureSize = draw.Length(9)
	failureRow  = 1.25 * failureSize
)

func newScene(t *sim.Trace, v View) *scene {
	if v.NoNotes {
		t = withoutNotes(t)
	}
	s := &scene{trace: t, view: v, title: clean(v.Title)}
	if s.title == "" {
		s.title = fmt.Sprintf("One run with seed %d", t.Seed)
	}
	s.choose()
	s.gather()
	s.measure()
	s.route()
	s.colourArrows()
	s.mark()
	s.stampEvents()
	s.dial()
	s.legend, s.legendHeight = arrange(s.keys(), s.width-2*margin)
	s.height += s.legendHeight
	s.top += s.legendHeight
	s.shift(s.legendHeight)
	s.write()
	return s
}

// gather takes what touches the window and the processes shown.
func (s *scene) gather() {
	flights := flightsOf(s.trace)
	lateness(s.trace, flights, s.view.Bound)
	for _, f := range flights {
		if !s.shows(f.from) || !s.shows(f.to) || f.sent > s.to || f.fate != underway && f.ended < s.from {
			continue
		}
		if f.fate == underway && f.sent < s.from {
			continue
		}
		if most := int(maxFlights * s.pages); len(s.flights) == most {
			s.folded = clean(fmt.Sprintf("%s Messages after the first %d are not drawn.", s.folded, most))
			break
		}
		s.flights = append(s.flights, f)
	}
	s.extend()
	s.gatherPhases()
	for _, b := range bandsOf(s.trace) {
		if _, shown := s.rows[b.id]; shown && b.from <= s.to && b.to > s.from {
			s.bands = append(s.bands, b)
		}
	}
	for _, c := range cutsOf(s.trace) {
		if c.from <= s.to && c.to > s.from {
			s.cuts = append(s.cuts, c)
		}
	}
	for _, c := range changesOf(s.trace) {
		if s.inside(c.at) && len(s.changes) < maxSpans {
			s.changes = append(s.changes, c)
		}
	}
	if n := max(len(s.bands), len(s.cuts)); n > maxSpans {
		s.folded = clean(fmt.Sprintf("%s There are %d faults; only the first %d are drawn.", s.folded, n, maxSpans))
		s.bands, s.cuts = s.bands[:min(len(s.bands), maxSpans)], s.cuts[:min(len(s.cuts), maxSpans)]
	}
	s.foldIdle(typical(s.flights, s.to-s.from))
}

// extend makes room at the end of the window, unless it was asked for, so that
// the fate of messages that were sent last can be seen.
func (s *scene) extend() {
	if s.view.To != 0 {
		return
	}
	transit, end := typical(s.flights, s.to-s.from), s.to
	for _, f := range s.flights {
		if f.known && f.ended == f.sent && f.fate != arrived && f.sent <= s.to {
			end = max(end, f.sent+transit*3/5)
		}
	}
	if s.view.Scale > 0 {
		end = min(end, max(s.to, s.from+s.view.Scale))
	}
	s.to = end
}

// measure fixes the sizes, from the bottom up but for the legend.
func (s *scene) measure() {
	page := draw.Length(cmp.Or(s.view.Width, spaceWidth)) * pixel
	s.width = page * s.pages
	names := style(labelSize, ink)
	for _, id := range s.order {
		s.left = max(s.left, names.Width(s.name(id)))
	}
	s.left = min(s.left, nameColumn(page)) + margin + 8
	if s.view.Scale > 0 {
		s.left = scaledLeft + margin
	}
	s.right = s.width - margin - 6
	s.setScale()
	s.placeFailures()
	inner := s.width - 2*margin
	s.titles = wrap(bold(titleSize, ink), s.title, inner, mostLines(2, page))
	s.notes = wrap(style(smallSize, soft), s.remarks(), inner, mostLines(3, page))
	s.gap = min(max(260/draw.Length(max(len(s.order)-1, 1)), 44), 96)
	if s.isNarrow() && len(s.order) == 2 && len(s.flights) > 4 && !s.view.NoLabels {
		s.gap = 150 // the labels need several rows
	}
	s.level()
	bottom := margin + 6 + axisRoom + footRoom
	s.top = bottom + s.gap*draw.Length(len(s.order)-1)
	s.height = s.top + headRoom + s.phaseRoom() + stripRow*draw.Length(s.stripRows()) + failureRow*draw.Length(s.failureRows) +
		noteRow*draw.Length(len(s.notes)) + 3 + titleRow*draw.Length(len(s.titles)) + 6 + margin
}

// nameColumn returns the most room that the processes' names get.
func nameColumn(page draw.Length) draw.Length {
	if pixels(page) == phoneWidth {
		return page / 3
	}
	return page / 5
}

// remarks are what is said below the title: what is not shown, and how to read
// what was asked for.
func (s *scene) remarks() string {
	var parts []string
	for _, part := range []string{s.folded, s.unseen(), s.stampNote(), s.clockNote()} {
		if part != "" {
			parts = append(parts, part)
		}
	}
	return strings.Join(parts, " ")
}

// notice is a text above the process lines: a cut's, a change's or a moment's.
type notice struct {
	from time.Duration
	text string
}

func (s *scene) notices() (list []notice) {
	for _, c := range s.cuts {
		list = append(list, notice{max(c.from, s.from), c.text})
	}
	for _, c := range s.changes {
		list = append(list, notice{c.at, c.text})
	}
	for _, m := range s.named {
		list = append(list, notice{m.At, clean(m.Text)})
	}
	return list
}

// noticeAt is where a notice begins, and its text as far as there is room.
func (s *scene) noticeAt(n notice) (x draw.Length, text string) {
	st := style(smallSize, ink)
	x = max(s.x(n.from), s.left)
	if over := x + st.Width(n.text) - (s.width - margin); over > 0 {
		x = max(s.left, x-over)
	}
	return x, fit(st, n.text, s.width-margin-x)
}

// level gives the notices rows of their own where they would overlap, at most
// three.
func (s *scene) level() {
	var ends [][]stride
	st := style(smallSize, ink)
	for _, n := range s.notices() {
		x, text := s.noticeAt(n)
		box := stride{x, x + st.Width(text) + 6}
		row := 0
		for row < len(ends) && box.meets(ends[row]) {
			row++
		}
		switch {
		case row == 3:
			row = -1
		case row == len(ends):
			ends = append(ends, nil)
		}
		if row >= 0 {
			ends[row] = append(ends[row], box)
		}
		s.levels = append(s.levels, row)
	}
}

// stride is an interval on paper.
type stride [2]draw.Length

func (g stride) meets(others []stride) bool {
	for _, o := range others {
		if g[0] < o[1] && o[0] < g[1] {
			return true
		}
	}
	return false
}

// stripRows is how many rows the notices take.
func (s *scene) stripRows() int {
	rows := 0
	for _, l := range s.levels {
		rows = max(rows, l+1)
	}
	return rows
}

// strip is the Y of the notices' lowest row.
func (s *scene) strip() draw.Length { return s.top + headRoom + s.phaseRoom() + 3 }

// shift moves what was laid out up by the height of the legend.
func (s *scene) shift(by draw.Length) {
	for i := range s.arrows {
		for k := range s.arrows[i].path {
			s.arrows[i].path[k].Y += by
		}
	}
	for i := range s.signs {
		s.signs[i].at.Y += by
	}
	for i := range s.stamps {
		s.stamps[i].at.Y += by
	}
	for i := range s.ticks {
		s.ticks[i].at.Y += by
	}
}

func (s *scene) y(id sim.ID) draw.Length { return s.top - s.gap*draw.Length(s.rows[id]) }

// bottom is the Y of the time axis.
func (s *scene) bottom() draw.Length { return s.top - s.gap*draw.Length(len(s.order)-1) - footRoom }

func (s *scene) name(id sim.ID) string { return clean(s.trace.Name(id)) }

func (s *scene) inside(at time.Duration) bool { return at >= s.from && at <= s.to }

func withoutNotes(t *sim.Trace) *sim.Trace {
	rest := *t
	rest.Events = slices.DeleteFunc(slices.Clone(t.Events), func(e sim.Event) bool { return e.Kind == sim.EventNote })
	return &rest
}
