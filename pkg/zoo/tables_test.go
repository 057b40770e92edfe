//go:build unix

package zoo_test

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/zoo"
)

// The tables of docs/search.md, which says how to run them.

// processor is how many seconds of a processor this process has used.
func processor() float64 {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		panic(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano()).Seconds()
}

func median(list []float64) float64 {
	if list = slices.Sorted(slices.Values(list)); len(list) == 0 {
		return 0
	}
	return (list[(len(list)-1)/2] + list[len(list)/2]) / 2
}

// chosen are the mutants whose names contain the flag -only.
func chosen() []zoo.Mutant {
	return slices.DeleteFunc(zoo.All(), func(m zoo.Mutant) bool { return !strings.Contains(m.FullName(), *only) })
}

// effort is what the searches of one kind have spent on a mutant.
type effort struct {
	seconds     float64
	runs, found int
}

// each is the seconds per failure; without a failure, a lower bound.
func (e effort) each() float64 { return e.seconds / float64(max(e.found, 1)) }

// search adds a search of at most 0.6 s. Plain seeds pay for no watcher.
func (e *effort) search(b *testing.B, m zoo.Mutant, first uint64, aim bool) {
	ctx, cancel := context.WithCancel(b.Context())
	defer cancel()
	began := processor()
	done := func(int, int) {
		if e.runs++; processor()-began > 0.6 {
			cancel()
		}
	}
	if aim {
		found, err := m.Search(ctx, explore.Options{First: first, Runs: 1e6, Aim: true, Done: done})
		if err != nil && ctx.Err() == nil {
			b.Fatal(err)
		}
		e.found += len(found.Failures)
	}
	for seed := first; !aim && ctx.Err() == nil; seed++ {
		r, err := trial.Run(m.Service, seed)
		if done(0, 0); cmp.Or(err, r.Err()) != nil {
			e.found++
			break
		}
	}
	e.seconds += processor() - began
}

// bounded ends runs after 40,000 events: a broken protocol can flood the network,
// and one such run would outweigh all others.
func bounded(s trial.Service) trial.Service {
	adjust := s.Adjust
	s.Adjust = func(c *sim.Config, seed uint64) {
		if adjust != nil {
			adjust(c, seed)
		}
		c.Budget.Events = 40_000
	}
	return s
}

func BenchmarkAim(b *testing.B) {
	var all, hard []float64
	better, worse := 0, 0
	fmt.Println("| mutant | searches | plain: found | runs | s each | aimed: found | runs | s each | gain |\n|---|--:|--:|--:|--:|--:|--:|--:|--:|")
	for _, m := range chosen() {
		if m.FullName() == "tendermint/votes-counted-not-voters" {
			continue // it gossips every vote that it has counted again, and one plain run takes minutes
		}
		m.Service = bounded(m.Service)
		var plain, aimed effort
		var n uint64
		for n < 5 || n < 30 && plain.seconds+aimed.seconds < 0.8 {
			n++
			plain.search(b, m, n*1e6, false)
			aimed.search(b, m, n*1e6, true)
		}
		gain := plain.each() / aimed.each()
		fmt.Printf("| %s | %d | %d | %d | %.4f | %d | %d | %.4f | %.2f |\n", m.FullName(), n, plain.found, plain.runs, plain.each(), aimed.found, aimed.runs, aimed.each(), gain)
		if all = append(all, gain); plain.runs > 20*plain.found {
			hard = append(hard, gain)
		}
		if gain >= 5 {
			better++
		} else if gain < 0.5 {
			worse++
		}
	}
	fmt.Printf("%d mutants: median gain %.2f, %d at least 5, %d below 0.5; median of the %d that take more than 20 plain runs: %.2f\n",
		len(all), median(all), better, worse, len(hard), median(hard))
}

func BenchmarkStories(b *testing.B) {
	var before, after, lines, seconds []float64
	fmt.Println("| mutant | events before | after | trace lines | faults | lost | s |\n|---|--:|--:|--:|--:|--:|--:|")
	for _, m := range chosen() {
		whole, _, err := m.Caught()
		if err != nil {
			b.Fatal(err)
		}
		began := processor()
		w := story(b, m).World
		took, was, is, long := processor()-began, whole.World.Stats().Events, w.Stats().Events, len(w.Trace().Events)
		fmt.Printf("| %s | %d | %d | %d | %d | %d | %.1f |\n", m.FullName(), was, is, long, len(w.Trace().Faults), w.Stats().Lost, took)
		before, after, lines, seconds = append(before, float64(was)), append(after, float64(is)), append(lines, float64(long)), append(seconds, took)
	}
	fmt.Printf("| median | %g | %g | %g | | | %.1f |\n", median(before), median(after), median(lines), median(seconds))
}
