//go:build !windows

package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

const mutexExercise = "exercises/04x-mutex.ipynb"

// releasedClass returns a folder as commit 7866d0fa has left it, apart from the hand-out. Berg has
// the solution, Lund's fails a check, Aydin has added a field to Ask, and Novak has handed in nothing.
func releasedClass(t *testing.T) office {
	sample.Slow(t)
	o := office{t, t.TempDir()}
	if err := os.CopyFS(o.dir, os.DirFS(clone+"/pkg/internal/grading/material/_versions/class-7866d0fa")); err != nil {
		t.Fatal(err)
	}
	return o
}

// decides runs class, and requires one decision for each of the parts.
func (o office) decides(code int, parts ...string) (said string) {
	o.Helper()
	said, _ = o.run(code, "class @")
	decisions, _, _ := strings.Cut(said, "Changed since")
	decisions, _, _ = strings.Cut(decisions, "No grade has changed")
	if o.has(decisions, parts...); strings.Count(decisions, "\n  - ") != len(parts) {
		o.Errorf("want %d decisions:\n%s", len(parts), said)
	}
	return said
}

// hasGrades requires the students' grades in the last column of the table.
func (o office) hasGrades(want string) {
	o.Helper()
	var grades []string
	for row := range strings.Lines(o.read(o.path("out/grades.csv"))) {
		grades = append(grades, strings.TrimSpace(row[strings.LastIndex(row, ",")+1:]))
	}
	if got := strings.Join(grades[1:], "|"); got != want {
		o.Errorf("the grades are %s, want %s", got, want)
	}
}

func (o office) rename(from, to string) {
	o.Helper()
	if err := os.Rename(o.path(from), o.path(to)); err != nil {
		o.Fatal(err)
	}
}

func TestCorrectionsKeepTheGradesOfAReleasedClass(t *testing.T) {
	o := releasedClass(t)
	released := o.read(o.path("out/grades.csv"))
	o.replace(mutexExercise, "case Leave:", "default:")
	o.replace(mutexExercise, "case Enter:", "case OK:\\ncase Enter:")
	o.replace(mutexExercise, "hold = 30", "hold = 40")
	o.has(o.decides(0), "No grade has changed.")
	if got := o.read(o.path("out/grades.csv")); got != released {
		t.Errorf("the grades are now:\n%s", got)
	}
	o.replace(mutexExercise, `"cells": [`, `"cells": [{"cell_type": "markdown", "id": "more", "metadata": {}, "source": "Welcome."},`)
	checks := o.read(o.path(".last-run.json"))
	if o.decides(0); o.read(o.path(".last-run.json")) != checks {
		t.Error("a new text cell has changed the fingerprint under which verdicts are stored")
	}
	o.write("trial.ipynb", o.read(o.path(mutexExercise)))
	said, _ := o.run(0, "grade @/trial.ipynb --course @/course.yaml")
	o.has(said, "20 of 20")

	o.write(mutexExercise, strings.ReplaceAll(o.read(o.path(mutexExercise)), "Enter", "Inside"))
	o.decides(0, "Student Berg (the checks now give 0), Student Lund (the checks now give 0), Student Aydin (the checks now give 0): 04x is unknown: the exercise and the notebook differ in Enter,")
	o.hasGrades("|||0")
	o.has(o.read(o.path("out/class.html")), "04x has changed in Enter, Inside since the last hand-out")
}

func TestACorrectionIsRecordedAfterOutIsDeleted(t *testing.T) {
	sample.Slow(t)
	o := releasedClass(t)
	o.decides(0)
	if err := os.RemoveAll(o.path("out")); err != nil {
		t.Fatal(err)
	}
	o.replace(mutexExercise, "hold = 30", "hold = 40")
	o.decides(0)
	if record := o.read(o.path(".corrections.txt")); strings.Count(record, "04x hold ") != 2 {
		t.Errorf("the record lacks a form of hold:\n%s", record)
	}
}

