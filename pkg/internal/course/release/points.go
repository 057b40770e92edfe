package release

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/update"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// Points say what exercises are worth in a class, by name. One that is not named
// keeps its own points.
type Points map[string]int

// pointsFile is not ignored by git, so that it reaches graders that check a folder out.
const pointsFile = ".faultline-points.json"

// ReadPoints reads the points that were written into a folder, if any.
func ReadPoints(dir string) (p Points, err error) {
	file := filepath.Join(dir, pointsFile)
	data, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err == nil {
		err = json.Unmarshal(data, &p)
	}
	for name, n := range p {
		if err == nil && n <= 0 {
			err = fmt.Errorf("%s has %d points", name, n)
		}
	}
	if err != nil {
		return nil, fmt.Errorf("%s cannot be used (%w): restore it as it was handed out, or remove it", file, err)
	}
	return p, nil
}

// Write keeps the points in a folder.
func (p Points) Write(dir string) error {
	data, err := json.MarshalIndent(p, "", "  ")
	if err != nil {
		return err
	}
	return update.Write(filepath.Join(dir, pointsFile), append(data, '\n'))
}

// card matches the call that ends a check cell. The report is its first group if the
// cell has other points already, and else its second.
var card = regexp.MustCompile(`(?s)nb\.Card\((?:\w+\.Exercise\.OutOf\(\d+, (.*)\)|(.*))\)\s*$`)

// Apply makes the check cells of an exercise's notebook, or of its solution, count
// with the points, on their cards and for nbgrader. The notebook then needs no other
// file to know them.
func (p Points) Apply(e *exercise.Exercise, data []byte) ([]byte, error) {
	total, ok := p[e.Name]
	if !ok {
		return data, nil
	}
	n, err := notebook.Parse(data)
	if err != nil {
		return nil, err
	}
	for i, c := range n.Cells {
		if err := rescore(c, e, total); err != nil {
			return nil, fmt.Errorf("%s, cell %d: %w", e.Name, i+1, err)
		}
	}
	return n.Bytes()
}

func rescore(c *notebook.Cell, e *exercise.Exercise, total int) error {
	g, err := c.Grading()
	if err != nil || g == nil || !g.Grade || g.Solution {
		return err
	}
	points, err := pointsOf(c, e.Worth(total))
	if err != nil {
		return err
	}
	match := card.FindStringSubmatch(c.Source)
	if match == nil {
		return errors.New("this check cell cannot get other points: let it end with nb.Card(…)")
	}
	report := cmp.Or(match[1], match[2])
	if total != e.Max() {
		report = fmt.Sprintf("%s.Exercise.OutOf(%d, %s)", path.Base(e.Package), total, report)
	}
	c.Source = card.ReplaceAllLiteralString(c.Source, "nb.Card("+report+")")
	g.Points = float64(points)
	c.SetGrading(g)
	return nil
}

// Nbgrader writes the solutions of the clone at root, with the points, into the
// folder source of a course of nbgrader: one assignment for each exercise. It
// replaces no assignment that is there.
func Nbgrader(root, course string, exercises []*exercise.Exercise, p Points) error {
	source := filepath.Join(course, "source")
	for _, e := range exercises {
		if err := Vacant(root, filepath.Join(source, e.Name)); err != nil {
			return err
		}
	}
	for _, e := range exercises {
		data, err := os.ReadFile(filepath.Join(root, Solutions, e.Name+NotebookFile))
		if err == nil {
			data, err = p.Apply(e, data)
		}
		if err == nil {
			err = update.Write(filepath.Join(source, e.Name, e.Name+NotebookFile), data)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
