package material

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/internal/course/update"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// Stage returns a folder that is laid out like the course at base, with the class's lessons and
// pictures added. It is base itself if there are none, and otherwise lies in the folder scratch.
// There is a note for each file that is left out, and for each link that leads nowhere.
func (m Material) Stage(base, scratch string) (course string, notes []string, err error) {
	if _, err := os.Stat(filepath.Join(m.dir, Lessons)); m.dir == "" || err != nil && m.Own == nil {
		return base, nil, nil
	}
	course = filepath.Join(scratch, "course")
	solutions := m.solutions()
	for _, from := range []struct{ dir, folder, to string }{
		{base, "docs/pictures", "docs/pictures"},
		{base, layout.Lessons, layout.Lessons},
		{base, Exercises, Exercises},
		{m.dir, Lessons, layout.Lessons},
		{m.dir, Exercises, Exercises},
	} {
		dir := filepath.Join(from.dir, from.folder)
		err := eachFile(dir, func(name string) error {
			if from.to == Exercises && path.Ext(name) == ".ipynb" {
				return nil // exercises are generated, and never copied
			}
			data, err := m.readForStudents(filepath.Join(dir, name), solutions)
			if err != nil {
				notes = append(notes, fmt.Sprintf("students do not get %s/%s: %v", from.folder, name, err))
				return nil
			}
			return update.Write(filepath.Join(course, from.to, name), data)
		})
		if err != nil {
			return "", nil, err
		}
	}
	more, err := m.review(base, course)
	return course, append(notes, more...), err
}

// eachFile visits the files below dir that are not hidden. The folder need not exist.
func eachFile(dir string, visit func(name string) error) error {
	return fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		if err != nil || entry.IsDir() || strings.Contains("/"+name, "/.") {
			return err
		}
		return visit(name)
	})
}

func (m Material) solutions() (all handout.Solutions) {
	for _, own := range m.Own {
		if d := own.definition; d != nil {
			solutions, public := d.Secret()
			all = append(all, handout.SolutionsOf("the solution of "+own.Name, solutions, public)...)
		}
	}
	return all
}

func (m Material) readForStudents(path string, solutions handout.Solutions) ([]byte, error) {
	if err := m.refuseSubmitted(path); err != nil {
		return nil, err
	}
	if filepath.Ext(path) != ".ipynb" {
		return os.ReadFile(path)
	}
	n, err := notebook.Read(path)
	if err != nil {
		return nil, err
	}
	if found := solutions.InNotebook(n); found != nil {
		return nil, errors.New("it " + found[0])
	}
	relink(n)
	return n.Bytes()
}

var lessonLink = regexp.MustCompile(`((?:\]\(<?|\]: *|=["'])(?:\.\./)+)` + Lessons + "/")

// relink makes links to the class's lessons lead to the folder in which students have them.
func relink(n *notebook.Notebook) {
	for _, c := range n.Cells {
		if c.Type == notebook.Markdown {
			c.Source = lessonLink.ReplaceAllString(c.Source, "${1}"+layout.Lessons+"/")
		}
	}
}

// listing adds an exercise to package course. Its file's name sorts before defaults.go, whose init sorts and completes the list.
const listing = `// Code generated from the instructor's notebook. DO NOT EDIT.

package course

import own %q

func init() { Exercises = append(Exercises, own.Exercise) }
`

// AddSources writes the packages of the class's own among these exercises into the hand-out in
// dir. For a program that is built there, they are like any other.
func AddSources(dir string, exercises []*exercise.Exercise) (err error) {
	files := map[string][]byte{}
	for _, e := range exercises {
		own, isOwn := added.Of(e)
		if !isOwn {
			continue
		}
		files["pkg/course/added_"+path.Base(e.Package)+".go"] = fmt.Appendf(nil, listing, e.Package)
		for to, from := range own.Overlay("", e.Package) {
			if files[to], err = os.ReadFile(from); err != nil {
				return err
			}
		}
	}
	return writeAll(dir, files)
}
