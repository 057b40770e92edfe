package reader

import (
	"encoding/json"
	"fmt"
	"html/template"
	"io/fs"
	"os"
	"path"
	"path/filepath"

	"github.com/faultline-go/faultline/pkg/internal/cluster"
	"github.com/faultline-go/faultline/pkg/internal/frontend"
	"github.com/faultline-go/faultline/pkg/notebook"
)

// entry is a link in one of the root page's lists.
type entry struct{ Title, Description, Address string }

// writeRoot writes the page that says what Faultline is.
func (w *writer) writeRoot() error {
	exercises, err := w.exercises()
	if err != nil {
		return err
	}
	data, err := os.ReadFile(filepath.Join(w.Home.Root, frontend.Dir, "components/home/recording.json")) // the run that the lab's home page plays
	if err != nil {
		return err
	}
	var run cluster.Recording
	if err := json.Unmarshal(data, &run); err != nil {
		return err
	}
	recording, err := w.writePacked(pack(data))
	if err != nil {
		return err
	}
	return w.writePage("index.html", "root.html", map[string]any{
		"Description": "Faultline is a laboratory and a course on distributed systems, from lost messages to Raft, PBFT and Bitcoin.",
		"Parts":       w.parts(), "Exercises": exercises, "Start": w.address(startPath), "Quiz": w.address(quizPath),
		"Still": template.HTML(picture(run.Still())), "Recording": folder + "/" + recording,
	})
}

// exercises lists the exercises that the lab offers, except for the quiz.
func (w *writer) exercises() (entries []entry, err error) {
	paths, err := fs.Glob(w.Lab, "exercises/*.ipynb")
	if err != nil {
		return nil, err
	}
	for _, name := range paths {
		data, err := fs.ReadFile(w.Lab, name)
		if err != nil {
			return nil, err
		}
		n, err := notebook.Parse(data)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		if name != quizPath {
			entries = append(entries, entry{Title: titleOf(n, path.Base(name)), Address: labAddress(name)})
		}
	}
	return entries, nil
}
