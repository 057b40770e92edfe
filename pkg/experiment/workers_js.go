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
)

// In a web page a program has one thread. To use more cores, the page starts
// copies of the program (pkg/web/src/wasm/spawn.js), each of which makes a share of
// the runs and ends before main begins. Only this package's own experiments are
// delegated: a copy does not know those that main defines.

// share is the runs First, First+Step, ... of a job.
type share struct {
	Experiment        string
	Points            [][]Value
	Seed              uint64
	Runs, First, Step int
}

// worthCopies is how long a job must take for copies to be worth starting.
const worthCopies = 500 * time.Millisecond

// delegate fills the rows and reports whether it succeeded. If not, the caller
// makes all runs itself, and so finds the same error as on any other platform.
func (j Job) delegate(ctx context.Context, points [][]Value, rows [][]float64) bool {
	page := js.Global().Get("faultlineCopies")
	if !page.Truthy() || j.Workers == 1 || j.Progress != nil || ctx.Done() != nil || !slices.Contains(all, j.Experiment) {
		return false
	}
	done := 0
	for start := time.Now(); done < len(rows); done++ {
		if took := time.Since(start); took > worthCopies/10 && took*time.Duration(len(rows)-done) > worthCopies*time.Duration(done) {
			break
		}
		if j.run(points, done, rows[done]) != nil {
			return false
		}
	}
	step := min(page.Get("count").Int(), len(rows)-done)
	results := make(chan bool, step)
	for first := done; first < done+step; first++ {
		s := share{j.Experiment.Name, points, j.Seed, j.Runs, first, step}
		go func() { results <- s.order(page, rows, j.used) }()
	}
	complete := true
	for range step {
		complete = <-results && complete
	}
	return complete
}

// order asks a copy to make the runs of the share, and reports whether their
// rows were filled.
func (s share) order(page js.Value, rows [][]float64, used usage) bool {
	text, err := json.Marshal(s)
	if err != nil {
		return false
	}
	printed := make(chan string, 1)
	then := js.FuncOf(func(_ js.Value, args []js.Value) any { printed <- args[0].String(); return nil })
	defer then.Release()
	page.Call("start", string(text), then)
	data, err := base64.StdEncoding.DecodeString(<-printed)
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

// A copy prints its measurements as raw bits, because a measurement can be NaN,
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
	Must(os.Stdout.WriteString(base64.StdEncoding.EncodeToString(data)))
	os.Exit(0)
}
