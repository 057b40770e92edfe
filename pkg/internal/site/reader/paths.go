package reader

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/viewer/frontend"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
)

// coursePath is a path through the course.
type coursePath struct {
	Title, Time, Text string
	Steps             []string // the notebooks, in order
}

// readPaths reads the paths that the lab's home page also offers.
func (w *writer) readPaths() error {
	data, err := os.ReadFile(filepath.Join(w.Home.Root, frontend.Dir, "components/home/paths.json"))
	if err != nil {
		return err
	}
	return json.Unmarshal(data, &w.paths)
}

// step is a lesson or an exercise of the short path.
type step struct {
	Path    string `json:"path"`
	Title   string `json:"title"`
	Address string `json:"address"`
	Bet     string `json:"bet"` // the question that finishes a lesson
}

// shortPath returns the steps of the short path that this site has.
func (w *writer) shortPath(exercises []exerciseLink) []step {
	steps := []step{}
	for _, path := range w.paths.Short.Steps {
		if l := w.lesson(path); l != nil {
			steps = append(steps, step{path, l.Title, w.address(path), l.lastBet()})
		} else if i := slices.IndexFunc(exercises, func(e exerciseLink) bool { return e.Address == labAddress(path) }); i >= 0 {
			steps = append(steps, step{path, "Exercise " + exercises[i].Title, exercises[i].Address, ""})
		}
	}
	return steps
}

// lastBet returns the question of the last multiple-choice bet, or "", as in components/home/lessons.js.
func (l *lesson) lastBet() (question string) {
	for _, cell := range l.notebook.Cells {
		for _, output := range cell.Outputs {
			var bet struct {
				Question string
				Answers  []string
			}
			if json.Unmarshal([]byte(output.String(live.SceneMIME)), &bet) == nil && len(bet.Answers) > 0 {
				question = bet.Question
			}
		}
	}
	return question
}
