package gradebook

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

var exercises = []*exercise.Exercise{
	{Name: "04b-lamport-clock", Roles: []string{"Absent"}, Checks: []exercise.Check{{Points: 100}}},
	{Name: "04c-vector-clock", Roles: []string{"Absent"}, Checks: []exercise.Check{{Points: 100}}},
	quiz.Graded,
}

// term is a folder of submissions whose verdicts are made up, so that nothing is compiled.
type term struct {
	*testing.T
	dir     string
	course  string // the text of the course file
	list    string // the text of the class list
	upload  string // the path of the worksheet that serves as the class list instead
	asked   []string
	marks   []rules.Mark
	now     time.Time
	times   []Time
	history roster.Changes
	reports []verdict.Report
	book    *Book
}

const deadlines = "late: {percent_per_day: 10}\nexercises:\n  04b: {deadline: 2026-11-03 23:59}\n  04c: {deadline: 2026-11-03 23:59}\n"

func newTerm(t *testing.T) *term { return &term{T: t, dir: t.TempDir(), course: deadlines} }

func (t *term) must(err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (t *term) write(name, text string) {
	path := filepath.Join(t.dir, name)
	t.must(os.MkdirAll(filepath.Dir(path), 0o755))
	t.must(os.WriteFile(path, []byte(text), 0o644))
}

// untouched is the score that stands for a notebook as it was handed out.
const untouched = -1

// put hands in a notebook that earns a score.
func (t *term) put(name string, score int) {
	t.write("in/"+name+".ipynb", madeUp(fakeVerdict{Score: score}))
}

// fakeVerdict is what a made-up notebook earns. A graded quiz also has an author.
type fakeVerdict struct {
	Score  int
	Author *quiz.Student
	Day    int // makes the versions of a file differ
}

// theKey is the explanation of every made-up quiz.
const theKey = "The right answer is Paris."

func madeUp(v fakeVerdict) string {
	text, _ := json.Marshal(v)
	return fmt.Sprintf(`{"nbformat": 4, "nbformat_minor": 4, "metadata": {}, "cells": [{"cell_type": "markdown", "metadata": {}, "source": %q}]}`, text)
}

func (t *term) git(repository, when string, args ...string) {
	cmd := exec.Command("git", append([]string{"-C", filepath.Join(t.dir, "in", repository), "-c", "user.name=a", "-c", "user.email=a@example.org", "-c", "gc.auto=0"}, args...)...)
	cmd.Env = append(os.Environ(), "GIT_COMMITTER_DATE="+when+"T12:00:00", "GIT_AUTHOR_DATE="+when+"T12:00:00")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("git %q: %v\n%s", args, err, out)
	}
}

// commit commits everything in a student's folder at noon.
func (t *term) commit(repository, day string) {
	t.git(repository, day, "init", "-q")
	t.git(repository, day, "add", "-A")
	t.git(repository, day, "commit", "-qm", "work")
}

func (t *term) options() Options {
	t.write("course.yaml", t.course)
	plan, err := coursefile.Read(filepath.Join(t.dir, "course.yaml"), exercises)
	t.must(err)
	read := func(path string) *roster.List {
		data, err := os.ReadFile(path)
		if err != nil {
			return nil
		}
		list, err := roster.ReadList(data)
		t.must(err)
		return list
	}
	o := Options{Course: plan, Roster: read(plan.Roster.Text), Worksheets: map[string]*roster.List{}, Asked: t.asked, WholeClass: true, Table: true, Now: t.now, Times: t.times}
	o.Class = verdict.Class{Exercises: exercises, List: o.Roster}
	o.Class.Late = roster.Late{Percent: plan.Percent, FileTimes: plan.FileTimes, Deadlines: map[string]time.Time{}}
	for _, e := range plan.Exercises {
		o.Class.Late.Deadlines[e.Name], o.Worksheets[e.Name] = e.Deadline, read(e.Worksheet.Text)
	}
	if t.history != nil {
		t.history = t.history.Until(o.Roster.Identities())
		o.History = t.history
	}
	found, _ := filepath.Glob(filepath.Join(t.dir, "sheets", "*.csv"))
	for _, path := range found {
		o.Sheets = append(o.Sheets, Sheet{path, read(path)})
		if path == t.upload {
			o.Class.List = o.Sheets[len(o.Sheets)-1].List
		}
	}
	if t.list != "" {
		t.write("list.csv", t.list)
		o.Class.List = read(filepath.Join(t.dir, "list.csv"))
	}
	return o
}

