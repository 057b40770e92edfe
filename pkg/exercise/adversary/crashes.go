package adversary

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus/flood"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// randomFlood makes a run with the given number of rounds; 0 means 2 to 4 of them.
func randomFlood(seed uint64, rounds int) Flood {
	r := sim.NewRand(seed)
	if rounds == 0 {
		rounds = 2 + int(seed%3)
	}
	f := Flood{Rounds: rounds}
	for _, place := range r.Perm(rounds + 2 + r.IntN(2)) {
		f.Inputs = append(f.Inputs, 10+place)
	}
	return f
}

// wideFlood may have more processes, and has gaps between its inputs.
func wideFlood(r *sim.Rand, rounds, smallest int) Flood {
	f := Flood{Rounds: rounds, Inputs: make([]int, rounds+2+r.IntN(2)*r.IntN(6))}
	for _, id := range r.Perm(len(f.Inputs)) {
		f.Inputs[id], smallest = smallest, smallest+1+r.IntN(30)
	}
	return f
}

func judgeCrashes(rounds int) func(exercise.Submission, uint64, bool) exercise.Outcome {
	return func(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
		f, r := randomFlood(seed, rounds), sim.NewRand(seed)
		o := f.judge(s)
		for _, smallest := range []int{0, -20, 1_000_000} {
			if o.Passed {
				o = wideFlood(r, f.Rounds, smallest).judge(s)
			}
		}
		return o
	}
}

func (f Flood) judge(s exercise.Submission) exercise.Outcome {
	crashes := exercise.Call[[]Crash](s, "Crashes", f)
	kind, text := f.impossible(crashes)
	if kind == "" && f.disagree(crashes) {
		return exercise.Outcome{Passed: true}
	}
	if kind == "" {
		kind, text = f.spread(crashes), f.agreement(crashes)
	}
	return exercise.Outcome{Symptom: kind, Message: fmt.Sprintf("Crashes %s. Inputs: %v. Rounds: %d.", text, f.Inputs, f.Rounds)}
}

// impossible says what is wrong with crashes that are invalid or too many; kind is ""
// if nothing is wrong.
func (f Flood) impossible(crashes []Crash) (kind, text string) {
	if len(crashes) > f.Rounds {
		return "too many", fmt.Sprintf("returned %d crashes, which is more than there are rounds", len(crashes))
	}
	crashed := map[int]bool{}
	for _, c := range crashes {
		for _, id := range append([]int{c.Process}, c.Told...) {
			if id < 0 || id >= len(f.Inputs) {
				return "no process", fmt.Sprintf("used the ID %d, but the IDs go from 0 to %d", id, len(f.Inputs)-1)
			}
		}
		switch {
		case slices.Contains(c.Told, c.Process):
			return "no process", fmt.Sprintf("let the server with ID %d tell itself", c.Process)
		case c.Round < 1 || c.Round > f.Rounds:
			return "no round", fmt.Sprintf("used round %d, but the rounds go from 1 to Rounds", c.Round)
		case crashed[c.Process]:
			return "twice", fmt.Sprintf("crashed the server with ID %d twice", c.Process)
		}
		crashed[c.Process] = true
	}
	return "", ""
}

// disagree says whether two processes decide on different values.
func (f Flood) disagree(crashes []Crash) bool {
	run := flood.Run{Inputs: f.Inputs, Rounds: f.Rounds}
	for _, c := range crashes {
		told := sim.Group{}
		for _, id := range c.Told {
			told = append(told, sim.ID(id))
		}
		run.Schedule = append(run.Schedule, flood.Crash{Process: sim.ID(c.Process), Round: c.Round, Reached: told})
	}
	verdicts, err := run.Play()
	if err != nil {
		panic(err)
	}
	return slices.ContainsFunc(verdicts, func(v check.Verdict) bool { return v.Property == check.Agreement && v.Outcome == check.Violated })
}

// spread says how far the smallest input spreads in a run in which all agree.
func (f Flood) spread(crashes []Crash) string {
	holder := slices.Index(f.Inputs, slices.Min(f.Inputs))
	first := slices.IndexFunc(crashes, func(c Crash) bool { return c.Process == holder })
	switch {
	case first < 0 || crashes[first].Round > 1:
		return "told to all at once"
	case len(crashes[first].Told) == 0:
		return "told to nobody"
	case len(crashes) < f.Rounds:
		return "told to all later"
	}
	return "told to all in the end"
}

// agreement says in which round the crashes lost their chance of splitting the survivors.
func (f Flood) agreement(crashes []Crash) string {
	knowing := []int{slices.Index(f.Inputs, slices.Min(f.Inputs))}
	for round := 1; round <= f.Rounds; round++ {
		var told []int
		for _, id := range knowing {
			i := slices.IndexFunc(crashes, func(c Crash) bool { return c.Process == id })
			if i < 0 || crashes[i].Round > round {
				return fmt.Sprintf("let the server with ID %d tell everybody the smallest input in round %d, so all agree", id, round)
			}
			if crashes[i].Round == round {
				told = append(told, crashes[i].Told...)
			}
		}
		knowing = told
	}
	for _, id := range knowing {
		if !slices.ContainsFunc(crashes, func(c Crash) bool { return c.Process == id }) {
			return "let every survivor learn the smallest input in the last round, so all agree"
		}
	}
	return "let no survivor learn the smallest input, and all agree on another one"
}
