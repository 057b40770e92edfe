package game

import (
	"testing"
)

func TestCounterexampleOpensAtTheViolation(t *testing.T) {
	r, err := counterexample("raft/votes-twice")
	if err != nil {
		t.Fatal(err)
	}
	if r.Failure.Text == "" || r.Open != r.Failure.Frame || r.Open < len(r.Frames)-3 || len(r.Rows) == 0 {
		t.Errorf("it opens at frame %d of %d, with %d rows and the failure %+v", r.Open, len(r.Frames), len(r.Rows), r.Failure)
	}
	if _, err := counterexample("raft/flawless"); err == nil {
		t.Error("an unknown mutant is accepted")
	}
}
