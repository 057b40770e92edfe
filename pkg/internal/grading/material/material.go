// Package material adds the lessons and exercises in a class's folder to the course. [Read] finds
// them, [Material.Prepare] makes the exercises ready for grading, and [Material.Stage] lays out
// the lessons for a hand-out or a site. Faultline's sources are never changed.
package material

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/course/definition"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// These are the names in a class's folder.
const (
	Lessons     = "lessons"
	Exercises   = "exercises"
	submissions = "in"
)

// Material is what a class's folder adds. The zero value adds nothing.
type Material struct {
	// Own are the exercises, including those that have a problem.
	Own []*Own
	// Ignored has the reason for each notebook that cannot even stand for an exercise.
	Ignored []error

	dir string
}

// Own is one of an instructor's exercises.
type Own struct {
	// Exercise describes it. Its checks run only in the sandbox's judging process.
	*exercise.Exercise
	// Parts are what it carries. They are complete after [Material.Prepare].
	*added.Parts
	Path string

	definition *definition.Definition
	isGone     bool // its notebook is, which matters only if the course file lists it
}

// Read reads the exercises in a class's folder, which add to ours. It compiles nothing.
func Read(dir string, ours []*exercise.Exercise) Material {
	m := Material{dir: dir}
	entries, err := os.ReadDir(filepath.Join(dir, Exercises))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		m.Ignored = append(m.Ignored, err)
	}
	// A backup usually has the longer name, and the first notebook with a number names the exercise.
	slices.SortStableFunc(entries, func(a, b os.DirEntry) int { return len(a.Name()) - len(b.Name()) })
	misnamed := map[string]error{}
	for _, entry := range entries {
		if name := entry.Name(); filepath.Ext(name) == ".ipynb" && name[0] != '.' {
			if err := m.add(filepath.Join(dir, Exercises, name), ours); err != nil {
				misnamed[name] = err
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(misnamed)) {
		number := leadingNumber.FindStringSubmatch(strings.ToLower(name))
		if number == nil || !m.standIn(number[1]+"-misnamed", misnamed[name], ours) {
			m.Ignored = append(m.Ignored, misnamed[name])
		}
	}
	slices.SortFunc(m.Own, func(a, b *Own) int { return strings.Compare(a.Name, b.Name) })
	return m
}

var leadingNumber = regexp.MustCompile(`^(\d\d[a-z])[^a-z]`)

// Recall adds the exercises that the class has had, and whose notebooks are gone, so that their
// lines in its tables stay readable. The names may also be those of any other exercises.
func (m *Material) Recall(names []string, ours []*exercise.Exercise) {
	for _, name := range names {
		if _, err := definition.Named(name); err != nil {
			continue
		}
		problem := fmt.Errorf("%s has no notebook with the number %s: put it back, or remove %[2]s from the course file", filepath.Join(m.dir, Exercises), name[:3])
		if m.standIn(name, problem, ours) {
			m.Own[len(m.Own)-1].isGone = true
		}
	}
}

// standIn adds an exercise that has only a name and a problem, unless its number is taken.
func (m *Material) standIn(name string, problem error, ours []*exercise.Exercise) bool {
	e, err := definition.Named(name)
	if _, unknown := exercise.Find(m.With(ours), name[:3]); err != nil || unknown == nil {
		return false
	}
	m.Own = append(m.Own, newOwn(e, "", problem))
	return true
}

// newOwn returns an exercise with one made-up check, so that the course file can be read in any case.
func newOwn(e exercise.Exercise, path string, problem error) *Own {
	e.Checks = []exercise.Check{{Name: "all", Points: 100}}
	own := &Own{Exercise: &e, Parts: &added.Parts{Problem: problem}, Path: path}
	own.Exercise.Own = own.Parts
	return own
}

func (m *Material) add(path string, ours []*exercise.Exercise) error {
	e, misnamed := definition.Named(path)
	n, problem := notebook.Read(path)
	if problem == nil && isCopyOf(ours, n) {
		return nil // the folder is also the one in which its owner works through the course
	}
	if misnamed != nil {
		return misnamed
	}
	number := e.Name[:3]
	if other, err := exercise.Find(ours, number); err == nil {
		return fmt.Errorf("%s is not used, because %s has its number: choose another letter, such as x", path, other.Name)
	}
	if first := m.Find(number); first != nil {
		first.Problem = fmt.Errorf("%s and %s have the same number: move one out of that folder, or give it another letter", first.Path, path)
		return nil
	}
	own := newOwn(e, path, errors.Join(m.refuseSubmitted(path), problem))
	m.Own = append(m.Own, own)
	if own.Problem == nil {
		relink(n)
		own.definition, own.Problem = definition.Read(path, n)
	}
	if own.Problem == nil {
		own.definition.History, own.Problem = m.history(number)
	}
	if own.Problem == nil {
		own.Exercise = own.definition.Exercise
		own.Reader = own.definition
		own.Exercise.Own = own.Parts
	}
	return nil
}

// isCopyOf reports whether a notebook is one of these exercises, and defines no check of its own.
func isCopyOf(exercises []*exercise.Exercise, n *notebook.Notebook) bool {
	about, _ := n.Metadata["faultline"].(map[string]any)
	return slices.ContainsFunc(exercises, func(e *exercise.Exercise) bool { return about["exercise"] == e.Name }) &&
		!slices.ContainsFunc(n.Cells, func(c *notebook.Cell) bool { return strings.Contains(c.Source, "task.Check") })
}

// refuseSubmitted objects to a path that a link leads into the students' files, because checks run outside the sandbox.
func (m Material) refuseSubmitted(path string) error {
	inbox, err := os.Stat(filepath.Join(m.dir, submissions))
	if err != nil {
		return nil
	}
	at, _ := filepath.Abs(path)
	at, _ = filepath.EvalSymlinks(at) // reading the file reports a dead link
	for ; at != filepath.Dir(at); at = filepath.Dir(at) {
		if info, err := os.Stat(at); err == nil && os.SameFile(info, inbox) {
			return fmt.Errorf("%s is a link into %s/, where students' files are: keep your own files outside that folder", path, submissions)
		}
	}
	return nil
}

// Find returns the exercise with this name or number, or nil if it is not the class's own.
func (m Material) Find(name string) *Own {
	for _, own := range m.Own {
		if own.Package == added.Package(name) {
			return own
		}
	}
	return nil
}

// With returns a list of exercises followed by the class's own.
func (m Material) With(ours []*exercise.Exercise) []*exercise.Exercise {
	all := slices.Clone(ours)
	for _, own := range m.Own {
		all = append(all, own.Exercise)
	}
	return all
}
