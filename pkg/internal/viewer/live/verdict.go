package live

import (
	"strings"
)

// VerdictMIME is the media type of the [Verdict] that a card carries beside its HTML and its text.
const VerdictMIME = "application/vnd.faultline.verdict+json"

// SolutionMIME marks the offer of our solution after a verdict. Its text is the solution's path in the course.
const SolutionMIME = "application/vnd.faultline.solution"

// Verdict is what a card says, for programs. pkg/internal/viewer/web/src/host.d.ts mirrors it.
type Verdict struct {
	Checks []Check `json:"checks"` // empty if the checks could not run
}

// Check is the result of one check.
type Check struct {
	Name   string `json:"name"`
	Points int    `json:"points"` // what it is worth
	Passed bool   `json:"passed"`
	// Pointer comes before the check's hints if the cause lies in an earlier part of the project or
	// in code that does not compile, or if an earlier step states the broken rule.
	Pointer string `json:"pointer,omitempty"`
}

// PassesWithStandIn begins the hint of program.WithStandIn, which leads to an earlier part of the project.
const PassesWithStandIn = "This check passes with the stand-in for your ledger"

// PointerIn returns the hint if it leads to an earlier part of the project, and otherwise "".
func PointerIn(hint string) string {
	if strings.HasPrefix(hint, PassesWithStandIn) {
		return hint
	}
	return ""
}

// EarlierRule begins the remark that ends a check's message if an earlier step states the broken rule.
// The number of that step follows.
const EarlierRule = "The broken rule comes from step "

// Stubbed is a variable of the environment. A check's program sets it if stubs have replaced
// functions that do not compile, so that its card does not describe the failure of a stub.
const Stubbed = "FAULTLINE_STUBBED"

// CompileFirst is what such a card says about a failed check. Saved cards have it as
// their Pointer, and verdict.js has a copy, so it must not change.
const CompileFirst = "First correct the code that does not compile."

// Guess begins the part of a hint that was inferred from how a check failed.
const Guess = "A guess from the symptoms: "
