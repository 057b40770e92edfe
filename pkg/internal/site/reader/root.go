package reader

import (
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"html/template"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/frontend"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// exerciseLink is an exercise on the root page.
type exerciseLink struct {
	Title, Address string
	path           string // of its notebook
	lesson         string // as in Site.LessonOf
}

// preview is the picture for link previews. TestPictures draws it.
//
//go:embed preview.png
var preview []byte

// rootScene is the ID of the tour's cell that the root page opens with.
const rootScene = "double-spend"

// writeRoot writes the page that says what Faultline is.
func (w *writer) writeRoot() error {
	exercises, err := w.exercises()
	if err != nil {
		return err
	}
	data := map[string]any{
		"Description": "Faultline is a laboratory and a course on distributed systems, from lost messages to Raft, PBFT and Bitcoin.",
		"Parts":       w.parts(exercises), "Exercises": exercises, "Start": w.address(startPath), "Quiz": w.address(quizPath),
	}
	data["Paths"], data["Listing"] = w.paths, w.listing(exercises)
	data["TourLesson"] = w.lesson(tourPath)
	if w.Public {
		data["Syllabus"], data["Commands"] = w.address("docs/learn/course.md"), w.address("docs/reference/commands.md")
		data["Testing"], data["Install"] = w.address("docs/library/testing.md"), w.address("docs/learn/install.md")
	}
	if !w.addScene(data) {
		if err := w.addRecording(data); err != nil {
			return err
		}
	}
	return errors.Join(w.writePage("index.html", "root.html", data), w.write(folder+"/preview.png", preview))
}

// addScene gives the root page a scene of the tour, and reports whether the site has it.
func (w *writer) addScene(data map[string]any) bool {
	tour := w.lesson(tourPath)
	if tour == nil || tour.programs == nil {
		return false
	}
	i := slices.IndexFunc(tour.notebook.Cells, func(c *notebook.Cell) bool { return c.ID == rootScene && isScene(c) })
	if i < 0 {
		return false
	}
	programs := tour.programAddresses()
	for k := range programs {
		programs[k] = folder + "/" + programs[k]
	}
	data["Scene"], data["Programs"] = template.HTML(tour.outputs(i)), programs
	return true
}

// addRecording gives the root page the run that the lab's home page plays, which needs no program.
func (w *writer) addRecording(data map[string]any) error {
	recording, err := os.ReadFile(filepath.Join(w.Home.Root, frontend.Dir, "components/home/recording.json"))
	if err != nil {
		return err
	}
	var run cluster.Recording
	if err := json.Unmarshal(recording, &run); err != nil {
		return err
	}
	address, err := w.writePacked(pack(recording))
	data["Still"], data["Recording"] = template.HTML(picture(run.Still())), folder+"/"+address
	return err
}

// exercises lists the exercises that the lab offers, except for the quiz.
func (w *writer) exercises() (links []exerciseLink, err error) {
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
			links = append(links, exerciseLink{titleOf(n, path.Base(name)), labAddress(name), name, w.LessonOf[pageName(path.Base(name))]})
		}
	}
	return links, nil
}
