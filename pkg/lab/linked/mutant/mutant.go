// Package mutant is linked into a program that validate has written: right
// versions of an exercise's solution with many small changes in them, of which
// one or none is switched on. [Is] is each change's switch.
//
// This package is part of Faultline's tooling and is not meant to be imported.
package mutant

import (
	"os"
	"runtime/debug"
	"strconv"

	"github.com/faultline-go/faultline/pkg/exercise"
)

// Verb is the first argument of a program that judges a version with a change. The
// others are the change's number, that of the version, how many switches a run may
// come to, and the checks to judge.
const Verb = "change"

// on is the number of the change that is switched on; 0: none is. It is known
// before a version's own variables are set.
var on, most = argument(2), argument(4)

func argument(i int) int {
	if len(os.Args) <= i || os.Args[1] != Verb {
		return 0
	}
	number, _ := strconv.Atoi(os.Args[i])
	return number
}

var (
	count   int
	reached = map[int]bool{}
)

// Is says whether the change of that number is switched on.
func Is(number int) bool {
	count++
	if on == 0 {
		reached[number] = true
	} else if count > most {
		panic("this does not end")
	}
	return number == on
}

// Verdict says whether a version passed and, if no change was switched on, to which
// switches each check came, and how often a run did at most.
type Verdict struct {
	Passed  bool
	Reached map[string]map[int]bool
	Most    int
	// Check is the one that failed. Symptom and Happened are those of its result.
	Check, Symptom, Happened string
}

// Judge judges a version up to the first run that fails. The first run of every
// check comes before all others: most changes show in it.
func Judge(e *exercise.Exercise, s exercise.Submission, checks []string) Verdict {
	debug.SetMaxStack(64 << 20)
	s.Nodes = exercise.Native(s.Nodes)
	v := Verdict{Reached: map[string]map[int]bool{}}
	for _, name := range checks {
		v.Reached[name] = map[int]bool{}
	}
	for _, others := range []bool{false, true} {
		for _, c := range e.Checks {
			if v.Reached[c.Name] == nil {
				continue
			}
			seed, last := 1, 1
			if others {
				seed, last = 2, c.Runs
			}
			for reached = v.Reached[c.Name]; seed <= last; seed++ {
				if count = 0; !passes(c, s, uint64(seed)) {
					v.describe(c, s, uint64(seed))
					return v
				}
				v.Most = max(v.Most, count)
			}
		}
	}
	v.Passed = true
	return v
}

// passes says whether one run is as the check expects; a panic is not.
func passes(c exercise.Check, s exercise.Submission, seed uint64) (ok bool) {
	defer func() { _ = recover() }() // ok stays false
	return c.Run(s, seed, false).Passed
}

// describe notes how a run fails, in the words that a student would see.
func (v *Verdict) describe(c exercise.Check, s exercise.Submission, seed uint64) {
	defer func() { _ = recover() }() // a panic has no symptom
	v.Check, count = c.Name, 0
	r := c.Judge(s, exercise.Options{First: seed, Runs: 1})
	v.Symptom, v.Happened = r.Symptom, r.Happened
}
