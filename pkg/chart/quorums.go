package chart

import (
	"fmt"
	"image/color"
	"math"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// Quorum is a set of nodes, which are numbered from 0.
type Quorum struct {
	Name    string
	Members []int
}

const (
	mostRing    = 40
	mostQuorums = 5
)

// Quorums draws nodes in a ring, with an outline around each quorum. Shared nodes are grey,
// and faulty ones are black, with horns. A caption gives the size of each intersection
// and the number of correct nodes in it; if there are none, the two quorums can decide
// differently. Only Title, Note, Width and Height of spec are used.
func Quorums(spec Spec, nodes []string, faulty []int, quorums ...Quorum) *Picture {
	r := &ring{spec: spec, names: nodes, faulty: faulty, quorums: quorums}
	if err := r.check(); err != nil {
		return failed("quorums: %w", err)
	}
	r.verdicts = r.judge()
	s := sheet{spec: spec, legend: r.legend(), height: 250 + 1.35*tickSize*draw.Length(len(r.verdicts)), body: r.draw}
	picture := s.picture(r.describe())
	return picture.redrawnBy(spec, func(s Spec) *Picture { return Quorums(s, nodes, faulty, quorums...) })
}

// look returns how a quorum is drawn: in the colour that its name mentions, if any.
func (r *ring) look(i int) look {
	return namedLooks(convert.All(r.quorums, func(q Quorum) string { return q.Name }))[i]
}

func (r *ring) check() error {
	if err := r.spec.check(); err != nil {
		return err
	}
	n := len(r.names)
	if n == 0 || n > mostRing {
		return fmt.Errorf("there are %d nodes: give 1 to %d", n, mostRing)
	}
	if k := len(r.quorums); k < 1 || k > mostQuorums {
		return fmt.Errorf("there are %d quorums: give 1 to %d", k, mostQuorums)
	}
	if err := members("faulty", r.faulty, n); err != nil {
		return err
	}
	for i, q := range r.quorums {
		if len(q.Members) == 0 {
			return fmt.Errorf("quorum %s has no members: give at least one", named(q.Name, i))
		}
		if err := members("quorum "+named(q.Name, i), q.Members, n); err != nil {
			return err
		}
	}
	return nil
}

func members(what string, list []int, n int) error {
	for i, m := range list {
		if m < 0 || m >= n {
			return fmt.Errorf("%s has node %d: there are nodes 0 to %d", what, m, n-1)
		}
		if slices.Contains(list[:i], m) {
			return fmt.Errorf("%s has node %d twice: list each once", what, m)
		}
	}
	return nil
}

// shared are the nodes that are in both of two lists, in ascending order.
func shared(a, b []int) (list []int) {
	for _, m := range a {
		if slices.Contains(b, m) {
			list = append(list, m)
		}
	}
	slices.Sort(list)
	return list
}

// judge says of each pair of quorums what they share; of many pairs the one
// with the fewest correct nodes.
func (r *ring) judge() (lines []string) {
	worst, fewest := "", len(r.names)+1
	for i := range r.quorums {
		for k := range i {
			line, correct := r.pair(k, i)
			lines = append(lines, line)
			if correct < fewest {
				worst, fewest = line, correct
			}
		}
	}
	if len(lines) > 3 {
		return []string{fmt.Sprintf("Of %d pairs, this one shares the fewest correct nodes: ", len(lines)) + worst}
	}
	if len(r.quorums) == 1 {
		q := r.quorums[0]
		return []string{fmt.Sprintf("%s has %d of %d nodes, %d of them correct", r.nameOf(0), len(q.Members), len(r.names), r.correct(q.Members))}
	}
	return lines
}

func (r *ring) pair(i, k int) (line string, correct int) {
	common := shared(r.quorums[i].Members, r.quorums[k].Members)
	correct = r.correct(common)
	pair := r.nameOf(i) + " ∩ " + r.nameOf(k)
	switch {
	case len(common) == 0:
		return pair + " is empty: the two can decide differently", 0
	case correct == 0:
		return fmt.Sprintf("%s = {%s}: %s, none correct", pair, r.list(common), wording.Count(len(common), "node")), 0
	}
	if len(common) == 1 {
		return fmt.Sprintf("%s = {%s}: 1 node, which is correct", pair, r.list(common)), correct
	}
	return fmt.Sprintf("%s = {%s}: %d nodes, %d of them correct", pair, r.list(common), len(common), correct), correct
}

func (r *ring) nameOf(i int) string {
	if name := clean(r.quorums[i].Name); name != "" {
		return name
	}
	return fmt.Sprintf("Q%d", i+1)
}

func (r *ring) list(nodes []int) string {
	return joined(nodes, ", ", func(m int) string { return clean(r.names[m]) })
}

func (r *ring) correct(nodes []int) int { return len(nodes) - len(shared(nodes, r.faulty)) }

func (r *ring) describe() string {
	text := fmt.Sprintf("%s in a ring, %d faulty. ", wording.Count(len(r.names), "node"), len(r.faulty))
	for i, q := range r.quorums {
		text += fmt.Sprintf("%s: %s. ", r.nameOf(i), r.list(q.Members))
	}
	return headline(r.spec) + text + strings.Join(r.verdicts, ". ") + "."
}

// inside lists the quorums that a node is in.
func (r *ring) inside(node int) (list []int) {
	for i, q := range r.quorums {
		if slices.Contains(q.Members, node) {
			list = append(list, i)
		}
	}
	return list
}

// ring is a picture of quorums before it is drawn.
type ring struct {
	spec     Spec
	names    []string
	faulty   []int
	quorums  []Quorum
	verdicts []string
}

func (r *ring) legend() (list []entry) {
	for i := range r.quorums {
		list = append(list, entry{r.nameOf(i), func(c draw.Canvas, box draw.Rectangle) {
			box.Min.X += 2
			path := rounded(shareOf(box, 0.7), 4.5)
			c.Fill(path, pale(r.look(i).colour, 0.15))
			c.Stroke(path, r.look(i).line())
		}})
	}
	dot := func(paint func(c draw.Canvas, at draw.Point)) func(draw.Canvas, draw.Rectangle) {
		return func(c draw.Canvas, box draw.Rectangle) { paint(c, box.Center()) }
	}
	common := slices.ContainsFunc(r.quorums, func(q Quorum) bool {
		return slices.ContainsFunc(q.Members, func(m int) bool { return len(r.inside(m)) > 1 })
	})
	if common {
		list = append(list, entry{"in more than one", dot(func(c draw.Canvas, at draw.Point) { drawNode(c, at, 5, true, false) })})
	}
	if len(r.faulty) > 0 {
		list = append(list, entry{"faulty", dot(func(c draw.Canvas, at draw.Point) { drawNode(c, at, 5, false, true) })})
	}
	return list
}

// drawNode draws a node as a disc, which is grey if quorums share it. Only a faulty node
// is black, and it has horns, as in a scene.
func drawNode(c draw.Canvas, at draw.Point, r draw.Length, isShared, faulty bool) {
	fill := white
	if isShared {
		fill = pale(ink, 0.25)
	}
	if faulty {
		fill = ink
		for _, side := range []draw.Length{-r, r} {
			corner := func(x, y draw.Length) draw.Point { return at.Add(draw.Point{X: x * side, Y: y * r}) }
			c.Fill(draw.Lines([]draw.Point{corner(0.95, 0.3), corner(1, 1.6), corner(0.3, 0.9)}), ink)
		}
	}
	path := disc(nil, at, r)
	c.Fill(path, fill)
	c.Stroke(path, stroke(ink, 1.2))
}

func (r *ring) draw(c draw.Canvas) {
	s := style(tickSize, ink)
	s.XAlign = draw.XCenter
	lead := 1.35 * tickSize
	for i, line := range r.verdicts {
		at := draw.Point{X: c.Center().X, Y: c.Min.Y + 3 + lead*draw.Length(len(r.verdicts)-1-i)}
		c.Write(s, at, fit(s, line, c.Size().X))
	}
	box := c.Rectangle
	box.Min.Y += lead*draw.Length(len(r.verdicts)) + 6
	size := min(box.Size().X, box.Size().Y) / 2
	n := len(r.names)
	node := min(size*0.13, 13, size*2/draw.Length(n))
	radius := size - node - 8 - 4*draw.Length(len(r.quorums))
	at := convert.All(circlePlaces(upTo(n)), func(p draw.Point) draw.Point {
		return draw.Point{X: box.Center().X + radius*p.X, Y: box.Center().Y + radius*p.Y}
	})
	outlines := make([]draw.Path, len(r.quorums))
	for i, q := range r.quorums {
		outlines[i] = outline(q.Members, at, box.Center(), node, node+5+4*draw.Length(i))
		colour := r.look(i).colour
		c.Fill(outlines[i], color.NRGBA{colour.R, colour.G, colour.B, 0x16})
	}
	for i := range r.quorums {
		c.Stroke(outlines[i], r.look(i).line())
	}
	for i, p := range at {
		faulty := slices.Contains(r.faulty, i)
		drawNode(c, p, node, len(r.inside(i)) > 1, faulty)
		s := nodeLabel(node)
		if faulty {
			s.Color = white
		}
		if name := clean(r.names[i]); s.Width(name) < 1.8*node && node > 6 {
			letters(c, s, p, name)
		}
	}
	r.drawNames(c, at, box.Center(), node)
}

// nodeLabel returns the style of a name inside a disc with this radius.
func nodeLabel(radius draw.Length) draw.TextStyle {
	return style(clampLength(0.8*radius, tinySize, tickSize), ink)
}

// drawNames writes names that are too long for their discs beside the ring.
func (r *ring) drawNames(c draw.Canvas, at []draw.Point, middle draw.Point, node draw.Length) {
	s := style(tickSize, ink)
	inner := nodeLabel(node)
	b := &board{frame: c.Rectangle}
	for _, p := range at {
		b.taken = append(b.taken, around(p, node, node))
	}
	b.taken = append(b.taken, boxAt(c.Min.X, c.Min.Y, c.Max.X, c.Min.Y+1.35*tickSize*draw.Length(len(r.verdicts))+4))
	far := node + 8 + 4*draw.Length(len(r.quorums))
	for i, p := range at {
		name := fit(s, clean(r.names[i]), 90)
		if name == "" || inner.Width(clean(r.names[i])) < 1.8*node && node > 6 {
			continue
		}
		w := s.Width(name)
		spots := []draw.Point{{X: p.X + far, Y: p.Y - tickSize/2}}
		if p.X < middle.X-1 {
			spots = []draw.Point{{X: p.X - far - w, Y: p.Y - tickSize/2}}
		} else if p.X < middle.X+1 {
			spots[0].X += far / 2 // outlines leave the top and the bottom at a slant
		}
		b.write(c, s, name, spots, 0, 0)
	}
}

// outline goes around the members of a set at a distance, with round corners.
// Between members that are not neighbours it bends inwards, past the others.
func outline(members []int, at []draw.Point, middle draw.Point, node, pad draw.Length) draw.Path {
	list := slices.Clone(members)
	slices.SortFunc(list, func(a, b int) int { return b - a }) // against the clock
	var line []draw.Point
	for i, m := range list {
		next := list[(i+1)%len(list)]
		line = append(line, at[m])
		skipped := (m - next + len(at)) % len(at)
		if len(list) > 1 && skipped > 1 && 2*skipped < len(at)+1 {
			line = append(line, bend(at, m, next, skipped, middle, node+pad)...)
		}
	}
	return swell(line, pad)
}

// bend are the points of a curve from one member to the next that keeps clear
// of the nodes between them.
func bend(at []draw.Point, from, to, skipped int, middle draw.Point, clear draw.Length) (line []draw.Point) {
	radius := length(at[from], middle)
	half := math.Pi * float64(skipped) / float64(len(at))
	chord := radius * draw.Length(math.Cos(half)) // the chord's distance from the middle
	want := radius*draw.Length(math.Cos(half-2*math.Pi/float64(len(at)))) - clear - 1
	if want >= chord {
		return nil
	}
	want = max(want, 0)
	a, b := at[from], at[to]
	mid := draw.Point{X: (a.X + b.X) / 2, Y: (a.Y + b.Y) / 2}
	d := max(length(mid, middle), 0.1)
	// The curve's middle is half way to its control point.
	pull := 2 * (chord - want) / d
	control := draw.Point{X: mid.X + (middle.X-mid.X)*pull, Y: mid.Y + (middle.Y-mid.Y)*pull}
	for k := 1; k < 10; k++ {
		t := draw.Length(k) / 10
		u := 1 - t
		line = append(line, draw.Point{X: u*u*a.X + 2*u*t*control.X + t*t*b.X, Y: u*u*a.Y + 2*u*t*control.Y + t*t*b.Y})
	}
	return line
}

// swell is the outline of a closed line, at a distance to its right, that goes
// around its outer corners in arcs.
func swell(line []draw.Point, pad draw.Length) (p draw.Path) {
	if len(line) == 1 {
		return disc(nil, line[0], pad)
	}
	turn := func(a, b draw.Point) float64 { // direction to the right of a → b
		return math.Atan2(float64(b.Y-a.Y), float64(b.X-a.X)) - math.Pi/2
	}
	n := len(line)
	for i, at := range line {
		before, after := turn(line[(i+n-1)%n], at), turn(at, line[(i+1)%n])
		sweep := math.Mod(after-before+4*math.Pi, 2*math.Pi)
		if sweep > math.Pi+1e-6 { // an inner corner
			before, sweep = (before+before+sweep-2*math.Pi)/2, 0
		}
		sin, cos := math.Sincos(before)
		start := draw.Point{X: at.X + pad*draw.Length(cos), Y: at.Y + pad*draw.Length(sin)}
		if i == 0 {
			p.Move(start)
		} else {
			p.Line(start)
		}
		if sweep > 1e-3 {
			p.Arc(at, pad, before, sweep)
		}
	}
	p.Close()
	return p
}
