package report

import (
	"bytes"
	"encoding/csv"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// linesOf returns the lines of a table without its first.
func linesOf(t *testing.T, err error, b *bytes.Buffer) []string {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
	rows, err := csv.NewReader(b).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	var lines []string
	for _, row := range rows {
		lines = append(lines, strings.Join(row, "|"))
	}
	return lines
}

func TestCSV(t *testing.T) {
	due := time.Date(2026, 11, 3, 12, 0, 0, 0, time.Local)
	checks := []verdict.Check{{Name: "perfect", Points: 100}}
	e := "03a-exactly-once"
	reports := []Report{
		{Student: "ann", HandedIn: due, Clock: "git", Verdict: verdict.Verdict{Submission: "class/ann/b.ipynb", Exercise: e, Score: 100, MaxScore: 100}},
		{Student: "=bob", Verdict: verdict.Verdict{Submission: "class/=bob.ipynb", Exercise: e, MaxScore: 100, Checks: checks, Error: "The code does not compile."}},
		{Student: "cem", Verdict: verdict.Verdict{Submission: "class/cem.docx", Exercise: e, MaxScore: 100, Error: "class/cem.docx: not a notebook"}},
		{Student: "dora", Verdict: verdict.Verdict{Submission: "class/dora.ipynb", Exercise: e, MaxScore: 100, Checks: checks, Broken: true, Error: "Grading itself failed."}},
		{Student: "eve", Penalty: 20, HandedIn: due.Add(25 * time.Hour), Verdict: verdict.Verdict{Submission: "class/eve.ipynb", Exercise: e, Score: 15, MaxScore: 100}},
	}
	for i := range reports {
		reports[i].Due = due
	}
	var b bytes.Buffer
	err := WriteCSV(&b, reports)
	for i, want := range []string{
		"assignment|duedate|timestamp|student_id|last_name|first_name|email|raw_score|late_submission_penalty|score|max_score|submission|problem|timestamp_by",
		e + "|2026-11-03 12:00:00|2026-11-03 12:00:00|ann||||100|0|100|100|class/ann/b.ipynb||git",
		e + "|2026-11-03 12:00:00||'=bob||||0|0|0|100|class/=bob.ipynb|The code does not compile.|",
		e + "|2026-11-03 12:00:00||cem||||||||class/cem.docx|not a notebook|",
		e + "|2026-11-03 12:00:00||dora||||||||class/dora.ipynb|Grading itself failed.|",
		e + "|2026-11-03 12:00:00|2026-11-04 13:00:00|eve||||15|20|0|100|class/eve.ipynb||",
	} {
		lines := linesOf(t, err, bytes.NewBuffer(b.Bytes()))
		if want = strings.Replace(want, "||||||||class", "||||||"+"|100|class", 1); lines[i] != want {
			t.Errorf("%s, not\n%s", lines[i], want)
		}
	}
}
