package notebooktest

import (
	"regexp"
	"slices"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

var terminalCommand = regexp.MustCompile(`faultline (run|zoo|papers|play|trace|replay)\b|go run \.|go doc `)

// The web version has no terminal.
func TestNoNotebookNeedsATerminal(t *testing.T) {
	for _, path := range paths(t) {
		for i, cell := range read(t, path).Cells {
			if command := terminalCommand.FindString(cell.Source); command != "" {
				t.Errorf("%s, cell %d needs a terminal for %q", nameOf(path), i, command)
			}
		}
	}
}

// Each lesson has a bet and something to try.
func TestLessonsAreLive(t *testing.T) {
	for _, path := range lessons(t) {
		hasBet, isLive := false, false
		for _, cell := range read(t, path).CodeCells() {
			hasBet = hasBet || sceneOf(cell) != ""
			isLive = isLive || slices.ContainsFunc(cell.Outputs, func(o *notebook.Output) bool {
				return o.Data[live.ControlMIME] != nil || o.Data[live.ClusterMIME] != nil
			})
		}
		if !hasBet || !isLive {
			t.Errorf("%s needs a bet, and a control or a cluster", nameOf(path))
		}
	}
}

// A bet hides only the outputs that follow it.
func TestNoResultStandsAboveItsBet(t *testing.T) {
	for _, path := range paths(t) {
		for _, cell := range read(t, path).CodeCells() {
			results := slices.DeleteFunc(cell.Outputs, func(o *notebook.Output) bool { return o.Data[live.ControlMIME] != nil })
			for i, o := range results {
				if i > 0 && live.IsBet(o.String(live.SceneMIME)) {
					t.Errorf("%s, cell %s shows something before its bet", nameOf(path), cell.ID)
				}
			}
		}
	}
}

func read(t *testing.T, path string) *notebook.Notebook {
	t.Helper()
	n, err := notebook.Read(path)
	if err != nil {
		t.Fatal(err)
	}
	return n
}
