package chart

import (
	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	"github.com/faultline-go/faultline/pkg/sim"
)

// board is where labels look for room: boxes that must stay clear, and lines
// that a label had better not cover.
type board struct {
	frame   draw.Rectangle
	taken   []draw.Rectangle
	crossed [][2]draw.Point
}

func (s *scene) board() *board {
	b := &board{frame: draw.Rectangle{
		Min: draw.Point{X: s.left, Y: s.bottom()},
		Max: draw.Point{X: s.width - margin/2, Y: s.top + headRoom},
	}}
	for _, id := range s.order {
		b.taken = append(b.taken, around(draw.Point{X: (s.left + s.right) / 2, Y: s.y(id)}, (s.right-s.left)/2+6, 1))
	}
	for _, g := range s.signs {
		if !g.carried {
			b.taken = append(b.taken, g.box())
		}
	}
	for _, d := range s.bands {
		b.taken = append(b.taken, s.bandBox(d))
	}
	for _, p := range s.stamps {
		b.taken = append(b.taken, around(p.at, 1.7, 1.7))
	}
	for _, a := range s.arrows {
		for i := 1; i < len(a.path); i++ {
			b.crossed = append(b.crossed, [2]draw.Point{a.path[i-1], a.path[i]})
		}
		if a.head {
			b.taken = append(b.taken, a.endBox())
		}
		if a.from == sim.Outside {
			b.taken = append(b.taken, around(a.path[0], 3, 3))
		}
		if at, ok := a.marker(); ok {
			b.taken = append(b.taken, around(at, markerRadius, markerRadius))
		}
		if a.late {
			b.taken = append(b.taken, around(a.clockAt(), 4, 4))
		}
		if a.flipped() {
			b.taken = append(b.taken, around(a.along(0.5), kink, kink))
		}
		if a.forged != "" && a.tail {
			b.taken = append(b.taken, around(a.path[0], 3, 3))
		}
	}
	for _, k := range s.breaks {
		box := s.breakBox(k)
		b.crossed = append(b.crossed, [2]draw.Point{{X: box.Min.X, Y: box.Min.Y}, {X: box.Min.X, Y: box.Max.Y}}, [2]draw.Point{{X: box.Max.X, Y: box.Min.Y}, box.Max})
	}
	for _, wall := range s.walls() {
		b.crossed = append(b.crossed, [2]draw.Point(wall))
	}
	for _, v := range s.violations {
		x := s.x(v.At)
		b.crossed = append(b.crossed, [2]draw.Point{{X: x, Y: s.bottom()}, {X: x, Y: s.height}})
	}
	return b
}

func around(at draw.Point, dx, dy draw.Length) draw.Rectangle {
	return draw.Rectangle{Min: draw.Point{X: at.X - dx, Y: at.Y - dy}, Max: draw.Point{X: at.X + dx, Y: at.Y + dy}}
}

// apart is how far labels keep from each other sideways.
const apart = draw.Length(2)

// put places a label at the spot that covers the fewest arrows, and at most
// the given number of them.
func (s *scene) put(b *board, st draw.TextStyle, t string, w, h draw.Length, spots []draw.Point, most int) bool {
	box, crossed, found := b.find(spots, w, h, apart, most)
	if found {
		s.labels = append(s.labels, label{t, st, box, crossed > 0})
	}
	return found
}

// write writes a text where there is room for it, and says where.
func (b *board) write(c draw.Canvas, s draw.TextStyle, text string, spots []draw.Point, aside draw.Length, most int) (at draw.Point, found bool) {
	box, _, found := b.find(spots, s.Width(text), s.Size, aside, most)
	if found {
		c.Write(s, draw.Point{X: box.Min.X, Y: box.Min.Y + s.Size*0.2}, text)
	}
	return box.Min, found
}

// find takes the spot that covers the fewest lines, and at most the given number
// of them, for a box that others keep off so far aside.
func (b *board) find(spots []draw.Point, w, h, aside draw.Length, most int) (best draw.Rectangle, crossed int, found bool) {
	crossed = most + 1
	for _, spot := range spots {
		box := draw.Rectangle{Min: spot, Max: draw.Point{X: spot.X + w, Y: spot.Y + h}}
		if !b.free(box) {
			continue
		}
		if n := b.crossings(box, crossed); n < crossed {
			best, crossed, found = box, n, true
		}
		if crossed == 0 {
			break
		}
	}
	if found {
		b.taken = append(b.taken, draw.Rectangle{Min: draw.Point{X: best.Min.X - aside, Y: best.Min.Y}, Max: draw.Point{X: best.Max.X + aside, Y: best.Max.Y}})
	}
	return best, crossed, found
}

func (b *board) free(box draw.Rectangle) bool {
	if box.Min.X < b.frame.Min.X || box.Max.X > b.frame.Max.X || box.Min.Y < b.frame.Min.Y || box.Max.Y > b.frame.Max.Y {
		return false
	}
	for _, other := range b.taken {
		if overlap(box, other) {
			return false
		}
	}
	return true
}

func overlap(a, b draw.Rectangle) bool {
	return a.Min.X < b.Max.X && b.Min.X < a.Max.X && a.Min.Y < b.Max.Y && b.Min.Y < a.Max.Y
}

// crossings counts the arrows through a box, up to a number that is enough.
func (b *board) crossings(box draw.Rectangle, enough int) int {
	n := 0
	for _, line := range b.crossed {
		if through(line, box) {
			if n++; n >= enough {
				break
			}
		}
	}
	return n
}

// through tells whether a line touches a box, by clipping it to the box.
func through(line [2]draw.Point, box draw.Rectangle) bool {
	from, to := draw.Length(0), draw.Length(1)
	d := line[1].Sub(line[0])
	for _, side := range [][3]draw.Length{
		{d.X, box.Min.X - line[0].X, box.Max.X - line[0].X},
		{d.Y, box.Min.Y - line[0].Y, box.Max.Y - line[0].Y},
	} {
		if side[0] == 0 {
			if side[1] > 0 || side[2] < 0 {
				return false
			}
			continue
		}
		a, b := side[1]/side[0], side[2]/side[0]
		from, to = max(from, min(a, b)), min(to, max(a, b))
	}
	return from <= to
}
