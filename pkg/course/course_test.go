package course

import (
	"bytes"
	"cmp"
	"os"
	"slices"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/grading/validate"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// TestMain lets the test binary be the sandbox's helper.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && os.Args[1] == sandbox.HelperVerb {
		os.Exit(sandbox.Helper(os.Args[2:], Exercises))
	}
	os.Exit(m.Run())
}

func TestInOrder(t *testing.T) {
	if !slices.IsSortedFunc(Exercises, func(a, b *exercise.Exercise) int { return cmp.Compare(a.Name, b.Name) }) {
		t.Error("the exercises are not in the order of their names")
	}
}

// TestAHundredPointsEach: so that students can compare, and an average says
// something.
func TestAHundredPointsEach(t *testing.T) {
	for _, e := range Exercises {
		if e.Max() != 100 {
			t.Errorf("%s has %d points", e.Name, e.Max())
		}
	}
}

// withCode returns the exercises other than the quiz.
func withCode() []*exercise.Exercise { return slices.DeleteFunc(slices.Clone(Exercises), quiz.Is) }

// TestExercisesAreFinished tries exercises on their right and wrong versions, natively
// and with the public seeds.
func TestExercisesAreFinished(t *testing.T) {
	sample.Slow(t)
	root := "../.."
	g, err := verdict.Open(t.Context(), root, Exercises)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range withCode() {
		t.Run(e.Name, func(t *testing.T) {
			t.Parallel() // a validation uses only one core while it links and compares
			report, err := validate.Exercise(t.Context(), root, g, e, validate.Options{Seeds: 50})
			if err != nil {
				t.Fatal(err)
			}
			if !report.Finished() {
				var said bytes.Buffer
				_ = report.Write(&said)
				t.Error(said.String())
			}
		})
	}
}
