package experiment

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"sync"

	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
	"github.com/faultline-go/faultline/pkg/internal/system/parallel"
	"github.com/faultline-go/faultline/pkg/internal/system/shard"
)

// RunFile says where Job.Record writes, and which runs it makes.
type RunFile struct {
	Path string
	// Resume keeps the runs that the file already has. Without it, an existing file is moved
	// aside, and is removed when the job has finished.
	Resume bool
	// Shard and Shards select one part of the runs, from 1 to Shards. Zero means all runs.
	Shard, Shards int
	// Code identifies the program. A file with another Code is not resumed, and shards with
	// different Codes are not merged.
	Code string
	// Warn, if not nil, is told of anything unusual about the file.
	Warn func(text string)
}

// Record is like Do, but appends each run to a file as soon as it finishes, so that the
// process can be killed without losing any. At the end, the file is what
// Results.WriteRunsJSON writes, with the Code on its first line. For a shard, Record returns no Results: pass the files of all
// shards to MergeFiles.
func (j Job) Record(ctx context.Context, f RunFile) (Results, error) {
	r, err := newRecorder(j, f)
	if err != nil {
		return nil, err
	}
	if err := r.open(); err != nil {
		return nil, err
	}
	err = cmp.Or(r.perform(ctx), r.file.Close())
	if err == nil {
		err = r.rewrite(f.Shards > 0)
	}
	if err != nil {
		return nil, r.abandon(err)
	}
	if r.previous != "" {
		os.Remove(r.previous)
	}
	if f.Shards > 0 {
		return nil, nil
	}
	return r.job.results(r.plan.points, r.rows), nil
}

// recorder makes the runs of one file.
type recorder struct {
	RunFile
	job      Job
	plan     *plan
	formats  []lineFormat // by point
	rows     [][]float64  // by run of the whole job; nil if it has not been made
	previous string       // where the file that was at Path has been moved

	mutex   sync.Mutex
	file    *os.File
	written int // runs in the file
}

func newRecorder(j Job, f RunFile) (*recorder, error) {
	points, err := j.points()
	if err != nil {
		return nil, err
	}
	s := shard.Shard{Index: f.Shard, Count: f.Shards}
	if err := s.Check(); err != nil && s != (shard.Shard{}) {
		return nil, err
	}
	if f.Warn == nil {
		f.Warn = func(string) {}
	}
	f.Path = atomicfile.Target(f.Path)
	j.Runs = cmp.Or(j.Runs, j.Experiment.Runs)
	r := &recorder{RunFile: f, job: j, plan: newPlan(j, points, s, f.Code), formats: make([]lineFormat, len(points))}
	r.rows = make([][]float64, r.plan.total())
	for i, values := range points {
		if r.formats[i], err = newLineFormat(j.Experiment, values); err != nil {
			return nil, err
		}
	}
	return r, nil
}

// open prepares the file for appending.
func (r *recorder) open() error {
	info, err := os.Stat(r.Path)
	switch {
	case err != nil:
		err = nil // creating the file reports the problem, if there is one
	case !info.Mode().IsRegular():
		err = fmt.Errorf("cannot write %s: it is not a file; give another name", r.Path)
	case r.Resume:
		err = r.resume()
	case info.Size() > 0:
		err = r.moveAside()
	}
	if err != nil {
		return err
	}
	if err := r.rewrite(true); err != nil {
		return err
	}
	r.file, err = os.OpenFile(r.Path, os.O_WRONLY|os.O_APPEND, 0)
	return err
}

func (r *recorder) moveAside() error {
	aside, err := os.CreateTemp(filepath.Dir(r.Path), filepath.Base(r.Path)+".previous-*")
	if err != nil {
		return r.cannotCreate(err)
	}
	r.previous = aside.Name()
	return cmp.Or(aside.Close(), os.Rename(r.Path, r.previous))
}

// cannotCreate explains why a file could not be created beside r.Path.
func (r *recorder) cannotCreate(err error) error {
	if why := (*fs.PathError)(nil); errors.As(err, &why) {
		return fmt.Errorf("cannot write %s: %w; give a name in a writable folder", r.Path, why.Err)
	}
	return err
}

// resume takes over the runs in the file, unless they are those of another job.
func (r *recorder) resume() error {
	m := newMerger(r.job.Experiment)
	if err := m.readFile(r.Path); err != nil {
		return fmt.Errorf("cannot resume: %w", err)
	}
	if reason := cmp.Or(r.otherJob(m), r.otherRuns(m)); reason != "" {
		return fmt.Errorf("cannot resume %s: %s; repeat the command that wrote it, or write to another file", r.Path, reason)
	}
	for i, values := range r.plan.points {
		p := m.points[keyOf(values)]
		for run := i * r.job.Runs; p != nil && run < (i+1)*r.job.Runs; run++ {
			if row := p.rows[r.job.seedOf(run)]; row != nil && r.plan.Shard.Owns(run) {
				r.rows[run] = row
				r.written++
			}
		}
	}
	for _, warning := range m.warnings {
		r.Warn(warning)
	}
	if m.codes == nil && r.Code != "" && r.written > 0 {
		r.Warn(r.Path + " does not say which version of the program wrote it: if the experiment has changed since, run it again without --resume")
	}
	r.Warn(fmt.Sprintf("resuming %s: %d runs are kept, and %d remain", r.Path, r.written, len(r.missing())))
	return nil
}

