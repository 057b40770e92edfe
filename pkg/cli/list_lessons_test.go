//go:build !windows

package cli

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/course/update"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

const bettingLesson = `{"nbformat": 4, "nbformat_minor": 5, "metadata": {}, "cells": [
	{"cell_type": "markdown", "id": "title", "metadata": {}, "source": "# CAP"},
	{"cell_type": "code", "id": "bet", "metadata": %s, "source": "", "outputs": [%s]}]}`

const betOutput = `{"output_type": "display_data", "metadata": {},
	"data": {"application/vnd.faultline.scene+json": "{\"question\": \"Who?\", \"answers\": [\"Bob\"]}"}}`

func TestListTakesBetsFromThePublishedLessonAndKnowsCopies(t *testing.T) {
	for _, isClone := range []bool{true, false} {
		t.Chdir(t.TempDir())
		putFile(t, "go.mod", "module "+setup.Module+"\n")
		published := fmt.Sprintf(bettingLesson, "{}", betOutput)
		putFile(t, "notebooks/06-cap.ipynb", published)
		want := []string{"06-cap-Copy1 own true of notebooks/06-cap.ipynb, 0 bets, 0 stored", "06-cap own false of , 1 bets, 0 stored"}
		if isClone {
			gitHere(t, "init", "-q")
			gitHere(t, "add", ".")
			gitHere(t, "commit", "-qm", "course")
			putFile(t, "notebooks/06-cap.ipynb", fmt.Sprintf(bettingLesson, `{"faultline_scenes": {"Who?": {}}}`, ""))
			putFile(t, "notebooks/mine.ipynb", published)
			want[1] = "06-cap own false of , 1 bets, 1 stored"
			want = append(want, "mine own true of notebooks/06-cap.ipynb, 0 bets, 0 stored")
		}
		putFile(t, "notebooks/06-cap-Copy1.ipynb", strings.Replace(published, "# CAP", "# My report", 1))
		h, err := setup.FindHere()
		if err != nil {
			t.Fatal(err)
		}
		var found inventory
		found.listLessons(h)
		var got []string
		for _, n := range found.Notebooks {
			got = append(got, fmt.Sprintf("%s own %v of %s, %d bets, %d stored", shortLessonName(n.Path), n.IsOwn, n.CopyOf, len(n.Bets), len(n.Record)))
		}
		if !slices.Equal(got, want) {
			t.Errorf("in a clone: %v; the list has %q, want %q", isClone, got, want)
		}
		if s := said(t, 2, "reset", "notebooks/06-cap-Copy1.ipynb"); !strings.Contains(s, "your own copy of notebooks/06-cap.ipynb") {
			t.Errorf("starting the copy over: %s", s)
		}
		if isClone {
			said(t, 0, "reset", "06-cap")
			if lesson := readText(t, "notebooks/06-cap.ipynb"); !strings.Contains(lesson, update.BetsKey) || !strings.Contains(lesson, "Bob") {
				t.Errorf("starting the lesson over must keep its bet, and restore its outputs: %s", lesson)
			}
		}
	}
}

func TestTheRecordHasTheBetsThatAnUpdateHasMovedToAText(t *testing.T) {
	lesson := fmt.Sprintf(bettingLesson, `{"faultline_scenes": {"Who?": "current"}}`, betOutput)
	lesson = strings.Replace(lesson, `"title", "metadata": {}`, `"title", "metadata": {"faultline_scenes": {"Who?": "old", "Whom?": "old"}}`, 1)
	n, err := notebook.Parse([]byte(lesson))
	if err != nil {
		t.Fatal(err)
	}
	if got := betsIn(n); got["Who?"] != "current" || got["Whom?"] != "old" {
		t.Errorf("the record is %v", got)
	}
}

func TestListedPointsBelongToThePresentText(t *testing.T) {
	t.Chdir(changedClone(t, ""))
	h, err := setup.FindHere()
	if err != nil {
		t.Fatal(err)
	}
	const name = "03a-exactly-once"
	path := notebookOf(h, name)
	blank := readText(t, path)
	addCell := func(source string) {
		n, err := notebook.Read(path)
		if err == nil {
			n.Cells = append(n.Cells, &notebook.Cell{Type: notebook.Code, ID: fmt.Sprint("added-", len(n.Cells)), Source: source})
			err = n.Write(path)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	grade := func(score int) {
		if err := keepScores(h, []verdict.Verdict{{Submission: path, Exercise: name, Score: score, MaxScore: 100}}); err != nil {
			t.Fatal(err)
		}
	}
	expect := func(when string, want int) {
		t.Helper()
		found, err := takeInventory(h)
		if err != nil {
			t.Fatal(err)
		}
		e := found.Exercises[slices.IndexFunc(found.Exercises, func(e listedExercise) bool { return e.Name == name })]
		got := -1
		if e.Present != nil {
			got = *e.Present
		}
		if got != want || e.Best != 100 {
			t.Errorf("%s, the notebook has %d points and the best are %d, want %d and 100", when, got, e.Best, want)
		}
	}
	grade(0)
	addCell("// an answer")
	grade(100)
	addCell("")
	expect("with an empty cell at the end", 100)
	addCell("// a mistake")
	expect("after an edit", -1)
	grade(29)
	expect("after its verdict", 29)
	putFile(t, path, blank)
	expect("after starting over", 0)
}
