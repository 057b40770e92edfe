package verdict

import (
	"encoding/json"
	"os"
	"reflect"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// The releases wrote the notebooks, whose pictures have been removed, and graded them.
func TestQuizzesOfAnEarlierReleaseKeepTheirGrades(t *testing.T) {
	for name, e := range map[string]*exercise.Exercise{
		"d25d40fa/00a-quiz": quiz.Practice, "d25d40fa/00b-graded-quiz": quiz.Graded,
		"7caf8003/00a-quiz": quiz.Practice, "7caf8003/00b-graded-quiz": quiz.Graded,
		"0c77fe24/00a-quiz": quiz.Practice, "0c77fe24/00b-graded-quiz": quiz.Graded,
	} {
		path := "../../course/quiz/testdata/" + name
		n, err := notebook.Read(path + ".ipynb.json")
		if err != nil {
			t.Fatal(err)
		}
		var want []Check
		if data, err := os.ReadFile(path + ".checks.json"); err != nil || json.Unmarshal(data, &want) != nil {
			t.Fatalf("the checks of %s cannot be read: %v", name, err)
		}
		r := (&Grader{Secret: "four quite random words"}).judgeQuiz(n, e)
		if !reflect.DeepEqual(r.Checks, want) || r.Quiz.Stray {
			t.Errorf("%s is graded as %+v, want %+v", name, r, want)
		}
	}
}
