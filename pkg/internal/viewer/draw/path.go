package draw

import (
	"math"
	"slices"
)

// Length is in points, of which 72 are an inch.
type Length float64

// Pixel is a pixel of a page, of which 96 are an inch.
const Pixel Length = 0.75

// Point is a place on the paper. Y grows upwards.
type Point struct{ X, Y Length }

// Add moves a point.
func (p Point) Add(by Point) Point { return Point{p.X + by.X, p.Y + by.Y} }

// Sub is the way from q to p.
func (p Point) Sub(q Point) Point { return Point{p.X - q.X, p.Y - q.Y} }

// Rectangle is bounded by its lower left and its upper right corner.
type Rectangle struct{ Min, Max Point }

// Size is its width and height.
func (r Rectangle) Size() Point { return r.Max.Sub(r.Min) }

// Center is the point in its middle.
func (r Rectangle) Center() Point {
	return Point{(r.Min.X + r.Max.X) / 2, (r.Min.Y + r.Max.Y) / 2}
}

// Add moves a rectangle.
func (r Rectangle) Add(by Point) Rectangle { return Rectangle{r.Min.Add(by), r.Max.Add(by)} }

// Path is the rectangle's outline.
func (r Rectangle) Path() (p Path) {
	p.Move(r.Min)
	p.Line(Point{r.Max.X, r.Min.Y})
	p.Line(r.Max)
	p.Line(Point{r.Min.X, r.Max.Y})
	p.Close()
	return p
}

// Path is a line or an outline, of one or more pieces.
type Path []Step

// Step is one step of a path. Which fields count depends on Kind.
type Step struct {
	Kind StepKind
	// To is where the step ends; of an arc it is the centre.
	To Point
	// Control are the control points of a Bézier curve.
	Control [2]Point
	// Radius, Start and Angle are of an arc, in radians, counter-clockwise.
	Radius       Length
	Start, Angle float64
}

// StepKind says what a step of a path does.
type StepKind uint8

// The kinds of steps.
const (
	Move StepKind = iota
	Line
	Curve
	Arc
	Close
)

// Move begins a piece at a point.
func (p *Path) Move(to Point) { *p = append(*p, Step{Kind: Move, To: to}) }

// Line goes straight to a point.
func (p *Path) Line(to Point) { *p = append(*p, Step{Kind: Line, To: to}) }

// Curve goes to a point along a cubic Bézier curve.
func (p *Path) Curve(a, b, to Point) {
	*p = append(*p, Step{Kind: Curve, To: to, Control: [2]Point{a, b}})
}

// Arc goes straight to where the arc begins, unless the path is there, and then
// along it.
func (p *Path) Arc(centre Point, radius Length, start, angle float64) {
	*p = append(*p, Step{Kind: Arc, To: centre, Radius: radius, Start: start, Angle: angle})
}

// Close goes back to where the piece began.
func (p *Path) Close() { *p = append(*p, Step{Kind: Close}) }

// At is the point of an arc in a direction.
func (s Step) At(angle float64) Point {
	sin, cos := math.Sincos(angle)
	return Point{s.To.X + s.Radius*Length(cos), s.To.Y + s.Radius*Length(sin)}
}

// Lines is a path through each list of points.
func Lines(lines ...[]Point) (path Path) {
	for _, line := range lines {
		for i, p := range line {
			if i == 0 {
				path.Move(p)
			} else {
				path.Line(p)
			}
		}
	}
	return path
}

// Area is the outline of a polygon.
func Area(corners []Point) Path {
	path := Lines(corners)
	if len(path) > 0 {
		path.Close()
	}
	return path
}

// edge is a side of a rectangle. Its outside lies beyond at on an axis, in the
// direction of sign.
type edge struct {
	upright bool
	at      Length
	sign    Length
}

func (r Rectangle) edges() [4]edge {
	return [4]edge{{true, r.Min.X, -1}, {true, r.Max.X, 1}, {false, r.Min.Y, -1}, {false, r.Max.Y, 1}}
}

// beyond is how far outside a point lies.
func (e edge) beyond(p Point) Length {
	if e.upright {
		return e.sign * (p.X - e.at)
	}
	return e.sign * (p.Y - e.at)
}

// crossing is where the line between two points on either side meets the edge.
func (e edge) crossing(a, b Point) Point {
	part := e.beyond(a) / (e.beyond(a) - e.beyond(b))
	return Point{a.X + (b.X-a.X)*part, a.Y + (b.Y-a.Y)*part}
}

const slop Length = 1e-6 // of rounding

// ClipLines returns the parts of lines that lie in the rectangle.
func (r Rectangle) ClipLines(lines ...[]Point) [][]Point {
	for _, e := range r.edges() {
		var kept [][]Point
		for _, line := range lines {
			kept = append(kept, e.clipLine(line)...)
		}
		lines = kept
	}
	return lines
}

func (e edge) clipLine(line []Point) (parts [][]Point) {
	var part []Point
	for i, p := range line {
		inside := e.beyond(p) <= slop
		if i > 0 && inside != (e.beyond(line[i-1]) <= slop) {
			part = append(part, e.crossing(line[i-1], p))
		}
		if inside {
			part = append(part, p)
		} else if len(part) > 1 {
			parts, part = append(parts, part), nil
		} else {
			part = nil
		}
	}
	if len(part) > 1 {
		parts = append(parts, part)
	}
	return parts
}

// ClipArea returns the part of a polygon that lies in the rectangle.
func (r Rectangle) ClipArea(corners []Point) []Point {
	for _, e := range r.edges() {
		var kept []Point
		for i, p := range corners {
			before := corners[(i+len(corners)-1)%len(corners)]
			if inside := e.beyond(p) <= slop; inside != (e.beyond(before) <= slop) {
				kept = append(kept, e.crossing(before, p))
			}
			if e.beyond(p) <= slop {
				kept = append(kept, p)
			}
		}
		corners = kept
	}
	return slices.Clip(corners)
}
