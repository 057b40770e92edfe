package gonum

import (
	"cmp"
	"fmt"
	"reflect"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

// series is a named part of a plot: an entry of its legend with its plotters, or a box.
type series struct {
	name  string
	parts []any
}

// private returns the address of an unexported field of a struct. Gonum has no method that lists
// a plot's contents. Its version is pinned, and TestThemeColorsAPlainPlot reads these fields.
func private[T any](structure reflect.Value, name string) *T {
	field := structure.FieldByName(name)
	return reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Interface().(*T)
}

func plottersOf(p *plot.Plot) *[]plot.Plotter {
	return private[[]plot.Plotter](reflect.ValueOf(p).Elem(), "plotters")
}

// entry is one entry of a legend.
type entry struct {
	text   string
	thumbs []plot.Thumbnailer
}

func entriesOf(l *plot.Legend) (all []entry) {
	for _, e := range reflect.ValueOf(l).Elem().FieldByName("entries").Seq2() {
		all = append(all, entry{*private[string](e, "text"), *private[[]plot.Thumbnailer](e, "thumbs")})
	}
	return all
}

func seriesOf(p *plot.Plot) (all []series) {
	for _, e := range entriesOf(&p.Legend) {
		all = append(all, series{e.text, convert.All(e.thumbs, func(t plot.Thumbnailer) any { return t })})
	}
	for _, part := range *plottersOf(p) {
		if box, ok := part.(*plotter.BoxPlot); ok {
			all = append(all, series{nameOf(box, p), []any{box}})
		}
	}
	return all
}

// nameOf returns the name that NominalX or NominalY has given to a box's place, or "".
func nameOf(box *plotter.BoxPlot, p *plot.Plot) string {
	axis := p.X
	if box.Horizontal {
		axis = p.Y
	}
	ticks, _ := axis.Tick.Marker.(plot.ConstantTicks)
	for _, tick := range ticks {
		if tick.Value == box.Location {
			return tick.Label
		}
	}
	return ""
}

// describe returns a plot's title and the values of its series, for readers who cannot see it.
func describe(p *plot.Plot) string {
	sentences := strings.Split("A gonum plot: "+p.Title.Text, "\n")
	var lines []chart.Series
	for _, s := range seriesOf(p) {
		line := chart.Series{Name: s.name}
		for _, part := range s.parts {
			if box, ok := part.(*plotter.BoxPlot); ok {
				sentences = append(sentences, fmt.Sprintf("%s: median %.5g, quartiles %.5g and %.5g, from %.5g to %.5g",
					cmp.Or(s.name, "A box"), box.Median, box.Quartile1, box.Quartile3, box.Min, box.Max))
			} else if points, ok := part.(plotter.XYer); ok && line.Len() == 0 {
				for i := range points.Len() {
					line.Add(points.XY(i))
				}
			}
		}
		if line.Len() > 0 {
			lines = append(lines, line)
		}
	}
	spec := chart.Spec{X: chart.Axis{Label: p.X.Label.Text}, Y: chart.Axis{Label: p.Y.Label.Text}}
	if picture := chart.Lines(spec, lines...); picture.Err() == nil {
		sentences = append(sentences, picture.Text())
	} else if axes := strings.Trim(p.X.Label.Text+", "+p.Y.Label.Text, ", "); axes != "" {
		sentences = append(sentences, "Axes: "+axes)
	}
	return strings.Join(convert.All(sentences, func(s string) string { return strings.TrimRight(s, ".: ") }), ". ")
}
