package chart

import (
	"fmt"
	"image/color"
	"math"
	"slices"
)

// shadeAt is the colour of a share of the scale, from 0 to 1.
func shadeAt(share float64) color.RGBA {
	at := min(max(share, 0), 1) * float64(len(viridis)-1)
	i := min(int(at), len(viridis)-2)
	a, b, part := viridis[i], viridis[i+1], at-float64(i)
	mix := func(a, b uint8) uint8 { return uint8(math.Round(float64(a) + part*(float64(b)-float64(a)))) }
	return color.RGBA{mix(a.R, b.R), mix(a.G, b.G), mix(a.B, b.B), 0xff}
}

// luminance is how bright a colour looks, from 0 to 255 (Rec. 709).
func luminance(c color.RGBA) float64 {
	return 0.2126*float64(c.R) + 0.7152*float64(c.G) + 0.0722*float64(c.B)
}

// inkOn is the colour that is read best on a ground.
func inkOn(ground color.RGBA) color.RGBA {
	if luminance(ground) < 130 {
		return white
	}
	return ink
}

// classes cut a range of values at round numbers; each class has one colour.
type classes struct {
	edges   []float64 // ascending, at least two
	colours []color.RGBA
	ticks   []scaleTick
}

// classesOf covers the values from low to high.
func classesOf(axis Axis, low, high float64) classes {
	if axis.fixed() {
		low, high = axis.Min, axis.Max
	}
	var k classes
	if axis.Log {
		k.edges = logEdges(low, high)
		if axis.fixed() {
			k.edges[0], k.edges[len(k.edges)-1] = low, high
		}
	} else {
		k.edges = roundEdges(low, high, axis.fixed())
	}
	n := len(k.edges) - 1
	for i := range n {
		k.colours = append(k.colours, shadeAt(float64(i)/float64(max(n-1, 1))))
	}
	step, _ := tickStep(k.edges[n] - k.edges[0])
	digits := max(0, -int(math.Floor(math.Log10(step)+1e-9)))
	for _, v := range k.edges {
		label := tickLabel(v, digits)
		if axis.Log {
			label = fmt.Sprintf("%.3g", v)
		}
		k.ticks = append(k.ticks, scaleTick{Value: v, Label: label})
	}
	return k
}

// roundEdges are round numbers that enclose a range; the ends of a range that
// was asked for are kept.
func roundEdges(low, high float64, exact bool) []float64 {
	if low == high {
		low, high = low-max(math.Abs(low)/2, 0.5), high+max(math.Abs(high)/2, 0.5)
	}
	step, _ := tickStep(high - low)
	first, last := math.Floor(low/step+1e-9), math.Ceil(high/step-1e-9)
	var edges []float64
	for i := first; i <= last && len(edges) < 20; i++ {
		edges = append(edges, i*step+0)
	}
	if last := len(edges) - 1; exact {
		edges[0], edges[last] = low, high
	} else {
		edges[0], edges[last] = min(edges[0], low), max(edges[last], high)
	}
	return edges
}

// logEdges are powers of ten, with 2 and 5 times each where they are few, and
// every k-th where they are many.
func logEdges(low, high float64) []float64 {
	first, last := int(math.Floor(math.Log10(low)+1e-9)), int(math.Ceil(math.Log10(high)-1e-9))
	last = max(last, first+1)
	var edges []float64
	every := 1 + (last-first-1)/10
	for e := first; e < last+every; e += every {
		for _, times := range []float64{1, 2, 5} {
			if times == 1 || last-first <= 4 && e < last {
				edges = append(edges, times*math.Pow(10, float64(e)))
			}
		}
	}
	for len(edges) > 2 && edges[1] <= low {
		edges = edges[1:]
	}
	for n := len(edges); n > 2 && edges[n-2] >= high; n-- {
		edges = edges[:n-1]
	}
	return edges
}

// of is the class of a value; the ends take what lies outside.
func (k classes) of(v float64) int {
	i, exact := slices.BinarySearch(k.edges, v)
	if !exact {
		i--
	}
	return min(max(i, 0), len(k.colours)-1)
}
