package experiment

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"
)

// Interrupted is the error of a [Job.Do] whose context has ended. It holds the finished runs.
type Interrupted struct {
	// Done is how many runs have finished.
	Done int

	job   Job
	rows  [][]float64 // by run; nil if it has not been made
	cause error
}

func newInterrupted(j Job, rows [][]float64, made []atomic.Bool, cause error) *Interrupted {
	i := &Interrupted{job: j, rows: make([][]float64, len(rows)), cause: cause}
	for run := range rows {
		if made[run].Load() {
			i.rows[run] = rows[run]
			i.Done++
		}
	}
	return i
}

func (i *Interrupted) Error() string {
	return fmt.Sprintf("stopped after %d of %d runs: %v", i.Done, len(i.rows), i.cause)
}

// Unwrap returns the context's cause.
func (i *Interrupted) Unwrap() error { return i.cause }

// Save writes the finished runs to a file, which [MergeFiles] can read and [Job.Record] can
// resume. The code is that of a [RunFile].
func (i *Interrupted) Save(path, code string) error {
	r, err := newRecorder(i.job, RunFile{Path: path, Code: code})
	if err != nil {
		return err
	}
	r.rows = i.rows
	return r.rewrite(true)
}

// await returns the error with which the runs end, or nil if they go on for a second after the
// context has ended. An interrupted program may be killed soon, and must first save what it has.
func await(ctx context.Context, ended <-chan error) error {
	select {
	case err := <-ended:
		return err
	case <-ctx.Done():
	}
	select {
	case err := <-ended:
		return err
	case <-time.After(time.Second):
		return nil
	}
}

// mutable returns a function that passes its calls on to progress until mute is called.
func mutable(progress func(done, total int)) (tell func(done, total int), mute func()) {
	if progress == nil {
		return nil, func() {}
	}
	var mutex sync.Mutex
	tell = func(done, total int) {
		mutex.Lock()
		defer mutex.Unlock()
		progress(done, total)
	}
	return tell, func() {
		mutex.Lock()
		defer mutex.Unlock()
		progress = func(int, int) {}
	}
}