func TestACorrectedHelperKeepsTheGradeOfCorrectWork(t *testing.T) {
	sample.Slow(t)
	const exercise = "exercises/01x-sum.ipynb"
	o := office{t, t.TempDir()}
	corrected := o.read(clone + "/pkg/internal/grading/material/_versions/01x-sum.ipynb")
	flawed := strings.NewReplacer("return 2 * n", "return n", "base = 6", "base = 5", "5*n+n/2+58", "4*n+n/2+57").Replace(corrected)
	o.write("course.yaml", "timezone: UTC\nexercises: {01x: {points: 10}}\n")
	o.write("roster.csv", "ID,Name\nann,Ann Berg\nben,Ben Lund\n")
	o.write(exercise, flawed)
	o.decides(0)
	handIn := func(student, terms string) {
		const stub = `panic(\"not implemented\")`
		answer := strings.Replace(o.read(o.path("out/handout/"+exercise)), stub, "a.base += "+terms+"; env.Send(1, Query{m.N})", 1)
		o.write("in/01x/"+student+"/sum.ipynb", strings.Replace(answer, stub, "env.Output(Total{a.base + m.N})", 1))
	}
	handIn("Ann Berg", "double(m.N) + 2*m.N + m.N/2 + 35")
	handIn("Ben Lund", "double(m.N)")
	o.replace("in/01x/Ben Lund/sum.ipynb", "func (a *Adder) Start", "func (a *Adder) mine() { broken }\\nfunc (a *Adder) Start")
	o.decides(0)
	o.hasGrades("10|0")

	o.write(exercise, corrected)
	o.has(o.decides(0), "No grade has changed.")
	o.has(o.read(o.path("out/class.html")), "the given code of 01x has changed since the last hand-out")
	o.has(o.read(o.path("out/students/Ann-Berg.html")), "present version of Adder.Start, double")

	o.replace("in/01x/Ann Berg/sum.ipynb", "return n }", "return 2 * n }") // as the class page advises
	o.write(exercise, flawed)
	o.has(o.decides(0), "No grade has changed.")

	o.write(exercise, strings.NewReplacer("base += 8", "base += 9", "n/2+58", "n/2+59").Replace(corrected))
	o.decides(0, "Ann Berg (the checks now give 0), Ben Lund (the checks now give 0): 01x is unknown: the exercise and the notebook differ in Adder.Receive,")
	o.hasGrades("|")
	o.has(o.read(o.path("out/students/Ann-Berg.html")), "may not be your fault")
}

func TestACorrectedNodeOfTheChecksNeedsNoDecision(t *testing.T) {
	sample.Slow(t)
	const (
		exercise = "exercises/01x-sum.ipynb"
		stub     = `panic(\"not implemented\")`
		right    = "5*m.N + m.N/2 + 35"
	)
	o := office{t, t.TempDir()}
	original := o.read(clone + "/pkg/internal/grading/material/_versions/01x-sum.ipynb")
	handIn := func(path, terms string, edits ...string) {
		answer := strings.Replace(o.read(o.path("out/handout/"+exercise)), stub, "a.base += "+terms+" - m.N; env.Send(1, Query{m.N})", 1)
		answer = strings.Replace(answer, stub, "env.Output(Total{a.base + m.N})", 1)
		o.write("in/01x/"+path, strings.NewReplacer(edits...).Replace(answer))
	}
	o.write("course.yaml", "timezone: UTC\nexercises: {01x: {points: 10}}\n")
	o.write("roster.csv", "ID,Name\nann,Ann Berg\nben,Ben Lund\ncem,Cem Aydin\n")
	o.write(exercise, strings.NewReplacer("base += 8", "base += 9", "n/2+58", "n/2+59").Replace(original)) // a draft
	o.decides(0)
	o.write(exercise, original)
	o.decides(0)
	handIn("Ann Berg/sum.ipynb", right)
	handIn("Ben Lund/sum.ipynb", "1")
	handIn("Cem Aydin/sum.ipynb", right, "base += 8", "base += 7")
	o.decides(0)
	o.hasGrades("10|0|0")

	o.remove("in/01x/Cem Aydin")
	o.remove("received.csv")
	o.write(exercise, strings.Replace(original, "message.(Query).N + 9", "9 + message.(Query).N", 1))
	o.decides(0)
	handIn("Cem Aydin/sum.ipynb", "1")
	o.decides(0)
	o.hasGrades("10|0|0")
	page := o.read(o.path("out/class.html"))
	if o.has(page, "their work fails a check: Ben Lund<"); strings.Count(page, "Replica.Receive") != 1 {
		t.Errorf("the page does not name the correction once:\n%s", page)
	}
}

func TestAMishapHoldsUpOnlyItsExercise(t *testing.T) {
	o := releasedClass(t)
	o.decides(0)
	blank := o.read(o.path("out/handout/" + mutexExercise))
	original := o.read(o.path(mutexExercise))
	o.write("course.yaml", o.read(o.path("course.yaml"))+"  00a: {}\n")
	o.write("in/00a/Student Berg/00a-quiz.ipynb", o.read(clone+"/solutions/00a-quiz.ipynb"))
	worksheet := "in/04x/Grades-DS-Lab 04x-6000.csv"
	o.write(worksheet, strings.Replace(o.read(o.path(worksheet)), "grading,,", "grading,20.00,", 1))
	for cause, mishap := range map[string]func(){
		"have the same number":          func() { o.write("exercises/04x-mutex-old.ipynb", original) },
		"is not named like an exercise": func() { o.rename(mutexExercise, "exercises/04x_Mutex v2.ipynb") },
		"has no notebook with":          func() { o.remove(mutexExercise) },
		"undefined: sreved":             func() { o.replace(mutexExercise, "served++", "sreved++") },
	} {
		mishap()
		o.has(o.decides(2, cause), "00a: 1 graded, 0 unknown, 0 absent, 3 not yet handed in; on average 100.0")
		o.has(o.read(o.path("out/handout/README.md")), "00a-quiz.ipynb", "04x-mutex.ipynb) | 20 | Monday")
		o.has(o.read(o.path("out/handout/pkg/exercise/ex04x/checks.go")), "served++")
		if o.read(o.path("out/handout/"+mutexExercise)) != blank {
			t.Errorf("%s: the hand-out's notebook has changed", cause)
		}
		o.remove("exercises")
		o.write(mutexExercise, original)
	}
	begun := strings.Replace(blank, "not implemented", "begun", 1)
	o.write("out/handout/"+mutexExercise, begun) // a student's folder is updated in the same way
	o.rename(mutexExercise, "exercises/04x-printer.ipynb")
	o.has(o.decides(0), "; on average 11.5 of 20", "unknown → 6, because the exercise's notebook can be used again")
	o.has(o.read(o.path("out/class.html")), "were added or changed in")
	if o.read(o.path("out/handout/exercises/04x-printer.ipynb")) != begun {
		t.Error("a begun notebook has not followed its exercise's new name")
	}
	o.write("out/handout/exercises/04x-printer.ipynb", original)
	o.decides(0, "04x-printer.ipynb has a solution")
}

