package chart

import (
	"math"
	"strconv"
)

// linearTicks are multiples of 1, 2 or 5 times a power of ten: four to eight
// of them on an axis, fewer where their labels do not fit.
type linearTicks struct {
	// ruler says how the numbers are written; its zero: as they are.
	ruler ruler
	// fits tells whether labels have room; nil: they have.
	fits func([]scaleTick) bool
}

// Ticks are those of a range.
func (t linearTicks) Ticks(low, high float64) []scaleTick {
	from, scale := t.ruler.from, t.ruler.scale
	if scale == 0 {
		scale = 1
	}
	first, last := low, high
	low, high = (low-from)/scale, (high-from)/scale
	real := func(ticks []scaleTick) []scaleTick {
		for i := range ticks {
			// Rounding must not carry a tick over the end, where nobody makes room for its label.
			ticks[i].Value = min(max(ticks[i].Value*scale+from, first), last)
		}
		return ticks
	}
	step, digits := tickStep(high - low)
	finest := real(multiples(low, high, step, digits))
	ticks := finest
	for t.fits != nil && !t.fits(ticks) {
		step, digits = coarser(step, digits)
		fewer := real(multiples(low, high, step, digits))
		if len(fewer) < 2 {
			if t.fits(outermost(ticks)) {
				return outermost(ticks)
			}
			// The last two of a coarse step can be close together, above all on a logarithmic axis.
			return outermost(finest)
		}
		ticks = fewer
	}
	return ticks
}

// outermost are the first and the last of ticks that do not all fit.
func outermost(ticks []scaleTick) []scaleTick {
	if len(ticks) < 3 {
		return ticks
	}
	return []scaleTick{ticks[0], ticks[len(ticks)-1]}
}

func multiples(low, high, step float64, digits int) (ticks []scaleTick) {
	for i := math.Ceil(low/step - 1e-9); i <= high/step+1e-9; i++ {
		if len(ticks) == 20 || i+1 == i {
			break
		}
		v := i*step + 0 // plus 0: never −0
		ticks = append(ticks, scaleTick{Value: v, Label: tickLabel(v, digits)})
	}
	return ticks
}

// tickStep is the distance of ticks over a width, and their decimal places.
func tickStep(width float64) (step float64, digits int) {
	if width <= 0 || !finite(width) {
		return 1, 0
	}
	power := math.Floor(math.Log10(width / 4))
	unit := math.Pow(10, power)
	step = unit
	for _, times := range []float64{2, 5} {
		if width/(unit*times) >= 4 {
			step = unit * times
		}
	}
	return step, max(0, int(-power))
}

// coarser is the next larger step: 1, 2, 5, 10.
func coarser(step float64, digits int) (float64, int) {
	power := math.Floor(math.Log10(step) + 1e-9)
	switch unit := math.Pow(10, power); math.Round(step / unit) {
	case 1:
		return 2 * unit, digits
	case 2:
		return 5 * unit, digits
	default:
		return 10 * unit, max(0, digits-1)
	}
}

func tickLabel(v float64, digits int) string {
	if a := math.Abs(v); a != 0 && (a >= 1e7 || digits > 6) {
		return exponent(v)
	}
	return grouped(strconv.FormatFloat(v, 'f', digits, 64))
}

// logTicks label the powers of ten, or every second or third of many; where
// fewer than two are in the range they label 2 and 5 times a power too, and
// plain ticks if even that is not enough.
type logTicks struct {
	fits func([]scaleTick) bool
}

// Ticks are those of a range.
func (t logTicks) Ticks(low, high float64) []scaleTick {
	first, last := int(math.Floor(math.Log10(low))), int(math.Ceil(math.Log10(high)))
	for every := 1 + (last-first)/8; every <= last-first; every++ {
		decades := logAt(low, high, first, last, every, 1)
		if len(decades) < 2 {
			if all := logAt(low, high, first, last, 1, 1); len(all) >= 2 {
				return outermost(all)
			}
			break
		}
		if len(decades) == 2 || t.fits == nil || t.fits(decades) {
			return decades
		}
	}
	for _, times := range [][]float64{{1, 2, 5}, {1, 3}} {
		if finer := logAt(low, high, first, last, 1, times...); len(finer) >= 2 && (t.fits == nil || t.fits(finer)) {
			return finer
		}
	}
	return linearTicks{fits: t.fits}.Ticks(low, high)
}

// logAt are the multiples of every so many powers of ten; their labels are
// all plain numbers or all powers.
func logAt(low, high float64, first, last, every int, times ...float64) []scaleTick {
	write := written
	if low < 1e-4 || high >= 1e8 {
		write = exponent
	}
	var ticks []scaleTick
	for e := first; e <= last; e++ {
		if e%every != 0 {
			continue
		}
		for _, m := range times {
			v := m * math.Pow(10, float64(e))
			if v >= low*(1-1e-9) && v <= high*(1+1e-9) {
				rounded, _ := strconv.ParseFloat(strconv.FormatFloat(v, 'g', 6, 64), 64)
				ticks = append(ticks, scaleTick{Value: v, Label: write(rounded)})
			}
		}
	}
	return ticks
}
