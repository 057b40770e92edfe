//go:build browser

package reader

import (
	"fmt"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/testkit/webtest"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// A reader on a phone answers in the tour, goes on on the quiz's page, and hands in the notebook.
func TestTheQuizWithoutTheLab(t *testing.T) {
	v := newVisitor(t, ours)
	v.Resize(390, 844)
	v.Visit(v.address + tourPage)
	says := func(selector, text string) {
		t.Helper()
		v.Until(patience, "read "+text, fmt.Sprintf(`%s?.innerText.includes(%q)`, find(selector), text))
	}
	choose := func(question string, option int) {
		t.Helper()
		v.Until(patience, "see the question", find("#question-"+question+" form"))
		v.Click(find(fmt.Sprintf("#question-%s label:nth-of-type(%d)", question, option)))
		v.Click(find("#question-" + question + " button"))
	}
	questions := quiz.PracticeQuiz().Questions
	rightOption := func(question int) int { return questions[question].Right + 1 }
	v.Click(find(`[data-questions~="silence"] > summary`))
	choose("silence", rightOption(1)%4+1)
	says("#question-silence", "Not quite")
	v.Screenshot("quiz-in-the-tour")
	v.checkWidth()
	v.Click(find("#question-silence [role=status] a"))
	v.Until(patience, "arrive at the experiment", `Math.abs(`+find("#cell-one-computer-ask")+`.getBoundingClientRect().top) < 100`)
	choose("silence", rightOption(1))
	says("#question-silence", "Correct")

	v.Click(find(`[data-questions~="silence"] > p > a`))
	says(".score", "answered 1 of 25 questions, and 1 correctly")
	choose("definition", rightOption(0)%4+1)
	v.Click(find("#question-drift input"))
	v.Type(webtest.Value[string](v.Browser, `String(JSON.parse(`+find("#question-drift")+`.dataset.field).key.value)`))
	says(".score", "answered 3 of 25 questions, and 1 correctly")
	says(".unfinished", "Not yet checked")
	v.Press("Enter")
	says(".score", "and 2 correctly")
	v.checkWidth()
	for _, dark := range []bool{true, false} {
		v.Dark(dark)
		v.checkAccessibility("html")
		v.Screenshot(fmt.Sprint("quiz-dark-", dark))
	}

	v.setBroken(true)
	v.Click(find("#result button"))
	says(".problem", "Your answers are kept")
	v.setBroken(false)
	n, err := notebook.Read(v.Download(func() { v.Click(find("#result button")) }))
	if err != nil {
		t.Fatal(err)
	}
	result, err := quiz.Mark(n, quiz.Practice, "")
	if err != nil {
		t.Fatal(err)
	}
	var right []string
	for _, m := range result.Answers {
		if m.Correct {
			right = append(right, m.Question.ID)
		}
	}
	if got := strings.Join(right, " "); got != "silence drift" {
		t.Errorf("in the downloaded notebook, the grader accepts %q", got)
	}
	if bytes := v.downloaded(); bytes > 3*pageBudget {
		t.Errorf("the tour and the quiz have downloaded %d bytes", bytes)
	}
}

func TestAnswersToRetiredQuestionsCanBeHandedIn(t *testing.T) {
	v := newVisitor(t, ours)
	v.Visit(v.address + folder + "/" + quizPage)
	webtest.Value[bool](v.Browser, "(localStorage.setItem(`faultline-quiz ${location.pathname} definition 221843604ca3`, JSON.stringify({text: 'C'})), true)")
	v.Visit(v.address + folder + "/" + quizPage)
	button := find("#result button:not(.primary)")
	v.Until(patience, "see the offer", button)
	n, err := notebook.Read(v.Download(func() { v.Click(button) }))
	if err != nil {
		t.Fatal(err)
	}
	if result, err := quiz.Mark(n, quiz.Practice, ""); err != nil || !result.Answers[0].Correct {
		t.Errorf("the earlier answer does not count: %v", err)
	}
}
