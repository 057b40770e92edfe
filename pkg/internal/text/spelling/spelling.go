// Package spelling measures how similar two names are, for "did you mean" messages.
package spelling

import (
	"strings"

	"github.com/hbollon/go-edlib"
)

// Closest returns the name that was probably meant by what was typed, or "" if none is
// close. It ignores the case of the typed text, and takes the beginning of a name for one
// slip. Of equally close names, it returns the first.
func Closest(typed string, names []string) string {
	typed = strings.ToLower(typed)
	closest, least := "", max(2, len(typed)/3)+1
	for _, name := range names {
		slips := Distance(typed, name)
		if len(typed) > 1 && strings.HasPrefix(name, typed) {
			slips = min(slips, 1)
		}
		if slips < min(least, len(name), len(typed)) {
			closest, least = name, slips
		}
	}
	return closest
}

// Distance returns how many letters must be inserted, deleted, replaced or swapped
// with a neighbour to turn a into b (the optimal string alignment distance).
func Distance(a, b string) int { return edlib.OSADamerauLevenshteinDistance(a, b) }
