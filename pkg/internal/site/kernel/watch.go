package kernel

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"strings"
	"sync"
	"time"

	"github.com/faultline-go/faultline/pkg/lab/program"
)

// A program in a page has one thread, so it cannot notice that it hangs. Instead,
// pkg/exercise announces each run of a check. If a run hangs or crashes, the kernel
// starts the program again and tells it to count that check as failed.

// Time is counted in ticks, so that a pause of the kernel itself (the compiler
// shares its worker, and laptops sleep) counts as only one.
const tick = 250 * time.Millisecond

const patience = 40 // ticks for one run, as in the lab; a quarter of it after one has hung

var errHangs = errors.New("a run of a check hangs")

// checkRun is what pkg/exercise announces. Check is "" when judging has ended.
type checkRun struct {
	Check string `json:"check"`
	Seed  uint64 `json:"seed"`
}

// watch follows the runs of the checks in one program.
type watch struct {
	patience int

	mutex sync.Mutex
	run   checkRun
	ticks int // of the current run
}

// announced reports whether a display is an announcement, and records it if so.
func (w *watch) announced(display []byte) bool {
	run, ok := strings.CutPrefix(string(display[:min(len(display), 200)]), `{"application/vnd.faultline.run":`)
	if !ok {
		return false
	}
	w.mutex.Lock()
	defer w.mutex.Unlock()
	w.run, w.ticks = checkRun{}, 0
	_ = json.Unmarshal([]byte(strings.TrimSuffix(run, "}")), &w.run) // a run that cannot be read is not watched
	return true
}

// guard calls stop if a run hangs before ctx ends.
func (w *watch) guard(ctx context.Context, stop context.CancelCauseFunc) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(tick):
		}
		w.mutex.Lock()
		if w.run.Check != "" {
			w.ticks++
		}
		hangs := w.ticks >= w.patience
		w.mutex.Unlock()
		if hangs {
			stop(errHangs)
		}
	}
}

// startWatched runs the cell's program, and runs it again without each check that
// hangs or crashes.
func (e *execution) startWatched(ctx context.Context, todo program.Outcome) error {
	env, ticks := maps.Clone(e.env), patience
	for {
		w := &watch{patience: ticks}
		watched, stop := context.WithCancelCause(ctx)
		go w.guard(watched, stop)
		err := e.start(watched, todo, env, w)
		stop(nil)
		lost := "FAULTLINE_LOST_" + w.run.Check
		if err == nil || ctx.Err() != nil || w.run.Check == "" || env[lost] != "" {
			return err
		}
		happened := "The code ended the program: " + strings.TrimSuffix(program.AsFailure(err).Value, ".") + "."
		switch {
		case errors.Is(err, errHangs):
			happened, ticks = fmt.Sprintf("The code did not return within %v: is there an endless loop?", time.Duration(ticks)*tick), patience/4
		case errors.Is(err, program.ErrNoVerdict):
			happened = "The code called os.Exit."
		case program.AsFailure(err).Name == "ended": // the time for the whole cell is over
			return err
		}
		env[lost] = fmt.Sprint(w.run.Seed, " ", happened)
		_, _ = e.machine(ctx, Process{Source: todo.Announcing(), Ahead: true}) // the machine keeps this build for further restarts
	}
}
