package site

import (
	"cmp"
	_ "embed"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/library/steps"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

//go:embed about.md
var about []byte

// Class says which exercises a site has beside all notebooks, and what they are worth.
type Class struct {
	Exercises []*exercise.Exercise
	Points    release.Points
	// NoPages leaves out the lessons' pages and the slides, which show the answers to predictions.
	NoPages bool
	// Address, if not empty, is where the site will be served. Link previews need it to find their picture.
	Address string
	// Public says that the site is for everybody, so that its front page also addresses instructors and Go programmers.
	Public bool
}

// listedExercise is what the buttons of the page know of an exercise.
type listedExercise struct {
	Name    string   `json:"name"`
	Title   string   `json:"title"`
	Path    string   `json:"path"`
	Lesson  string   `json:"lesson"`
	Points  int      `json:"points"`
	Hints   []string `json:"hints"`
	Verdict string   `json:"verdict"` // a cell that makes all checks; empty for the quiz

	CheckHints map[string]string   `json:"checkHints,omitempty"`
	LaterHints map[string][]string `json:"laterHints,omitzero"`
	Checks     []string            `json:"checks"` // in the order of the steps
}

// listedNotebook is what the home page knows of a lesson.
type listedNotebook struct {
	Path  string        `json:"path"`
	Title string        `json:"title"`
	Bets  []release.Bet `json:"bets"`
}

// listNotebooks returns the lessons that writeCourse has written into dir, in the order of their names.
func listNotebooks(dir string) ([]listedNotebook, error) {
	listed := []listedNotebook{}
	for _, path := range layout.LessonsIn(os.DirFS(dir)) {
		n, err := notebook.Read(filepath.Join(dir, path))
		if err != nil {
			return nil, err
		}
		listed = append(listed, listedNotebook{path, n.Title(), release.Bets(n)})
	}
	return listed, nil
}

// writeLessons writes the lessons of a list without the answers to their predictions, and its pictures.
func writeLessons(h setup.Home, dir string, list *handout.List) error {
	for _, path := range list.Lessons {
		data, err := os.ReadFile(filepath.Join(h.Course(), path))
		if err == nil {
			data, err = release.Unanswered(data)
		}
		if err == nil {
			err = writeNotebook(filepath.Join(dir, path), data)
		}
		if err != nil {
			return fmt.Errorf("%s cannot be handed out: %w", filepath.Join(h.Course(), path), err)
		}
	}
	for path, data := range list.Pictures {
		if err := write(filepath.Join(dir, path), forLite(path, data)); err != nil {
			return err
		}
	}
	return nil
}

// writeCourse writes what students find in the page, as a class is given it. It tells out what it leaves out.
func writeCourse(h setup.Home, dir string, class Class, list *handout.List, out io.Writer) ([]listedExercise, error) {
	listed := []listedExercise{}
	for _, e := range class.Exercises {
		data, err := release.Original(h.Root, e)
		if err == nil {
			data, err = class.Points.Apply(e, data)
		}
		if err != nil {
			return nil, err
		}
		path := release.ExerciseDir + "/" + e.Name + release.NotebookFile
		list.AddExercise(path, data)
		points := cmp.Or(class.Points[e.Name], e.Max())
		listed = append(listed, listedExercise{
			Name: e.Name, Title: e.Title, Path: path, Lesson: e.Lesson, Points: points, Verdict: verdictCell(e, points),
			Checks: steps.Of(e.Name).Sorted(e.Names()), Hints: append([]string{}, e.Hints...), CheckHints: e.CheckHints, LaterHints: e.LaterHints,
		})
		if err := writeNotebook(filepath.Join(dir, path), data); err != nil {
			return nil, err
		}
	}
	for _, note := range list.Notes("the site") {
		fmt.Fprintln(out, note)
	}
	if err := writeLessons(h, dir, list); err != nil {
		return nil, err
	}
	return listed, write(filepath.Join(dir, "about-this-page.md"), about)
}