// run returns the table and what the instructor is told.
func (t *term) run() (table [][]string, said string, err error) {
	b, err := New(t.options())
	if err != nil {
		return nil, "", err
	}
	submissions, err := b.Class.Collect(t.Context(), []string{filepath.Join(t.dir, "in")})
	t.must(err)
	reports, err := (&verdict.Grader{Exercises: exercises}).Grade(t.Context(), b.Revisions(t.Context(), submissions))
	t.must(err)
	for i := range reports {
		if n, err := reports[i].From.Read(); err == nil {
			var v fakeVerdict
			t.must(json.Unmarshal([]byte(n.Cells[0].Source), &v))
			r := &reports[i]
			r.Error, r.Score, r.Untouched = "", max(v.Score, 0), v.Score == untouched
			r.Checks = []verdict.Check{{Name: "one", Points: r.Score, Passed: r.Score > 0}, {Name: "two", Points: 100 - r.Score, Passed: r.Score == 100}}
			if v.Author != nil {
				r.Quiz = &quiz.Result{Student: v.Author, Answers: []quiz.Answer{{Question: quiz.Question{Explanation: theKey, Options: []string{"Paris"}}, Number: 1}}}
				r.Checks[1].Hint = theKey
			}
		}
	}
	if err := b.Read(reports); err != nil {
		return nil, "", err
	}
	for _, m := range t.marks {
		b.Expect(m.Exercise)
	}
	t.reports, t.book = b.Reports(t.marks), b
	var out, summary bytes.Buffer
	t.must(b.Class.WriteTable(&out, t.reports))
	t.must(verdict.WriteSummary(&summary, t.reports))
	table, err = csv.NewReader(&out).ReadAll()
	b.WarnOfDoubts(nil)
	said = b.Notices.String() + b.Uncollected(nil).String()
	if b.Class.List != nil {
		said += strings.Join(b.Class.List.Warnings, "\n")
	}
	return table, said + "\n" + summary.String(), err
}

// expect compares a column of the table, whose cells are separated by |, and looks for messages.
func (t *term) expect(column, want string, messages ...string) {
	t.Helper()
	table, said, err := t.run()
	t.must(err)
	var got []string
	for i, title := range table[0] {
		for _, row := range table[1:] {
			if strings.HasPrefix(title, column) {
				got = append(got, row[i])
			}
		}
	}
	if strings.Join(got, "|") != want {
		t.Errorf("%s is %q, not %s\n%q\n%s", column, got, want, table, said)
	}
	for _, message := range messages {
		if !strings.Contains(said, message) {
			t.Errorf("nothing says %q:\n%s", message, said)
		}
	}
}

func (t *term) refused(message string) {
	t.Helper()
	if _, _, err := t.run(); err == nil || !strings.Contains(err.Error(), message) {
		t.Errorf("not refused with %q: %v", message, err)
	}
}

const (
	onTime    = "Monday, 2 November 2026, 9:15 PM"
	late      = "Friday, 6 November 2026, 9:15 PM" // three days
	submitted = "Submitted for grading"
)

// worksheet returns a grading worksheet. A row is the number, letter, status, time and group.
func worksheet(rows ...[5]string) string {
	text := "Identifier,Full name,Email address,Status,Group,Grade,Maximum grade,Last modified (submission)\n"
	for _, r := range rows {
		text += fmt.Sprintf("Participant %s,Student %s,%[2]s@example.org,%q,%q,,100.00,%q\n", r[0], r[1], r[2], r[4], r[3])
	}
	return text
}

func inMoodle(folder, exercise string) string { return folder + "_assignsubmission_file/" + exercise }
