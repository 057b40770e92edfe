package chart

import (
	"fmt"
	"image/color"
	"math"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	hues "github.com/faultline-go/faultline/pkg/internal/viewer/palette"
)

// Service is one system in a [CAPPlane]. It describes how the system answers without a
// partition and, if that was measured, during one.
type Service struct {
	Name             string
	Connected, Split Answering
}

// Answering is the latency and availability that clients observe.
type Answering struct {
	// P50 and P99 are the median and the 99th percentile of the latency of answered requests,
	// in ms. If both are zero in Service.Split, the system was not measured during a
	// partition.
	P50, P99 float64
	// Available is the fraction of requests that were answered in time, from 0 to 1. Low and
	// High are an interval around it, or both 0.
	Available, Low, High float64
}

func (a Answering) measured() bool { return a != Answering{} }

// mostServices bounds a plane to what can be told apart.
const mostServices = 12

// CAPPlane plots availability against latency, to show which of the two each system gives
// up during a partition. A filled marker shows the system without a partition, a hollow
// marker shows it during one, and an arrow joins them. Each marker is at the median
// latency, with a line to the 99th percentile. X is in ms and always logarithmic, and Y is
// a share. A value beyond the range of an axis is drawn at its edge, and the legend says so.
func CAPPlane(spec Spec, services ...Service) *Picture {
	if err := checkServices(spec, services); err != nil {
		return failed("CAP plane: %w", err)
	}
	if spec.X.Label == "" {
		spec.X.Label, spec.X.Unit = "latency, median to 99th percentile", "ms"
	}
	if spec.Y.Label == "" {
		spec.Y.Label = "share of requests answered"
	}
	p := newPlane(spec, services)
	s := sheet{spec: spec, legend: p.legend(), height: 250, body: p.draw}
	picture := s.picture(p.describe())
	return picture.redrawnBy(spec, func(s Spec) *Picture { return CAPPlane(s, services...) })
}

func checkServices(spec Spec, services []Service) error {
	spec.X.Log = true
	if err := spec.check(); err != nil {
		return err
	}
	if n := len(services); n == 0 || n > mostServices {
		return fmt.Errorf("there are %d systems: give 1 to %d", n, mostServices)
	}
	if spec.Y.Log {
		return fmt.Errorf("a share can be 0, so its axis cannot be logarithmic: leave out Y.Log")
	}
	for i, s := range services {
		if err := s.Connected.check(); err != nil {
			return fmt.Errorf("system %s, connected: %w", named(s.Name, i), err)
		}
		if !s.Split.measured() {
			continue
		}
		if err := s.Split.check(); err != nil {
			return fmt.Errorf("system %s, split: %w", named(s.Name, i), err)
		}
	}
	return nil
}

func (a Answering) check() error {
	positive := Axis{Log: true}
	for _, v := range []float64{a.P50, a.P99} {
		if err := positive.admits(v); err != nil {
			return fmt.Errorf("a latency %w; if nothing is answered, give the time limit", err)
		}
	}
	shares := []float64{a.Available, a.Low, a.High}
	if slices.ContainsFunc(shares, func(v float64) bool { return math.IsNaN(v) || v < 0 || v > 1 }) {
		return fmt.Errorf("the availability is %v (%v to %v): a share is between 0 and 1", a.Available, a.Low, a.High)
	}
	if a.P99 < a.P50 {
		return fmt.Errorf("P99 %v ms is below P50 %v ms", a.P99, a.P50)
	}
	if a.interval() && (a.Low > a.Available || a.High < a.Available) {
		return fmt.Errorf("the availability %v is outside its interval %v to %v", a.Available, a.Low, a.High)
	}
	return nil
}

func (a Answering) interval() bool { return a.Low != 0 || a.High != 0 }

func (a Answering) words() string {
	return fmt.Sprintf("%.4g of requests answered, half within %.4g ms and 99%% within %.4g ms", a.Available, a.P50, a.P99)
}

func (p *plane) describe() string {
	text := fmt.Sprintf("Latency and availability of %d systems.", len(p.services))
	for i, s := range p.services {
		text += fmt.Sprintf(" %s, connected: %s.", called(s.Name, "System", i), s.Connected.words())
		if s.Split.measured() {
			text += fmt.Sprintf(" Under a partition: %s.", s.Split.words())
		}
	}
	return headline(p.spec) + text
}

// plane is a CAP plane before it is drawn.
type plane struct {
	spec     Spec
	services []Service
	x, y     ruler // of latencies in ms, and of shares
}

