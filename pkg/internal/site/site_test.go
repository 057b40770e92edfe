package site

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/lamportclock"
	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/testkit/committed"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

func ourList(t *testing.T) *handout.List {
	t.Helper()
	list, err := handout.Select("../../..", committed.Course())
	if err != nil {
		t.Fatal(err)
	}
	return list
}

func TestAClassGetsItsExercisesUnsolved(t *testing.T) {
	dir, e := t.TempDir(), lamportclock.Exercise
	listed, err := writeCourse(setup.Home{Root: "../../..", Folder: committed.Course()}, dir, Class{Exercises: []*exercise.Exercise{e}, Points: release.Points{e.Name: 20}}, ourList(t), io.Discard)
	if err != nil || len(listed) != 1 {
		t.Fatal(listed, err)
	}
	if l := listed[0]; l.Points != 20 || !strings.Contains(l.Verdict, "OutOf(20, ") || strings.Count(l.Verdict, "nb.Card(") != 1 {
		t.Errorf("%d points, by\n%s", l.Points, l.Verdict)
	}
	text, err := os.ReadFile(filepath.Join(dir, listed[0].Path))
	if err != nil || strings.Contains(string(text), "SOLUTION") || !strings.Contains(string(text), "not implemented") {
		t.Errorf("the exercise is not as it is handed out (%v)", err)
	}
}

func TestAFolderInUseIsLeftAlone(t *testing.T) {
	mine := filepath.Join(t.TempDir(), "index.html")
	if err := write(mine, []byte("mine")); err != nil {
		t.Fatal(err)
	}
	_, err := Build(t.Context(), setup.Home{Root: t.TempDir()}, filepath.Dir(mine), Class{}, io.Discard)
	if text, _ := os.ReadFile(mine); err == nil || !strings.Contains(err.Error(), "is not empty") || string(text) != "mine" {
		t.Errorf("%v, and the file holds %q", err, text)
	}
}

func TestACorrectionIsANewEdition(t *testing.T) {
	edition := func(source string, count int) any {
		path := filepath.Join(t.TempDir(), "a.ipynb")
		const form = `{"nbformat": 4, "nbformat_minor": 5, "metadata": {}, "cells": [
			{"cell_type": "code", "id": "a", "metadata": {}, "source": %q, "outputs": [], "execution_count": %d}]}`
		if err := writeNotebook(path, fmt.Appendf(nil, form, source, count)); err != nil {
			t.Fatal(err)
		}
		n, err := notebook.Read(path)
		if err != nil {
			t.Fatal(err)
		}
		return n.Metadata["faultline_edition"]
	}
	if first := edition("x := 1", 1); first != edition("x := 1", 2) || first == edition("x := 2", 1) {
		t.Errorf("the edition %v does not follow the cells' sources", first)
	}
}
