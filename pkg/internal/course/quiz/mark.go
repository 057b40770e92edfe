package quiz

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// Result is a graded notebook.
type Result struct {
	// Answers has one entry for each question of the quiz.
	Answers []Answer
	// Student is the person for whom a graded quiz was written. The caller must compare
	// this with whoever handed it in.
	Student *Student
	// Stray reports that the student has put text outside the answer cells, where it earns nothing.
	Stray bool
}

// Answer is a question with what a student has answered.
type Answer struct {
	Question
	Number  int
	Given   string // empty if there is no answer
	Correct bool
	// Problem says why the answer could not be judged, as a clause. It is empty if it could.
	Problem string
}

// CheckName returns the name of the answer's check. For a retired question, it may differ
// from the name of the exercise's check at the same position.
func (a Answer) CheckName() string { return checkName(a.Number, a.ID) }

// Message describes the outcome in a sentence, without revealing the right answer.
func (a Answer) Message() string {
	switch {
	case a.Given == "":
		return "There is no answer yet."
	case a.Problem != "":
		return fmt.Sprintf("“%s” does not count, because %s.", a.Given, a.Problem)
	case a.Correct:
		return fmt.Sprintf("“%s” is right.", a.Given)
	}
	return fmt.Sprintf("“%s” is not right.", a.Given)
}

// Unjudged returns the numbers of the questions whose answers have a Problem, as in
// "3 and 7". It is empty if there are none.
func (r Result) Unjudged() string {
	var numbers []int
	for _, a := range r.Answers {
		if a.Problem != "" {
			numbers = append(numbers, a.Number)
		}
	}
	return enumerate(numbers)
}

// Untouched reports whether a notebook is a quiz in which no question has an answer.
func Untouched(n *notebook.Notebook) bool {
	answers := answersIn(n)
	for _, cells := range answers {
		if slices.ContainsFunc(cells, func(w written) bool { return w.text != "" }) {
			return false
		}
	}
	return len(answers) > 0
}

// written is the content of an answer cell.
type written struct {
	field
	text string
}

// answersIn returns the answer cells by question. A question has several if a cell was copied.
func answersIn(n *notebook.Notebook) map[string][]written {
	answers := map[string][]written{}
	for i, f := range fieldsOf(n) {
		if f.Question != "" {
			answers[f.Question] = append(answers[f.Question], written{f, answerIn(n.Cells[i].Source)})
		}
	}
	return answers
}

// Mark grades a notebook of a quiz. It generates the questions and their key again, and
// takes only the answers from the notebook. The error says why the notebook cannot be
// graded, in sentences that a student or an instructor can act on.
func Mark(n *notebook.Notebook, e *exercise.Exercise, secret string) (Result, error) {
	h, answers := headerOf(n), answersIn(n)
	if len(answers) == 0 {
		return Result{}, errors.New("it has no answer cells, so it is not a notebook of the quiz")
	}
	z, err := h.quiz(n, answers, e, secret)
	if err != nil {
		return Result{}, err
	}
	z = z.asWordedIn(n)
	current := h.Quiz.Version == z.version() || h.Quiz.Version == "" && z.isAskedIn(n)
	result := Result{Student: z.Student, Stray: z.hasStrayText(n, current)}
	for i, q := range z.Questions {
		result.Answers = append(result.Answers, q.mark(i+1, answers[q.ID], current || h.Quiz.Version == "" && q.isAskedIn(n, i+1)))
	}
	return result, nil
}

// quiz returns the quiz that a notebook was written from, with the current or the retired questions.
func (h header) quiz(n *notebook.Notebook, answers map[string][]written, e *exercise.Exercise, secret string) (Quiz, error) {
	if e.Name == Practice.Name && h.Quiz.Student == nil {
		if h.Quiz.Version == "" && !PracticeQuiz().asWordedIn(n).isAskedIn(n) {
			for _, z := range retiredPractices() {
				if z.asWordedIn(n).isAskedIn(n) {
					return z, nil
				}
			}
		}
		return practiceOf(h.Quiz.Version, answers), nil
	}
	if err := h.verify(secret, n); err != nil {
		return Quiz{}, err
	}
	for _, write := range []func(string, Student) Quiz{GradedQuiz, statementsGraded, retiredGraded} {
		if z := write(secret, *h.Quiz.Student); z.version() == h.Quiz.Version {
			return z, nil
		}
	}
	return Quiz{}, errors.New("it was written with another version of the questions: grade it with the version of Faultline that wrote it")
}

// hasStrayText reports whether a notebook has text in a new cell or, if it has the quiz's
// current questions, in the cell of a question. Other front ends allow both.
func (z Quiz) hasStrayText(n *notebook.Notebook, current bool) bool {
	fields := fieldsOf(n)
	for at, c := range n.Cells {
		id := cmp.Or(questionIn(c), c.ID)
		if i := slices.IndexFunc(z.Questions, func(q Question) bool { return q.ID == id }); i >= 0 {
			if current && !slices.Equal(strings.Fields(c.Source), strings.Fields(z.Questions[i].source(i+1))) {
				return true
			}
			continue
		}
		// A tool may have removed the IDs or the metadata of the cells that we wrote.
		ours := fields[at].Question != "" || c.ID == "introduction" || c.ID == "closing" || strings.Contains(c.Source, "**Verdict**")
		if !ours && strings.TrimSpace(c.Source) != "" {
			return true
		}
	}
	return false
}

// verify checks that a graded quiz was written with the secret, for the student that it names.
func (h header) verify(secret string, n *notebook.Notebook) error {
	switch s := h.Quiz.Student; {
	case s == nil:
		return errors.New("it does not say for whom it was written, so it is not a graded quiz: hand in the notebook that your instructor gave you, with its first cell and its metadata")
	case secret == "":
		return fmt.Errorf("a graded quiz can be graded only with the instructor's secret, from --secret or the course file. %s", completeness(n))
	case signature(studentKey(secret, *s)) != h.Quiz.Signature:
		return errors.New("it was written with another secret, or the student that it names has been changed: grade it with the secret that wrote it")
	}
	return nil
}

// completeness says which answers are missing or unreadable. It needs no key.
func completeness(n *notebook.Notebook) string {
	var open []int
	number := 0
	for i, f := range fieldsOf(n) {
		if f.Question == "" {
			continue
		}
		number++
		answer := answerIn(n.Cells[i].Source)
		isOpen := answer == ""
		if len(f.Options)+len(f.Units) > 0 {
			_, err := (Question{Options: f.Options, Units: f.Units}).judge(answer)
			isOpen = err != nil
		}
		if isOpen {
			open = append(open, cmp.Or(f.Number, number))
		}
	}
	if open == nil {
		return "Every question has an answer"
	}
	return "These questions have no readable answer yet: " + enumerate(open)
}

// mark judges the answer cells of a question. current says that the notebook
// has the present question, which decides for a cell that has lost its metadata.
func (q Question) mark(number int, cells []written, current bool) Answer {
	a := Answer{Question: q, Number: number}
	for _, w := range cells {
		switch {
		case w.text == "" || w.text == a.Given:
		case a.Given != "":
			a.Correct, a.Problem = false, fmt.Sprintf("another cell answers the same question with “%s”: keep one of them", w.text)
			return a
		case w.Version != q.version() && (w.Version != "" || !current):
			a.Given, a.Problem = w.text, "it answers another version of this question: get the current one with Start over"
		default:
			var err error
			a.Given = w.text
			if a.Correct, err = q.judge(w.text); err != nil {
				a.Problem = err.Error()
			}
		}
	}
	return a
}
