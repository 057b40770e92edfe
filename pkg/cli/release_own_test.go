//go:build !windows

package cli

import (
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

func TestReleaseKeepsAnswers(t *testing.T) {
	sample.Slow(t)
	o := office{t, changedClone(t, "")}
	t.Chdir(o.dir)
	said(t, 0, "release")
	name := filepath.Base(firstExercise)
	blank, solved := o.read(o.path(firstExercise)), o.read(o.path("solutions/"+name))
	expect := func(want, problem string, command ...string) {
		t.Helper()
		if output := said(t, 0, command...); o.read(o.path(firstExercise)) != want {
			t.Errorf("%s: %s", problem, output)
		}
	}
	o.write(firstExercise, solved)
	expect(solved, "the answers are gone", "release")
	o.has(said(t, 1, "release", "--check"), "reset "+firstExercise)
	expect(blank, "the advice does not work", "reset", firstExercise)

	o.write(firstExercise, solved)
	o.write(layout.Blank+"/"+name, solved)
	expect(blank, "what the last release wrote is taken for answers", "release")
}

func TestAnInstalledProgramHasOwnLessonsAndPictures(t *testing.T) {
	sample.Slow(t)
	const lesson = `{"nbformat": 4, "nbformat_minor": 5, "metadata": {},
		"cells": [{"id": "a", "cell_type": "markdown", "metadata": {}, "source": "![](../figures/bob's.png)"}]}`
	o := office{t, changedClone(t, "")}
	t.Chdir(o.dir)
	for _, name := range []string{"main.go", "go.sum", "LICENSE", "README.md", "requirements.txt", "docs/README.md", "docs/reference/commands.md"} {
		o.write(name, o.read(filepath.Join(clone, name)))
	}
	isHandedOut := map[string]bool{
		"notebooks/22-week-3.ipynb": true, "notebooks/further/23_CAP.ipynb": true, "figures/bob's.png": true,
		"notebooks/22-week-3-Copy1.ipynb": false, "notebooks/private.png": false,
	}
	for name := range isHandedOut {
		o.write(name, lesson)
	}
	said(t, 0, "release")
	bundle.Sources = embeddedIn(t, o.dir)
	defer func() { bundle.Sources = nil }()
	installed, class := filepath.Join(t.TempDir(), "installed"), t.TempDir()
	if err := install(t.Context(), installed, io.Discard); err != nil {
		t.Fatal(err)
	}
	if err := release.Students(t.Context(), installed, class, nil); err != nil {
		t.Fatal(err)
	}
	own, err := startingFiles(installed, "")
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range isHandedOut {
		if _, err := os.Stat(filepath.Join(class, name)); (err == nil) != want || (own[name] != nil) != want {
			t.Errorf("%s is in the hand-out: %v; in a reader's folder: %v; want %v", name, err == nil, own[name] != nil, want)
		}
	}
}
