//go:build !windows

package cli

import (
	"archive/zip"
	"bytes"
	"cmp"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/course/version"
	"github.com/faultline-go/faultline/pkg/internal/grading"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func TestPointsByHandSurviveAForgottenFlag(t *testing.T) {
	o := office{t, t.TempDir()}
	for _, student := range []string{"a", "b"} {
		o.write("in/"+student+"/04b.ipynb", `{"nbformat": 4, "nbformat_minor": 4, "metadata": {}, "cells": []}`)
	}
	o.write("pages/by-hand.csv", "student,exercise,points,comment\nb,04b,95,appeal\n")
	o.run(1, "grade @/in --feedback @/pages")
	table, said := o.run(1, "grade @/in --table")
	o.has(table+said, "a,0\nb,95\n", "as an earlier run on these submissions did")
	if err := os.Rename(o.path("pages/by-hand.csv"), o.path("pages/unused.csv")); err != nil {
		t.Fatal(err)
	}
	table, _ = o.run(1, "grade @/in --table")
	o.has(table, "b,0\n")

	o.write("class.csv", "id,name\na,Ann Ax\nb,Ben Bo\n")
	o.write("named.csv", "name,exercise,points\nBen Bo,04b,70\n")
	o.write("course.yaml", "roster: class.csv\nby_hand: named.csv\n")
	table, _ = o.run(1, "grade @/in --table --course @/course.yaml")
	o.has(table, "b,Ben Bo,70\n")
	o.write("named.csv", "student,name,exercise,points\na,Ben Bo,04b,70\n")
	_, said = o.run(2, "grade @/in --table --course @/course.yaml")
	o.has(said, `line 2: "a" and "Ben Bo" are different students`)
}

func TestCourseFileInTheClone(t *testing.T) {
	o := office{t, changedClone(t, "")}
	t.Chdir(o.dir)
	o.write("course.yaml", "secret: "+termSecret+"\nexercises:\n  03a: {points: 20}\n")
	listed, _ := o.run(0, "list")
	o.has(listed, " 0 of 20 points")
	out := t.TempDir()
	o.run(0, "release --gradescope "+out+"/03a.zip")
	archive, err := zip.OpenReader(out + "/03a.zip")
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()
	script, _ := fs.ReadFile(archive, "run_autograder")
	points, _ := fs.ReadFile(archive, "faultline/.faultline-points.json")
	o.has(string(script)+string(points), termSecret, `"03a-exactly-once": 20`)
	o.run(0, "release --nbgrader "+out)
	o.has(o.read(out+"/source/03a-exactly-once/03a-exactly-once.ipynb"), "OutOf(20, ")

	o.write("course.yaml", "\nversion: v0.0.1\n")
	for _, command := range []string{"grade 03a", "release --students " + out + "/students", "site " + out + "/site"} {
		_, said := o.run(2, command)
		o.has(said, "course.yaml, line 2: the course uses Faultline v0.0.1, but this is ")
	}
	o.run(0, "release --check") // it gives nothing to a class, so the version does not matter
	o.run(0, "release --course none")
	o.has(o.read(filepath.Join(clone, ".gitignore")), coursefile.Names...)
}

func TestCommandsThatNeedAClone(t *testing.T) {
	o := office{t, changedClone(t, "")}
	if err := os.Rename(o.path("solutions"), o.path("elsewhere")); err != nil {
		t.Fatal(err)
	}
	t.Chdir(o.dir)
	for _, command := range []string{"release --students @/../class", "new-exercise 04d-skew", "validate 04b"} {
		_, said := o.run(2, command)
		o.has(said, "needs a clone", "git clone https://")
	}
	o.write("exercises/.original/04b-lamport-clock.ipynb", o.read(o.path("exercises/04b-lamport-clock.ipynb")))
	run, err := grading.Open(grading.Request{Exercises: gradable})
	if err != nil {
		t.Fatal(err)
	}
	run.Reports = []verdict.Report{{Student: "a", Exercise: "04b-lamport-clock"}}
	var said bytes.Buffer
	if err := cmp.Or(openPages("pages"), writePages(t.Context(), &said, "pages", "by-hand.csv", run)); err != nil {
		t.Fatal(err)
	}
	o.has(said.String(), "could not be compared with Faultline's public solutions", "git clone https://")
	o.has(o.read("pages/class.html"), "could not be compared with Faultline's solutions")
	t.Chdir(t.TempDir())
	_, message := o.run(2, "release")
	o.has(message, "git clone https://")
}

// TestRightVersionsAreCompared hands in a published version that differs from the solution.
func TestRightVersionsAreCompared(t *testing.T) {
	o := office{t, t.TempDir()}
	versions, err := version.Read(filepath.Join(clone, "pkg/exercise/lamportclock/_versions"))
	i := slices.IndexFunc(versions, func(v version.Version) bool { return v.Name == "right-from-the-text" })
	if i < 0 {
		t.Fatalf("the version is missing (%v)", err)
	}
	program := versions[i].Program
	n := &notebook.Notebook{FormatMinor: 4, Metadata: map[string]any{}, Cells: []*notebook.Cell{{Type: notebook.Code, Source: strings.ReplaceAll(program, "tick", "step")}}}
	if err := n.Write(o.path("04b.ipynb")); err != nil {
		t.Fatal(err)
	}
	reports := []verdict.Report{{Student: "a", Exercise: "04b-lamport-clock", From: verdict.Submission{Student: "a", Path: o.path("04b.ipynb")}}}
	run, err := grading.Open(grading.Request{Exercises: gradable})
	if err == nil {
		err = cmp.Or(run.Read(reports), run.GiveByHand(nil))
	}
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(openPages(o.dir), writePages(t.Context(), io.Discard, o.dir, o.path("by-hand.csv"), run)); err != nil {
		t.Fatal(err)
	}
	o.has(o.read(o.path("class.html")), "100 %: a and the published version right-from-the-text")
}

// TestGradingLibrariesStayOutOfCells allows them only in packages for grading a class.
func TestGradingLibrariesStayOutOfCells(t *testing.T) {
	allowed := []string{"pkg/internal/grading/table", "pkg/internal/grading/coursefile", "pkg/internal/grading/gradebook",
		"pkg/internal/grading/folder", "pkg/internal/grading",
		"pkg/internal/grading/roster", "pkg/internal/grading/report", "pkg/cli"}
	for importer, imports := range importsOf(t) {
		for _, path := range imports {
			restricted := strings.Contains(path, "yaml") || strings.Contains(path, "excelize") || slices.Contains(allowed[:4], within(path))
			if restricted && !slices.Contains(allowed, importer) {
				t.Errorf("%q imports %s", importer, path)
			}
		}
	}
}