func newPlane(spec Spec, services []Service) *plane {
	p := &plane{spec: spec, services: services, x: ruler{low: spec.X.Min, high: spec.X.Max, log: true}, y: ruler{high: 1}}
	if spec.Y.fixed() {
		p.y.low, p.y.high = spec.Y.Min, spec.Y.Max
	}
	if spec.X.fixed() {
		return p
	}
	e := nothing()
	for _, s := range services {
		e.add(s.Connected.P50, s.Connected.P99)
		if s.Split.measured() {
			e.add(s.Split.P50, s.Split.P99)
		}
	}
	for _, m := range spec.X.Marks {
		e.add(m.At)
	}
	more := max(math.Pow(e.high/e.low, 0.12), 1.4)
	p.x.low, p.x.high = e.low/more, e.high*more
	return p
}

func (p *plane) legend() []entry {
	state := func(hollow bool) func(draw.Canvas, draw.Rectangle) {
		return func(c draw.Canvas, box draw.Rectangle) {
			dot := disc(nil, box.Center(), 4)
			if !hollow {
				c.Fill(dot, ink)
			}
			c.Stroke(dot, stroke(ink, 1.2))
		}
	}
	list := []entry{{"no partition", state(false)}}
	if slices.ContainsFunc(p.services, func(s Service) bool { return s.Split.measured() }) {
		list = append(list, entry{"under a partition", state(true)})
	}
	for i, s := range p.services {
		if !p.holds(s.Connected) || s.Split.measured() && !p.holds(s.Split) {
			list = append(list, entry{called(s.Name, "system", i) + " goes off the axis", lookOf(i).key})
		}
	}
	return list
}

func (p *plane) holds(a Answering) bool {
	return p.x.contains(a.P50) && p.x.contains(a.P99) && p.y.contains(a.Available)
}

func (p *plane) draw(c draw.Canvas) {
	box := c.Rectangle
	box.Min.X += 46
	box.Min.Y += 36
	box.Max.X -= 8
	box.Max.Y -= 16
	at := func(ms, share float64) draw.Point {
		x, y := clampLength(p.x.share(ms), 0, 1), clampLength(p.y.share(share), 0, 1)
		return draw.Point{X: box.Min.X + box.Size().X*x, Y: box.Min.Y + box.Size().Y*y}
	}
	plot, a := draw.Canvas{Surface: c.Surface, Rectangle: box}, axes{x: axis{ruler: p.x}, y: axis{ruler: p.y}}
	spans{p.spec}.plot(plot, a)
	p.drawAxes(c, box, at)
	marks{spec: p.spec}.plot(plot, a)
	b := &board{frame: draw.Rectangle{Min: box.Min, Max: c.Max}}
	for i, s := range p.services {
		b.taken = append(b.taken, p.drawService(c, lookOf(i), s, at, b)...)
	}
	st := bold(tickSize, ink)
	for i, s := range p.services {
		name := fit(st, clean(s.Name), box.Size().X/3)
		if name == "" {
			continue
		}
		st.Color = p.nameColour(i)
		w := st.Width(name)
		from := at(s.Connected.P50, s.Connected.Available)
		spots := around8(from, w, tickSize)
		if s.Split.measured() {
			spots = append(spots, around8(at(s.Split.P50, s.Split.Available), w, tickSize)...)
		}
		b.write(c, st, name, spots, 0, 2)
	}
}

// nameColour is the colour of a name: dark enough to be read.
func (p *plane) nameColour(i int) color.RGBA {
	own := lookOf(i).colour
	if hues.Contrast(own, white) < hues.MinContrast {
		return ink
	}
	return own
}

// around8 lists lower left corners of boxes around a point.
func around8(at draw.Point, w, h draw.Length) (spots []draw.Point) {
	for _, far := range []draw.Length{7, 13, 22, 34} {
		for _, dy := range []draw.Length{far - 2, -far - h + 2} {
			for _, dx := range []draw.Length{-w / 2, 2, -w - 2} {
				spots = append(spots, draw.Point{X: at.X + dx, Y: at.Y + dy})
			}
		}
		spots = append(spots, draw.Point{X: at.X + far, Y: at.Y - h/2}, draw.Point{X: at.X - far - w, Y: at.Y - h/2})
	}
	return spots
}

