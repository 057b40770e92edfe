package notebooktest

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/notebook"
)

var (
	curious         = regexp.MustCompile(`(?m)^#+ .*For the curious`)
	terminalCommand = regexp.MustCompile(`faultline (run|zoo|papers|play|trace|replay)\b|go run \.|go doc `)
)

// Each lesson has a bet and something to try on its main line, and the web version has no terminal.
func TestLessonsAreLive(t *testing.T) {
	for _, path := range paths(t) {
		n, err := notebook.Read(path)
		if err != nil {
			t.Fatal(err)
		}
		name := filepath.Base(path)
		mainLine, bet, goal := true, false, false
		for i, cell := range n.Cells {
			if command := terminalCommand.FindString(cell.Source); command != "" {
				t.Errorf("%s, cell %d needs a terminal for %q", name, i, command)
			}
			if mainLine = mainLine && !curious.MatchString(cell.Source); !mainLine {
				continue
			}
			bet, goal = bet || sceneOf(cell) != "", goal || strings.Contains(sceneOf(cell), `"goals":`)
		}
		if name < "19" && name != "00-start-here.ipynb" && !(bet && goal) {
			t.Errorf("the main line of %s needs a scene or a guess, with a goal", name)
		}
	}
}
