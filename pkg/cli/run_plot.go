package cli

import (
	"fmt"
	"html/template"
	"io"
	"math"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/internal/system/shard"
)

// drawing is the chart that --plot asks for.
type drawing struct {
	experiment *experiment.Experiment
	axes       []experiment.Axis
	metric     experiment.Metric
	format     string
}

func newDrawing(e *experiment.Experiment, axes []experiment.Axis, metric, path string) (*drawing, error) {
	d := &drawing{experiment: e, axes: axes, metric: e.Metrics[0], format: strings.ToLower(filepath.Ext(path))}
	if metric != "" {
		var err error
		if d.metric, err = e.Metric(metric); err != nil {
			return nil, err
		}
	}
	if path != "" && !slices.Contains([]string{".svg", ".png", ".html"}, d.format) {
		return nil, fmt.Errorf("cannot draw %s: give --plot a name that ends in .svg, .png or .html", path)
	}
	return d, nil
}

func (d *drawing) write(w io.Writer, results experiment.Results) error {
	picture, err := d.picture(results)
	if err != nil {
		return err
	}
	switch d.format {
	case ".html":
		return page{picture, d.experiment.Name, d.experiment.About, d.below(results)}.write(w)
	case ".png":
		return writePicture(w, picture.PNG)
	}
	return writePicture(w, picture.SVG)
}

// below is what a page says under its chart: all that was measured.
func (d *drawing) below(results experiment.Results) template.HTML {
	return template.HTML(`<pre>` + template.HTMLEscapeString(table(results)) + "</pre>")
}

func table(results experiment.Results) string {
	if len(results) == 1 {
		return results[0].String()
	}
	return results.String()
}

func (d *drawing) picture(results experiment.Results) (*chart.Picture, error) {
	switch {
	case len(d.axes) == 0 && len(results) == 1:
		if d.metric.Name == "throughput" {
			if timeline, err := results[0].Timeline(d.note(results)); timeline != nil || err != nil {
				return timeline, err
			}
		}
		return d.distribution(results[0]), nil
	case len(d.axes) > 0 && results[0].Param(d.axes[0].Param).Text == "":
		return d.lines(results), nil
	}
	return d.bars(results), nil
}

// title completes a chart's title with the experiment, and with the runs that have no value.
func (d *drawing) title(finding string, results experiment.Results) string {
	title := d.experiment.Name + ": " + finding
	if lack := results.Lacking(d.metric.Name); lack != "" {
		title += "; " + lack
	}
	return title
}

// note says which runs the chart shows, and what was not left at its default.
func (d *drawing) note(results experiment.Results) string {
	r := results[0]
	note := fmt.Sprintf("%d runs, seeds %s", r.Runs(), shard.Seeds(r.Seeds))
	if r.Runs() == 1 {
		note = fmt.Sprint("1 run, seed ", r.Seeds[0])
	}
	if !sameSeeds(results) {
		note = countRuns(results)
	} else if len(results) > 1 {
		note += " at each point"
	}
	for i, p := range d.experiment.Params {
		if !d.sweeps(p.Name) && !(isDefault(r, i) && isDefault(results[len(results)-1], i)) {
			note += fmt.Sprintf(", %s=%s%s", p.Name, r.Values[i], p.Unit)
		}
	}
	return note
}

// isDefault reports whether parameter i would have its value if only the others were set.
func isDefault(r *experiment.Result, i int) bool {
	others := experiment.Set{}
	for k, p := range r.Experiment.Params {
		if k != i {
			others[p.Name] = r.Values[k]
		}
	}
	values, err := r.Experiment.Resolve(others)
	return err == nil && values[i] == r.Values[i]
}

// counts continues a note with the number of runs behind each mean that stands for only some of them.
func (d *drawing) counts(results experiment.Results) string {
	const mostNamed = 6
	var parts []string
	for _, r := range results {
		if m := r.Metric(d.metric.Name); m.N > 0 && m.Missing > 0 && len(d.axes) > 0 {
			parts = append(parts, fmt.Sprintf("%d at %s", m.N, setting(r, d.axes)))
		}
	}
	if len(parts) > mostNamed {
		parts = append(parts[:mostNamed], fmt.Sprintf("and fewer than all at %d more points", len(parts)-mostNamed))
	}
	if parts == nil {
		return ""
	}
	return "; runs with a value: " + strings.Join(parts, ", ")
}

func (d *drawing) sweeps(param string) bool {
	return slices.ContainsFunc(d.axes, func(a experiment.Axis) bool { return a.Param == param })
}

