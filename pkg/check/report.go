// Package check checks whether a run of a distributed system was correct.
//
// Start with [Linearizable]. Given the operations that clients performed, from
// [sim.Operations], and a [Model] such as [Registers], it decides whether the system
// behaved like a single copy on which each operation took effect at one instant. If not,
// the [Verdict] names the offending operation.
//
// [Sequential], [Causal] and [Eventual] check weaker consistency models. [Consensus] and
// [AtomicBroadcast] check the properties of those problems. [Availability] and
// [Convergence] measure how often a system answered, and when its replicas agreed.
//
// [Report] and [Result] hold the outcome of grading an exercise.
package check

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Result is the outcome of one check of an exercise.
type Result struct {
	// Name is the name of the check, such as "loss".
	Name string `json:"name"`
	// Points is what the check is worth. There is no partial credit.
	Points int `json:"points"`
	// Passed is true if the points were earned.
	Passed bool `json:"passed"`
	// Message describes the result for people. If the check passed, it says what held. If it
	// failed, [Result.Fail] writes it.
	Message string `json:"message"`
	// Happened says what went wrong, without the seed and the time. It is empty
	// if the check passed, and in results that older versions stored.
	Happened string `json:"happened,omitempty"`
	// Expected says what the check requires. It is set whenever Happened is.
	Expected string `json:"expected,omitempty"`
	// Hint names the likely mistake behind a failed check. It is empty if none is known.
	Hint string `json:"hint"`
	// Seed is the seed of the failing run. It is 0 if the check passed or never ran.
	Seed uint64 `json:"seed"`
	// At is the virtual time of the failure, from the start of that run.
	At time.Duration `json:"-"`
	// Symptom is a short label that groups similar failures.
	Symptom string `json:"-"`
	// Trace is the part of the failing run that shows the failure, or nil if none was
	// recorded.
	Trace *sim.Trace `json:"-"`
	// Printed is the end of what the submission printed in the failing run or, if
	// the check passed, in its last run. Only a check in a notebook collects it.
	Printed string `json:"-"`
	// Recording is the failing run for the debugger, which nb.Card opens. Its format
	// is not part of the API. It is empty if the run was not replayed.
	Recording string `json:"-"`
}

// Fail marks the check as failed, and writes Message from what happened, the
// seed and time of the failing run, and what was expected. Set Seed and At first.
// Either is left out if it is 0, as it is when it is not known.
func (r *Result) Fail(happened, expected string) {
	word, _, _ := strings.Cut(happened, " ")
	if first, size := utf8.DecodeRuneInString(happened); size > 0 && !strings.ContainsAny(word, "0123456789") { // n1 keeps its name
		happened = string(unicode.ToUpper(first)) + happened[size:]
	}
	r.Passed, r.Happened, r.Expected, r.Message = false, happened, expected, happened
	if r.Seed != 0 && r.At != 0 {
		r.Message += fmt.Sprintf(" Seed %d, at %v.", r.Seed, r.At.Round(time.Microsecond))
	} else if r.Seed != 0 {
		r.Message += fmt.Sprintf(" Seed %d.", r.Seed)
	}
	r.Message = strings.TrimSpace(r.Message + wording.Expected + " " + expected)
}

// Report is the verdict on one submission.
type Report struct {
	Exercise string // the exercise's name, such as "03a-exactly-once"
	Results  []Result
	// Skipped is how many of the exercise's checks were not selected to run.
	Skipped int
}

// Score returns the total of the points earned.
func (r Report) Score() int {
	score := 0
	for _, result := range r.Results {
		if result.Passed {
			score += result.Points
		}
	}
	return score
}

// Max returns the total of the points available.
func (r Report) Max() int {
	most := 0
	for _, result := range r.Results {
		most += result.Points
	}
	return most
}

// Passed reports whether every check passed. It returns false if there are no checks.
func (r Report) Passed() bool {
	for _, result := range r.Results {
		if !result.Passed {
			return false
		}
	}
	return len(r.Results) > 0
}

// MarshalJSON writes exercise, score, max_score and checks, without traces.
func (r Report) MarshalJSON() ([]byte, error) {
	results := r.Results
	if results == nil {
		results = []Result{}
	}
	return json.Marshal(struct {
		Exercise string   `json:"exercise"`
		Score    int      `json:"score"`
		Max      int      `json:"max_score"`
		Checks   []Result `json:"checks"`
	}{r.Exercise, r.Score(), r.Max(), results})
}
