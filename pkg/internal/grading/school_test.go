package grading

import (
	"context"
	"encoding/csv"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

// pupil is a student as the platform knows them.
type pupil struct {
	number      int
	name, email string
}

// handIn is a notebook with a made-up score, from a day of November.
type handIn struct{ score, day int }

// school imitates a platform with one assignment, and keeps a class's folder for it. The exercise
// is due on the 3rd, closes on the 8th, and loses one of its 10 points per day.
type school struct {
	*testing.T
	dir      folder.Folder
	canvas   bool
	scale    float64 // the platform's points for one of ours
	pupils   []pupil
	work     map[int]handIn // by the pupil's number, as are the next two
	grades   map[int]string
	gradedAt map[int]int
	clock    int // minutes
	summary  Summary
}

const (
	warmUp     = "00c-warm-up"
	courseText = "timezone: UTC\nsecret: four or more words\nlate: {percent_per_day: 10}\nexercises:\n  00c: {deadline: 2025-11-03 23:59, closes: 2025-11-08 23:59, collected: 2025-11-09}\n"
)

var exercises = []*exercise.Exercise{quiz.Graded, {Name: warmUp, Roles: []string{"Absent"}, Checks: []exercise.Check{{Name: "all", Points: 10}}}}

// newSchool has four pupils, whose grades are 10, 7, 9 and 0.
func newSchool(t *testing.T, canvas bool) *school {
	s := &school{T: t, dir: folder.Folder(t.TempDir()), canvas: canvas, scale: 1, grades: map[int]string{}, gradedAt: map[int]int{}}
	for i, name := range []string{"Ada Alder", "Bo Birch", "Cy Cedar", "Dev Dogwood"} {
		s.pupils = append(s.pupils, pupil{i + 1, name, fmt.Sprintf("s%d@example.org", i+1)})
	}
	s.work = map[int]handIn{1: {10, 2}, 2: {7, 3}, 3: {10, 4}}
	if canvas { // it does not say how late work is
		s.work[3] = handIn{9, 3}
	}
	s.write("course.yaml", courseText)
	s.saveRoster()
	return s
}

func TestMain(m *testing.M) {
	time.Local, atomicfile.Fsync = time.UTC, func(*os.File) error { return nil }
	m.Run()
}

// onBoth runs a test for Moodle and for Canvas, after a first week has been graded and uploaded.
func onBoth(t *testing.T, test func(*school)) {
	t.Run("moodle", func(t *testing.T) { test(newSchool(t, false).firstWeek()) })
	t.Run("canvas", func(t *testing.T) { test(newSchool(t, true).firstWeek()) })
}

func (s *school) firstWeek() *school {
	s.downloadWork()
	s.downloadTable()
	s.expect("10|7|9|0")
	s.upload()
	return s
}

func (s *school) must(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

func (s *school) write(name, text string) {
	s.must(os.MkdirAll(filepath.Dir(s.dir.Path(name)), 0o755))
	s.must(os.WriteFile(s.dir.Path(name), []byte(text), 0o644))
}

func (s *school) read(name string) string {
	s.Helper()
	data, err := os.ReadFile(s.dir.Path(name))
	s.must(err)
	return strings.TrimPrefix(string(data), "\ufeff")
}

func (s *school) edit(name, pattern, replacement string) {
	s.Helper()
	old := regexp.MustCompile(pattern)
	if !old.MatchString(s.read(name)) {
		s.Fatalf("%s lacks %s:\n%s", name, pattern, s.read(name))
	}
	s.write(name, old.ReplaceAllString(s.read(name), replacement))
}

func (s *school) rows(name string) [][]string {
	rows, err := csv.NewReader(strings.NewReader(s.read(name))).ReadAll()
	s.must(err)
	return rows
}

func (s *school) find(pattern string) []string {
	names, _ := fs.Glob(os.DirFS(s.dir.Path()), pattern)
	return names
}

func (s *school) remove(pattern string) {
	for _, name := range s.find(pattern) {
		s.must(os.RemoveAll(s.dir.Path(name)))
	}
}

func (s *school) byHand(lines string) { s.write("by-hand.csv", "student,exercise,points\n"+lines) }

func (s *school) saveRoster() {
	text := "Name,Email address\n"
	for _, p := range s.pupils {
		text += p.name + "," + p.email + "\n"
	}
	if s.canvas {
		text = s.export()
	}
	s.write("roster.csv", text)
}

func (s *school) export() string {
	text := fmt.Sprintf("Student,ID,SIS Login ID,Section,Lab 00c (901),Midterm (903),Final Score\nPoints Possible,,,,%v,50,(read only)\n", 10*s.scale)
	for _, p := range s.pupils {
		text += fmt.Sprintf("%s,%d,%s,A,%s,30,0\n", p.name, 7000+p.number, p.email, s.grades[p.number])
	}
	return text
}

func november(day, minute int) time.Time { return time.Date(2025, 11, day, 10, minute, 0, 0, time.UTC) }

func (s *school) downloadTable() {
	if s.clock++; s.canvas {
		s.write(november(20, s.clock).Format("in/gradebooks/2006-01-02T1504_Grades.csv"), s.export())
		return
	}
	const layout = "Monday, 2 January 2006, 3:04 PM"
	text := "Identifier,Full name,Email address,Grade,Maximum Grade,Last modified (submission),Last modified (grade),Feedback comments\n"
	for _, p := range s.pupils {
		handedIn, graded := "-", "-"
		if h, ok := s.work[p.number]; ok {
			handedIn = november(h.day, 0).Format(layout)
		}
		if s.grades[p.number] != "" {
			graded = november(20, s.gradedAt[p.number]).Format(layout)
		}
		text += fmt.Sprintf("Participant %d,%s,%s,%s,%v,%q,%q,Well done.\n", 7000+p.number, p.name, p.email, s.grades[p.number], 10*s.scale, handedIn, graded)
	}
	s.write(fmt.Sprintf("in/00c/Grades %d.csv", 999-s.clock), text) // the names suggest the wrong order
}

func (s *school) downloadWork() {
	s.clock++
	for _, p := range s.pupils {
		name := fmt.Sprintf("%s_%d_assignsubmission_file/", p.name, 7000+p.number)
		if first, last, _ := strings.Cut(strings.ToLower(p.name), " "); s.canvas {
			name = fmt.Sprintf("%s_%d_%d_", last+first, 7000+p.number, 88000+p.number)
		}
		if h, ok := s.work[p.number]; ok {
			s.write(fmt.Sprintf("in/00c/download%d/%s%s.ipynb", s.clock, name, warmUp), earning(h.score))
		}
	}
}

func earning(score int) string {
	return fmt.Sprintf(`{"nbformat": 4, "nbformat_minor": 4, "metadata": {}, "cells": [{"cell_type": "markdown", "metadata": {}, "source": "%d"}]}`, score)
}

// judge marks quizzes, and reads the made-up score of any other notebook.
func judge(ctx context.Context, exercises []*exercise.Exercise, submissions []collect.Submission) (verdicts []verdict.Verdict, err error) {
	g := verdict.Grader{Exercises: exercises, Secret: "four or more words"}
	for _, s := range submissions {
		n, unread := s.Read()
		e, _ := exercise.Find(exercises, s.Exercise)
		if unread != nil || s.Kind != collect.Work || quiz.Is(e) {
			real, err := g.Grade(ctx, []collect.Submission{s})
			if verdicts = append(verdicts, real...); err != nil {
				return nil, err
			}
			continue
		}
		score, _ := strconv.Atoi(n.Cells[0].Source)
		verdicts = append(verdicts, verdict.Verdict{Submission: s.Name, Exercise: e.Name, Score: score, MaxScore: e.Max(), Checks: []verdict.Check{{Name: "all", Points: score, Passed: true}}})
	}
	return verdicts, nil
}

// run returns the grades in the warm-up, separated by |.
func (s *school) run() string {
	s.Helper()
	plan, err := coursefile.Read(s.dir.Path("course.yaml"), exercises)
	s.must(err)
	c, err := OpenClass(s.Context(), s.dir, plan, exercises, november(30, 0))
	s.must(err)
	s.must(c.Judge(s.Context(), judge))
	s.write(".sources/"+layout.Blank+"/"+warmUp+".ipynb", earning(0))
	s.summary, err = c.Publish(s.Context(), s.dir.Path(".sources"))
	s.must(err)
	rows := s.rows("out/grades.csv")
	return strings.Join(convert.All(rows[1:], func(row []string) string { return row[slices.Index(rows[0], warmUp)] }), "|")
}

// expect runs the class, and compares its grades. There must be one decision for each of the texts.
func (s *school) expect(grades string, decisions ...string) {
	s.Helper()
	if got := s.run(); got != grades || !slices.EqualFunc(s.summary.Decisions, decisions, strings.Contains) {
		s.Fatalf("the grades are %s, not %s, or the decisions are not about %q:\n%s", got, grades, decisions, strings.Join(s.summary.Decisions, "\n"))
	}
}

// enter changes a grade on the platform.
func (s *school) enter(number int, grade string) {
	if s.clock++; s.grades[number] != grade {
		s.grades[number], s.gradedAt[number] = grade, s.clock
	}
}

// upload imports the upload, if there is one, without any safeguard, and returns the platform's grades.
func (s *school) upload() string {
	s.Helper()
	files := s.find("out/upload/*.csv")
	if len(files) > 1 {
		s.Fatalf("the uploads are %q", files)
	}
	for _, name := range files {
		s.importRows(s.rows(name))
	}
	return strings.Join(convert.All(s.pupils, func(p pupil) string { return s.grades[p.number] }), "|")
}

func (s *school) importRows(rows [][]string) {
	s.Helper()
	header, id, column := "Identifier,Full name,Email address,Grade,Last modified (grade)", 0, 3
	if s.canvas {
		header, id, column = "Student,ID,SIS Login ID,Section,Lab 00c (901)", 1, 4
	}
	if strings.Join(rows[0], ",") != header {
		s.Fatalf("the upload has the columns %q", rows[0])
	}
	for _, row := range rows {
		if number, err := strconv.Atoi(strings.TrimPrefix(row[id], "Participant ")); err == nil {
			s.enter(number-7000, row[column])
		}
	}
}

func (s *school) expectUpload(grades string) {
	s.Helper()
	if got := s.upload(); got != grades {
		s.Fatalf("the platform has %s, not %s\n%s", got, grades, s.read("uploads.csv"))
	}
}
