package exercise

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/check"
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

// guess begins a hint that was inferred from how the checks failed. Another mistake
// may have the same symptoms.
const guess = "A guess from the symptoms: "

// Explain gives each failed result that has no hint yet the hint of the
// mistake that the results resemble most: of those that show as the same
// symptom in that check, the one that agrees with most of the results; the
// first in the exercise's list if several do. That hint is worded as a guess. A panic
// without one gets a hint on what Go says.
func (e *Exercise) Explain(results []check.Result) {
	for i := range results {
		if r := &results[i]; !r.Passed && r.Hint == "" {
			r.Hint = cmp.Or(e.resembled(*r, results), panicHint(cmp.Or(r.Happened, r.Message)))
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
	return slices.ContainsFunc(e.Mistakes, func(m Mistake) bool { return m.Hint == strings.TrimPrefix(hint, guess) })
}

// resembled is the hint of the mistake that fits the results best: one that
// shows in the failed check as the same symptom or, if there is none, as another
// one, and as the same elsewhere.
func (e *Exercise) resembled(failed check.Result, results []check.Result) (hint string) {
	if failed.Symptom == "" {
		return ""
	}
	most := 0
	for _, m := range e.Mistakes {
		here, same, agree := m.Shows[failed.Name], 0, 0
		if here == "" {
			continue
		}
		for _, r := range results {
			symptom, shows := m.Shows[r.Name]
			if shows != r.Passed && symptom == r.Symptom {
				agree++
				if shows {
					same++
				}
			}
		}
		if same == 0 {
			continue
		}
		if here == failed.Symptom {
			agree += len(results)
		}
		if agree > most {
			most, hint = agree, guess+m.Hint
		}
	}
	return hint
}

// panicHints are for what Go says when a node panics.
var panicHints = []struct{ says, hint string }{
	{"index out of range", "A list is shorter than the code expects. Did a late or duplicated message arrive while the list was empty?"},
	{"nil map", "A map must be created before you store anything in it. Create it in Start, because all fields are empty at first and again after a crash."},
	{"nil pointer", "Something is still nil: all fields are empty at first, and again after a crash."},
	{"interface conversion", "A message has a type that the code does not expect. Distinguish the types with switch m := message.(type)."},
}

func panicHint(message string) string {
	for _, p := range panicHints {
		if strings.Contains(message, "panicked") && strings.Contains(message, p.says) {
			return p.hint
		}
	}
	return ""
}
