package release

import (
	"slices"
	"testing"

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
	if got, want := Bets(n), []Bet{{"choice", ""}, {"chart", "after"}, {"design", "after"}}; !slices.Equal(got, want) {
		t.Errorf("the bets are %v, want %v", got, want)
	}
}
