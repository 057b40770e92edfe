package exercise_test

import (
	"encoding/json"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestQuestion records the answers of a right and a wrong version, and has
// others judged by them: one wrong answer in a thousand is found.
func TestQuestion(t *testing.T) {
	double := exercise.Question[int, int]{Function: "Double", Inputs: 1000, Input: func(r *sim.Rand) int { return r.IntN(1_000_000) }}
	submission := func(f func(int) int) exercise.Submission {
		return exercise.Submission{Codes: exercise.Codes{"Double": exercise.CodeOf("Double", f)}}
	}
	right := submission(func(n int) int { return n + n })
	square := submission(func(n int) int { return n * n })
	recorded := double.Check([]byte("{}"), "double", 1, "").Record(map[string]exercise.Submission{"": right, "square": square})
	answers, err := json.Marshal(map[string]exercise.Recorded{"double": recorded})
	if err != nil {
		t.Fatal(err)
	}
	rare := double.Input(sim.NewRand(123))
	check := double.Check(answers, "double", 1, "")
	for _, c := range []struct {
		name, symptom string
		passed        bool
		submission    exercise.Submission
	}{
		{"right", "", true, submission(func(n int) int { return 2 * n })},
		{"known mistake", "square", false, submission(func(n int) int { return n * n })},
		{"rare mistake", "", false, submission(func(n int) int {
			if n == rare {
				return 0
			}
			return 2 * n
		})},
		{"panic", "", false, submission(func(n int) int { panic("oops") })},
	} {
		if r := check.Judge(c.submission, exercise.Options{}); r.Passed != c.passed || r.Symptom != c.symptom {
			t.Errorf("%s: passed %v, with the symptom %q: %s", c.name, r.Passed, r.Symptom, r.Message)
		}
	}
	if r := double.Check([]byte("{}"), "double", 1, "").Judge(right, exercise.Options{}); r.Passed {
		t.Error("without recorded answers a check is passed")
	}
}

func TestQuestionShowsTheSmallestInputAndTheWrongField(t *testing.T) {
	type powers struct{ Square, Cube int }
	q := exercise.Question[int, powers]{Function: "Powers", Input: func(r *sim.Rand) int {
		if r.Bool(.03) {
			return 2
		}
		return 100 + r.IntN(900)
	}}
	submission := func(f func(int) powers) exercise.Submission {
		return exercise.Submission{Codes: exercise.Codes{"Powers": exercise.CodeOf("Powers", f)}}
	}
	right := submission(func(n int) powers { return powers{n * n, n * n * n} })
	recorded := q.Check(nil, "powers", 1, "").Record(map[string]exercise.Submission{"": right})
	answers, err := json.Marshal(map[string]exercise.Recorded{"powers": recorded})
	if err != nil {
		t.Fatal(err)
	}
	wrong := submission(func(n int) powers { return powers{n * n, 3 * n} })
	const want = "Powers gives the wrong answer for 2. Expected Cube: 8. Yours: 6."
	if got := q.Check(answers, "powers", 1, "").Judge(wrong, exercise.Options{}).Happened; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
