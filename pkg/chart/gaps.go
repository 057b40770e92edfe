package chart

import (
	"cmp"
	"fmt"
	"iter"
	"math"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// mostGapsNamed is how many points without a value a legend lists for one series.
const mostGapsNamed = 4

// pieces returns the stretches of a series between its points without a value.
func (s Series) pieces() (pieces []Series) {
	from := 0
	for to := range len(s.Y) + 1 {
		if to < len(s.Y) && !math.IsNaN(s.Y[to]) {
			continue
		}
		if from < to {
			p := s
			p.X, p.Y = s.X[from:to], s.Y[from:to]
			if len(s.Low) > 0 {
				p.Low, p.High = s.Low[from:to], s.High[from:to]
			}
			if len(s.Hollow) > 0 {
				p.Hollow = s.Hollow[from:to]
			}
			pieces = append(pieces, p)
		}
		from = to + 1
	}
	return pieces
}

// piecesOf yields the pieces of all series, each with the index of its series.
func piecesOf(list []Series) iter.Seq2[int, Series] {
	return func(yield func(int, Series) bool) {
		for i, s := range list {
			for _, piece := range s.pieces() {
				if !yield(i, piece) {
					return
				}
			}
		}
	}
}

// shareOf returns a piece's part of the points that may be drawn of its whole series.
func (s Series) shareOf(budget int, whole Series) int {
	const least = 16 // so that a short piece keeps its shape
	return min(budget, max(least, int(float64(budget)*float64(s.Len())/float64(whole.Len()))))
}

// known returns the series with only the points that have a value. There may be none.
func (s Series) known() Series {
	k := s
	k.X, k.Y, k.Low, k.High, k.Hollow = nil, nil, nil, nil, nil
	for _, p := range s.pieces() {
		k.X, k.Y = append(k.X, p.X...), append(k.Y, p.Y...)
		k.Low, k.High = append(k.Low, p.Low...), append(k.High, p.High...)
		k.Hollow = append(k.Hollow, p.Hollow...)
	}
	return k
}

// gapsText names the points without a value. It returns "" if there are none.
func (s Series) gapsText(x Axis) string {
	var gaps []float64
	for i, y := range s.Y {
		if math.IsNaN(y) {
			gaps = append(gaps, s.X[i])
		}
	}
	if len(gaps) == 0 {
		return ""
	}
	label, _ := x.measured()
	text := "no value at " + cmp.Or(label, "X") + " " + joined(gaps[:min(len(gaps), mostGapsNamed)], ", ", x.amount)
	if more := len(gaps) - mostGapsNamed; more > 0 {
		text += fmt.Sprintf(" and %d more", more)
	}
	return text
}

// gapKey draws a broken line.
func (l look) gapKey(c draw.Canvas, box draw.Rectangle) {
	y, length := box.Center().Y, box.Size().X/4
	c.StrokeLine(stroke(l.colour, lineWidth), box.Min.X, y, box.Min.X+length, y)
	c.StrokeLine(stroke(l.colour, lineWidth), box.Max.X-length, y, box.Max.X, y)
}