func (p *plane) drawAxes(c draw.Canvas, box draw.Rectangle, at func(ms, share float64) draw.Point) {
	s := style(tickSize, ink)
	s.XAlign, s.YAlign = draw.XCenter, draw.YTop
	var lines [][]draw.Point
	free := draw.Length(math.Inf(-1))
	for _, t := range (logTicks{}).Ticks(p.x.low, p.x.high) {
		x, half := at(t.Value, 0).X, s.Width(t.Label)/2
		lines = append(lines, []draw.Point{{X: x, Y: box.Min.Y}, {X: x, Y: box.Max.Y}})
		if x-half > free+3 && x+half < c.Max.X {
			c.Write(s, draw.Point{X: x, Y: box.Min.Y - 4}, t.Label)
			free = x + half
		}
	}
	s.XAlign, s.YAlign = draw.XRight, draw.YCenter
	for _, t := range (linearTicks{}).Ticks(p.y.low, p.y.high) {
		y := at(p.x.low, t.Value).Y
		lines = append(lines, []draw.Point{{X: box.Min.X, Y: y}, {X: box.Max.X, Y: y}})
		c.Write(s, draw.Point{X: box.Min.X - 5, Y: y}, t.Label)
	}
	c.Stroke(draw.Lines(lines...), stroke(grid, 0.75))
	c.StrokeLine(stroke(soft, 0.75), box.Min.X, box.Min.Y, box.Max.X, box.Min.Y)
	name := style(labelSize, ink)
	letters(c, name, draw.Point{X: box.Center().X, Y: c.Min.Y + 0.6*labelSize}, fit(name, p.spec.X.name(), c.Size().X))
	name.Upright = true
	letters(c, name, draw.Point{X: c.Min.X + 0.6*labelSize, Y: box.Center().Y}, fit(name, p.spec.Y.name(), c.Size().Y))
}

// drawService draws a system's markers, intervals and arrow, and returns what
// its markers cover.
func (p *plane) drawService(c draw.Canvas, l look, s Service, at func(ms, share float64) draw.Point, b *board) (taken []draw.Rectangle) {
	const r = draw.Length(4.5)
	for k, a := range []Answering{s.Connected, s.Split} {
		if !a.measured() {
			continue
		}
		middle := at(a.P50, a.Available)
		tail := at(a.P99, a.Available)
		lines := [][]draw.Point{{middle, tail}, {{X: tail.X, Y: tail.Y - 3}, {X: tail.X, Y: tail.Y + 3}}}
		if a.interval() {
			low, high := at(a.P50, a.Low), at(a.P50, a.High)
			lines = append(lines, []draw.Point{low, high}, []draw.Point{{X: low.X - 3, Y: low.Y}, {X: low.X + 3, Y: low.Y}},
				[]draw.Point{{X: high.X - 3, Y: high.Y}, {X: high.X + 3, Y: high.Y}})
			b.crossed = append(b.crossed, [2]draw.Point{low, high})
		}
		c.Stroke(draw.Lines(lines...), stroke(l.colour, 1.2))
		b.crossed = append(b.crossed, [2]draw.Point{middle, tail})
		marker := l.marker(nil, middle, r)
		if k == 0 {
			c.Fill(marker, l.colour)
		} else {
			c.Fill(marker, white)
		}
		c.Stroke(marker, stroke(l.colour, 1.4))
		c.Tell(marker, clean(s.Name+[...]string{", connected: ", ", under a partition: "}[k]+a.words()))
		taken = append(taken, draw.Rectangle{Min: draw.Point{X: middle.X - r, Y: middle.Y - r}, Max: draw.Point{X: middle.X + r, Y: middle.Y + r}})
	}
	if s.Split.measured() {
		p.drawMove(c, l, at(s.Connected.P50, s.Connected.Available), at(s.Split.P50, s.Split.Available), b)
	}
	return taken
}

// drawMove draws the arrow from the whole network to the split one.
func (p *plane) drawMove(c draw.Canvas, l look, from, to draw.Point, b *board) {
	const gap = draw.Length(6.5)
	d := length(from, to)
	if d < 2*gap+6 {
		return
	}
	u := draw.Point{X: (to.X - from.X) / d, Y: (to.Y - from.Y) / d}
	from, to = draw.Point{X: from.X + gap*u.X, Y: from.Y + gap*u.Y}, draw.Point{X: to.X - gap*u.X, Y: to.Y - gap*u.Y}
	c.StrokeLine(stroke(l.colour, 1.2, 4, 2.5), from.X, from.Y, to.X, to.Y)
	c.Fill(polygon(nil, draw.Point{X: to.X - 3*u.X, Y: to.Y - 3*u.Y}, 4, 3, math.Atan2(float64(u.Y), float64(u.X))), l.colour)
	b.crossed = append(b.crossed, [2]draw.Point{from, to})
}
