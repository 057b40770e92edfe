package exercise

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	card "github.com/faultline-go/faultline/pkg/internal/viewer/live"
)

// Mistake is one that people really make, and how it shows.
type Mistake struct {
	// Name is short and lower case: "forgets-the-lock".
	Name string `json:"name"`
	// Hint names the mistake for whoever has made it.
	Hint string `json:"hint"`
	// Shows says, by the name of the check, the symptom that the mistake
	// causes there. A check that is not listed passes.
	Shows map[string]string `json:"shows"`
	// Specific holds what happens in the first check that the mistake fails, by the name of
	// that check, if validate has found no other cause for it. Only such a mistake is guessed.
	Specific map[string]string `json:"specific,omitempty"`
}

// Known are the mistakes in an exercise's mistakes.json, which validate writes
// from the wrong versions. It panics on any other text.
func Known(table []byte) []Mistake {
	var list []Mistake
	if err := json.Unmarshal(table, &list); err != nil {
		panic(fmt.Sprintf("mistakes.json is damaged (%v): remove it, and run validate", err))
	}
	return list
}

// Explain adds hints to the failed results that have none. The first failure gets the hint of
// a known mistake if it is [Mistake.Specific] to that mistake; the hint is worded as a guess.
// Later failures may be consequences of the first, and get no guess. A panic gets a hint on
// what Go says.
func (e *Exercise) Explain(results []check.Result) {
	first := slices.IndexFunc(results, func(r check.Result) bool { return !r.Passed })
	for i := range results {
		r := &results[i]
		if i == first && r.Hint == "" {
			r.Hint = e.resembled(*r)
		}
		if !r.Passed && r.Hint == "" {
			r.Hint = panicHint(cmp.Or(r.Happened, r.Message))
		}
	}
}

// Explains says whether Explain gives that hint, and no run does by itself.
func (e *Exercise) Explains(hint string) bool {
	for _, p := range panicHints {
		if hint == p.hint {
			return true
		}
	}
	return slices.ContainsFunc(e.Mistakes, func(m Mistake) bool { return m.Hint == strings.TrimPrefix(hint, card.Guess) })
}

// resembled returns the hint of a mistake that fails in exactly the same way, or "".
func (e *Exercise) resembled(failed check.Result) string {
	for _, m := range e.Mistakes {
		happens, specific := m.Specific[failed.Name]
		if specific && happens == failed.Happened && m.Shows[failed.Name] == failed.Symptom {
			return card.Guess + m.Hint
		}
	}
	return ""
}

// panicHints are for what Go says when a node panics.
var panicHints = []struct{ says, hint string }{
	{"index out of range [-1]", "The first index of a list is 0. Where does the -1 come from? " +
		"len(list)-1 is -1 while the list is empty, and so is i-1 when i is 0."},
	{"index out of range [184467440737", "An unsigned number cannot fall below 0: it wraps around to a huge one. Which subtraction can begin with a number that is too small?"},
	{"index out of range", "A list is shorter than the code expects. Its last index is len(list)-1. Is the index too high by one, or can the list still be empty when this event happens?"},
	{"nil map", "A map must be created before you store anything in it. Create it in Start, because all fields are empty at first and again after a crash."},
	{"nil pointer", "Something is still nil: all fields are empty at first, and again after a crash."},
	{"interface conversion", "A message has a type that the code does not expect. Distinguish the types with switch m := message.(type)."},
}

func panicHint(message string) string {
	for _, p := range panicHints {
		if strings.Contains(message, wording.Panicked) && strings.Contains(message, p.says) {
			return p.hint
		}
	}
	return ""
}
