package release

import (
	"encoding/json"
	"os"
	"slices"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/committed"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func TestBetsAreThoseOfTheMainText(t *testing.T) {
	text := func(id, source string) string {
		return `{"cell_type": "markdown", "id": "` + id + `", "metadata": {}, "source": "` + source + `"},`
	}
	scene := func(id, fields string) string {
		return `{"cell_type": "code", "id": "` + id + `", "metadata": {}, "source": "", "outputs": [{"output_type": "display_data",
			"metadata": {}, "data": {"` + live.SceneMIME + `": {"question": "` + id + `"` + fields + `}}}]},`
	}
	cells := text("title", "# Title") + scene("opening", "") + scene("choice", `, "answers": ["Yes"]`) +
		text("after", "Why?") + text("later", "Next.") + scene("chart", `, "chart": {}`) + scene("design", `, "scorecard": {}`) +
		text("end", `Done.\n\n## Three takeaways`) + scene("extra", `, "answers": ["Yes"]`)
	n, err := notebook.Parse([]byte(`{"nbformat": 4, "nbformat_minor": 5, "metadata": {}, "cells": [` + cells[:len(cells)-1] + `]}`))
	if err != nil {
		t.Fatal(err)
	}
	if got, want := Bets(n), []Bet{{"choice", "", ""}, {"chart", "after", ""}, {"design", "after", ""}}; !slices.Equal(got, want) {
		t.Errorf("the bets are %v, want %v", got, want)
	}
}

// The file has the questions in the main text of each lesson of b5dc9634.
func TestAFinishedLessonStaysFinished(t *testing.T) {
	data, err := os.ReadFile("testdata/released-bets.json")
	if err != nil {
		t.Fatal(err)
	}
	var released map[string][]string
	if err := json.Unmarshal(data, &released); err != nil {
		t.Fatal(err)
	}
	for name, placed := range released {
		lesson, err := notebook.Read(committed.Lesson(name))
		if err != nil {
			t.Fatal(err)
		}
		bets := Bets(lesson)
		if len(bets) == 0 {
			t.Errorf("%s has no bet left, and can get no tick", name)
		}
		for _, bet := range bets {
			if !slices.Contains(placed, bet.Question) && !slices.Contains(placed, bet.Former) {
				t.Errorf("%s: nobody has placed the bet %q; name the one that it replaces in former.go", name, bet.Question)
			}
		}
	}
}
