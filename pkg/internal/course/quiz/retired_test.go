package quiz

import (
	"crypto/sha256"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// wantHash compares the hash of what write writes for 10 students, or for 200 in a full run.
func wantHash(t *testing.T, of10, of200, advice string, write func(sum io.Writer, student int)) {
	t.Helper()
	students, want := 10, of10
	if sample.All() {
		students, want = 200, of200
	}
	sum := sha256.New()
	for i := range students {
		write(sum, i)
	}
	if got := fmt.Sprintf("%.8x", sum.Sum(nil)); got != want {
		t.Errorf("the quizzes of %d students have the hash %s instead of %s: %s", students, got, want, advice)
	}
}

// The hashes come from the same loop in d25d40fa. They also notice a change in the simulator
// or in a checker that affects only a few variants. pkg/internal/grading/verdict tests whole notebooks.
func TestRetiredQuestionsAreAsReleased(t *testing.T) {
	const advice = "the quizzes of d25d40fa can no longer be graded"
	wantHash(t, "3ec66e1e0969ab8e", "e991aec856204d5e", advice, func(sum io.Writer, i int) {
		for _, q := range retiredGraded(words, Student{ID: fmt.Sprint(i)}).Questions {
			fmt.Fprintln(sum, q.ID, q.Title, q.version(), q.Solution(), q.Tolerance, q.Explanation)
		}
	})
}

// The hashes come from the same loop in 7caf8003.
func TestQuestionsOnStatementsAreAsReleased(t *testing.T) {
	const advice = "the quizzes of 7caf8003 can no longer be graded"
	wantHash(t, "cea1a72ea68162ff", "6683f1afe9f5c14e", advice, func(sum io.Writer, i int) {
		for _, q := range statementsGraded(words, Student{ID: fmt.Sprint(i), Resit: i%5 == 4}).Questions {
			q = q.asFirstWorded()
			q.Explanation = strings.Replace(q.Explanation, "quorum of more than two thirds by", "quorum of 2f + 1 by", 1) // corrected since
			fmt.Fprintln(sum, q.ID, q.Title, q.Text, q.Description, q.Options, q.Units, q.Solution(), q.Tolerance, q.Explanation)
		}
	})
}

// The hashes come from the same loop in 0c77fe24.
func TestCorrectedQuestionsKeepTheirDataAndKeys(t *testing.T) {
	const advice = "add a changed phrase to firstWording, or retire the question"
	wantHash(t, "a7e90366382290c6", "721b585460231be9", advice, func(sum io.Writer, i int) {
		for _, q := range GradedQuiz(words, Student{ID: fmt.Sprint(i), Resit: i%5 == 4}).Questions {
			first := q.asFirstWorded()
			if first.version() != q.version() {
				t.Fatalf("the correction of %s changes its version", q.ID)
			}
			fmt.Fprintln(sum, q.ID, q.Title, first.Text, q.Description, first.Options, q.Units, q.Solution(), q.Tolerance)
		}
	})
}

// Feedback pages quote the question that Mark returns.
func TestAQuizIsMarkedInItsOwnWording(t *testing.T) {
	const latency = 15 // the index of question 16
	for path, want := range map[string]string{
		"testdata/0c77fe24/00a-quiz.ipynb.json": "at least half as long again",
		solutionPath:                            "grow by at least 50%",
	} {
		r := must(Mark(must(notebook.Read(path)), Practice, ""))
		if text := r.Answers[latency].Text; !strings.Contains(text, want) || r.Stray {
			t.Errorf("%s is marked as if it asked %q, and Stray is %v", path, text, r.Stray)
		}
	}
}

func TestAnyAnswerCellIdentifiesItsPracticeQuiz(t *testing.T) {
	for _, z := range append([]Quiz{PracticeQuiz()}, retiredPractices()...) {
		for _, q := range z.Questions {
			answers := map[string][]written{q.ID: {{field: field{Version: q.version()}}}}
			if practiceOf("", answers).version() != z.version() {
				t.Errorf("two practice quizzes have the same question on %s", q.ID)
			}
		}
	}
}
