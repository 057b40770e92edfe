package report

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/nb"
)

var clock = &exercise.Exercise{Name: "04b-lamport-clock", Title: "Lamport's clock",
	Checks:   []exercise.Check{{Name: "alone", Points: 40}, {Name: "order", Points: 60}},
	Mistakes: []exercise.Mistake{{Name: "forgets", Hint: "Save the number."}}}

const evil = `</pre></script><script>alert(1)</script>\x1b[31m`

// judged is a report on somebody who fails the second check with that message and
// hint.
func judged(student, message, hint string) Report {
	return Report{Student: student, Verdict: verdict.Verdict{Submission: student + "/04b.ipynb", Exercise: clock.Name, Score: 40, MaxScore: 100, Checks: []verdict.Check{
		{Name: "alone", Points: 40, Passed: true, Message: "Numbers grow."},
		{Name: "order", Points: 60, Message: message, Hint: hint, Seed: 7, Drawing: nb.Output{"image/svg+xml": `<svg xmlns="http://www.w3.org/2000/svg" width="720" height="90" viewBox="0 0 720 90"><text>run</text></svg>`}},
	}}}
}

// pagesOf makes the pages of reports, with a table of marks.
func pagesOf(t *testing.T, marks gradebook.Marks, reports ...Report) map[string]string {
	t.Helper()
	files, err := Class{Exercises: []*exercise.Exercise{clock}, Reports: reports, Marks: marks, Run: Run{Title: "Class"}}.Pages()
	if err != nil {
		t.Fatal(err)
	}
	pages := map[string]string{}
	for _, f := range files {
		pages[f.Path] = string(f.Data)
	}
	return pages
}

func byHand(r Report, points float64, note string) Report {
	r.giveByHand(rules.Result{Points: rules.Range{Least: points, Most: points}, ByHand: note})
	return r
}

func want(t *testing.T, page string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(page, part) {
			t.Errorf("the page lacks %q", part)
		}
	}
}

// TestTextStaysText: nothing that a student wrote becomes markup on any page.
func TestTextStaysText(t *testing.T) {
	code := "func f() {\n" + strings.Repeat("g(`"+evil+"`, 1+2*3)\n", 20) + "}"
	n := &notebook.Notebook{FormatMinor: 4, Metadata: map[string]any{}, Cells: []*notebook.Cell{{Type: notebook.Code, Source: code}}}
	path := filepath.Join(t.TempDir(), "04b.ipynb")
	if err := n.Write(path); err != nil {
		t.Fatal(err)
	}
	a, b := judged(evil, evil, evil), judged("ben"+evil, evil, evil)
	a.From, b.From = collect.Submission{Path: path}, collect.Submission{Path: path}
	lost := Report{Student: "cem", Verdict: verdict.Verdict{Submission: "a/" + evil, Error: "it says " + evil, Note: evil}}
	pages := pagesOf(t, gradebook.Marks{{Student: evil, Exercise: clock.Name, Comment: evil, Line: 2}}, a, b, lost)
	want(t, pages[ClassPage], "100 %: ", "<pre>")
	for path, page := range pages {
		if strings.Contains(page, "<script>alert") || !strings.Contains(page, "&lt;script&gt;alert") {
			t.Errorf("%s takes a text for markup, or lacks it", path)
		}
	}
}

func TestStudentsPage(t *testing.T) {
	points := 85
	pages := pagesOf(t, gradebook.Marks{{Student: "Anna Müller", Exercise: clock.Name, Points: &points, Comment: "See me\non Monday.", Line: 2}},
		byHand(judged("Anna Müller", "Two have the number 3.", "Save the number."), 85, "Given by hand; the checks gave 40."))
	want(t, pages["students/Anna-Müller.html"], "before any late penalty or points by hand: 40 of 100 points", "Two have the number 3.", "Save the number.", "<text>run</text>",
		"85 of 100 points.</b> Given by hand; the checks gave 40.", "See me\non Monday.", "faultline grade 04b-lamport-clock --seed 7")
}

func TestClassPage(t *testing.T) {
	lost := Report{Student: "dora", Verdict: verdict.Verdict{Submission: "dora/a.ipynb", Exercise: clock.Name, MaxScore: 100, Error: "dora/a.ipynb: it is empty"}}
	page := pagesOf(t, gradebook.Marks{{Student: "nobody", Exercise: clock.Name, Comment: "Well done.", Line: 9}},
		judged("anna", "a", "Line 3 of cell 2 waits. Save the number."), judged("ben", "b", "Save the number."), judged("cem", "c", ""), lost)[ClassPage]
	want(t, page, `<td class="number">2</td><td><details><summary>Save the number.</summary><a href="students/anna.html">anna</a>, <a href="students/ben.html">ben</a>`,
		"(no hint: ", `<meter max="3" value="0">`, `<meter max="3" value="3">`, "dora/a.ipynb</td><td>it is empty", "line 9 (nobody, 04b-lamport-clock)",
		"dora,04b-lamport-clock,,")
}

// TestNoSharedPage: also where a system takes big letters for small ones, or a
// name has to be changed for it.
func TestNoSharedPage(t *testing.T) {
	var students []student
	for _, name := range []string{"anna", "Anna", "ANNA", "a/b", "a b", "a-b", "..", "", "../../etc/passwd", "con", "Zoë", "Zoe\u0308", "王小明",
		strings.Repeat("王", 200), strings.Repeat("王", 201), "-rf", "O'Neil, Mary Ann"} {
		students = append(students, student{ID: name, Name: name})
	}
	students = append(students, student{ID: "another anna", Name: "anna"})
	nameFiles(students)
	seen := map[string]string{}
	for _, s := range students {
		key := strings.ToLower(s.File)
		name := strings.TrimSuffix(strings.TrimPrefix(key, "students/"), ".html")
		if other, taken := seen[key]; taken || name == "" || len(name) > 200 || strings.ContainsAny(name, `/\: `) || strings.ContainsAny(name[:1], "-.") {
			t.Errorf("the page of %q is called %q, that of %q", s.ID, s.File, other)
		}
		seen[key] = s.ID
	}
	if seen["students/o-neil-mary-ann.html"] == "" {
		t.Error(seen)
	}
}

func TestShortSubmissionsAreNamed(t *testing.T) {
	n := &notebook.Notebook{FormatMinor: 4, Metadata: map[string]any{}, Cells: []*notebook.Cell{{Type: notebook.Code, Source: "func f() {\n\tg(1)\n}"}}}
	anna := judged("anna", "a", "")
	anna.From.Path = filepath.Join(t.TempDir(), "04b.ipynb")
	if err := n.Write(anna.From.Path); err != nil {
		t.Fatal(err)
	}
	want(t, pagesOf(t, nil, anna)[ClassPage], `Too short to compare (1):</b> <a href="students/anna.html">`, "No two submissions that are long enough to compare are")
}
