package roster

import (
	"io"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// Upload is [List.FillGrades] for a file that a platform imports. It writes only the columns that
// identify students and those of the exercises, and choose returns the text of each grade's cell.
//
// It is internal to Faultline, and is exported only for Faultline's other packages.
func (l *List) Upload(w io.Writer, columns []Column, grades func(student, column int) rules.Entry, choose func(rules.Cell) string) (rules.Notices, error) {
	f := l.filling(columns, grades)
	f.choose = choose
	if err := f.fill(); err != nil {
		return nil, err
	}
	var kept []int
	for at, title := range f.out[f.table.Header] {
		if f.filled[at] != nil || f.isRequired(title) {
			kept = append(kept, at)
		}
	}
	f.out = f.out[f.table.Header:]
	for i, row := range f.out {
		f.out[i] = make([]string, len(kept))
		for j, at := range kept {
			if at < len(row) {
				f.out[i][j] = row[at]
			}
		}
	}
	return f.notices, f.write(w)
}

// isRequired reports whether a platform needs a column to import a table. Moodle uses the time of
// each grade to skip those that have changed since the download.
func (f *filling) isRequired(title string) bool {
	switch headers[fold(title)] {
	case id, name, first, last, email:
		return true
	case grade, gradedAt:
		return f.moodle
	}
	isParticipant := f.moodle && strings.HasPrefix(fold(title), "identifi") // also in French and Spanish
	return isParticipant || f.canvas && slices.Contains([]string{"section", "integrationid", "rootaccount"}, fold(title))
}
