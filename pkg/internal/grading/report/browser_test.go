//go:build browser

package report

import (
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/testkit/webtest"
)

// TestOnAPhone: the page of somebody who failed fits a phone, and its picture is
// scrolled, so that its labels can be read.
func TestOnAPhone(t *testing.T) {
	page := pagesOf(t, nil, judged("anna", evil, "Save the number."))["students/anna.html"]
	b := webtest.Start(t)
	b.Phone()
	b.Open([]byte(page))
	b.Until(time.Minute, "see the run drawn", `document.querySelector(".faultline-picture > svg[aria-label]") !== null`)
	if wide := webtest.Value[int](b, `document.documentElement.scrollWidth`); wide > 400 {
		t.Errorf("the page is %d pixels wide", wide)
	}
	b.Until(time.Minute, "see that the picture scrolls", `document.querySelector(".faultline-picture.scrolls .more")`)
	const smallestLabel = `Math.min(...[...document.querySelectorAll(".picture text")].map(
		text => parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().d))`
	if size := webtest.Value[float64](b, smallestLabel); size < 9 {
		t.Errorf("the smallest label has %.1f pixels", size)
	}
	b.Screenshot("feedback-phone")
}

func TestFacesKeepTheirColoursInFeedback(t *testing.T) {
	people, err := chart.Topology(chart.Spec{Title: "A picture"}, chart.Network{Nodes: []string{"Ann", "Ben"}}).SVG()
	if err != nil {
		t.Fatal(err)
	}
	report := judged("anna", "It is wrong.", "")
	report.Checks[1].Drawing["image/svg+xml"] = string(people)
	b := webtest.Start(t)
	b.Open([]byte(pagesOf(t, nil, report)["students/anna.html"]))
	b.Hover(`document.querySelector(".faultline-picture > svg[aria-label]")`)
	b.CheckFaces("the feedback page", b.Dark)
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
