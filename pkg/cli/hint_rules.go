//go:build !windows

package cli

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/library/steps"
)

// The web version has the rules of this file in progress.js. Both are tested with testdata/progress.json.

// stuck is what a student's cards say.
type stuck struct {
	check   string   // the check that has failed, if any
	pointer string   // another cause that its card names, which comes before hints about logic that may be correct
	passed  []string // the checks that have passed

	isSolved bool // the latest grading gave full marks to the present text
}

// hasPassedAll reports whether no check is left to give a hint for.
func (at stuck) hasPassedAll(checks []string) bool {
	return at.check == "" && len(at.passed) > 0 && nextCheck(checks, at.passed) == ""
}

// nextHints gives one more hint, if one is left and needed, and notes that in the standing.
// After the check's last hint, it gives all those of one earlier check, whose step may have the bug.
// With again, it only repeats what has been given.
func (s *standing) nextHints(e *exercise.Exercise, at stuck, again bool) (givenHints, error) {
	if again {
		at = stuck{check: s.Step, pointer: s.Pointer}
	}
	if at.hasPassedAll(e.Names()) {
		return givenHints{Exercise: e.Name, Hints: []string{}, Passed: at.isSolved, Ungraded: !at.isSolved}, nil
	}
	if e.LaterHints == nil {
		return s.nextGeneralHints(e, at, again)
	}
	if again && s.Step == "" && s.hintsTaken() == 0 {
		return givenHints{}, errNoHintYet(e)
	}
	checks := steps.Of(e.Name).Sorted(e.Names())
	check := cmp.Or(at.check, nextCheck(checks, at.passed))
	all := hintsOf(e, check)
	taken := s.takenByCheck()
	count := min(taken[check], len(all))
	given := givenHints{Exercise: e.Name, Check: check, Total: len(all), before: count}
	isNewPointer := at.pointer != "" && (s.Step != check || s.Pointer != at.pointer)
	if !slices.Contains(at.passed, check) {
		given.Preceding = max(slices.Index(checks, check), 0)
	}
	unseen := withHintsLeft(e, checks[:given.Preceding], taken)
	switch {
	case again || isNewPointer:
	case count < len(all):
		count++
		taken[check] = count
	case len(unseen) > 0:
		given.Revisited = unseen[0]
		taken[given.Revisited] = len(hintsOf(e, given.Revisited))
		unseen = unseen[1:]
	}
	given.Unseen = len(unseen)
	given.Hints = all[:count]
	if at.pointer != "" {
		given.Step = &stepHint{check, at.pointer, isNewPointer || count == 0 && given.Revisited == ""}
	} else if count > 0 {
		given.Step = &stepHint{check, all[0], count == 1 && (again || given.before == 0)}
	}
	if !again {
		s.Step = check
		s.Pointer = at.pointer
		s.Checks = taken
	}
	given.Earlier = s.earlierHints(e, checks, check)
	return given, nil
}

// withHintsLeft returns the checks whose hints have not all been taken, the last one first.
func withHintsLeft(e *exercise.Exercise, checks []string, taken map[string]int) (unseen []string) {
	for _, check := range slices.Backward(checks) {
		if taken[check] < len(hintsOf(e, check)) {
			unseen = append(unseen, check)
		}
	}
	return unseen
}

// nextCheck returns the first check that has not passed, or "".
func nextCheck(checks, passed []string) string {
	for _, name := range checks {
		if !slices.Contains(passed, name) {
			return name
		}
	}
	return ""
}

func hintsOf(e *exercise.Exercise, check string) []string {
	all := append([]string{e.CheckHints[check]}, e.LaterHints[check]...)
	return slices.DeleteFunc(all, func(hint string) bool { return hint == "" })
}

// takenByCheck returns a copy of Checks. Progress without that field has had the first hint of its Step.
func (s standing) takenByCheck() map[string]int {
	taken := map[string]int{}
	if s.Checks == nil && s.Step != "" && s.Pointer == "" {
		taken[s.Step] = 1
	}
	maps.Copy(taken, s.Checks)
	return taken
}

// hintsTaken counts the general hints and those of all checks.
func (s standing) hintsTaken() int {
	sum := s.Hints
	for _, count := range s.takenByCheck() {
		sum += count
	}
	return sum
}

// earlierHints returns what has been given for other checks, and then any general hints.
func (s standing) earlierHints(e *exercise.Exercise, checks []string, current string) (earlier []hintList) {
	add := func(check string, all []string, count int) {
		if count = min(count, len(all)); count > 0 && check != current {
			earlier = append(earlier, hintList{check, all[:count]})
		}
	}
	taken := s.takenByCheck()
	for _, check := range checks {
		add(check, hintsOf(e, check), taken[check])
	}
	add("", e.Hints, s.Hints)
	return earlier
}

// nextGeneralHints is for an exercise with one common list. It gives the hint for the check,
// unless that was the last check to get one. Then it gives a general hint.
func (s *standing) nextGeneralHints(e *exercise.Exercise, at stuck, again bool) (givenHints, error) {
	count := min(s.Hints, len(e.Hints))
	given := givenHints{Exercise: e.Name, Total: len(e.Hints), before: count}
	if hint := cmp.Or(at.pointer, e.CheckHints[at.check]); hint != "" {
		given.Step = &stepHint{at.check, hint, s.Step != at.check || s.Pointer != at.pointer || again && s.Hints == 0}
	}
	switch {
	case given.Step != nil && given.Step.New:
		s.Step = at.check
		s.Pointer = at.pointer
	case len(e.Hints) == 0:
		return given, fmt.Errorf("%s has no general hints, but each failed check gives one", e.Name)
	case again && count == 0:
		return given, errNoHintYet(e)
	case !again && count < len(e.Hints):
		count++
		s.Hints = count
	}
	given.Hints = append([]string{}, e.Hints[:count]...)
	return given, nil
}

func errNoHintYet(e *exercise.Exercise) error {
	return fmt.Errorf("no hint for %s has been given yet: leave out --again", e.Name)
}
