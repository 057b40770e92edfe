package cluster

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"sort"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/palette"
	"github.com/faultline-go/faultline/pkg/sim"
)

// The size of the stage, in the units of Process.X and Process.Y.
const (
	stageWidth  = 560.0
	stageHeight = 320.0
)

// layOutStage places the processes and lists the links between them.
func (b *builder) layOutStage() {
	n := len(b.Processes)
	servers := n
	if i := slices.IndexFunc(b.Processes, func(p Process) bool { return p.Client }); i >= 0 {
		servers = i
	}
	b.Radius = max(min(34, 46-3*float64(n)), 22)
	if n > 12 {
		b.Radius = 15
	}
	switch graph := b.spec.Config.Graph; {
	case graph.Kind == sim.Grid && graph.Size > 0 && servers == n:
		b.placeInGrid(graph.Size)
	case n > 3 && n > servers && n-servers <= 4 && servers <= 8:
		placeInColumn(b.Processes[servers:], 40)
		centre := 345.0
		if n-servers <= 2 { // they fit into the corners
			centre = 305
		}
		b.placeInRing(b.Processes[:servers], centre)
	default:
		b.placeInRing(b.Processes, stageWidth/2)
	}
	neighbours := b.neighbours(servers)
	b.Links = [][2]sim.ID{}
	for from := range sim.ID(servers) {
		for to := from + 1; int(to) < n; to++ {
			if int(to) >= servers || neighbours == nil || slices.Contains(neighbours[from], to) {
				b.Links = append(b.Links, [2]sim.ID{from, to})
			}
		}
	}
}

// peerProbe is a node that only reports its peers.
type peerProbe struct{ peers [][]sim.ID }

func (p peerProbe) Start(env sim.Env)          { p.peers[env.ID()] = env.Peers() }
func (peerProbe) Receive(sim.Env, sim.ID, any) {}
func (peerProbe) Timer(sim.Env, string)        {}

// neighbours returns the peers of each server, or nil if all are connected.
func (b *builder) neighbours(servers int) [][]sim.ID {
	c := b.spec.Config
	if c.Graph.Kind == sim.Complete {
		return nil
	}
	probe := peerProbe{make([][]sim.ID, servers)}
	w, err := sim.New(sim.Config{Nodes: servers, Seed: c.Seed, Graph: c.Graph}, func(sim.ID) sim.Node { return probe })
	if err != nil {
		return nil
	}
	w.RunUntil(nil)
	return probe.peers
}

func (b *builder) placeInRing(ring []Process, centre float64) {
	n := len(ring)
	wide := min(centre, stageWidth-centre) - b.Radius - 75 // leaves room for captions at the sides
	tall := stageHeight/2 - b.Radius - 30
	start := -math.Pi / 2
	switch {
	case n == 1:
		wide, tall = 0, 0
	case n == 2:
		start = math.Pi
	case n == 4:
		start, wide, tall = -3*math.Pi/4, min(wide*0.9, 160), tall*1.25
	}
	top, bottom := math.Inf(1), math.Inf(-1)
	for i := range ring {
		sin, cos := math.Sincos(start + 2*math.Pi*float64(i)/float64(n))
		ring[i].X, ring[i].Y, ring[i].Side = centre+wide*cos, tall*sin, side(cos, sin, n)
		top, bottom = min(top, ring[i].Y), max(bottom, ring[i].Y)
	}
	stretch := 1.0 // an odd ring does not reach the bottom of its ellipse
	if n%2 == 1 && n > 1 {
		stretch = 2 * tall / (bottom - top)
	}
	for i := range ring {
		ring[i].X, ring[i].Y = math.Round(ring[i].X), math.Round(stageHeight/2+(ring[i].Y-(top+bottom)/2)*stretch)
	}
}

// side returns the side of a process that faces away from the ring's centre.
func side(cos, sin float64, n int) string {
	switch {
	case n > 4 && cos > 0.7:
		return "right"
	case n > 4 && cos < -0.7:
		return "left"
	case n > 2 && sin < -0.01:
		return "above"
	}
	return "below"
}

func placeInColumn(column []Process, x float64) {
	for i := range column {
		y := stageHeight * (float64(i) + 0.5) / float64(len(column))
		if len(column) <= 2 { // clear of the ring's leftmost process
			y = []float64{stageHeight - 112, 40}[len(column)-1-i]
		}
		column[i].X, column[i].Y, column[i].Side = x, math.Round(y), "below"
	}
}

func (b *builder) placeInGrid(columns int) {
	rows := (len(b.Processes) + columns - 1) / columns
	b.Radius = math.Floor(min(b.Radius, stageHeight/float64(rows)/3.4, stageWidth/float64(columns)/3))
	for i := range b.Processes {
		p := &b.Processes[i]
		p.X = math.Round(stageWidth * (float64(i%columns) + 0.5) / float64(columns))
		p.Y, p.Side = math.Round(stageHeight*(float64(i/columns)+0.42)/float64(rows)), "below"
	}
}

