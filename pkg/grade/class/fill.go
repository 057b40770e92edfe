package class

import (
	"encoding/csv"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Column is an exercise in a table with a row for each student.
type Column struct {
	Exercise string
	Most     int // the points that one can have
}

// total is a column that Canvas, when it imports the table, knows as no assignment.
const total = "Final Points"

// Of is a list of the students with these names, in that order.
func Of(students []string) *List {
	l := &List{known: map[string]int{}, table: table{separator: ',', rows: [][]string{{"student_id"}}, columns: map[kind][]int{id: {0}}}}
	for i, student := range students {
		l.table.rows = append(l.table.rows, []string{Plain(student)})
		l.Students, l.rows = append(l.Students, Student{ID: student}), append(l.rows, i+1)
	}
	return l
}

// Fill writes the table that the list was read from, with the points of each
// student, by its index, in a column for each exercise. That is the column whose
// name has the number of this exercise in it and of no other, for a single exercise also the
// one of Moodle's grading worksheet, or else a new one. Points are scaled to the most
// that the table says one can have. Where there are none, a cell stays as it was.
func (l *List) Fill(w io.Writer, columns []Column, points func(student, column int) (float64, bool)) error {
	rows := make([][]string, len(l.table.rows))
	width := 0
	for i, row := range l.table.rows {
		rows[i] = slices.Clone(row)
		width = max(width, len(row))
	}
	set := func(row, column int, text string) {
		// Canvas takes a table for another one if its lines are not equally long.
		for i := l.table.header; i < len(rows); i++ {
			for len(rows[i]) <= column {
				rows[i] = append(rows[i], "")
			}
		}
		rows[row][column] = text
	}
	sums := map[int]float64{}
	possible := l.table.pointsPossible()
	for c, column := range columns {
		at, isNew := l.columnOf(column, len(columns)), false
		if at < 0 {
			at, isNew = width, true
			width++
			set(l.table.header, at, column.Exercise)
			if possible >= 0 {
				set(possible, at, strconv.Itoa(column.Most))
			}
		}
		for i := range l.Students {
			got, ok := points(i, c)
			if !ok {
				continue
			}
			sums[i] += got
			if !isNew {
				got *= l.scale(l.rows[i], possible, at, column)
			}
			set(l.rows[i], at, Number(got))
		}
	}
	if len(columns) > 1 && !slices.Contains(rows[l.table.header], total) {
		set(l.table.header, width, total)
		for i, sum := range sums {
			set(l.rows[i], width, Number(sum))
		}
	}
	if l.table.marked {
		if _, err := io.WriteString(w, "\ufeff"); err != nil {
			return err
		}
	}
	out := csv.NewWriter(w)
	out.Comma = l.table.separator
	return out.WriteAll(rows)
}

var exerciseNumber = regexp.MustCompile(`^\d\d[a-z]$`)

// columnOf is where the table has that exercise; -1: nowhere.
func (l *List) columnOf(c Column, of int) int {
	number, _, _ := strings.Cut(c.Exercise, "-")
	for i, title := range l.table.rows[l.table.header] {
		words := strings.FieldsFunc(strings.ToLower(title), func(r rune) bool { return !strings.ContainsRune("0123456789abcdefghijklmnopqrstuvwxyz", r) })
		another := func(word string) bool { return word != number && exerciseNumber.MatchString(word) }
		if slices.Contains(words, number) && !slices.ContainsFunc(words, another) {
			return i
		}
	}
	if at := l.table.columns[grade]; of == 1 && at != nil && l.table.columns[most] != nil {
		return at[0]
	}
	return -1
}

// scale is what a point of ours is worth in a column that was there before.
func (l *List) scale(row, possible, at int, c Column) float64 {
	text := l.table.cell(row, most)
	if possible >= 0 && at < len(l.table.rows[possible]) {
		text = l.table.rows[possible][at]
	}
	if most, err := strconv.ParseFloat(strings.Replace(strings.TrimSpace(text), ",", ".", 1), 64); err == nil && most > 0 && c.Most > 0 {
		return most / float64(c.Most)
	}
	return 1
}

// Number writes points, with two decimals where they are needed.
func Number(points float64) string {
	return strings.TrimRight(strings.TrimRight(strconv.FormatFloat(points, 'f', 2, 64), "0"), ".")
}

// Plain keeps a spreadsheet from taking a text for a formula.
func Plain(s string) string {
	if s != "" && strings.ContainsRune("=+-@\t\r", rune(s[0])) {
		return "'" + s
	}
	return s
}
