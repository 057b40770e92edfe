package folder

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
)

// record is a table that runs extend, and that the instructor may edit with a spreadsheet.
type record struct {
	path    string
	file    []byte // nil if there is none
	table   table.Table
	names   []string       // of the columns
	columns map[string]int // their indexes, or -1
	edited  bool
}

// readRecord reads a table that must have the first few of the named columns.
func readRecord(path string, names []string, required int) (r *record, err error) {
	r = &record{path: path, names: names, columns: map[string]int{}}
	if r.file, err = os.ReadFile(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	if r.table, err = table.Read(r.content(), func(name string) bool { return slices.Contains(names, table.Fold(name)) }); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	for i, name := range names {
		r.columns[name] = -1
		if r.table.Header >= 0 {
			r.columns[name] = slices.IndexFunc(r.table.Rows[r.table.Header], func(title string) bool { return table.Fold(title) == name })
		}
		if i < required && r.columns[name] < 0 {
			return nil, fmt.Errorf("%s: no column is called %s: its first line must be %s", path, name, strings.Join(names, ","))
		}
	}
	return r, nil
}

// GradedExercises returns the names in the column exercise of the tables that runs have extended.
// Whoever needs a table reports it if it cannot be read.
func (f Folder) GradedExercises() (names []string) {
	for _, file := range []string{TimesFile, report.MarksFile} {
		r, err := readRecord(f.Path(file), []string{"exercise"}, 1)
		if err != nil {
			continue
		}
		for row := r.table.Header + 1; row < len(r.table.Rows); row++ {
			names = append(names, r.table.Cell(row, r.columns["exercise"]))
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// utf8Mark lets a spreadsheet recognise the encoding.
const utf8Mark = "\ufeff"

func (r *record) content() []byte {
	if len(r.file) == 0 {
		return []byte(utf8Mark + strings.Join(r.names, ",") + "\n")
	}
	return r.file
}

// each calls read for each row below the header. The error names the line.
func (r *record) each(read func(row int, cell func(column string) string) error) error {
	for row := r.table.Header + 1; row < len(r.table.Rows); row++ {
		if err := read(row, func(column string) string { return r.table.Cell(row, r.columns[column]) }); err != nil {
			return fmt.Errorf("%s, line %d: %w", r.path, r.table.Lines[row], err)
		}
	}
	return nil
}

// set changes a cell in a required column.
func (r *record) set(row int, column, text string) {
	if cells, at := r.table.Rows[row], r.columns[column]; r.table.Cell(row, at) != text {
		cells = append(cells, make([]string, max(0, at+1-len(cells)))...)
		cells[at], r.table.Rows[row], r.edited = text, cells, true
	}
}

// addMissingColumns appends the optional columns that the table lacks. That alone does not make
// save write the file.
func (r *record) addMissingColumns() {
	for _, name := range r.names {
		if r.columns[name] >= 0 {
			continue
		}
		at := r.table.Width()
		for row := r.table.Header; row < len(r.table.Rows); row++ {
			cells := r.table.Rows[row]
			r.table.Rows[row] = append(cells, make([]string, at+1-len(cells))...)
		}
		r.table.Rows[r.table.Header][at] = name
		r.columns[name] = at
	}
}

// save writes the changed cells, and adds lines whose cells are in the order of the names.
func (r *record) save(lines [][]string) error {
	if lines == nil && !r.edited {
		return nil
	}
	for _, line := range lines {
		row := make([]string, len(r.table.Rows[r.table.Header]))
		for i, text := range line {
			if at := r.columns[r.names[i]]; at >= 0 {
				row[at] = roster.Plain(text)
			}
		}
		r.table.Rows = append(r.table.Rows, row)
	}
	data, err := r.table.Rewrite()
	if err == nil {
		err = Replace(r.path, r.file, data)
	}
	if err != nil {
		return fmt.Errorf("%s cannot be brought up to date: %w", r.path, err)
	}
	return nil
}
