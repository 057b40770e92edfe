package chart

import (
	"math"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// layout places the nodes in a square from -1 to 1, Y upwards.
func (m *mesh) layout() []draw.Point {
	n := len(m.Nodes)
	switch {
	case m.Columns > 0:
		return m.rows()
	case m.Spread && n > 2 && n <= 120:
		return settle(m.distances(), circlePlaces(m.order()))
	}
	return circlePlaces(m.order())
}

// order is the nodes' order around a circle: as they are numbered, or side by
// side where everybody has a link to everybody, so that no order is lost.
func (m *mesh) order() []int {
	order := upTo(len(m.Nodes))
	if len(m.Links) == len(m.Nodes)*(len(m.Nodes)-1)/2 {
		slices.SortStableFunc(order, func(a, b int) int { return m.sides[a] - m.sides[b] })
	}
	return order
}

// upTo lists 0 … n-1.
func upTo(n int) []int {
	list := make([]int, n)
	for i := range list {
		list[i] = i
	}
	return list
}

// circlePlaces are places on a circle around 0, clockwise from the top, in the
// order given; one alone is in its middle.
func circlePlaces(order []int) []draw.Point {
	at := make([]draw.Point, len(order))
	if len(order) == 1 {
		return at
	}
	for i, node := range order {
		sin, cos := math.Sincos(math.Pi/2 - 2*math.Pi*float64(i)/float64(len(order)))
		at[node] = draw.Point{X: draw.Length(cos), Y: draw.Length(sin)}
	}
	return at
}

func (m *mesh) rows() []draw.Point {
	columns := min(m.Columns, len(m.Nodes))
	rows := (len(m.Nodes) + columns - 1) / columns
	part := func(i, n int) draw.Length {
		if n == 1 {
			return 0
		}
		return draw.Length(2*float64(i)/float64(n-1) - 1)
	}
	at := make([]draw.Point, len(m.Nodes))
	for i := range at {
		at[i] = draw.Point{X: part(i%columns, columns), Y: -part(i/columns, rows)}
	}
	return at
}

// distances are the numbers of links between nodes; what is not joined counts
// as a little farther than the farthest.
func (m *mesh) distances() [][]float64 {
	n := len(m.Nodes)
	next := make([][]int, n)
	for _, w := range m.Links {
		next[w.A], next[w.B] = append(next[w.A], w.B), append(next[w.B], w.A)
	}
	all, far := make([][]float64, n), 1.0
	for from := range all {
		all[from] = make([]float64, n)
		queue := []int{from}
		for i := 0; i < len(queue); i++ {
			for _, to := range next[queue[i]] {
				if to != from && all[from][to] == 0 {
					all[from][to] = all[from][queue[i]] + 1
					far = max(far, all[from][to])
					queue = append(queue, to)
				}
			}
		}
	}
	for i := range all {
		for k := range all {
			if i != k && all[i][k] == 0 {
				all[i][k] = far + 1
			}
		}
	}
	return all
}

// settle moves the nodes until their distances on paper are like those in the
// graph: stress majorization (Gansner, Koren and North 2004), one node at a
// time.
func settle(want [][]float64, at []draw.Point) []draw.Point {
	n := len(at)
	for i := range at {
		at[i] = draw.Point{X: at[i].X * draw.Length(n) / 4, Y: at[i].Y * draw.Length(n) / 4}
	}
	for range 60 {
		for i := range at {
			var x, y, weights float64
			for k := range at {
				if k == i {
					continue
				}
				w := 1 / (want[i][k] * want[i][k])
				pull := want[i][k] / max(float64(length(at[i], at[k])), 1e-3)
				x += w * (float64(at[k].X) + pull*float64(at[i].X-at[k].X))
				y += w * (float64(at[k].Y) + pull*float64(at[i].Y-at[k].Y))
				weights += w
			}
			at[i] = draw.Point{X: draw.Length(x / weights), Y: draw.Length(y / weights)}
		}
	}
	return normalize(at)
}

// normalize fits points into the square from -1 to 1.
func normalize(at []draw.Point) []draw.Point {
	low, high := at[0], at[0]
	for _, p := range at {
		low = draw.Point{X: min(low.X, p.X), Y: min(low.Y, p.Y)}
		high = draw.Point{X: max(high.X, p.X), Y: max(high.Y, p.Y)}
	}
	w, h := max(high.X-low.X, 1e-6), max(high.Y-low.Y, 1e-6)
	for i, p := range at {
		at[i] = draw.Point{X: 2*(p.X-low.X)/w - 1, Y: 2*(p.Y-low.Y)/h - 1}
	}
	return at
}

// keepApart moves nodes that touch away from each other, within a box.
func keepApart(at []draw.Point, far draw.Length, box draw.Rectangle, rim draw.Length) {
	for range 40 {
		for i := range at {
			for k := range i {
				d := length(at[i], at[k])
				if d >= far {
					continue
				}
				u := draw.Point{X: 1}
				if d > 0.01 {
					u = draw.Point{X: (at[i].X - at[k].X) / d, Y: (at[i].Y - at[k].Y) / d}
				}
				push := (far - d) / 2
				at[i] = draw.Point{X: at[i].X + push*u.X, Y: at[i].Y + push*u.Y}
				at[k] = draw.Point{X: at[k].X - push*u.X, Y: at[k].Y - push*u.Y}
			}
		}
		for i, p := range at {
			at[i] = draw.Point{X: clampLength(p.X, box.Min.X+rim, box.Max.X-rim), Y: clampLength(p.Y, box.Min.Y+rim, box.Max.Y-rim)}
		}
	}
}