// distribution shows one point: the metric's values over the runs, or, for a
// chance, all of the experiment's chances side by side.
func (d *drawing) distribution(r *experiment.Result) *chart.Picture {
	name, one := d.metric.Name, experiment.Results{r}
	s, axis := r.Metric(name), chart.Axis{Label: name, Unit: d.metric.Unit}
	spec := chart.Spec{Note: d.note(one)}
	switch {
	case s.N > 0 && d.metric.Chance:
		spec.Title = d.title(fmt.Sprintf("%s in %.3g %% of %d runs", name, 100*s.Mean, s.N), one)
		spec.X, spec.Y = chart.Axis{Label: "outcome"}, chart.Axis{Label: "share of runs, 95 % interval"}
		var bars []chart.Bar
		for i, m := range d.experiment.Metrics {
			if m.Chance {
				bars = append(bars, barOf(m.Name, r.Metrics[i]))
			}
		}
		return chart.Bars(spec, bars...)
	case s.N == r.Runs() && s.Min == s.Max && isFinite(s.Mean):
		spec.Title = d.title(fmt.Sprintf("%s is %s in every run", name, amount(s.Mean, d.metric.Unit)), one)
		spec.X, spec.Y = chart.Axis{Label: "every run"}, axis
		return chart.Bars(spec, chart.Bar{Name: name, Value: s.Mean})
	}
	finding := name + " has no mean"
	if isFinite(s.Mean) {
		finding = fmt.Sprintf("%s is %s on average", name, amount(s.Mean, d.metric.Unit))
	}
	spec.Title = d.title(finding, one)
	values := slices.DeleteFunc(r.Measured(name), func(x float64) bool { return !isFinite(x) })
	if len(values) == 0 {
		spec.X, spec.Y = chart.Axis{Label: "every run"}, axis
		return chart.Bars(spec, barOf(name, s))
	}
	spec.X = axis
	return chart.Histogram(spec, 0, chart.Sample{Values: values, Unfinished: s.N + s.Missing - len(values)})
}

func isFinite(x float64) bool { return !math.IsNaN(x) && !math.IsInf(x, 0) }

// barOf returns a bar for a mean and its interval. Its name counts the runs if only some have a value.
func barOf(name string, m experiment.Summary) chart.Bar {
	if !isFinite(m.Mean) {
		return chart.Bar{Name: name, Value: math.NaN()}
	}
	b := chart.Bar{Name: name, Value: m.Mean}
	if isFinite(m.CI95[0]) {
		b.Low, b.High = m.CI95[0], m.CI95[1]
	}
	if m.Missing > 0 {
		b.Name += fmt.Sprintf(" (%d of %d runs)", m.N, m.N+m.Missing)
	}
	return b
}

func amount(x float64, unit string) string {
	return strings.TrimSpace(fmt.Sprintf("%.4g %s", x, unit))
}

func withUnit(m experiment.Metric) string {
	if m.Unit == "" {
		return m.Name
	}
	return m.Name + " (" + m.Unit + ")"
}

// lines shows the metric against the first axis, a line for each combination
// of the others.
func (d *drawing) lines(results experiment.Results) *chart.Picture {
	first := d.axes[0].Param
	unit := ""
	for _, p := range d.experiment.Params {
		if p.Name == first {
			unit = p.Unit
		}
	}
	spec := chart.Spec{
		Title: d.title(d.finding(results), results),
		X:     chart.Axis{Label: first, Unit: unit},
		Y:     chart.Axis{Label: d.metric.Name, Unit: d.metric.Unit},
		Note:  d.note(results) + d.counts(results),
	}
	var series []chart.Series
	for _, name := range d.others(results) {
		var points experiment.Results
		for _, r := range results {
			if d.other(r) == name {
				points = append(points, r)
			}
		}
		series = append(series, points.Series(name, first, d.metric.Name))
	}
	return chart.Lines(spec, series...)
}

// finding says what becomes of the metric from the first point that has a value to the last.
func (d *drawing) finding(results experiment.Results) string {
	name, param := d.metric.Name, d.axes[0].Param
	known := slices.DeleteFunc(slices.Clone(results), func(r *experiment.Result) bool { return !isFinite(r.Metric(name).Mean) })
	if len(d.axes) > 1 || len(known) < 2 {
		return fmt.Sprintf("%s against %s", withUnit(d.metric), param)
	}
	first, last := known[0], known[len(known)-1]
	a, b := first.Metric(name).Mean, last.Metric(name).Mean
	verb := "stays near"
	switch {
	case b > a:
		verb = "rises from " + amount(a, "") + " to"
	case b < a:
		verb = "falls from " + amount(a, "") + " to"
	}
	return fmt.Sprintf("%s %s %s as %s goes from %v to %v", name, verb, amount(b, d.metric.Unit), param, first.Param(param), last.Param(param))
}

// others are the names of the combinations of all axes but the first.
func (d *drawing) others(results experiment.Results) []string {
	var names []string
	for _, r := range results {
		if name := d.other(r); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

func (d *drawing) other(r *experiment.Result) string { return setting(r, d.axes[1:]) }

// setting names a result's values on some axes.
func setting(r *experiment.Result, axes []experiment.Axis) string {
	var parts []string
	for _, axis := range axes {
		parts = append(parts, fmt.Sprintf("%s=%v", axis.Param, r.Param(axis.Param)))
	}
	return strings.Join(parts, " ")
}

// bars shows the metric at points that are no numbers.
func (d *drawing) bars(results experiment.Results) *chart.Picture {
	spec := chart.Spec{
		Title: d.title(fmt.Sprintf("%s at %d points", d.metric.Name, len(results)), results),
		X:     chart.Axis{Label: "point"},
		Y:     chart.Axis{Label: d.metric.Name, Unit: d.metric.Unit},
		Note:  d.note(results) + d.counts(results),
	}
	if len(d.axes) > 0 {
		spec.Title = d.title(d.metric.Name+" by "+d.axes[0].Param, results)
		spec.X.Label = d.axes[0].Param
	}
	var bars []chart.Bar
	for i, r := range results {
		name := fmt.Sprint(i + 1)
		if len(d.axes) > 0 {
			name = r.Param(d.axes[0].Param).String()
		}
		b := barOf(name, r.Metric(d.metric.Name))
		if len(d.axes) > 1 {
			b.Name, b.Group = name, d.other(r) // bars stand side by side only if their names are equal
		}
		bars = append(bars, b)
	}
	return chart.Bars(spec, bars...)
}
