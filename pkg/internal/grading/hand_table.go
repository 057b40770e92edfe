package grading

import (
	"errors"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
)

// applyTable applies the table of points by hand, and adds the lines that it lacks.
func (c *Class) applyTable() error {
	path := c.plan.ByHand.Text
	old, marks, err := c.readTable(path)
	if errors.Is(err, fs.ErrNotExist) {
		c.lost = c.dir.LastRun().ByHand()
	} else if err != nil {
		return err
	}
	if c.lost != nil { // a new table would hide the loss from the next run
		c.earnings = c.dir.LastRun().Earnings
		c.Notices.Decide("%s is missing, so these grades by hand no longer count: %s. There is no upload until you put it back, or create an empty file of that name to start again", path, strings.Join(c.lost, "; "))
		return c.giveByHand(handFile{Path: path})
	}
	file := handFile{Path: path, Marks: marks}
	stripped := c.removeStripped(file)
	if err := c.giveByHand(file); err != nil {
		return err
	}
	c.questionOvertakenLines()
	c.questionStripped(path, stripped)
	c.questionUnusualGrades()
	listed := slices.DeleteFunc(slices.Clone(c.Reports), func(r report.Report) bool { return c.Book.Roster != nil && r.Who.ID == "" })
	data, err := gradebook.Extend(old, report.Class{Reports: append(listed, c.linesForMarks()...), Marks: slices.Concat(c.marks, file.Marks)}.Blanks())
	if err == nil && strings.HasSuffix(path, ".xlsx") && len(old) == 0 {
		err = errors.New("there is no such workbook")
	}
	if err == nil {
		err = folder.Replace(path, old, data)
	}
	if c.extended = err == nil; err != nil {
		c.Notices.Note("%s gains no lines (%v); the end of the class page has them, for you to copy", path, err)
	}
	return nil
}

// readTable returns the table's content and lines, after removing the spare ones if it can.
func (c *Class) readTable(path string) ([]byte, gradebook.Marks, error) {
	data, err := os.ReadFile(path)
	if err != nil || len(data) == 0 {
		return nil, nil, err
	}
	marks, err := gradebook.ReadMarks(path, c.exercises)
	spare := c.spareLines(marks)
	if len(spare) == 0 || strings.HasSuffix(path, ".xlsx") {
		return data, marks, err
	}
	shorter := table.DeleteLines(data, func(number int, line string) bool {
		m, isSpare := spare[number]
		return isSpare && isAsGenerated(line, m)
	})
	if folder.Replace(path, data, shorter) != nil {
		return data, marks, nil // empty lines change no grade
	}
	marks, err = gradebook.ReadMarks(path, c.exercises)
	return shorter, marks, err
}

// spareLines returns, by number, the empty lines of renamed students who have a later or a filled
// line for the same exercise. They arise while the new name is taken for a new student.
func (c *Class) spareLines(marks gradebook.Marks) map[int]gradebook.Mark {
	spare, kept := map[int]gradebook.Mark{}, map[[2]string]gradebook.Mark{}
	for _, m := range marks {
		id, _ := studentOf(m, c.Book) // giveByHand reports the error
		key := [2]string{id, m.Exercise}
		switch earlier, twice := kept[key]; {
		case !c.Book.IsRenamed(id):
		case !twice:
			kept[key] = m
		case earlier.IsEmpty():
			spare[earlier.Line], kept[key] = earlier, m
		case m.IsEmpty():
			spare[m.Line] = m
		}
	}
	return spare
}

// isAsGenerated reports whether a line has only a mark's student, name and exercise, and thus
// nothing in the instructor's own columns.
func isAsGenerated(line string, m gradebook.Mark) bool {
	for _, cell := range []string{m.Exercise, m.Name, m.Student} {
		before, after, found := strings.Cut(line, cell)
		if !found {
			return false
		}
		line = before + after
	}
	return strings.Trim(line, ",;\t\"# \r\n") == ""
}
