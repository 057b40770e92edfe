package chart

import (
	"cmp"
	"fmt"
	"image/color"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Steps draws a run as a strip of up to six snapshots, taken at its busiest moments.
// Each shows the processes in a ring, with messages moving between them. [SpaceTime]
// shows the same run in one diagram. In Faultline's JupyterLab, nb.Show plays the run
// as an animation instead, if it has at most 24 processes.
func Steps(t *sim.Trace, v View) *Picture {
	if err := v.check(t); err != nil {
		return failed("steps of a run: %w", err)
	}
	v.Whole = false // the strip is as wide as always
	s := newScene(t, v)
	p := newStrip(s)
	return &Picture{title: s.title, text: p.describe(), width: p.width, height: p.height, paint: p.paint, recording: p.record}
}

// playedEvents is how many events of a trace are saved with a notebook to be played.
const playedEvents = 1500

// record returns the window for the viewer, or "" if the viewer cannot show it.
func (p *strip) record() string {
	spec := cluster.Spec{Title: p.title, Label: p.view.Label}
	if all := p.view.violations(); len(all) > 0 {
		spec.Failure = &cluster.Failure{At: all[0].At, Process: sim.Outside, Text: all[0].Text}
	}
	r, err := cluster.FromSelection(p.trace, sim.Selection{From: p.view.From, Before: p.to + 1, Processes: p.view.Processes, Limit: playedEvents}, spec)
	if err != nil || p.view.Clocks { // the viewer does not show clocks
		return ""
	}
	return r.Data()
}

// Recording returns the run that nb.Show plays in place of a picture from [Steps]. It
// is empty for other pictures. Its format is not part of the API.
func (p *Picture) Recording() string {
	if p == nil || p.recording == nil {
		return ""
	}
	return p.recording()
}

// moment is one picture of a strip: how things are right after an event.
type moment struct {
	at      time.Duration
	event   int // its place in the trace
	caption string
	status  map[sim.ID]string
	bands   map[sim.ID]trouble // the worst of each process
	cuts    []span
	flights []flight // under way, or just stopped
}

// strip is a run in a few moments, side by side.
type strip struct {
	*scene
	moments       []moment
	columns       int
	cell          draw.Length // each picture's width
	ring          draw.Length // the ring's radius
	transit       time.Duration
	late          map[int]bool         // the arrivals, by their places in the trace
	readings      map[sim.ID][]reading // if clocks are shown
	names         draw.Length          // room around it for what is said of processes
	width, height draw.Length
}

const (
	mostMoments = 6
	stripNames  = draw.Length(26) // room around a ring for names and statuses
	stripLine   = draw.Length(9.5)
	stripWords  = draw.Length(51) // below it, for the caption
)

func newStrip(s *scene) *strip {
	p := &strip{scene: s, transit: typical(s.flights, s.to-s.from), late: lateIn(s)}
	if s.view.Clocks {
		p.readings = readingsOf(s.trace)
	}
	for _, place := range p.choose() {
		p.moments = append(p.moments, p.moment(place))
	}
	p.width = draw.Length(cmp.Or(s.view.Width, spaceWidth)) * pixel
	p.columns = min(len(p.moments), max(int(float64(p.width)/150), 1), 3)
	p.cell = (p.width - 2*margin) / draw.Length(p.columns)
	p.ring = min(p.cell/2-stripNames-14, 78)
	p.names = stripNames
	if p.readings != nil {
		p.names += stripLine
	}
	rows := (len(p.moments) + p.columns - 1) / p.columns
	p.height = draw.Length(rows)*p.rowHeight() + titleRow*draw.Length(len(s.titles)) + noteRow*draw.Length(len(s.notes)) + 2*margin + 6
	return p
}

func (p *strip) rowHeight() draw.Length { return 2*p.ring + 2*p.names + stripWords }

// choose picks the moments: of as many equal parts of the window, the event
// that says most in each. It returns places in the trace: if nothing happens
// in the window, that of the last event before its end.
func (p *strip) choose() []int {
	best, latest := map[int]int{}, 0
	for i, e := range p.trace.Events {
		if e.At <= p.to {
			latest = i
		}
		if e.Node == sim.Outside || !p.shows(e.Node) || !p.inside(e.At) {
			continue
		}
		part := int(mostMoments * float64(e.At-p.from) / float64(p.to-p.from+1))
		if old, is := best[part]; !is || p.weight(e) > p.weight(p.trace.Events[old]) {
			best[part] = i
		}
	}
	if len(best) == 0 {
		return []int{latest}
	}
	return slices.Sorted(maps.Values(best))
}

// violated is what went wrong at a moment, if anything did.
func (p *strip) violated(at time.Duration) string {
	for _, f := range p.view.violations() {
		if f.At == at {
			return f.Text
		}
	}
	return ""
}

// weight is how much an event is worth seeing.
func (p *strip) weight(e sim.Event) int {
	if p.violated(e.At) != "" {
		return 6
	}
	switch e.Kind {
	case sim.EventCrash:
		return 5
	case sim.EventOutput:
		return 4
	case sim.EventStatus, sim.EventPause:
		return 3
	case sim.EventDeliver:
		return 2
	case sim.EventSend:
		return 1
	}
	return 0
}

// moment is how things are right after the event at a place in the trace.
func (p *strip) moment(place int) moment {
	e := p.trace.Events[place]
	m := moment{at: e.At, event: place, caption: p.say(place), status: map[sim.ID]string{}, bands: map[sim.ID]trouble{}}
	for _, old := range p.trace.Events[:place+1] {
		switch old.Kind {
		case sim.EventStatus:
			m.status[old.Node] = clean(old.Text)
		case sim.EventCrash:
			delete(m.status, old.Node)
		}
	}
	for _, b := range bandsOf(p.trace) {
		if worst, is := m.bands[b.id]; b.from <= m.at && m.at < b.to && (!is || b.kind < worst) {
			m.bands[b.id] = b.kind
		}
	}
	for _, c := range cutsOf(p.trace) {
		if c.from <= m.at && m.at < c.to {
			m.cuts = append(m.cuts, c)
		}
	}
	for _, f := range p.flights {
		_, from := p.rows[f.from]
		_, to := p.rows[f.to]
		if from && to && f.from != f.to && f.known && f.begin <= place && p.passing(f, m.at) {
			m.flights = append(m.flights, f)
		}
	}
	return m
}

// passing tells whether a flight is to be seen at a moment.
func (p *strip) passing(f flight, at time.Duration) bool {
	end := f.ended
	if f.stoppedAtOnce() || f.fate == underway {
		end = f.sent + p.transit*6/10
	}
	return f.sent <= at && at < end
}

// progress is how far a flight has come, from 0 to 1.
func (p *strip) progress(f flight, at time.Duration) float64 {
	took, most := f.ended-f.sent, 1.0
	if f.stoppedAtOnce() || f.fate == underway {
		took, most = p.transit, 0.45
	}
	return min(float64(at-f.sent)/math.Max(float64(took), 1), most)
}

// clock writes a moment in the unit of the window's end, to what can be told
// apart in it.
func (p *strip) clock(at time.Duration) string {
	u := unitOf(p.to)
	return strconv.FormatFloat(math.Round(float64(at)/u.size*1000)/1000, 'f', -1, 64) + " " + u.name
}

// say is the event at a place in the trace in a few words.
func (p *strip) say(place int) string {
	e := p.trace.Events[place]
	name, value := p.name(e.Node), ""
	if e.Value != nil {
		value = " " + p.naming(e.Value).long
	}
	switch e.Kind {
	case sim.EventSend:
		return name + " sends" + value + " to " + p.name(e.Peer)
	case sim.EventDeliver:
		if p.late[place] {
			value += ", late"
		}
		return name + " receives" + value
	case sim.EventOutput:
		return name + " outputs" + value
	case sim.EventStatus:
		return name + " becomes " + clean(e.Text)
	case sim.EventCrash:
		return name + " crashes"
	case sim.EventStart:
		return name + " starts"
	case sim.EventDrop:
		return "a message to " + p.name(e.Peer) + " is gone: " + clean(e.Text)
	}
	return strings.TrimSpace(name + ": " + e.Kind.String() + " " + clean(e.Text))
}

func (p *strip) describe() string {
	text := fmt.Sprintf("%s. %d processes in %d moments: %s.", strings.TrimRight(p.title, ". "), len(p.order), len(p.moments),
		joined(p.moments, "; ", func(m moment) string { return fmt.Sprintf("at %s, %s", p.clock(m.at), m.caption) }))
	for _, f := range p.view.violations() {
		text += fmt.Sprintf(" At %s: %s", p.clock(f.At), f.Text)
	}
	return clean(text)
}

const nodeRadius = draw.Length(9)

func (p *strip) paint(c draw.Canvas) {
	card(c)
	s := *p.scene
	s.height = p.height
	s.paintHead(c)
	top := p.height - margin - titleRow*draw.Length(len(s.titles)) - noteRow*draw.Length(len(s.notes)) - 6
	for i, m := range p.moments {
		corner := draw.Point{X: margin + p.cell*draw.Length(i%p.columns), Y: top - p.rowHeight()*draw.Length(i/p.columns)}
		p.paintMoment(c, m, corner, i+1)
	}
}

// where is a process's place on a ring, the first at the top and the others
// clockwise.
func (p *strip) where(middle draw.Point, id sim.ID, radius draw.Length) draw.Point {
	a := math.Pi/2 - 2*math.Pi*float64(p.rows[id])/float64(len(p.order))
	return draw.Point{X: middle.X + radius*draw.Length(math.Cos(a)), Y: middle.Y + radius*draw.Length(math.Sin(a))}
}

// paintMoment draws one picture of the strip below its upper left corner.
func (p *strip) paintMoment(c draw.Canvas, m moment, corner draw.Point, number int) {
	middle := draw.Point{X: corner.X + p.cell/2, Y: corner.Y - p.names - p.ring - 14}
	c.Stroke(disc(nil, middle, p.ring), stroke(grid, 1))
	p.paintSevered(c, m, middle)
	for _, f := range m.flights {
		p.paintFlight(c, f, m, middle)
	}
	for _, id := range p.order {
		p.paintNode(c, m, id, middle)
	}
	st := bold(labelSize, ink)
	st.YAlign = draw.YTop
	c.Write(st, draw.Point{X: corner.X + 2, Y: corner.Y}, fmt.Sprintf("%d", number))
	p.paintCaption(c, m, corner, middle)
	c.Tip(draw.Tip{Text: "at " + p.clock(m.at) + ": " + m.caption, Shape: boxAt(corner.X, corner.Y+2, corner.X+p.cell, corner.Y-p.rowHeight()+2).Path()})
}

func (p *strip) paintCaption(c draw.Canvas, m moment, corner, middle draw.Point) {
	y := middle.Y - p.ring - p.names - 9
	st := bold(smallSize, ink)
	st.XAlign, st.YAlign = draw.XCenter, draw.YTop
	c.Write(st, draw.Point{X: middle.X, Y: y}, p.clock(m.at))
	lines := wrap(style(smallSize, ink), m.caption, p.cell-12, 2)
	tone := ink
	if wrong := p.violated(m.at); wrong != "" {
		lines, tone = wrap(bold(smallSize, vermillion), wrong, p.cell-12, 3), deepRed
	} else if len(m.cuts) > 0 {
		lines = append(lines[:min(len(lines), 1)], fit(style(smallSize, soft), m.cuts[len(m.cuts)-1].text, p.cell-12))
	}
	for i, line := range lines {
		st := style(smallSize, tone)
		st.XAlign, st.YAlign = draw.XCenter, draw.YTop
		c.Write(st, draw.Point{X: middle.X, Y: y - noteRow*draw.Length(i+1)}, line)
	}
}

// paintSevered crosses out the links that are cut.
func (p *strip) paintSevered(c draw.Canvas, m moment, middle draw.Point) {
	var lines [][]draw.Point
	var across draw.Path
	for i, a := range p.order {
		for _, b := range p.order[i+1:] {
			for _, cut := range m.cuts {
				if !cut.severs(a, b) && !cut.severs(b, a) {
					continue
				}
				from, to := p.where(middle, a, p.ring), p.where(middle, b, p.ring)
				lines = append(lines, []draw.Point{from, to})
				at, d := between(from, to, 0.5), direction(from, to)
				across = bars(across, at, d)
				break
			}
		}
	}
	c.Stroke(draw.Lines(lines...), stroke(soft, 0.6, 1.5, 3))
	c.Stroke(across, stroke(soft, 1.2))
}

func between(a, b draw.Point, t float64) draw.Point {
	return draw.Point{X: a.X + (b.X-a.X)*draw.Length(t), Y: a.Y + (b.Y-a.Y)*draw.Length(t)}
}

func direction(a, b draw.Point) draw.Point {
	d := max(length(a, b), 1e-9)
	return draw.Point{X: (b.X - a.X) / d, Y: (b.Y - a.Y) / d}
}

// paintFlight draws a message where it is: its way so far as a line, and what
// becomes of it as its head.
func (p *strip) paintFlight(c draw.Canvas, f flight, m moment, middle draw.Point) {
	from, to := p.where(middle, f.from, p.ring), p.where(middle, f.to, p.ring)
	d := direction(from, to)
	from = draw.Point{X: from.X + nodeRadius*d.X - 2.5*d.Y, Y: from.Y + nodeRadius*d.Y + 2.5*d.X}
	to = draw.Point{X: to.X - nodeRadius*d.X - 2.5*d.Y, Y: to.Y - nodeRadius*d.Y + 2.5*d.X}
	a := arrow{flight: f, head: true}
	tip := between(from, to, max(p.progress(f, m.at), 0.12))
	if !f.stoppedAtOnce() {
		a.fate = arrived
	}
	a.path = []draw.Point{from, tip}
	pen := a.pen()
	c.Stroke(draw.Lines([]draw.Point{tip, to}), stroke(grid, 0.75))
	c.Stroke(a.trace(nil), stroke(pen.colour, 1.2, pen.dashes()...))
	paintEnds(c, pen, []arrow{a})
}

// paintNode draws a process with its name and status beside it, outwards.
func (p *strip) paintNode(c draw.Canvas, m moment, id sim.ID, middle draw.Point) {
	at := p.where(middle, id, p.ring)
	trouble, troubled := m.bands[id]
	fill, edge := color.RGBA(white), ink
	if troubled && trouble == isDown {
		fill, edge = dark, soft
	}
	c.Fill(disc(nil, at, nodeRadius), fill)
	line := stroke(edge, 1.2)
	switch {
	case p.trace.Events[m.event].Node == id:
		line = stroke(blue, 2.4)
	case troubled && trouble != isDown:
		line.Dashes = []draw.Length{2, 2}
	}
	c.Stroke(disc(nil, at, nodeRadius), line)
	if troubled && trouble == isDown {
		c.Stroke(cross(nil, at, 4), stroke(ink, 1.5))
	}
	p.paintName(c, m, id, at, middle)
}

func (p *strip) paintName(c draw.Canvas, m moment, id sim.ID, at, middle draw.Point) {
	status := m.status[id]
	if trouble, is := m.bands[id]; is {
		status = trouble.words()
	}
	out := direction(middle, at)
	spot := draw.Point{X: at.X + (nodeRadius+4)*out.X, Y: at.Y + (nodeRadius+4)*out.Y}
	st := bold(smallSize, ink)
	st.XAlign, st.YAlign = draw.XCenter, draw.YCenter
	room := p.cell/2 - 4
	switch {
	case out.X > 0.3:
		st.XAlign, room = draw.XLeft, middle.X+p.cell/2-spot.X-2
	case out.X < -0.3:
		st.XAlign, room = draw.XRight, spot.X-(middle.X-p.cell/2)-2
	}
	lines := []string{p.name(id)}
	if local, known := localAt(p.readings[id], m.at); known {
		lines = append(lines, "shows "+p.clock(local))
	}
	if status != "" {
		lines = append(lines, status)
	}
	n := draw.Length(len(lines))
	up := spot.Y + stripLine/2*(n-1) + stripLine/2*n*out.Y
	for _, line := range lines {
		c.Write(st, draw.Point{X: spot.X, Y: up}, fit(st, line, room))
		st.Bold, st.Color = false, soft
		up -= stripLine
	}
}
