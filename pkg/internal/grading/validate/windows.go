package validate

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
)

// round is the verdicts on one submission in one window of seeds.
type round struct {
	first    uint64
	verdicts []sandbox.Verdict
}

// firstSeed returns the seed with which a window begins. The windows lie a prime apart, because
// scenes choose among their cases by a seed's remainder.
func firstSeed(window int) uint64 {
	if window == 0 {
		return 1
	}
	return exercise.Hidden + 10_007*uint64(window-1)
}

// escapes returns a problem unless a wrong version fails in the public window, and in at
// least 19 of any 20 windows. A mistake that only luck exposes stands for others that pass.
func escapes(rounds []round) string {
	var missed []uint64
	for _, r := range rounds {
		if len(failed(r.verdicts)) == 0 {
			missed = append(missed, r.first)
		}
	}
	switch {
	case len(missed) > 0 && missed[0] == firstSeed(0):
		return "It must fail a check, but passes all of them with the public seeds."
	case len(missed) > len(rounds)/20:
		return fmt.Sprintf("It is caught in only %d of %d windows of seeds, and not from seed %d on. Make its trigger more common.",
			len(rounds)-len(missed), len(rounds), missed[0])
	}
	return ""
}

// failed returns the names of the checks that have failed.
func failed(verdicts []sandbox.Verdict) (names []string) {
	for _, v := range verdicts {
		if !v.Passed {
			names = append(names, v.Name)
		}
	}
	return names
}
