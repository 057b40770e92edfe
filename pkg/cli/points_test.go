//go:build !windows

package cli

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// fewestPoints returns the smallest total at which each check of an exercise is still worth a point.
func fewestPoints(e *exercise.Exercise) int {
	isWorthless := func(c exercise.Check) bool { return c.Points == 0 }
	points := 1
	for slices.ContainsFunc(e.Worth(points).Checks, isWorthless) {
		points++
	}
	return points
}

func (o office) notebookAt(path string) *notebook.Notebook {
	o.Helper()
	n, err := notebook.Read(path)
	if err != nil {
		o.Fatal(err)
	}
	return n
}

// recognises requires that the text alone tells an exercise's number and its check cells.
func (o office) recognises(n *notebook.Notebook, name string) {
	o.Helper()
	var sources []string
	var cells []any
	checks := 0
	for _, c := range n.Cells {
		g, _ := c.Grading()
		isCheck := g != nil && g.Grade && !g.Solution
		if notebook.HasCheck(c.Source) != isCheck {
			o.Errorf("%s: this cell is a check: %t, but its text says otherwise:\n%s", name, isCheck, c.Source)
		}
		if isCheck {
			o.has(c.Source, ".OutOf(")
			checks++
		}
		sources = append(sources, c.Source)
		cells = append(cells, map[string]any{"cell_type": string(c.Type), "source": c.Source})
	}
	if got := notebook.ExerciseOf(sources); got != name[:3] {
		o.Errorf("%s is taken for %q", name, got)
	}
	if program.NotebookOf(map[string]any{"cells": cells, "metadata": map[string]any{}}).Ungraded {
		o.Errorf("the kernel does not take %s for an exercise", name)
	}
	if got := len(n.CodeCells()) - len(verdict.Code(n)); got != checks {
		o.Errorf("%s: the comparison of submissions leaves out %d cells, but %d are checks", name, got, checks)
	}
}

func TestOtherPointsChangeOnlyTheScale(t *testing.T) {
	sample.Slow(t)
	o := office{t, t.TempDir()}
	exercises := slices.DeleteFunc(slices.Clone(course.Exercises), quiz.Is)
	plan := "timezone: UTC\nexercises:\n"
	for _, e := range exercises {
		plan += fmt.Sprintf("  %s: {points: %d}\n", e.Name, fewestPoints(e))
	}
	o.write("course.yaml", plan)
	o.write("roster.csv", "ID,Name\nann,Ann Berg\n")
	o.run(0, "class @")
	for _, e := range exercises {
		file := "/exercises/" + e.Name + release.NotebookFile
		scaled := o.notebookAt(o.path("out/handout" + file))
		o.recognises(scaled, e.Name)
		if !reflect.DeepEqual(verdict.Code(scaled), verdict.Code(o.notebookAt(clone+file))) {
			t.Errorf("%s: the points add code that would be compared between students", e.Name)
		}
	}
}

func TestAnOwnExerciseWithOtherPointsIsRecognised(t *testing.T) {
	o := ringClass(t)
	o.recognises(o.notebookAt(o.path("out/handout/"+ringExercise)), "02b-ring-election")
}

// Two students have each changed one line of the hand-out, differently.
func TestOtherPointsMakeNobodySimilar(t *testing.T) {
	sample.Slow(t)
	o := office{t, t.TempDir()}
	o.write("course.yaml", "timezone: UTC\nexercises: {03a: {points: 20}}\n")
	o.write("roster.csv", "ID,Name\nann,Ann Berg\nben,Ben Cole\n")
	o.run(0, "class @")
	blank := o.read(o.path("out/handout/" + firstExercise))
	o.write("in/03a/Ann Berg/03a.ipynb", strings.Replace(blank, `panic(\"not implemented\")`, `panic(\"todo\")`, 1))
	o.write("in/03a/Ben Cole/03a.ipynb", strings.Replace(blank, `panic(\"not implemented\")`, `for { break }; panic(1)`, 1))
	said, _ := o.run(0, "class @")
	o.has(said, "03a: 2 graded, 0 unknown")
	if strings.Contains(o.read(o.path("out/class.html")), "100 %") {
		t.Error("the two are reported as similar")
	}
}