func TestAWrittenAnswerHasItsShare(t *testing.T) {
	o := ringClass(t) // Ann's code earns 60%, and she has answered
	o.write("course.yaml", "timezone: UTC\nexercises: {02b: {points: 13, written: 3}}\nteams: {red: [cem, dora]}\n")
	o.write("roster.csv", "ID,Name\nann,Ann Berg\nben,Ben Lund\ncem,Cem Aydin\ndora,Dora Novak\ntrial,The Author\n")
	o.remove("in/00a/Ann Berg/00a-quiz.ipynb")
	o.remove("by-hand.csv")
	o.remove(".last-run.json")
	handIn := func(name, text string) {
		n, err := notebook.Read(o.path("in/02b/Ann Berg/ring.ipynb"))
		if err != nil {
			t.Fatal(err)
		}
		n.Cells[len(n.Cells)-1].Source = text
		data, _ := n.Bytes()
		o.write(name, string(data))
	}
	handIn("in/02b/Ben Lund/ring.ipynb", "How many votes are sent in the worst case?\n\n*Write your answer here.* *Your instructor marks your text, which is worth 3 of this exercise's 13 points.*")
	handIn("in/02b/Cem Aydin/ring.ipynb", "Fifteen.")
	o.write("in/02b/The Author/ring.ipynb", strings.Replace(o.read(o.path(ringExercise)), "Ring election", "Ring election, a trial", 1))
	o.decides(0, "Ann Berg, red: 02b is unknown until the written answer is marked")
	o.hasGrades("|6|||13")
	o.has(o.read(o.path("out/handout/README.md")), "| 13, including 3 for the written answer |")
	o.has(o.read(o.path("out/handout/"+ringExercise)), "OutOf(10, ", "worth 3 of this exercise's 13 points")
	o.has(o.read(o.path("out/answers/02b-ring-election.txt")), "About a dozen.", "(no answer)", "red (in/02b/Cem Aydin/ring.ipynb): written02b-")
	o.has(o.read(o.path("out/students/Ben-Lund.html")), "your grade is 6 of 13", "The written answer is missing")

	mark := func(owner, cells string) {
		table := o.read(o.path("by-hand.csv"))
		line := table[strings.LastIndex(table, "\n"+owner+",")+1:]
		line, _, _ = strings.Cut(line, "\n")
		o.has(line, "written02b-")
		o.replace("by-hand.csv", line, strings.Join(strings.Split(line, ",")[:3], ",")+","+cells)
	}
	o.replace("by-hand.csv", "Ann Berg,02b-ring-election,,", "Ann Berg,02b-ring-election,1.5,")
	o.decides(0, "for Ann Berg, is not used: its 1.5 would replace", "Ann Berg, red: 02b is unknown")
	o.replace("by-hand.csv", "Ann Berg,02b-ring-election,1.5,", "Ann Berg,02b-ring-election,,")
	mark("ann", "1.5,,Count again.")
	mark("red", "4,,")
	o.decides(0, "a written answer gets a number from 0 to 3", "red: 02b is unknown")
	mark("red", "3,,")
	o.decides(0)
	o.hasGrades("7.5|6|9|9|13")
	o.has(o.read(o.path("out/students/Ann-Berg.html")), "your grade is 7.5 of 13", "the written answer 1.5 of 3", "Count again.")

	handIn("in/02b/Ann Berg/again.ipynb", "It is fifteen.")
	o.decides(0, "Ann Berg: 02b is unknown until")
	mark("ann", "3,,")
	o.replace("by-hand.csv", "Ben Lund,02b-ring-election,,", "Ben Lund,02b-ring-election,,1")
	o.decides(0)
	o.hasGrades("9|7|9|9|13")

	o.replace("course.yaml", "points: 13, written: 3", "points: 26, written: 6")
	o.decides(0)
	o.hasGrades("18|13|18|18|26") // Ben's bonus is still one point
}
