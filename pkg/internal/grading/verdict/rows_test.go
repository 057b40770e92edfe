package verdict

import (
	"bytes"
	"encoding/csv"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
)

// written are the lines of a table without its first.
func written(t *testing.T, err error, b *bytes.Buffer) []string {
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
	checks := []Check{{Name: "perfect", Points: 100}}
	e := known[0].Name
	reports := []Report{
		{Submission: "class/ann/a.ipynb", Student: "ann", Exercise: e, Score: 75, Penalty: 20, MaxScore: 100, HandedIn: due.Add(25 * time.Hour), Clock: "git"},
		{Submission: "class/ann/b.ipynb", Student: "ann", Exercise: e, Score: 100, MaxScore: 100, HandedIn: due, Clock: "git"},
		{Submission: "class/=bob.ipynb", Student: "=bob", Exercise: e, MaxScore: 100, Checks: checks, Error: "The code does not compile."},
		{Submission: "class/cem.docx", Student: "cem", Exercise: e, MaxScore: 100, Error: "class/cem.docx: not a notebook"},
		{Submission: "class/dora.ipynb", Student: "dora", Exercise: e, MaxScore: 100, Checks: checks, Broken: true, Error: "Grading itself failed."},
		{Submission: "class/eve.ipynb", Student: "eve", Exercise: e, Score: 15, Penalty: 20, MaxScore: 100, HandedIn: due.Add(25 * time.Hour)},
	}
	for i := range reports {
		reports[i].Due = due
	}
	var b bytes.Buffer
	err := WriteCSV(&b, reports)
	for i, want := range []string{
		"assignment|duedate|timestamp|student_id|last_name|first_name|email|raw_score|late_submission_penalty|score|max_score|submission|problem|timestamp_by",
		e + "|2026-11-03 12:00:00|2026-11-03 12:00:00|ann||||100|0|100|100|class/ann/b.ipynb|Also handed in: class/ann/a.ipynb.|git",
		e + "|2026-11-03 12:00:00||'=bob||||0|0|0|100|class/=bob.ipynb|The code does not compile.|",
		e + "|2026-11-03 12:00:00||cem||||||||class/cem.docx|not a notebook|",
		e + "|2026-11-03 12:00:00||dora||||||||class/dora.ipynb|Grading itself failed.|",
		e + "|2026-11-03 12:00:00|2026-11-04 13:00:00|eve||||15|20|0|100|class/eve.ipynb||",
	} {
		lines := written(t, err, bytes.NewBuffer(b.Bytes()))
		if want = strings.Replace(want, "||||||||class", "||||||"+"|100|class", 1); lines[i] != want {
			t.Errorf("%s, not\n%s", lines[i], want)
		}
	}
}

// TestEverybodyHasARow: also who is only on the list, and who cannot be found there.
func TestEverybodyHasARow(t *testing.T) {
	list, err := roster.ReadList([]byte("ID,Surname,First name,E-Mail\n7,Müller,Anna,anna@example.org\n8,Ax,Ben,\n"))
	if err != nil {
		t.Fatal(err)
	}
	when := time.Date(2026, 11, 3, 12, 0, 0, 0, time.Local)
	c := Class{Exercises: known, List: list}
	who, _ := list.Find("anna")
	reports := []Report{
		{Submission: "anna.ipynb", Student: who.ID, From: Submission{Who: who}, Exercise: known[0].Name, Score: 75, MaxScore: 100,
			HandedIn: when, Clock: "class list"},
		{Submission: "cem.ipynb", Student: "cem", Exercise: known[0].Name, Score: 100, MaxScore: 100},
		{Student: "8", From: Submission{Student: "8", Who: list.Students[1]}, Exercise: known[0].Name, MaxScore: 100, Error: "nothing was handed in"},
	}
	var b bytes.Buffer
	lines := written(t, WriteCSV(&b, reports), &b)
	if want := known[0].Name + "||2026-11-03 12:00:00|7|Müller|Anna|anna@example.org|75|0|75|100|anna.ipynb||class list"; lines[1] != want {
		t.Errorf("%s, not %s", lines[1], want)
	}
	if want := known[0].Name + "|||8|Ax|Ben|||||100||nothing was handed in|"; len(lines) != 4 || lines[3] != want {
		t.Errorf("%q, not %s", lines, want)
	}
	b.Reset()
	if err := WriteSummary(&b, reports); err != nil || !strings.HasSuffix(b.String(), "\nnothing was handed in by: Ben Ax ("+known[0].Name+")\n") {
		t.Errorf("%v, %s", err, b.String())
	}
	if got := c.Strangers(reports); len(got) != 1 || got[0] != "cem" {
		t.Error(got)
	}
	b.Reset()
	if lines := written(t, c.WriteTable(&b, reports), &b); strings.Join(lines, " ") != "ID|Surname|First name|E-Mail|"+known[0].Name+" 7|Müller|Anna|anna@example.org|75 8|Ax|Ben||" {
		t.Error(lines)
	}
	c.List, b = nil, bytes.Buffer{}
	if lines := written(t, c.WriteTable(&b, reports), &b); strings.Join(lines, " ") != "student_id|"+known[0].Name+" 7|75 cem|100 8|" {
		t.Error(lines)
	}
}

// TestPenaltyShows in the formats that have no column for it.
func TestPenaltyShows(t *testing.T) {
	r := Report{Exercise: known[0].Name, Score: 100, MaxScore: 100, Penalty: 20}
	var card, results bytes.Buffer
	if err := errors.Join(r.WriteCard(&card, 0), WriteGradescope(&results, r)); err != nil || r.Full() {
		t.Fatal(err, r.Full())
	}
	if !strings.Contains(card.String(), "It was late, so 80 points count.") || !strings.Contains(results.String(), `"score": 80,`) {
		t.Errorf("%s%s", &card, &results)
	}
}

// TestLimitIsNamed: points that a busy machine may have cost are not lost in silence.
func TestLimitIsNamed(t *testing.T) {
	for _, stopped := range []bool{true, false} {
		if r := reportOf(known[0], []sandbox.Verdict{{Stopped: stopped}, {Stopped: stopped}}); (strings.Count(r.Note, "grade this again") == 1) != stopped {
			t.Errorf("%v: %q", stopped, r.Note)
		}
	}
}
