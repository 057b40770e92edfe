package chart

import (
	"cmp"
	"math"
	"slices"
)

// A series that a later one would hide is drawn wider, so that it shows on both
// sides. Distances here are shares of the plot's width and height.
const (
	coincident   = 0.006 // about the width of a line
	probes       = 60    // values of X at which a series is compared with another
	hiddenShare  = 0.9   // of the probes; lines that share less can be told apart where they differ
	mostCompared = 12    // series; more cannot be told apart anyway
	deepest      = 3
)

// depths returns, for each series, how many layers of later series lie on nearly all of it.
func (p *pane) depths(series []Series) []int {
	depths := make([]int, len(series))
	if len(series) < 2 || len(series) > mostCompared || p.spec.LineWidth != 0 {
		return depths
	}
	x, y := p.rulers()
	for i := len(series) - 2; i >= 0; i-- {
		s := series[i]
		if s.Len() == 0 || s.Points && s.Len() > 100 || s.isDense(x, y) {
			continue // wider strokes would merge into a solid block
		}
		samples := s.probes(x, y)
		for k := i + 1; k < len(series); k++ {
			if (s.Points || !series[k].Points) && series[k].covers(samples, x, y) {
				depths[i] = min(max(depths[i], depths[k]+1), deepest)
			}
		}
	}
	return depths
}

// probes returns points of a series within the X axis, whose Y is a share of the Y axis.
func (s Series) probes(x, y ruler) (points []xy) {
	var places []float64
	sorted := slices.IsSorted(s.X)
	from, to := max(s.X[0], x.low), min(s.X[s.Len()-1], x.high)
	for i := range probes {
		if s.Points || !sorted || from >= to {
			places = append(places, s.X[i*s.Len()/probes])
			continue
		}
		_, part := math.Modf(float64(i+1) * math.Phi) // equal steps could fall in with the data's period
		places = append(places, ruler{low: from, high: to, log: x.log}.at(part))
	}
	for _, at := range places {
		if height := s.heightAt(at, sorted, x, y); x.contains(at) && finite(height) {
			points = append(points, xy{at, height})
		}
	}
	return points
}

// covers reports whether the series lies on nearly all probes of another.
func (s Series) covers(probes []xy, x, y ruler) bool {
	sorted, covered := slices.IsSorted(s.X), 0
	for _, p := range probes {
		if math.Abs(s.heightAt(p.X, sorted, x, y)-p.Y) <= coincident {
			covered++
		}
	}
	return covered > 0 && float64(covered) >= hiddenShare*float64(len(probes))
}

// heightAt returns the share of the Y axis at which the series is drawn at a value of X.
// It is not finite where the series has no value.
func (s Series) heightAt(at float64, sorted bool, x, y ruler) float64 {
	before, after := s.neighbours(at, sorted)
	if before < 0 {
		return math.NaN()
	}
	height := y.share(s.Y[before])
	if before != after {
		left := x.share(s.X[before])
		height += (y.share(s.Y[after]) - height) * (x.share(at) - left) / (x.share(s.X[after]) - left)
	}
	return float64(height)
}

// A line is dense if it turns so often, and so far, that its strokes nearly touch.
const (
	denseTurns  = 150
	denseTravel = 10 // heights of the plot
)

func (s Series) isDense(x, y ruler) bool {
	turns, travel := s.oscillation(x, y)
	return !s.Points && turns > denseTurns && travel > denseTravel
}

// oscillation returns how often a line turns between up and down within the X axis, and how far it goes up and down.
func (s Series) oscillation(x, y ruler) (turns int, travel float64) {
	last := 0.0
	for i := 1; i < s.Len(); i++ {
		step := float64(y.share(s.Y[i]) - y.share(s.Y[i-1]))
		if step == 0 || !finite(step) || !x.contains(s.X[i]) {
			continue
		}
		if step*last < 0 {
			turns++
		}
		last, travel = step, travel+math.Abs(step)
	}
	return turns, travel
}

// backToFront returns the order in which series are drawn. Dense lines cover an area, so they
// come first, and the largest of them at the back.
func backToFront(series []Series, x, y ruler) []int {
	cover := make([]float64, len(series))
	for i, s := range series {
		if s.isDense(x, y) {
			_, cover[i] = s.oscillation(x, y)
		}
	}
	order := upTo(len(series))
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(cover[b], cover[a]) })
	return order
}