// styleKinds gives each kind of message the colour and the shape that diagrams give it.
func (b *builder) styleKinds() {
	styles := palette.Assign(b.kinds, b.spec.Colors)
	b.Kinds = []Kind{}
	taken := map[palette.Style]bool{}
	for i, name := range b.kinds {
		style := styles[name]
		if style.Shape == palette.None { // all shapes are in use, but not in grey
			style.Shape = palette.Styles[i%(len(palette.Styles)-1)].Shape
		}
		// Kinds that mention the same colour, such as a red prevote and a red precommit, differ in shape.
		for _, other := range palette.Styles {
			if taken[style] && other.Shape != palette.None {
				style.Shape = other.Shape
			}
		}
		taken[style] = true
		shape := "M-1 0a1 1 0 1 0 2 0a1 1 0 1 0-2 0"
		for i, corner := range style.Shape.Corners() {
			if i == 0 {
				shape = "M"
			}
			shape += fmt.Sprintf("%.2f %.2f ", corner[0], 0-corner[1])
		}
		b.Kinds = append(b.Kinds, Kind{Name: name, Colour: style.Name, Shape: shape + "Z", hex: style.Hex()})
	}
}

// travels reports whether the flight is drawn on a link.
func (f *Flight) travels() bool { return f.From != f.To && f.From != sim.Outside }

// lostAtOnce reports whether the simulator dropped it when it was sent.
func (f *Flight) lostAtOnce() bool { return f.Fate != "" && f.First == f.Last && f.Due == f.Sent }

// medianDelay returns the median delay of the recorded messages that take any time.
func (b *builder) medianDelay() time.Duration {
	var delays []time.Duration
	for _, f := range b.Flights {
		if f.travels() && f.Due > f.Sent {
			delays = append(delays, f.Due-f.Sent)
		}
	}
	if len(delays) == 0 {
		return 0
	}
	slices.Sort(delays)
	return delays[len(delays)/2]
}

// layOutTime makes the time axis, and places the frames and the flights on it. The
// axis is linear while messages are in flight, and compressed while none is.
func (b *builder) layOutTime(typical time.Duration) {
	typical = cmp.Or(typical, b.medianDelay())
	tie := 0.002 // the distance between frames of the same time
	if typical == 0 {
		tie, typical = 0.4, max((b.End-b.Frames[0].At)/time.Duration(len(b.Frames)), 1)
	}
	busy := make([]time.Duration, len(b.Frames)) // until when the messages that start in a frame travel
	for _, f := range b.Flights {
		until := min(f.Due, b.Frames[f.First].At+12*typical)
		if f.Due < 0 || f.lostAtOnce() {
			until = b.Frames[f.First].At + typical
		}
		if f.travels() {
			busy[f.First] = max(busy[f.First], until)
		}
	}
	now, x, busyUntil := b.Frames[0].At, 0.0, time.Duration(0)
	mark := func() { b.Axis = append(b.Axis, [2]float64{float64(now), round(x)}) }
	advance := func(to time.Duration) {
		if linear := min(busyUntil, to); linear > now {
			now, x = linear, x+float64(linear-now)/float64(typical)
		}
		if idle := float64(to-now) / float64(typical); idle > 1 {
			mark()
			now, x = to, x+min(1+0.6*math.Log(idle), 3)
			mark()
		} else if idle > 0 {
			now, x = to, x+idle
		}
	}
	mark()
	for i := range b.Frames {
		advance(b.Frames[i].At)
		if i > 0 && x < b.Frames[i-1].X+tie {
			x = b.Frames[i-1].X + tie
		}
		b.Frames[i].X, busyUntil = round(x), max(busyUntil, busy[i])
	}
	if b.Failure == nil && !b.More { // let the last messages be seen
		b.End = max(b.End, min(busyUntil, b.End+typical))
	}
	advance(b.End)
	x += tie
	mark()
	b.placeFlights(typical)
}

func round(x float64) float64 { return math.Round(x*1000) / 1000 }

func (b *builder) placeFlights(typical time.Duration) {
	points := slices.Clone(b.Axis)
	for _, f := range b.Frames {
		points = append(points, [2]float64{float64(f.At), f.X})
	}
	slices.SortFunc(points, func(p, q [2]float64) int { return cmp.Or(cmp.Compare(p[1], q[1]), cmp.Compare(p[0], q[0])) })
	xOf := func(t time.Duration) float64 {
		i := sort.Search(len(points), func(i int) bool { return points[i][0] >= float64(t) })
		if i == len(points) {
			return round(points[i-1][1] + (float64(t)-points[i-1][0])/float64(typical))
		} else if i == 0 {
			return 0
		}
		p, q := points[i-1], points[i]
		return round(p[1] + (q[1]-p[1])*(float64(t)-p[0])/(q[0]-p[0]))
	}
	for i := range b.Flights {
		f := &b.Flights[i]
		f.X0, f.Reach = b.Frames[f.First].X, 1
		switch {
		case f.lostAtOnce():
			f.X1, f.Reach = round(f.X0+0.5), 0.5
		case f.Fate == "dropped":
			f.X1, f.Reach = b.Frames[f.Last].X, 0.5
			if f.Due >= 0 {
				f.Reach = round(min((f.X1-f.X0)/max(xOf(f.Due)-f.X0, 0.001), 1))
			}
		case f.Due < 0:
			f.X1, f.Reach = round(f.X0+0.5), 0.5
		case f.Last >= 0 && b.Frames[f.Last].At == f.Due:
			f.X1 = b.Frames[f.Last].X
		default:
			f.X1 = max(xOf(f.Due), f.X0)
		}
	}
}
