package verdict

import (
	"crypto/hmac"
	"crypto/pbkdf2"
	"crypto/sha256"
	"encoding/binary"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// A student sees the seed of a failed check, and can test guesses of the secret against it.
func TestASeedCostsTheWholeStretching(t *testing.T) {
	sample.Slow(t)
	g := *grader(t)
	g.Secret = "four quite random words"
	reports, err := g.Grade(t.Context(), []collect.Submission{submit(t, solutionCell(stub))})
	if err != nil {
		t.Fatal(err)
	}
	key, err := pbkdf2.Key(sha256.New, g.Secret, []byte("faultline graded quiz"), 600_000, sha256.Size)
	if err != nil {
		t.Fatal(err)
	}
	first, mac := reports[0].Checks[0], hmac.New(sha256.New, key)
	mac.Write([]byte("seed " + first.Name))
	if want := exercise.Hidden + binary.BigEndian.Uint64(mac.Sum(nil))%exercise.Hidden; first.Seed != want {
		t.Errorf("the check %s fails with the seed %d, not %d", first.Name, first.Seed, want)
	}
}
