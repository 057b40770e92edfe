//go:build browser

package feedback

import (
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/quiz"
	"github.com/faultline-go/faultline/pkg/web/webtest"
)

// TestOnAPhone: the page of somebody who failed fits a phone, and its picture is
// scrolled, as large as on a desk.
func TestOnAPhone(t *testing.T) {
	page := pagesOf(t, nil, judged("anna", evil, "Save the number."))["students/anna.html"]
	b := webtest.Start(t)
	b.Phone()
	b.Open([]byte(page))
	b.Until(time.Minute, "see the run drawn", `document.querySelector(".faultline-picture > svg[aria-label]") !== null`)
	if wide := webtest.Value[int](b, `document.documentElement.scrollWidth`); wide > 400 {
		t.Errorf("the page is %d pixels wide", wide)
	}
	if wide := webtest.Value[int](b, `document.querySelector(".picture svg").getBoundingClientRect().width`); wide != 720 {
		t.Errorf("the picture is %d pixels wide", wide)
	}
	b.Screenshot("feedback-phone")
}

func TestAQuizsPicturesFitAPhone(t *testing.T) {
	report := judged("anna", "It is wrong.", "")
	report.Quiz = &quiz.Result{}
	for i, q := range quiz.PracticeQuiz().Questions {
		report.Quiz.Answers = append(report.Quiz.Answers, quiz.Answer{Question: q, Number: i + 1})
	}
	b := webtest.Start(t)
	b.Phone()
	b.Open([]byte(pagesOf(t, nil, report)["students/anna.html"]))
	b.Until(time.Minute, "see a question's picture", `document.querySelector("details[open] svg") !== null`)
	if wide := webtest.Value[int](b, `document.documentElement.scrollWidth`); wide > 400 {
		t.Errorf("the page is %d pixels wide", wide)
	}
}
