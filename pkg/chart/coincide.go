package chart

import (
	"math"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// A series that later ones would hide is drawn wider, so that it shows on both
// sides of them. Distances here are shares of the plot's width and height.
const (
	coincident   = 0.006 // about the width of a line
	probes       = 24    // points at which a line is compared with another
	mostCompared = 12    // series; more cannot be told apart anyway
	deepest      = 3
)

// depths returns, for each series, how many layers of later series lie on at
// least a third of it.
func (p *pane) depths(series []Series) []int {
	depths := make([]int, len(series))
	if len(series) < 2 || len(series) > mostCompared || p.spec.LineWidth != 0 {
		return depths
	}
	x, y := p.rulers()
	unit := draw.Canvas{Rectangle: boxAt(0, 0, 1, 1)}
	lines := make([][]draw.Point, len(series))
	for i, s := range series {
		if len(s.X) == 0 || s.Points && len(s.X) > 100 {
			continue // a cloud of points hides no other
		}
		lines[i] = curve{points: thin(s.X, s.Y, 200, x.log), steps: s.Steps && !s.Points}.corners(unit, axes{x: axis{ruler: x}, y: axis{ruler: y}})
	}
	for i := len(series) - 2; i >= 0; i-- {
		samples := lines[i]
		if !series[i].Points {
			samples = along(lines[i])
		}
		for k := i + 1; k < len(series); k++ {
			hidden := 0
			for _, at := range samples {
				if touches(at, lines[k], !series[k].Points) {
					hidden++
				}
			}
			if hidden > 0 && 3*hidden >= len(samples) && (series[i].Points || !series[k].Points) {
				depths[i] = min(max(depths[i], depths[k]+1), deepest)
			}
		}
	}
	return depths
}

// along returns points at equal distances along a line.
func along(line []draw.Point) (points []draw.Point) {
	var total, passed draw.Length
	for i := 1; i < len(line); i++ {
		total += length(line[i-1], line[i])
	}
	if total == 0 {
		return line
	}
	next := total / probes / 2
	for i := 1; i < len(line); i++ {
		piece := length(line[i-1], line[i])
		for ; next < passed+piece && len(points) < probes; next += total / probes {
			points = append(points, between(line[i-1], line[i], float64((next-passed)/piece)))
		}
		passed += piece
	}
	return points
}

// touches reports whether a point lies on one of the corners of a line or, if
// they are joined, between two of them.
func touches(at draw.Point, corners []draw.Point, joined bool) bool {
	for i, to := range corners {
		nearest := to
		if from := corners[max(i-1, 0)]; joined && from != to {
			d, v := to.Sub(from), at.Sub(from)
			nearest = between(from, to, math.Min(math.Max(float64((v.X*d.X+v.Y*d.Y)/(d.X*d.X+d.Y*d.Y)), 0), 1))
		}
		if d := at.Sub(nearest); d.X*d.X+d.Y*d.Y <= coincident*coincident {
			return true
		}
	}
	return false
}
