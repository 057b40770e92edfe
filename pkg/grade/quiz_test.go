package grade

import (
	"encoding/json"
	"os"
	"reflect"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/quiz"
	"github.com/faultline-go/faultline/pkg/notebook"
)

// d25d40fa wrote the notebooks, whose pictures have been removed, and graded them.
func TestQuizzesOfAnEarlierReleaseKeepTheirGrades(t *testing.T) {
	for _, e := range []*exercise.Exercise{quiz.Practice, quiz.Graded} {
		path := "../internal/quiz/testdata/d25d40fa/" + e.Name
		n, err := notebook.Read(path + ".ipynb.json")
		if err != nil {
			t.Fatal(err)
		}
		var want []Check
		if data, err := os.ReadFile(path + ".checks.json"); err != nil || json.Unmarshal(data, &want) != nil {
			t.Fatalf("the checks of %s cannot be read: %v", e.Name, err)
		}
		r := (&Grader{Secret: "four quite random words"}).judgeQuiz(n, e)
		if !reflect.DeepEqual(r.Checks, want) || r.Quiz.Stray {
			t.Errorf("%s is graded as %+v, want %+v", e.Name, r, want)
		}
	}
}
