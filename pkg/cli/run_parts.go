package cli

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
	"github.com/faultline-go/faultline/pkg/internal/system/shard"
)

// record makes the job's runs, or those of its shard, and writes each to a file as it finishes.
func (f *runFlags) record(cmd *cobra.Command, job experiment.Job, path string) (experiment.Results, error) {
	s, err := f.shard.resolve()
	if err != nil {
		return nil, err
	}
	code, err := bundle.Code()
	if err != nil {
		return nil, err
	}
	results, err := job.Record(cmd.Context(), experiment.RunFile{
		Path: path, Resume: f.resume, Shard: s.Index, Shards: s.Count, Code: code,
		Warn: func(text string) { fmt.Fprintln(cmd.ErrOrStderr(), text) },
	})
	if err != nil && cmd.Context().Err() != nil {
		err = fmt.Errorf("interrupted: %w", err)
	}
	return results, err
}

// keepRuns lets save write the finished runs of an interrupted job to a new file in the working
// directory. It returns the command's error, which says how to use that file.
func keepRuns(e *experiment.Experiment, why error, save func(path string) error) error {
	file, err := os.CreateTemp(".", e.Name+"-interrupted-*.jsonl")
	if err != nil {
		return fmt.Errorf("interrupted: %w; the finished runs could not be kept: %w", why, err)
	}
	path := filepath.Base(file.Name())
	if err := cmp.Or(file.Close(), save(path)); err != nil {
		os.Remove(path)
		return fmt.Errorf("interrupted: %w; the finished runs could not be kept: %w", why, err)
	}
	return fmt.Errorf("interrupted: %w; %s has the finished runs: read them with run --from %[2]s, "+
		"or repeat the command with --each --json --out %[2]s --resume as its output flags", why, path)
}

func saveInterrupted(stopped *experiment.Interrupted, path string) error {
	code, err := bundle.Code()
	if err != nil {
		return err
	}
	return stopped.Save(path, code)
}

// printShard writes the runs of a shard to standard output when all have finished.
func (f *runFlags) printShard(cmd *cobra.Command, job experiment.Job, bar *bar) error {
	dir, err := scratch.Dir("", "faultline-shard")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	path := filepath.Join(dir, "runs.jsonl")
	_, err = f.record(cmd, job, path)
	bar.clear()
	if ctx := cmd.Context(); ctx.Err() != nil {
		if runs, err := os.ReadFile(path); err == nil {
			return keepRuns(job.Experiment, ctx.Err(), func(path string) error { return os.WriteFile(path, runs, 0o644) })
		}
		return interrupted(ctx, ctx.Err())
	}
	if err != nil {
		return err
	}
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	_, err = io.Copy(cmd.OutOrStdout(), file)
	return err
}

// merge reports on the runs in the files of --from. An argument is the experiment's name or
// another file, since a shell expands --from *.jsonl to a flag followed by arguments.
func (f *runFlags) merge(cmd *cobra.Command, args []string) error {
	if err := f.check(); err != nil {
		return err
	}
	var named []*experiment.Experiment
	paths := slices.Clone(f.from)
	for _, arg := range args {
		if e, err := experiment.Find(arg); err == nil {
			named = append(named, e)
		} else if _, absent := os.Stat(arg); absent == nil || filepath.Ext(arg) != "" {
			paths = append(paths, arg)
		} else {
			return err
		}
	}
	paths, err := partFiles(paths, ".jsonl", ".json")
	if err != nil {
		return err
	}
	merged, err := experiment.MergeFiles(paths...)
	for _, warning := range merged.Warnings {
		fmt.Fprintln(cmd.ErrOrStderr(), warning)
	}
	if err != nil {
		return err
	}
	got := merged.Results[0].Experiment
	for _, e := range named {
		if e != got {
			return fmt.Errorf("%s holds runs of %s, not of %s", paths[0], got.Name, e.Name)
		}
	}
	return f.report(cmd, got, merged.Axes, func() (experiment.Results, error) { return merged.Results, nil })
}

func sameSeeds(results experiment.Results) bool {
	return !slices.ContainsFunc(results, func(r *experiment.Result) bool { return !slices.Equal(r.Seeds, results[0].Seeds) })
}

// countRuns says how many runs the points of a sweep have. After a merge, they may differ.
func countRuns(results experiment.Results) string {
	runs, seeds := convert.All(results, (*experiment.Result).Runs), results[0].Seeds
	switch least, most := slices.Min(runs), slices.Max(runs); {
	case least != most:
		return fmt.Sprintf("%d to %d runs at each of %d points", least, most, len(results))
	case !sameSeeds(results):
		return fmt.Sprintf("%d runs at each of %d points, with different seeds", most, len(results))
	case seeds[most-1]-seeds[0] >= uint64(most):
		return fmt.Sprintf("%d runs at each of %d points, seeds %s", most, len(results), shard.Seeds(seeds))
	}
	return fmt.Sprintf("%d runs at each of %d points, seeds from %d", len(seeds), len(results), seeds[0])
}
