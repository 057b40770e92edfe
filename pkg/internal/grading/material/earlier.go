package material

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// earlier returns the blank notebook of an exercise in the hand-out at dir, and its name there.
// The notebook is nil if the hand-out has none.
func (o *Own) earlier(dir string) (name string, n *notebook.Notebook) {
	blanks := filepath.Join(dir, layout.BlankIn(dir))
	entries, _ := os.ReadDir(blanks) // there need not be a hand-out
	for _, entry := range entries {
		if strings.HasPrefix(entry.Name(), o.Name[:4]) {
			n, _ = notebook.Read(filepath.Join(blanks, entry.Name()))
			return strings.TrimSuffix(entry.Name(), ".ipynb"), n
		}
	}
	return "", nil
}

// Earlier returns an exercise as the hand-out at dir has it, with that hand-out's points, or
// nil if it has none. It takes the place of an exercise with a problem in the next hand-out.
func (o *Own) Earlier(dir string) *exercise.Exercise {
	name, n := o.earlier(dir)
	if n == nil {
		return nil
	}
	blank, err := n.Bytes()
	if err != nil {
		return nil
	}
	e := &exercise.Exercise{Name: name, Package: o.Package}
	for _, c := range n.Cells {
		if g, _ := c.Grading(); g != nil && g.Grade {
			e.Checks = append(e.Checks, exercise.Check{Points: int(g.Points)})
		}
	}
	parts := &added.Parts{Blank: blank, Dir: filepath.Join(dir, "pkg", "exercise", path.Base(o.Package))}
	e.Own = parts
	return e
}

// Outdated returns a sentence about each exercise whose notebook in the hand-out at dir does not
// work with today's checks as it is.
func (m Material) Outdated(dir string) (notes []string) {
	for _, own := range m.Own {
		_, n := own.earlier(dir)
		if n == nil || own.Problem != nil {
			continue
		}
		const copying = "students who have begun the exercise must copy the given code from the new notebook when they update their folder"
		switch fit := own.definition.Since(n); {
		case fit.Unfit != nil:
			notes = append(notes, fmt.Sprintf("%s has changed in %s since the last hand-out. If students have that hand-out, work that depends on the old code gets no grade unless it passes all checks. Unless you undo the change, %s",
				own.Name[:3], strings.Join(fit.Unfit, ", "), copying))
		case fit.Versions != nil:
			notes = append(notes, fmt.Sprintf("the given code of %s has changed since the last hand-out. Grading adapts the earlier notebooks, but %s", own.Name[:3], copying))
		}
	}
	return notes
}
