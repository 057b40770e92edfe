// Package explore searches for runs that break a protocol, and can prove for small
// systems that there are none.
//
// To test a protocol, start with package simtest, which is built on this one. It also shrinks
// and saves failures, and makes sure that every requested fault has happened.
//
// [States] tries every order in which the nodes' messages can arrive and their timers can
// fire, with the losses, duplicates, crashes and restarts that a [Space] allows. Its verdict is
// a shortest failing run, or the bounds and assumptions under which there is none.
//
// [Seeds] calls any function with many seeds on all cores.
//
// [Search], [Story] and [Shrink] are the random search and the shrinking behind package simtest.
package explore

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/faultline-go/faultline/pkg/internal/system/parallel"
	"github.com/faultline-go/faultline/pkg/internal/text/show"
)

// Options control how many seeds are tried, and when to stop.
type Options struct {
	// First is the first seed. Zero means 1.
	First uint64
	// Runs is how many consecutive seeds are tried, starting at First.
	Runs int
	// All makes the search count all failures. By default it stops at the first.
	All bool
	// Aim makes Search inject faults at promising moments. Seeds ignores it.
	Aim bool
	// Rules confine Search. Seeds ignores them.
	Rules Rules
	// Done, if not nil, is called periodically with the number of finished runs. Calls do not
	// overlap.
	Done func(done, total int)
}

// Failure is a seed and the error of its run. With Options.Aim, only a schedule repeats that run.
type Failure struct {
	Seed uint64
	Err  error
}

// Result is the outcome of a search.
type Result struct {
	Runs     int       // how many runs were tried
	Failures []Failure // in order of seed; at most one, unless Options.All is set

	aimed bool // a run depends on the runs before it, so its seed does not repeat it
}

// String summarises the result in one sentence.
func (r Result) String() string {
	if len(r.Failures) == 0 {
		return fmt.Sprintf("%d runs, none failed", r.Runs)
	}
	if r.aimed {
		return fmt.Sprintf("%d of %d runs failed, the first with: %s", len(r.Failures), r.Runs, r.describe(r.Failures[0]))
	}
	return fmt.Sprintf("%d of %d runs failed, the first with seed %d: %v", len(r.Failures), r.Runs, r.Failures[0].Seed, r.Failures[0].Err)
}

// describe returns the text of a failure. It leaves out a seed that does not repeat the run.
func (r Result) describe(f Failure) string {
	if r.aimed {
		return show.WithoutSeed(f.Err)
	}
	return f.Err.Error()
}

// Seeds calls run with each seed, and treats an error from it as a failure. It reports the
// failure with the lowest seed first, so the result does not depend on the number of
// cores. Seeds itself returns an error if it is interrupted; give ctx a timeout to search
// for a fixed time.
func Seeds(ctx context.Context, o Options, run func(seed uint64) error) (Result, error) {
	if o.Runs < 1 {
		return Result{}, fmt.Errorf("explore: Options.Runs is %d: say how many seeds to try", o.Runs)
	}
	var (
		first    = max(o.First, 1)
		mutex    sync.Mutex
		failures []Failure
	)
	done, _ := parallel.Each(ctx, 0, o.Runs, o.Done, func(i int) error {
		seed := first + uint64(i)
		err := try(run, seed)
		if err == nil {
			return nil
		}
		mutex.Lock()
		defer mutex.Unlock()
		failures = append(failures, Failure{seed, err})
		if o.All {
			return nil
		}
		return err
	})
	slices.SortFunc(failures, func(a, b Failure) int { return cmp.Compare(a.Seed, b.Seed) })
	if !o.All && len(failures) > 0 {
		failures = failures[:1]
		done = int(failures[0].Seed-first) + 1
	}
	return Result{Runs: done, Failures: failures}, ctx.Err()
}

// try names the seed of a run that panics.
func try(run func(seed uint64) error, seed uint64) error {
	defer func() {
		if p := recover(); p != nil {
			panic(fmt.Sprintf("explore: the run of seed %d panicked: %v", seed, p))
		}
	}()
	return run(seed)
}