// otherJob says how the job that the file names differs from this one, or returns "".
func (r *recorder) otherJob(m *merger) string {
	for _, p := range m.plans {
		switch difference := p.difference(m.experiment, r.plan); {
		case difference != "":
			return "it was made with " + difference
		case p.Shard.Count > 1 && p.Shard != r.plan.Shard:
			return fmt.Sprintf("it holds shard %v instead of %v", p.Shard, r.plan.Shard)
		}
	}
	for _, code := range m.codes {
		if code != r.Code {
			return fmt.Sprintf("it was made by another version of the program (code %s instead of %s)", code, r.Code)
		}
	}
	return ""
}

// otherRuns names runs in the file that this job does not make, or returns "". A finished
// file names no job, so its runs must show that it is the same.
func (r *recorder) otherRuns(m *merger) string {
	firstRuns := map[string][]int{} // a sweep may list a value twice
	for i, values := range r.plan.points {
		firstRuns[keyOf(values)] = append(firstRuns[keyOf(values)], i*r.job.Runs)
	}
	for _, p := range m.order {
		var others []uint64
		firsts := firstRuns[keyOf(p.values)]
		for seed := range p.rows {
			offset := seed - r.job.Seed // a lower seed wraps around, and is also out of range
			if offset >= uint64(r.job.Runs) || !slices.ContainsFunc(firsts, func(first int) bool { return r.plan.Shard.Owns(first + int(offset)) }) {
				others = append(others, seed)
			}
		}
		if slices.Sort(others); others != nil {
			return fmt.Sprintf("it has runs that this command does not make, with %s and the seeds %s", m.experiment.settings(p.values), shard.Ranges(others))
		}
	}
	return ""
}

func (r *recorder) missing() (runs []int) {
	for run, row := range r.rows {
		if row == nil && r.plan.Shard.Owns(run) {
			runs = append(runs, run)
		}
	}
	return runs
}

func (r *recorder) line(run int, row []float64) []byte {
	return r.formats[run/r.job.Runs].line(r.job.seedOf(run), row)
}

// perform makes the missing runs, and appends each with a single write.
func (r *recorder) perform(ctx context.Context) error {
	j, runs := r.job, r.missing()
	j.used = make(usage, len(j.Experiment.Params))
	defer runtime.KeepAlive(newBallast())
	done, err := parallel.Each(ctx, j.Workers, len(runs), j.Progress, func(i int) error {
		row := make([]float64, len(j.Experiment.Metrics))
		if err := j.run(r.plan.points, runs[i], row); err != nil {
			return err
		}
		line := r.line(runs[i], row)
		r.mutex.Lock()
		defer r.mutex.Unlock()
		if r.written == 0 {
			line = withField(line, "job", r.plan)
		}
		if _, err := r.file.Write(line); err != nil {
			return err
		}
		r.rows[runs[i]] = row
		r.written++
		return nil
	})
	if err == nil && done < len(runs) {
		err = fmt.Errorf("stopped with %d runs to go: %w", len(runs)-done, context.Cause(ctx))
	}
	if err == nil && r.coversEveryPoint(runs) {
		j.warnOfUnused(r.plan.points[0])
	}
	return err
}

// coversEveryPoint reports whether the runs include one of each point. If not, a parameter
// that they do not read may still matter to the others.
func (r *recorder) coversEveryPoint(runs []int) bool {
	covered := make([]bool, len(r.plan.points))
	for _, run := range runs {
		covered[run/r.job.Runs] = true
	}
	return !slices.Contains(covered, false)
}

// rewrite atomically replaces the file with the runs made so far, in order.
func (r *recorder) rewrite(planned bool) error {
	temp, err := atomicfile.Create(r.Path)
	if err != nil {
		return r.cannotCreate(err)
	}
	defer temp.Discard()
	out, first := bufio.NewWriter(temp), true
	for run, row := range r.rows {
		if row == nil {
			continue
		}
		line := r.line(run, row)
		if first && planned {
			line = withField(line, "job", r.plan)
		} else if first && r.Code != "" {
			line = withField(line, "code", r.Code)
		}
		first = false
		out.Write(line) // Flush returns the first error
	}
	if err = out.Flush(); err == nil {
		err = temp.Commit(0o644)
	}
	if err != nil {
		return fmt.Errorf("cannot write %s: %w", r.Path, err)
	}
	return nil
}

// abandon adds to an error what has been kept. If no run has finished, it restores the folder.
func (r *recorder) abandon(err error) error {
	switch {
	case r.written == 0 && r.previous != "":
		return errors.Join(err, os.Rename(r.previous, r.Path))
	case r.written == 0:
		return errors.Join(err, os.Remove(r.Path))
	case r.previous != "":
		r.Warn(fmt.Sprintf("the earlier %s is kept as %s", r.Path, r.previous))
	}
	return fmt.Errorf("%w; %s has the %d runs that finished, and --resume continues from there", err, r.Path, r.written)
}
