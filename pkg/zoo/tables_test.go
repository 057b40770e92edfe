//go:build unix

package zoo_test

import (
	"cmp"
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/consensus/tendermint"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/system/cputime"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/zoo"
)

// The tables of docs/internals/performance.md, which says how to run them.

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
	seconds               float64
	searches, runs, found int
}

var (
	firstSeed = flag.Uint64("first", 2e9, "BenchmarkAim: the first seed")
	allowance = flag.Float64("seconds", 4, "BenchmarkAim: processor seconds for each mutant and kind of search, at most")
)

// each is the seconds per failure; without a failure, a lower bound.
func (e effort) each() float64 { return e.seconds / float64(max(e.found, 1)) }

// progress reaches 1 with 50 failures and a fortieth of the allowance, or with all of it.
func (e effort) progress() float64 {
	spent := e.seconds / *allowance
	return max(spent, min(float64(e.found)/50, 40*spent))
}

// search adds a search with seeds of its own, which ends at a failure or after 32 runs.
func (e *effort) search(b *testing.B, m zoo.Mutant, aim bool) {
	const runs = 32
	var failure error
	var schedule sim.Config
	first := *firstSeed + 101*uint64(e.searches)
	e.searches++
	began := cputime.Self()
	if aim {
		found, err := m.Search(b.Context(), explore.Options{First: first, Runs: runs, Aim: true})
		if err != nil {
			b.Fatal(err)
		}
		if e.runs += found.Runs; len(found.Failures) > 0 {
			failure, schedule = found.Failures[0].Err, found.Schedule
		}
	}
	for i := 0; !aim && i < runs && failure == nil; i++ {
		r, err := trial.Run(m.Service, first+uint64(i))
		e.runs, failure = e.runs+1, cmp.Or(err, r.Err())
	}
	e.seconds += (cputime.Self() - began).Seconds()
	if aim && failure != nil && e.found < 3 {
		replays(b, m, schedule, failure)
	}
	if failure != nil && !(unfair[m.FullName()] && onlyLate(failure)) {
		e.found++
	}
}

// unfair are the settings in which trial.Run finds the right protocol late too.
var unfair = map[string]bool{"raft/lease-from-answer": true, "raft/commit-by-counting": true, slowMining: true}

// bounded ends runs after 40,000 events: a broken protocol can flood the network,
// and one such run would outweigh all others.
func bounded(m zoo.Mutant) trial.Service {
	s := m.Service
	if m.FullName() == "tendermint/votes-counted-not-voters" {
		s.New = func(id sim.ID) sim.Node { return shortGossip{m.Service.New(id)} }
	}
	s.Adjust = func(c *sim.Config, seed uint64) {
		if m.Service.Adjust != nil {
			m.Service.Adjust(c, seed)
		}
		c.Budget.Events = 40_000
	}
	return s
}

// shortGossip loses gossip of more than 100 messages. A Tendermint that counts a vote
// again also gossips it again, so its gossip grows exponentially.
type shortGossip struct{ sim.Node }

func (n shortGossip) Receive(env sim.Env, from sim.ID, message any) {
	if gossip, _ := message.(tendermint.Heard); len(gossip.Messages) <= 100 {
		n.Node.Receive(env, from, message)
	}
}

func BenchmarkAim(b *testing.B) {
	var all, hard []float64
	better, worse := 0, 0
	fmt.Println("| mutant | plain: found | runs | s each | aimed: found | runs | s each | gain |\n|---|--:|--:|--:|--:|--:|--:|--:|")
	for _, m := range chosen() {
		m.Service = bounded(m)
		var plain, aimed effort
		for min(plain.progress(), aimed.progress()) < 1 { // in turns, so that both meet the same load
			if plain.progress() <= aimed.progress() {
				plain.search(b, m, false)
			} else {
				aimed.search(b, m, true)
			}
		}
		gain := plain.each() / aimed.each()
		fmt.Printf("| %s | %d | %d | %.5f | %d | %d | %.5f | %.2f |\n", m.FullName(), plain.found, plain.runs, plain.each(), aimed.found, aimed.runs, aimed.each(), gain)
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
		began := cputime.Self()
		w := story(b, m).World
		took := (cputime.Self() - began).Seconds()
		was, is, long := whole.World.Stats().Events, w.Stats().Events, len(w.Trace().Events)
		fmt.Printf("| %s | %d | %d | %d | %d | %d | %.1f |\n", m.FullName(), was, is, long, len(w.Trace().Faults), w.Stats().Lost, took)
		before, after, lines, seconds = append(before, float64(was)), append(after, float64(is)), append(lines, float64(long)), append(seconds, took)
	}
	fmt.Printf("| median | %g | %g | %g | | | %.1f |\n", median(before), median(after), median(lines), median(seconds))
}
