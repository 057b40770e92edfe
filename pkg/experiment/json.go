package experiment

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"

	"github.com/faultline-go/faultline/pkg/internal/library/stats"
)

// MarshalJSON writes {"experiment", "params", "runs", "seed", "metrics"}, the
// parameters and metrics in the experiment's order.
func (r *Result) MarshalJSON() ([]byte, error) {
	var o object
	o.add("experiment", r.Experiment.Name)
	o.add("params", r.Experiment.params(r.Values))
	o.add("runs", r.Runs())
	o.add("seed", r.Seeds[0])
	var metrics object
	for _, m := range r.Metrics {
		metrics.add(m.Name, m)
	}
	o.add("metrics", &metrics)
	return o.MarshalJSON()
}

func (e *Experiment) params(values []Value) *object {
	var o object
	for i, p := range e.Params {
		o.add(p.Name, values[i])
	}
	return &o
}

// MarshalJSON writes the number or the text.
func (v Value) MarshalJSON() ([]byte, error) {
	if v.Text != "" {
		return json.Marshal(v.Text)
	}
	return json.Marshal(v.Number)
}

// MarshalJSON writes the summary without its name; NaN is null.
func (s Summary) MarshalJSON() ([]byte, error) {
	var o object
	o.add("unit", s.Unit)
	o.add("n", s.N)
	o.add("missing", s.Missing)
	o.add("mean", stats.Number(s.Mean))
	o.add("stderr", stats.Number(s.StdErr))
	o.add("ci95", [2]stats.Number{stats.Number(s.CI95[0]), stats.Number(s.CI95[1])})
	o.add("min_of_runs", stats.Number(s.Min))
	o.add("p10_of_runs", stats.Number(s.P10))
	o.add("p50_of_runs", stats.Number(s.P50))
	o.add("p90_of_runs", stats.Number(s.P90))
	o.add("p99_of_runs", stats.Number(s.P99))
	o.add("max_of_runs", stats.Number(s.Max))
	return o.MarshalJSON()
}

// object is a JSON object whose members keep their order.
type object struct {
	text bytes.Buffer
	err  error
}

func (o *object) add(name string, v any) {
	key, _ := json.Marshal(name)
	value, err := json.Marshal(v)
	if err != nil && o.err == nil {
		o.err = fmt.Errorf("%s: %w", name, err)
	}
	if o.text.Len() > 0 {
		o.text.WriteByte(',')
	}
	o.text.Write(key)
	o.text.WriteByte(':')
	o.text.Write(value)
}

func (o *object) MarshalJSON() ([]byte, error) {
	return []byte("{" + o.text.String() + "}"), o.err
}

// WriteJSON writes the results as indented JSON: a list if swept is true, and otherwise a
// single object.
func (rs Results) WriteJSON(w io.Writer, swept bool) error {
	out := json.NewEncoder(w)
	out.SetIndent("", "  ")
	if swept {
		return out.Encode([]*Result(rs))
	}
	return out.Encode(rs[0])
}
