package palette

import (
	"image/color"
	"math"
)

// MinContrast is the contrast that WCAG 2 (level AA) requires of small text.
const MinContrast = 4.5

// Contrast returns the WCAG contrast ratio of two opaque colours in the light
// theme or in the dark one, whichever is lower.
func Contrast(a, b color.RGBA) float64 {
	x, y := channels(a), channels(b)
	return min(ratio(x, y), ratio(inverted(x), inverted(y)))
}

func channels(c color.RGBA) [3]float64 {
	return [3]float64{float64(c.R) / 255, float64(c.G) / 255, float64(c.B) / 255}
}

// inverted applies the dark theme's filter in picture.css:
// invert(0.93) hue-rotate(180deg).
func inverted(c [3]float64) [3]float64 {
	for i, v := range c {
		c[i] = 0.93 - 0.86*v
	}
	luma := 0.213*c[0] + 0.715*c[1] + 0.072*c[2]
	for i, v := range c {
		c[i] = min(max(2*luma-v, 0), 1)
	}
	return c
}

func ratio(a, b [3]float64) float64 {
	x, y := luminance(a)+0.05, luminance(b)+0.05
	return max(x/y, y/x)
}

func luminance(c [3]float64) (sum float64) {
	for i, weight := range [3]float64{0.2126, 0.7152, 0.0722} {
		linear := c[i] / 12.92
		if c[i] > 0.04045 {
			linear = math.Pow((c[i]+0.055)/1.055, 2.4)
		}
		sum += weight * linear
	}
	return sum
}
