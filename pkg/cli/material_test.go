//go:build !windows

package cli

import (
	"compress/gzip"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/material"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

const (
	ringExercise = "exercises/02b-ring-election.ipynb"
	ringLesson   = `{"nbformat": 4, "nbformat_minor": 4, "metadata": {},
		"cells": [{"cell_type": "markdown", "metadata": {}, "source": "# Rings\n![a ring](ring.svg)"}]}`
)

// ringClass returns a class with its own exercise and lessons, in which Ann's winner tells only its neighbour.
func ringClass(t *testing.T) office {
	sample.Slow(t)
	o := office{t, t.TempDir()}
	o.write("course.yaml", "timezone: UTC\nexercises: {00a: {}, 02b: {points: 10}}\n")
	o.write("roster.csv", "ID,Name\nann,Ann Berg\n")
	o.write(ringExercise, o.read(clone+"/pkg/internal/grading/material/_versions/02b-ring-election.ipynb"))
	o.replace(ringExercise, "Points: 40,", "Points: 40, Hints: []string{`Who tells the others?`},")
	o.write("lessons/21-rings.ipynb", ringLesson)
	o.write("lessons/03-unreliable-networks.ipynb", ringLesson)
	o.write("lessons/ring.svg", "<svg/>")
	o.run(0, "class @")
	solution, err := notebook.Read(o.path(ringExercise))
	if err != nil {
		t.Fatal(err)
	}
	answer, err := notebook.Read(o.path("out/handout/" + ringExercise))
	if err != nil {
		t.Fatal(err)
	}
	answer.Cells[2].Source = strings.Replace(solution.Cells[2].Source, "m.Rank != n.me.Rank", "false", 1)
	answer.Cells[len(answer.Cells)-1].Source = "About a dozen."
	o.write("in/00a/Ann Berg/00a-quiz.ipynb", o.read(clone+"/solutions/00a-quiz.ipynb"))
	data, err := answer.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	o.write("in/02b/Ann Berg/ring.ipynb", string(data))
	return o
}

// hasNoSolution searches all files in a folder for the solutions of the ring election and of the sample's exercise.
func (o office) hasNoSolution(dir string) {
	err := filepath.WalkDir(o.path(dir), func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content := o.read(path)
		if packed, err := gzip.NewReader(strings.NewReader(content)); err == nil {
			data, _ := io.ReadAll(packed)
			content = string(data)
		}
		for _, secret := range []string{"env.Send(n.me.Next, m)", "if the ranks descend", "Applied{p.work.Amount}"} {
			if strings.Contains(content, secret) {
				o.Errorf("%s has %q", path, secret)
			}
		}
		return nil
	})
	if err != nil {
		o.Fatal(err)
	}
}

func TestClassWithItsOwnExercise(t *testing.T) {
	o := ringClass(t)
	o.has(o.read(o.path("out/handout/"+ringExercise)), "../notebooks/21-rings.ipynb", "OutOf(10, ")
	o.has(o.read(o.path("out/handout/notebooks/03-unreliable-networks.ipynb")), "# Rings")
	o.has(o.read(o.path("out/handout/notebooks/ring.svg")), "<svg/>")

	said, _ := o.run(0, "class @")
	o.has(said, "02b: 1 graded, 0 unknown, 0 absent; on average 6.0 of 10", "Ann Berg: the written answer in 02b is not marked")
	o.has(o.read(o.path("out/answers/02b-ring-election.txt")), "About a dozen.")
	o.has(o.read(o.path("out/class.html")), "Who tells the others?")
	o.write("appeal.ipynb", o.read(o.path("in/02b/Ann Berg/ring.ipynb")))
	said, _ = o.run(1, "grade @/appeal.ipynb --course @/course.yaml")
	o.has(said, "6 of 10", "Who tells the others?", "course.yaml --seed")

	o.replace(ringExercise, "elect(t, 5)", "elect(t, 1)")
	o.run(0, "class @")
	o.has(o.read(o.path("out/class.html")), "02b: 6 → 10, because the exercise&#39;s checks have changed")

	o.replace("by-hand.csv", "02b-ring-election,,", "02b-ring-election,,0")
	said, _ = o.run(0, "class @")
	o.has(said, "No grade needs a decision.")
	if page := o.read(o.path("out/class.html")); strings.Contains(page, "instead of 10") || strings.Contains(page, "with a sign") {
		t.Error("a bonus of 0 is reported as a change")
	}

	o.replace(ringExercise, "env.Send(n.me.Next, m)", "env.Send(n.me.Next, m))")
	said, _ = o.run(2, "class @")
	o.has(said, ringExercise+", cell 3, line 9 ", "the grades of 02b are held up", "02b: 10 → unknown", "00a: 1 graded, 0 unknown, 0 absent; on average 100.0")
	o.has(o.read(o.path("out/handout/README.md")), "02b-ring-election")
	o.hasNoSolution("out/handout")
	o.hasNoSolution("out/students")
}

func TestAnOwnExerciseIsOrdinaryInTheHandOut(t *testing.T) {
	if !sample.All() {
		t.Skip("it compiles the whole program in another folder")
	}
	o := ringClass(t)
	inHandOut := func(program string, args ...string) string {
		cmd := exec.CommandContext(t.Context(), program, args...)
		cmd.Dir = o.path("out/handout")
		said, _ := cmd.CombinedOutput() // a failed check has an exit code
		return string(said)
	}
	t.Log(inHandOut("go", "build", "-trimpath", "-o", "faultline", "."))
	o.hasNoSolution("out/handout")
	o.has(inHandOut("./faultline", "hint", "02b", "--check", "winner"), "all the way round")
	o.has(inHandOut("./faultline", "grade", o.path("in/02b/Ann Berg/ring.ipynb")), "6 of 10")
}

func TestTheSiteHasTheClassesOwnMaterial(t *testing.T) {
	if !sample.All() {
		t.Skip("it builds a site")
	}
	o := ringClass(t)
	o.run(0, "site @/site --course @/course.yaml --no-pages")
	o.has(o.read(o.path("site/page/course.json")), ringExercise, "21-rings.ipynb", "all the way round")
	o.has(o.read(o.path("site/page/go.json")), "pkg/exercise/ex02b")
	o.hasNoSolution("site")
}

func TestAnInstalledProgramHandsOutTheReadersLessons(t *testing.T) {
	sample.Slow(t)
	o := office{t, t.TempDir()}
	o.write("reader/notebooks/21-rings.ipynb", ringLesson)
	h := setup.Home{Root: clone, Folder: o.path("reader")}
	plan := coursefile.Course{Exercises: []coursefile.Exercise{{Name: "00c-warm-up"}}}
	if _, err := updateHandOut(t.Context(), h, o.path("handout"), plan, material.Material{}); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(o.path("handout/notebooks/21-rings.ipynb")); err != nil {
		t.Error(err)
	}
}
