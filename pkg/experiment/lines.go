package experiment

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"strconv"

	"github.com/faultline-go/faultline/pkg/internal/library/stats"
)

// WriteRunsJSON writes a line per run: {"experiment", "seed", "params",
// "metrics":{NAME: value}}. Lines of several machines may be concatenated;
// MergeFiles reads them.
func (rs Results) WriteRunsJSON(w io.Writer) error {
	out := bufio.NewWriter(w)
	for _, r := range rs {
		format, err := newLineFormat(r.Experiment, r.Values)
		if err != nil {
			return err
		}
		row := make([]float64, len(r.samples))
		for run, seed := range r.Seeds {
			for i, column := range r.samples {
				row[i] = column[run]
			}
			if _, err := out.Write(format.line(seed, row)); err != nil {
				return err
			}
		}
	}
	return out.Flush()
}

// lineStart is how every line begins.
const lineStart = `{"experiment":`

// lineFormat holds the JSON that all runs of one point share.
type lineFormat struct {
	beforeSeed, afterSeed string
	metrics               []string // each name, quoted and followed by a colon
}

func newLineFormat(e *Experiment, values []Value) (lineFormat, error) {
	quote := func(name string) string { return string(Must(json.Marshal(name))) }
	params, err := e.params(values).MarshalJSON()
	f := lineFormat{beforeSeed: lineStart + quote(e.Name) + `,"seed":`, afterSeed: `,"params":` + string(params) + `,"metrics":{`}
	for _, m := range e.Metrics {
		f.metrics = append(f.metrics, quote(m.Name)+":")
	}
	return f, err
}

// line returns the line of a run, with its newline. JSON has no infinity, so an infinite
// metric is null, and its sign is kept in the field "infinite".
func (f lineFormat) line(seed uint64, row []float64) []byte {
	line := append(strconv.AppendUint([]byte(f.beforeSeed), seed, 10), f.afterSeed...)
	var infinite []byte
	start := len(line)
	for i, x := range row {
		if !isRecorded(x) {
			continue
		}
		if len(line) > start {
			line = append(line, ',')
		}
		line = append(append(line, f.metrics[i]...), Must(stats.Number(x).MarshalJSON())...)
		if math.IsInf(x, 0) {
			infinite = fmt.Appendf(infinite, ",%s%g", f.metrics[i], math.Copysign(1, x))
		}
	}
	if infinite != nil {
		line = append(append(line, `},"infinite":{`...), infinite[1:]...)
	}
	return append(line, "}}\n"...)
}

// withField adds a field to a line.
func withField(line []byte, name string, value any) []byte {
	return fmt.Appendf(nil, "%s,%q:%s}\n", bytes.TrimSuffix(line, []byte("}\n")), name, Must(json.Marshal(value)))
}

// runLine is a line as it is read.
type runLine struct {
	Experiment string              `json:"experiment"`
	Seed       *uint64             `json:"seed"`
	Params     json.RawMessage     `json:"params"`
	Metrics    map[string]*float64 `json:"metrics"`
	Infinite   map[string]int      `json:"infinite"`
	Job        *plan               `json:"job"`
	Code       string              `json:"code"` // in a finished file, which has no Job
}

// unrecorded is the NaN that stands for a metric that a stored run lacks altogether. Unlike any
// other NaN, it does not mean that the run ended without a value.
const unrecorded = 0x7ff8_0000_0000_0bad

func isRecorded(x float64) bool { return math.Float64bits(x) != unrecorded }

// row returns the measurements in the order of the experiment's metrics.
func (l runLine) row(e *Experiment) []float64 {
	row := make([]float64, len(e.Metrics))
	for i, metric := range e.Metrics {
		row[i] = math.NaN()
		if sign := l.Infinite[metric.Name]; sign != 0 {
			row[i] = math.Inf(sign)
		} else if x, recorded := l.Metrics[metric.Name]; x != nil {
			row[i] = *x
		} else if !recorded {
			row[i] = math.Float64frombits(unrecorded)
		}
	}
	return row
}

// errTruncated says that the last line is only the beginning of a run.
var errTruncated = errors.New("the last line is truncated")

// longestLine leaves room for the plan of the largest sweep.
const longestLine = 16 << 20

// readLines calls add for each run. If only the last line is unreadable, and looks like the
// beginning of a run, the error wraps errTruncated.
func readLines(in io.Reader, add func(runLine) error) error {
	const notARun = "line %d: this is not a run in the format that --each --json writes"
	lines := bufio.NewScanner(in)
	lines.Buffer(nil, longestLine)
	truncated, n := 0, 1
	for ; lines.Scan(); n++ {
		text := bytes.TrimSpace(bytes.TrimPrefix(lines.Bytes(), []byte("\ufeff")))
		if len(text) == 0 {
			continue
		}
		if truncated > 0 {
			return fmt.Errorf("line %d is damaged: remove it, and use --resume to make its run again", truncated)
		}
		var l runLine
		if err := json.Unmarshal(text, &l); err != nil && isTruncated(text) {
			truncated = n
		} else if err != nil || l.Seed == nil {
			return fmt.Errorf(notARun, n)
		} else if err := add(l); err != nil {
			return fmt.Errorf("line %d: %w", n, err)
		}
	}
	switch {
	case errors.Is(lines.Err(), bufio.ErrTooLong):
		return fmt.Errorf(notARun, n)
	case lines.Err() == nil && truncated > 0:
		return fmt.Errorf("line %d: %w", truncated, errTruncated)
	}
	return lines.Err()
}

func isTruncated(text []byte) bool {
	text = bytes.TrimRight(text, "\x00") // what some file systems leave after a power failure
	return !json.Valid(text) && (bytes.HasPrefix(text, []byte(lineStart)) || bytes.HasPrefix([]byte(lineStart), text))
}
