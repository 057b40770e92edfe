package gonum

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

func drawn(p *plot.Plot, width, height vg.Length) *canvas {
	c := newCanvas(width, height)
	drawThemed(*p, draw.New(c))
	return c
}

func textsOf(c *canvas) []string {
	return convert.All(c.texts, func(w writing) string { return w.text })
}

func TestTicksHaveNoExponent(t *testing.T) {
	for _, c := range []struct {
		ticker   plot.Ticker
		from, to float64
		want     string
	}{
		{plot.LogTicks{Prec: -1}, 10, 6e6, "1000000"},
		{plot.LogTicks{}, 10, 1000, "100"},
		{plot.LogTicks{}, 1e-5, 1, "0.00001"},
		{plot.LogTicks{}, 1e9, 1e13, "10¹²"},
		{plot.DefaultTicks{}, 0, 4e7, "20000000"},
		{plot.DefaultTicks{}, 0, 4e-9, "2×10⁻⁹"},
		{plot.DefaultTicks{}, 0, 1, "0.5"},
		{plot.ConstantTicks{{Value: 1e6, Label: "1e+06"}}, 0, 1e6, "1e+06"},
	} {
		p := plot.New()
		for _, axis := range []*plot.Axis{&p.X, &p.Y} {
			axis.Min, axis.Max, axis.Tick.Marker = c.from, c.to, c.ticker
			if _, ok := c.ticker.(plot.LogTicks); ok {
				axis.Scale = plot.LogScale{}
			}
		}
		texts := textsOf(drawn(p, 6*vg.Inch, 4*vg.Inch))
		if !slices.Contains(texts, c.want) || strings.Contains(fmt.Sprint(texts), "e") != strings.Contains(c.want, "e") {
			t.Errorf("%T from %v to %v writes %q, want %s", c.ticker, c.from, c.to, texts, c.want)
		}
	}
}
