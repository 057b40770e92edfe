package report

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func TestAPageSaysWhichNumberIsTheGrade(t *testing.T) {
	anna, ben := judged("anna", "", ""), judged("ben", "", "")
	anna.Penalty, ben.Penalty = 5, 100
	paper := verdict.Report{Student: "cem", Exercise: clock.Name, MaxScore: 100, Error: "nothing was handed in"}
	pages := pagesOf(t, marksOf(t, columnLine+"anna,04b,47.5\ncem,04b,22"), anna, ben, paper)
	const checks = "before any late penalty or points by hand: 40 of 100 points"
	want(t, pages["students/anna.html"], "clock: your grade is 47.5 of 100 points.", "the checks gave 35 after a late penalty of 5, which no longer applies.", checks)
	want(t, pages["students/ben.html"], "clock: your grade is 0 of 100 points,", checks)
	want(t, pages["students/cem.html"], "clock: your grade is 22 of 100 points.")
	for _, text := range []string{"exact score", "not judged", "nothing was handed in"} {
		if strings.Contains(pages["students/anna.html"]+pages["students/cem.html"], text) {
			t.Errorf("a page says %q", text)
		}
	}
}

func TestCopiesAreNotOtherAttempts(t *testing.T) {
	attempt := func(name, code string, penalty float64) verdict.Report {
		r := judged("anna", "", "")
		r.Submission, r.From.Path, r.Penalty = name, filepath.Join(t.TempDir(), name), penalty
		n := &notebook.Notebook{FormatMinor: 4, Metadata: map[string]any{}, Cells: []*notebook.Cell{{Type: notebook.Code, Source: code}}}
		if err := n.Write(r.From.Path); err != nil {
			t.Fatal(err)
		}
		return r
	}
	reports := []verdict.Report{attempt("late.ipynb", "f()", 10), attempt("a.ipynb", "f()", 0), attempt("b.ipynb", "g()", 0), attempt("c.ipynb", "f()", 0), attempt("d.ipynb", "g()", 0)}
	if w := (Class{Reports: reports}).students(markIndex{})[0].Works[0]; w.Submission != "a.ipynb" || w.Note != "Also handed in: b.ipynb." {
		t.Errorf("%s counts, with the note %q", w.Submission, w.Note)
	}
}

func TestAPageIsInTheOrderOfTheExercises(t *testing.T) {
	var reports []verdict.Report
	for _, name := range []string{"", "04b-clock", "own03a", "00b-quiz", "03a-once"} {
		reports = append(reports, verdict.Report{Student: "anna", Exercise: name})
	}
	var got []string
	for _, w := range (Class{Reports: reports}).students(markIndex{})[0].Works {
		got = append(got, w.Exercise)
	}
	if strings.Join(got, ",") != "00b-quiz,03a-once,own03a,04b-clock," {
		t.Errorf("the order is %q", got)
	}
}
