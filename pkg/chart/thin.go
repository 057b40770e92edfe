package chart

import (
	"cmp"
	"math"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// Thinning keeps files small. It works on the canvas, where the size of a pixel is known,
// and removes only what cannot be seen there.
const (
	fewPoints       = 200 // a line with no more is drawn as it is
	straightEnough  = pixel / 10
	longestStraight = 32 // points that one segment replaces, which bounds the work
)

// thin returns a line that covers the same pixels of a box with fewer corners. Of neighbours
// in one pixel column it keeps the first, lowest, highest and last, as M4 does (Jugel et al. 2014).
func thin(line []draw.Point, box draw.Rectangle) []draw.Point {
	if len(line) <= fewPoints {
		return line
	}
	column := func(i int) draw.Length {
		return columnAt(clampLength(line[i].X, box.Min.X-2*pixel, box.Max.X+2*pixel), pixel)
	}
	var kept []draw.Point
	for from, to := 0, 0; from < len(line); from = to {
		low, high := from, from
		for own := column(from); to < len(line) && column(to) == own; to++ {
			if line[to].Y < line[low].Y {
				low = to
			}
			if line[to].Y > line[high].Y {
				high = to
			}
		}
		kept = append(kept, line[from], line[min(low, high)], line[max(low, high)], line[to-1])
	}
	return straighten(slices.Compact(kept))
}

// columnAt returns the middle of the column that holds x, among columns of the given width.
func columnAt(x, width draw.Length) draw.Length {
	return draw.Length(math.Floor(float64(x/width))+0.5) * width
}

// straighten removes the corners at which a line does not visibly bend.
func straighten(line []draw.Point) []draw.Point {
	kept, from := []draw.Point{line[0]}, 0
	for to := 2; to < len(line); to++ {
		strays := func(p draw.Point) bool { return distanceToSegment(p, line[from], line[to]) > straightEnough }
		if to-from > longestStraight || slices.ContainsFunc(line[from+1:to], strays) {
			from = to - 1
			kept = append(kept, line[from])
		}
	}
	return append(kept, line[len(line)-1])
}

func distanceToSegment(p, from, to draw.Point) draw.Length {
	if from == to {
		return length(p, from)
	}
	d, v := to.Sub(from), p.Sub(from)
	part := clampLength((v.X*d.X+v.Y*d.Y)/(d.X*d.X+d.Y*d.Y), 0, 1)
	return length(p, between(from, to, float64(part)))
}

// upright is a vertical stroke.
type upright struct{ x, low, high draw.Length }

// mergeUprights moves strokes to the middles of columns of the given width, and joins those that overlap there.
func mergeUprights(strokes []upright, width draw.Length) (lines [][]draw.Point) {
	for i := range strokes {
		strokes[i].x = columnAt(strokes[i].x, width)
	}
	slices.SortFunc(strokes, func(a, b upright) int { return cmp.Or(cmp.Compare(a.x, b.x), cmp.Compare(a.low, b.low)) })
	var top *draw.Point // of the last line
	for _, s := range strokes {
		if top != nil && top.X == s.x && s.low <= top.Y {
			top.Y = max(top.Y, s.high)
			continue
		}
		line := []draw.Point{{X: s.x, Y: s.low}, {X: s.x, Y: s.high}}
		lines, top = append(lines, line), &line[1]
	}
	return lines
}
