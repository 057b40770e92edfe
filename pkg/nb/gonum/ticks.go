package gonum

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// plainTicks is one of gonum's own tickers, with labels that have no "e".
type plainTicks struct {
	plot.Ticker
	every int // 2 keeps every second label
}

func (t plainTicks) Ticks(from, to float64) []plot.Tick {
	ticks := t.Ticker.Ticks(from, to)
	var labelled []*plot.Tick
	for i := range ticks {
		tick := &ticks[i]
		if slack := 1e-9 * math.Abs(tick.Value); tick.Value < from-slack || tick.Value > to+slack {
			tick.Label = "" // gonum would leave room for it, although it is not drawn
		}
		if !tick.IsMinor() {
			labelled = append(labelled, tick)
		}
	}
	rewrite := slices.ContainsFunc(labelled, func(tick *plot.Tick) bool { return strings.Contains(tick.Label, "e") })
	for i, tick := range labelled {
		if i%t.every != 0 {
			tick.Label = ""
		} else if rewrite {
			tick.Label = plainNumber(tick.Value)
		}
	}
	return ticks
}

var superscripts = strings.NewReplacer(
	"-", "⁻", "0", "⁰", "1", "¹", "2", "²", "3", "³", "4", "⁴", "5", "⁵", "6", "⁶", "7", "⁷", "8", "⁸", "9", "⁹",
)

// plainNumber returns a number in full, or with a power of ten if it would be too long.
func plainNumber(v float64) string {
	rounded := strconv.FormatFloat(v, 'e', 12, 64) // without the rounding errors of gonum's steps
	digits, exponent, _ := strings.Cut(rounded, "e")
	power, _ := strconv.Atoi(exponent)
	if -7 < power && power < 10 {
		v, _ = strconv.ParseFloat(rounded, 64)
		return strconv.FormatFloat(v, 'f', -1, 64)
	}
	factor := strings.TrimSuffix(strings.TrimRight(digits, "0"), ".") + "×"
	if factor == "1×" {
		factor = ""
	}
	return factor + "10" + superscripts.Replace(strconv.Itoa(power))
}

// thinTicks leaves out labels of plainTicks on the X axis until the others have room.
func thinTicks(p *plot.Plot, c draw.Canvas) {
	ticker, ok := p.X.Tick.Marker.(plainTicks)
	for ok && isCrowded(p, c) {
		ticker.every++
		p.X.Tick.Marker = ticker
	}
}

// isCrowded reports whether two labels of the X axis touch. Rotated labels do not count.
func isCrowded(p *plot.Plot, c draw.Canvas) bool {
	const gap = 4
	data, style := p.DataCanvas(c), p.X.Tick.Label
	ticks := slices.DeleteFunc(slices.Clone(p.X.Tick.Marker.Ticks(p.X.Min, p.X.Max)), plot.Tick.IsMinor)
	for i := 1; i < len(ticks) && style.Rotation == 0; i++ {
		a, b := ticks[i-1], ticks[i]
		distance := data.Size().X * vg.Length(math.Abs(p.X.Norm(b.Value)-p.X.Norm(a.Value)))
		if distance < (style.Width(a.Label)+style.Width(b.Label))/2+gap {
			return true
		}
	}
	return false
}
