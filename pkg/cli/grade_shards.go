//go:build !windows

package cli

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/internal/grading"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/system/shard"
)

// checkSplit refuses flags that do not go with --shard or --merge.
func (f gradeFlags) checkSplit() error {
	switch sharded := f.shard.given; {
	case f.out != "" && !sharded:
		return errors.New("--out names the file of a shard: give --shard too, or redirect the output with >")
	case f.seed != 0 && (sharded || len(f.merge) > 0):
		return errors.New("--seed replays one run: leave out --shard and --merge")
	case sharded && (f.csv || f.table || f.junit || f.classroom || f.gradescope != "" || f.feedback != ""):
		return errors.New("a shard has only some of the verdicts: ask for tables and feedback when you merge the shards with --merge")
	}
	return nil
}

// gradeShard writes the verdicts of one shard. It succeeds even if students lack points, since
// a scheduler takes any other exit code for a failure.
func (f gradeFlags) gradeShard(cmd *cobra.Command, run *grading.Run, paths []string) error {
	if _, err := f.shard.resolve(); err != nil { // before a large class is read
		return err
	}
	ctx, stderr := cmd.Context(), cmd.ErrOrStderr()
	submissions, err := run.Collect(ctx, paths)
	if err != nil {
		return err
	}
	work, hashes, err := run.Work(ctx, f.secret, submissions)
	if err != nil {
		return interrupted(ctx, err)
	}
	return f.writeShard(cmd, work, f.out, func(s shard.Shard) (any, error) {
		own := grading.Share(s, submissions, hashes)
		fmt.Fprintf(stderr, "shard %v grades %d of %d submissions\n", s, len(own), len(submissions))
		box, done, err := onTerminal(ctx, stderr, grading.Sandbox{Secret: f.secret})
		defer done()
		if err != nil {
			return nil, err
		}
		return box.Verdicts(ctx, run.Book.Class.Exercises, own)
	})
}

// mergeVerdicts judges the submissions with the files of --merge.
func (f gradeFlags) mergeVerdicts(cmd *cobra.Command, run *grading.Run, submissions []verdict.Submission) ([]verdict.Report, error) {
	ctx := cmd.Context()
	work, _, err := run.Work(ctx, f.secret, submissions)
	if err != nil {
		return nil, interrupted(ctx, err)
	}
	verdicts, err := mergeShards[string, grading.Verdict](cmd, f.splitFlags, work)
	if err != nil {
		return nil, err
	}
	root, err := findClone(ctx, cmd.ErrOrStderr())
	if err != nil {
		return nil, err
	}
	reports, err := grading.Sandbox{Root: root, Secret: f.secret}.Merge(ctx, run.Book.Class.Exercises, submissions, verdicts)
	return reports, interrupted(ctx, err)
}
