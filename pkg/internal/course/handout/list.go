package handout

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// List says which of a course's files students get, in a hand-out and on a site. It has no
// exercises, because those are generated from the solutions and never copied.
type List struct {
	// Lessons are in the order of their names, with the further reading last.
	Lessons []string
	// Pictures are the contents of the pictures that the notebooks show or link to, by path.
	Pictures map[string][]byte
	// Links has the path of the picture for each address as a notebook writes it.
	Links map[string]string
	// LeftOut has the reason for each file that students do not get, by path.
	LeftOut map[string]string

	files    fs.FS
	answered []string // the exercises in LeftOut of which only the answers are left out
}

// Select returns the list for the course in a folder. Root is the clone, which is the same folder
// unless the program is installed. A lesson that cannot be read is listed, so that publishing it fails.
func Select(root, course string) (*List, error) {
	l := &List{Pictures: map[string][]byte{}, Links: map[string]string{}, LeftOut: map[string]string{}, files: os.DirFS(course)}
	solutions, err := readSolutions(root)
	if err != nil {
		return nil, err
	}
	if _, err := fs.Stat(l.files, layout.Lessons); err == nil {
		if err := layout.Walk(l.files, layout.Lessons, l.leaveOut); err != nil {
			return nil, err
		}
	}
	for _, name := range layout.LessonsIn(l.files) {
		n := readNotebook(l.files, name)
		if l.LeftOut[name] = whyNoLesson(name, n, solutions); l.LeftOut[name] == "" {
			delete(l.LeftOut, name)
			l.Lessons = append(l.Lessons, name)
			l.addPictures(name, n)
		}
	}
	l.noteAnswers(root)
	return l, nil
}

// leaveOut records the reason that holds for a file unless it turns out to be a lesson or a picture of one.
func (l *List) leaveOut(name string, entry fs.DirEntry) error {
	switch {
	case strings.HasPrefix(entry.Name(), "."):
	case openingPicture.MatchString(name): // it goes wherever its exercise does
	case path.Ext(name) == ".ipynb":
		l.LeftOut[name] = "lessons lie directly in " + layout.Lessons + " or in " + layout.Further
	case pictureType(name) != "":
		l.LeftOut[name] = "no lesson that students get links to it"
	default:
		l.LeftOut[name] = "it is neither a lesson nor a picture"
	}
	return nil
}

// Notes returns a sentence for each file that is left out of a place, such as "the site".
func (l *List) Notes(place string) (notes []string) {
	for _, name := range slices.Sorted(maps.Keys(l.LeftOut)) {
		subject := name + " is"
		if slices.Contains(l.answered, name) {
			subject = "your answers in " + name + " are"
		}
		notes = append(notes, fmt.Sprintf("%s left out of %s, because %s", subject, place, l.LeftOut[name]))
	}
	return notes
}

var (
	lessonName = regexp.MustCompile(`^\d\d[ ._-].+\.ipynb$`)
	// openingPicture matches the picture of one of our exercises.
	openingPicture = regexp.MustCompile(`^notebooks/pictures/\d\d[a-z]\.svg$`)
	// copyName matches what Jupyter, the web version, browsers and file managers add to the name of a copy.
	copyName = regexp.MustCompile(`(-Copy\d+|-backup-\d{8,}| [Cc]opy( \d+)?|\((\d+|.*\bcopy\b.*)\))\.ipynb$`)
)

func whyNoLesson(name string, n *notebook.Notebook, solutions Solutions) string {
	if isExercise(n) {
		return mayBeSolved
	}
	if i := slices.IndexFunc(n.Cells, func(c *notebook.Cell) bool { return HasMarker(c.Source) }); i >= 0 {
		return fmt.Sprintf("its cell %d marks a solution, which only an exercise can hide: remove the solution, or remove its markers to publish it", i+1)
	}
	if found := solutions.InNotebook(n); found != nil {
		return "it " + found[0]
	}
	switch name = path.Base(name); {
	case copyName.MatchString(name):
		return "it is named like a copy of another notebook"
	case !lessonName.MatchString(name):
		return "it is not named like a lesson, such as " + layout.Lessons + "/21-sharding.ipynb"
	}
	return ""
}
