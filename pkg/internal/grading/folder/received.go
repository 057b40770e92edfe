package folder

import (
	"fmt"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
)

var receivedColumns = []string{"student", "exercise", "content", "checks", "file"}

// Received is the table of the files that runs have seen.
type Received struct {
	List []gradebook.Receipt

	file *record
	rows []int // the row of each element of List
}

// Received reads the table. It skips the lines of exercises that no longer exist.
func (f Folder) Received(exercises []*exercise.Exercise) (r Received, err error) {
	if r.file, err = readRecord(f.Path(ReceivedFile), receivedColumns, len(receivedColumns)); err != nil {
		return r, err
	}
	err = r.file.each(func(row int, cell func(string) string) error {
		e, err := exercise.Find(exercises, Number(strings.ToLower(cell("exercise"))))
		if err != nil {
			return nil
		}
		points, isNumber := table.Number(cell("checks"))
		if !isNumber {
			return fmt.Errorf("the points of the checks are %q: undo the change, or remove the line", cell("checks"))
		}
		one := gradebook.Receipt{Student: table.ID(cell("student")), Exercise: e.Name, Content: cell("content"), Points: points, File: cell("file")}
		r.List, r.rows = append(r.List, one), append(r.rows, row)
		return nil
	})
	return r, err
}

// Save writes lines that begin with those of List, as [gradebook.Book.Receipts] returns them.
func (r Received) Save(lines []gradebook.Receipt) error {
	var added [][]string
	for i, one := range lines {
		if i < len(r.List) {
			r.file.set(r.rows[i], "checks", rules.Number(one.Points))
		} else {
			added = append(added, []string{table.ProtectID(one.Student), one.Exercise, one.Content, rules.Number(one.Points), one.File})
		}
	}
	return r.file.save(added)
}
