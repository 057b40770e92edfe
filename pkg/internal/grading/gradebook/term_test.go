package gradebook_test

import (
	"context"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
	"github.com/faultline-go/faultline/pkg/internal/text/dates"
)

var exercises = []*exercise.Exercise{
	{Name: "04b-lamport-clock", Roles: []string{"Absent"}, Checks: []exercise.Check{{Points: 100}}},
	{Name: "04c-vector-clock", Roles: []string{"Absent"}, Checks: []exercise.Check{{Points: 100}}},
	quiz.Graded,
}

// term is a folder of submissions whose verdicts are made up, so that nothing is compiled.
type term struct {
	*testing.T
	dir    string
	course string // the text of the course file
	list   string // the text of the class list, if it is not empty
	marks  []rules.Mark
	now    time.Time
	// isUncollected leaves out the line collected, which otherwise has the present time.
	isUncollected bool

	class   *grading.Class
	summary grading.Summary
	reports []report.Report
}

func TestMain(m *testing.M) {
	time.Local, atomicfile.Fsync = time.UTC, func(*os.File) error { return nil }
	m.Run()
}

const deadlines = "late: {percent_per_day: 10}\nexercises:\n  04b: {deadline: 2026-11-03 23:59}\n  04c: {deadline: 2026-11-03 23:59}\n"

func newTerm(t *testing.T) *term {
	return &term{T: t, dir: t.TempDir(), course: deadlines, now: noon(30)}
}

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
	t.write(filed(name)+".ipynb", madeUp(fakeVerdict{Score: score}))
}

// filed returns the path of a file in the assignment whose exercise its name has, unless the name
// begins with another folder of the class.
func filed(name string) string {
	if regexp.MustCompile(`^(\d\d[a-z].*|repositories|\.\.)/`).MatchString(name) {
		return "in/" + name
	}
	return "in/" + regexp.MustCompile(`0\d[bc]`).FindString(path.Base(name)) + "/" + name
}

func (t *term) read(name string) string {
	data, _ := os.ReadFile(filepath.Join(t.dir, name))
	return strings.TrimPrefix(string(data), "\ufeff")
}

func (t *term) rows(name string) [][]string {
	rows, err := csv.NewReader(strings.NewReader(t.read(name))).ReadAll()
	t.must(err)
	return rows
}

// enter fills in the empty times of the lines of times.csv whose path contains a text.
func (t *term) enter(file string, at time.Time) {
	lines := strings.Split(t.read("times.csv"), "\n")
	for i, line := range lines {
		if strings.Contains(line, file) {
			lines[i] = strings.Replace(line, ",,", ","+dates.Format(at)+",", 1)
		}
	}
	t.write("times.csv", strings.Join(lines, "\n"))
}

// forget removes the records of earlier runs.
func (t *term) forget() {
	for _, name := range []string{"times.csv", "received.csv", "people.csv", "out", ".last-run.json"} {
		t.remove(name)
	}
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

// judge reads the made-up verdict in each notebook.
func judge(_ context.Context, _ []*exercise.Exercise, submissions []collect.Submission) (verdicts []verdict.Verdict, _ error) {
	for _, s := range submissions {
		r := verdict.Verdict{Submission: s.Name, Exercise: s.Exercise, MaxScore: 100}
		var v fakeVerdict
		if n, err := s.Read(); err != nil {
			r.Error = err.Error()
		} else if err := json.Unmarshal([]byte(n.Cells[0].Source), &v); err != nil {
			return nil, err
		} else if r.Untouched = v.Score == untouched; s.Kind == collect.Work {
			r.Score = max(v.Score, 0)
			r.Checks = []verdict.Check{{Name: "one", Points: r.Score, Passed: r.Score > 0}, {Name: "two", Points: 100 - r.Score, Passed: r.Score == 100}}
			if v.Author != nil {
				r.Quiz = &quiz.Result{Student: v.Author, Answers: []quiz.Answer{{Question: quiz.Question{Explanation: theKey, Options: []string{"Paris"}}, Number: 1}}}
				r.Checks[1].Hint = theKey
			}
		}
		verdicts = append(verdicts, r)
	}
	return verdicts, nil
}

// open writes the course file, the class list and the points by hand, and opens the class.
func (t *term) open() (*grading.Class, error) {
	t.write("course.yaml", t.course+"\ntimezone: UTC\n")
	plan, err := coursefile.Read(filepath.Join(t.dir, "course.yaml"), exercises)
	t.must(err)
	for i, e := range plan.Exercises {
		if !t.isUncollected && !e.Closes.IsZero() {
			plan.Exercises[i].Collected = t.now
		}
		t.write(".sources/"+layout.Blank+"/"+e.Name+".ipynb", madeUp(fakeVerdict{}))
	}
	if t.list != "" {
		t.write("roster.csv", t.list)
	}
	lines := "student,exercise,points,bonus\n"
	for _, m := range t.marks {
		lines += fmt.Sprintf(map[bool]string{false: "%s,%s,%v points,\n", true: "%s,%s,,%v\n"}[m.Relative], m.Name, m.Exercise, m.Points)
	}
	t.write("by-hand.csv", lines)
	return grading.OpenClass(t.Context(), folder.Folder(t.dir), plan, exercises, t.now)
}

// run returns the table of grades and what the instructor is told.
func (t *term) run() (table [][]string, said string, err error) {
	if t.class, err = t.open(); err == nil {
		err = t.class.Judge(t.Context(), judge)
	}
	if err == nil {
		t.summary, err = t.class.Publish(t.Context(), filepath.Join(t.dir, ".sources"))
	}
	if err != nil {
		return nil, "", err
	}
	t.reports = t.class.Reports
	return t.rows("out/grades.csv"), strings.Join(slices.Concat(t.summary.Decisions, t.summary.Notes), "\n") + "\n", nil
}

// expectUpload compares the grades in an upload, as in "1=70|2=100".
func (t *term) expectUpload(name, want string) {
	t.Helper()
	if got := t.uploaded(name); got != want {
		t.Errorf("%s has %s, not %s", name, got, want)
	}
}

func (t *term) uploaded(name string) string {
	var cells []string
	rows := t.rows("out/upload/" + name + ".csv")
	for _, row := range rows {
		if number, ok := strings.CutPrefix(row[0], "Participant "); ok {
			cells = append(cells, number+"="+row[slices.Index(rows[0], "Grade")])
		} else if id := slices.Index(rows[0], "ID"); id >= 0 && table.Digits(row[id]) != "" {
			cells = append(cells, row[id]+"="+row[len(row)-1])
		}
	}
	slices.Sort(cells)
	return strings.Join(cells, "|")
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
		if r[2] == submitted && dates.Exact(r[3]).After(noon(4)) { // it is due on the 3rd there
			r[2] += " - 2 days 21 hours late"
		}
		text += fmt.Sprintf("Participant %s,Student %s,%[2]s@example.org,%q,%q,,100.00,%q\n", r[0], r[1], r[2], r[4], r[3])
	}
	return text
}

func inMoodle(folder, exercise string) string { return folder + "_assignsubmission_file/" + exercise }
