package cli

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/system/shard"
	"github.com/faultline-go/faultline/pkg/zoo"
)

// batchRuns is how many seeds one batch of a search has. An aimed run depends on what the runs
// before it have reached, so a search can be split only between batches that start afresh.
// Tests make it smaller.
var batchRuns = 1000

// batch is what one batch of a search found.
type batch struct {
	Runs    int
	Failure string // the error of the last run, or "" if none failed
	Reached explore.Reached
}

// search is the flag --search with those that go with it.
type search struct {
	runs int
	splitFlags
}

// run says what an aimed search finds; its error is ErrFailed if nothing. Out is the file of a shard.
func (s search) run(cmd *cobra.Command, m zoo.Mutant, out string) error {
	if err := s.check(cmd); err != nil {
		return err
	}
	work, err := newWork("zoo", map[string]string{"mutant": m.FullName(), "number of runs": strconv.Itoa(s.runs)})
	var batches map[int]batch
	switch {
	case err != nil:
	case s.shard.given:
		return s.writeShard(cmd, work, out, func(part shard.Shard) (any, error) { return s.perform(cmd, m, part) })
	case len(s.merge) > 0:
		batches, err = mergeShards[int, batch](cmd, s.splitFlags, work)
	default:
		batches, err = s.perform(cmd, m, shard.Shard{})
	}
	if err != nil {
		return err
	}
	found, err := s.combine(batches)
	if err != nil {
		return err
	}
	text := found.String()
	if found.Runs > batchRuns {
		text += fmt.Sprintf("\nThe runs were made in batches of %d. Abstract states are those of the batch that reached the most.", batchRuns)
	}
	_, err = fmt.Fprintln(cmd.OutOrStdout(), text)
	return worthIt(sighting{Caught: len(found.Failures) > 0}, err)
}

func (s search) check(cmd *cobra.Command) error {
	if !cmd.Flags().Changed("search") {
		return errors.New("--shard and --merge split a search: give --search too")
	}
	if s.runs < 1 {
		return fmt.Errorf("--search is %d: ask for at least one run", s.runs)
	}
	allowed := []string{"search", "merge"}
	if s.shard.given {
		allowed = []string{"search", "shard", "out", "json"}
	}
	given := slices.DeleteFunc(allowed, func(name string) bool { return !cmd.Flags().Changed(name) })
	if cmd.Flags().NFlag() > len(given) {
		return errors.New("--search only reports what it finds: leave out the other flags")
	}
	return nil
}

func (s search) batches() int { return (s.runs-1)/batchRuns + 1 }

// perform runs the shard's batches in order, until one finds a failure.
func (s search) perform(cmd *cobra.Command, m zoo.Mutant, part shard.Shard) (map[int]batch, error) {
	if part.Index > s.batches() {
		fmt.Fprintf(cmd.ErrOrStderr(), "shard %v has nothing to do, because a search is split into batches of %d runs\n", part, batchRuns)
	}
	bar := newBar(cmd.ErrOrStderr(), "search")
	defer bar.clear()
	batches := map[int]batch{}
	for i := max(part.Index-1, 0); i < s.batches(); i += max(part.Count, 1) {
		before := i * batchRuns
		found, err := m.Search(cmd.Context(), explore.Options{
			First: uint64(before) + 1, Runs: min(batchRuns, s.runs-before), Aim: true,
			Done: func(done, _ int) { bar.show(before+done, s.runs) },
		})
		if err != nil {
			return nil, interrupted(cmd.Context(), err)
		}
		if len(found.Failures) > 0 {
			batches[i] = batch{found.Runs, found.Failures[0].Err.Error(), found.Reached}
			break
		}
		batches[i] = batch{found.Runs, "", found.Reached}
	}
	return batches, nil
}

// combine adds up the batches until the first failure. Other shards may have gone further,
// but one machine would have stopped there.
func (s search) combine(batches map[int]batch) (explore.Findings, error) {
	var f explore.Findings
	for i := 0; i < s.batches() && f.Failures == nil; i++ {
		b, known := batches[i]
		if !known {
			return f, fmt.Errorf("no shard has the runs from seed %d: run the shards again", f.Runs+1)
		}
		if f.Runs += b.Runs; b.Failure != "" {
			f.Failures = []explore.Failure{{Seed: uint64(f.Runs), Err: errors.New(b.Failure)}}
		}
		f.Reached = addReached(f.Reached, b.Reached)
	}
	return f, nil
}

func addReached(a, b explore.Reached) explore.Reached {
	sum := func(all ...map[string]int) map[string]int {
		total := map[string]int{}
		for _, counts := range all {
			for name, n := range counts {
				total[name] += n
			}
		}
		return total
	}
	return explore.Reached{
		States:   max(a.States, b.States),
		Statuses: sum(a.Statuses, b.Statuses), Final: sum(a.Final, b.Final), Takeovers: sum(a.Takeovers, b.Takeovers), Outputs: sum(a.Outputs, b.Outputs),
		Faults: sum(a.Faults, b.Faults),
		Begun:  a.Begun + b.Begun, Answered: a.Answered + b.Answered, Stuck: a.Stuck + b.Stuck, Crashes: a.Crashes + b.Crashes,
	}
}
