package live

// VerdictMIME is the media type of the [Verdict] that a card carries beside its HTML and its text.
const VerdictMIME = "application/vnd.faultline.verdict+json"

// Verdict is what a card says, for programs. pkg/web/src/host.d.ts mirrors it.
type Verdict struct {
	Checks []Check `json:"checks"` // empty if the checks could not run
}

// Check is the result of one check.
type Check struct {
	Name   string `json:"name"`
	Points int    `json:"points"` // what it is worth
	Passed bool   `json:"passed"`
}
