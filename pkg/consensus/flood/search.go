package flood

import (
	"fmt"
	"math"
	"slices"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Setting is what is searched: processes of which some may crash, and the
// rounds after which the others decide.
type Setting struct{ Processes, Crashes, Rounds int }

// Runs is how many runs there are: schedules times inputs of zeros and ones.
func (s Setting) Runs() float64 {
	schedules, choose := 0.0, 1.0
	crash := float64(s.Rounds) * math.Exp2(float64(s.Processes-1)) // ways of one process to crash
	for k := range min(s.Crashes, s.Processes) + 1 {
		schedules += choose * math.Pow(crash, float64(k))
		choose = choose * float64(s.Processes-k) / float64(k+1)
	}
	return schedules * math.Exp2(float64(s.Processes))
}

// Draw is a run by lot: up to Crashes processes crash, each anywhere.
func (s Setting) Draw(r *sim.Rand) Run {
	run := Run{Inputs: bits(r.IntN(1<<s.Processes), s.Processes), Rounds: s.Rounds}
	crashes := r.IntN(min(s.Crashes, s.Processes) + 1)
	for _, id := range r.Perm(s.Processes)[:crashes] {
		reached := subset(sim.ID(id), s.Processes, r.IntN(1<<(s.Processes-1)))
		run.Schedule = append(run.Schedule, Crash{sim.ID(id), 1 + r.IntN(s.Rounds), reached})
	}
	return run
}

// Result is what came of a search.
type Result struct {
	Tried  int // runs
	Broken int // of these, how many violate a property
	// First is the first of those, and Verdict the property; nil if there is
	// none.
	First   *Run
	Verdict check.Verdict
}

// String is the result in a sentence or two.
func (r Result) String() string {
	if r.First == nil {
		return fmt.Sprintf("%d runs, all of which reach consensus", r.Tried)
	}
	return fmt.Sprintf("%d of %d runs go wrong. The first: %v. %v", r.Broken, r.Tried, r.First, r.Verdict.Reason)
}

// Most is how many runs Search makes at most.
const Most = 2_000_000

// Search makes every run of the setting: with every schedule, and with every
// input of zeros and ones. Three processes, one crash and two rounds are 200
// runs; four, two and three are 56 848. More than Most are an error.
func Search(s Setting) (result Result, err error) {
	if runs := s.Runs(); runs > Most {
		return result, fmt.Errorf("%d processes, %d crashes and %d rounds make %.0f runs: try fewer, at most %d", s.Processes, s.Crashes, s.Rounds, runs, Most)
	}
	for schedule := range Schedules(s.Processes, s.Crashes, s.Rounds) {
		for inputs := range 1 << s.Processes {
			run := Run{Inputs: bits(inputs, s.Processes), Rounds: s.Rounds, Schedule: schedule}
			verdicts, err := run.Play()
			if err != nil {
				return result, fmt.Errorf("%v: %w", run, err)
			}
			result.add(run, verdicts)
		}
	}
	return result, nil
}

func (r *Result) add(run Run, verdicts []check.Verdict) {
	r.Tried++
	i := slices.IndexFunc(verdicts, func(v check.Verdict) bool { return !v.Passed() })
	if i < 0 {
		return
	}
	if r.Broken++; r.First == nil {
		r.First, r.Verdict = &run, verdicts[i]
	}
}

func bits(number, n int) []int {
	list := make([]int, n)
	for i := range list {
		list[i] = number >> i & 1
	}
	return list
}
