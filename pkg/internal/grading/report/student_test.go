package report

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

func TestAPageSaysWhichNumberIsTheGrade(t *testing.T) {
	anna, ben := judged("anna", "", ""), judged("ben", "", "")
	ben.Penalty = 100
	paper := Report{Student: "cem", Missing: true, Verdict: verdict.Verdict{Exercise: clock.Name, MaxScore: 100, Error: "nothing was handed in"}}
	pages := pagesOf(t, nil, byHand(anna, 47.5, "Given by hand."), ben, byHand(paper, 22, "Given by hand."))
	const checks = "before any late penalty or points by hand: 40 of 100 points"
	want(t, pages["students/anna.html"], "clock: your grade is 47.5 of 100 points.", checks)
	want(t, pages["students/ben.html"], "clock: your grade is 0 of 100 points,", checks)
	want(t, pages["students/cem.html"], "clock: your grade is 22 of 100 points.")
	for _, text := range []string{"exact score", "not judged", "nothing was handed in"} {
		if strings.Contains(pages["students/anna.html"]+pages["students/cem.html"], text) {
			t.Errorf("a page says %q", text)
		}
	}
}

func TestAPageIsInTheOrderOfTheExercises(t *testing.T) {
	var reports []Report
	for _, name := range []string{"", "04b-clock", "own03a", "00b-quiz", "03a-once"} {
		reports = append(reports, Report{Student: "anna", Verdict: verdict.Verdict{Exercise: name}})
	}
	var got []string
	for _, w := range (Class{Reports: reports}).students(markIndex{})[0].Works {
		got = append(got, w.Exercise)
	}
	if strings.Join(got, ",") != "00b-quiz,03a-once,own03a,04b-clock," {
		t.Errorf("the order is %q", got)
	}
}
