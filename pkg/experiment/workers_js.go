package experiment

import (
	"context"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"os"
	"slices"
	"syscall/js"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/system/copies"
)

// In a web page a program has one thread. To use more cores, it starts
// copies of itself (package copies), each of which makes a share of
// the runs and ends before main begins. Only this package's own experiments are
// delegated: a copy does not know those that main defines.

// share is the runs First, First+Step, ... of a job.
type share struct {
	Experiment        string
	Points            [][]Value
	Seed              uint64
	Runs, First, Step int
}

// delegate fills the rows and reports whether it succeeded. If not, the caller
// makes all runs itself, and so finds the same error as on any other platform.
func (j Job) delegate(ctx context.Context, points [][]Value, rows [][]float64) bool {
	if copies.Count() == 0 || j.Workers == 1 || j.Progress != nil || ctx.Done() != nil || !slices.Contains(all, j.Experiment) {
		return false
	}
	done := 0
	for start := time.Now(); done < len(rows); done++ {
		if copies.AreWorthStarting(time.Since(start), done, len(rows)) {
			break
		}
		if j.run(points, done, rows[done]) != nil {
			return false
		}
	}
	step := min(copies.Count(), len(rows)-done)
	results := make(chan bool, step)
	for first := done; first < done+step; first++ {
		s := share{j.Experiment.Name, points, j.Seed, j.Runs, first, step}
		go func() { results <- s.order(rows, j.used) }()
	}
	complete := true
	for range step {
		complete = <-results && complete
	}
	return complete
}

// order asks a copy to make the runs of the share, and reports whether their
// rows were filled.
func (s share) order(rows [][]float64, used usage) bool {
	text, err := json.Marshal(s)
	if err != nil {
		return false
	}
	reports := make(chan string, 2) // the copy's only report, and its end
	stop := copies.Start(copies.Order{Share: string(text)}, func(report string) { reports <- report })
	defer stop()
	data, err := base64.StdEncoding.DecodeString(<-reports)
	for i := s.First; i < len(rows) && err == nil; i += s.Step {
		var read int
		read, err = binary.Decode(data, binary.LittleEndian, rows[i])
		data = data[read:]
	}
	if err != nil || len(data) != len(used) {
		return false
	}
	for param, read := range data {
		if read != 0 {
			used.mark(param)
		}
	}
	return true
}

// A copy reports its measurements as raw bits, because a measurement can be NaN,
// which JSON cannot represent. A byte for each parameter then says whether it was read.
func init() {
	text := js.Global().Get("faultlineShare")
	if !text.Truthy() {
		return
	}
	var s share
	Must(0, json.Unmarshal([]byte(text.String()), &s))
	j := Job{Experiment: Must(Find(s.Experiment)), Seed: s.Seed, Runs: s.Runs}
	j.used = make(usage, len(j.Experiment.Params))
	var data []byte
	for i := s.First; i < len(s.Points)*s.Runs; i += s.Step {
		row := make([]float64, len(j.Experiment.Metrics))
		Must(0, j.run(s.Points, i, row))
		data = Must(binary.Append(data, binary.LittleEndian, row))
	}
	for i := range j.used {
		data = Must(binary.Append(data, binary.LittleEndian, j.used[i].Load()))
	}
	copies.Report(base64.StdEncoding.EncodeToString(data))
	os.Exit(0)
}
