package gradebook

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
)

// columnNames lists the folded names of each column of the table, the preferred ones first.
var columnNames = map[string][]string{
	"student":  strings.Fields("student studentid id identifier login username email emailaddress emailadresse matrikelnummer team"),
	"name":     strings.Fields("name fullname studentname vollstandigername"),
	"exercise": strings.Fields("exercise assignment task aufgabe ubung"),
	"points":   strings.Fields("points score grade mark marks punkte"),
	"bonus":    strings.Fields("bonus adjustment"),
	"comment":  strings.Fields("comment comments feedback kommentar"),
}

func isColumn(title string) bool {
	for _, names := range columnNames {
		if slices.Contains(names, table.Fold(title)) {
			return true
		}
	}
	return false
}

// ReadMarks reads the table at a path, in any form in which a class list can be read.
// If there is no such file, nothing was given yet.
func ReadMarks(path string, exercises []*exercise.Exercise) (Marks, error) {
	data, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	marks, err := parseMarks(string(data), exercises)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return marks, nil
}

// markTable is a table of marks, with the index of each column that it has.
type markTable struct {
	table.Table
	columns map[string]int
}

func parseMarks(content string, exercises []*exercise.Exercise) (marks Marks, err error) {
	t, err := readMarkTable([]byte(content))
	if err != nil {
		return nil, err
	}
	at := map[[2]string]int{}
	for row := t.Header + 1; row < len(t.Rows); row++ {
		m, err := t.mark(row, exercises)
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", t.Lines[row], err)
		}
		key := [2]string{m.Student, m.Exercise}
		switch i, twice := at[key]; {
		case m.Exercise == "":
		case !twice:
			at[key], marks = len(marks), append(marks, m)
		case marks[i].IsEmpty():
			marks[i] = m
		case !m.IsEmpty():
			return nil, fmt.Errorf("lines %d and %d are both for %s in %s: leave one", marks[i].Line, m.Line, m.Student, m.Exercise)
		}
	}
	return marks, nil
}

func readMarkTable(data []byte) (markTable, error) {
	read, err := table.Read(data, isColumn)
	t := markTable{read, map[string]int{}}
	switch {
	case err != nil:
		return t, err
	case t.Warning != "":
		return t, fmt.Errorf("%s: keep the points by hand on one sheet", t.Warning)
	case t.Header < 0:
		return t, fmt.Errorf("line 1 must be the names of the columns, such as %s", "student,exercise,points,comment")
	}
	var titles []string
	for _, title := range t.Rows[t.Header] {
		titles = append(titles, table.Fold(title))
	}
	for column, names := range columnNames {
		for _, name := range names {
			if i := slices.Index(titles, name); i >= 0 {
				if slices.Contains(titles[i+1:], name) {
					return t, fmt.Errorf("line %d: two columns are called %s: rename one", t.Lines[t.Header], name)
				}
				t.columns[column] = i
				break
			}
		}
	}
	for _, either := range [][]string{{"student", "name"}, {"exercise"}, {"points", "bonus"}} {
		if !slices.ContainsFunc(either, t.has) {
			return t, fmt.Errorf("line %d: no column is called %s", t.Lines[t.Header], either[0])
		}
	}
	for _, column := range []string{"points", "bonus"} {
		if t.has(column) {
			t.UseNumbers(t.columns[column])
		}
	}
	return t, nil
}

func (t markTable) has(column string) bool {
	_, ok := t.columns[column]
	return ok
}

func (t markTable) cell(row int, column string) string {
	if i, ok := t.columns[column]; ok && t.Cell(row, i) != "-" {
		return t.Cell(row, i)
	}
	return ""
}

var decimals = regexp.MustCompile(`^\d\d?$`)

// repair rejoins a comment that has commas and was typed without quotation marks. It
// refuses a row in which a decimal comma may have split the points.
func (t markTable) repair(row int) error {
	cells, width := t.Rows[row], len(t.Rows[t.Header])
	at, hasComment := t.columns["comment"]
	for _, column := range []string{"points", "bonus"} {
		i, ok := t.columns[column]
		if split := len(cells) > width || hasComment && at == i+1; ok && split && t.Separator == ',' && t.Cell(row, i) != "" && decimals.MatchString(t.Cell(row, i+1)) {
			return fmt.Errorf("%[1]s,%[2]s may be one number or two fields: write %[1]s.%[2]s, or start the next field with a word", t.Cell(row, i), t.Cell(row, i+1))
		}
	}
	for len(cells) > width && strings.TrimSpace(cells[len(cells)-1]) == "" {
		cells = cells[:len(cells)-1]
	}
	if !hasComment || at >= len(cells) {
		return nil
	}
	end := at + 1 + max(0, len(cells)-width)
	if end < len(cells) && t.Cell(row, at) != "" && strings.HasPrefix(cells[end], " ") && !strings.HasPrefix(t.Rows[t.Header][width-1], " ") && !strings.HasPrefix(cells[at], " ") {
		end++ // the row ends with the comment, and leaves out the column after it
	}
	t.Rows[row] = slices.Concat(cells[:at], []string{strings.Join(cells[at:end], string(t.Separator))}, cells[end:])
	return nil
}

// mark reads a row. Its Exercise is empty if the row is blank or is a total.
func (t markTable) mark(row int, exercises []*exercise.Exercise) (Mark, error) {
	if err := t.repair(row); err != nil {
		return Mark{}, err
	}
	m := Mark{Student: t.cell(row, "student"), Name: t.cell(row, "name"), Comment: t.cell(row, "comment"), Line: t.Lines[row]}
	if m.Student = table.ID(m.Student); m.Student == "" || table.IsRounded(m.Student) && m.Name != "" {
		m.Student = m.Name
	}
	name, points, bonus := t.cell(row, "exercise"), t.cell(row, "points"), t.cell(row, "bonus")
	switch blank := points+bonus+m.Comment == ""; {
	case blank && (name == "" || m.Student == ""), name == "" && slices.Contains([]string{"total", "sum", "summe", "average"}, table.Fold(m.Student)):
		return Mark{}, nil
	case m.Student == "":
		return m, errors.New("the student is missing")
	case name == "":
		return m, errors.New("the exercise is missing")
	}
	column, err := columnNamed(strings.ToLower(name), exercises)
	if m.Exercise = column; err != nil || points+bonus == "" {
		return m, err
	}
	if m.Excused = strings.EqualFold(points, rules.ExcusedText) || strings.EqualFold(points, "excused"); m.Excused {
		m.Points = new(int)
		return m, nil
	}
	m.HasUnit = unit.MatchString(points)
	base, signed, err := parsePoints(unit.ReplaceAllString(points, "$1"))
	if _, isWritten := rules.WrittenFor(m.Exercise); isWritten && err != nil {
		return m, fmt.Errorf("points are %q: write only the number of points that this written answer earns", points)
	}
	if err != nil {
		return m, err
	}
	extra, _, err := parsePoints(bonus)
	if m.Relative = signed || points == ""; !m.Relative {
		extra = max(extra, -base)
	}
	m.Points, m.Bonus = new(int), extra
	*m.Points, m.Fraction = split(base + extra)
	return m, err
}

var unit = regexp.MustCompile(`(?i)(\d)\s*points?$`)

// columnNamed returns the full name of an exercise, or the name for the questions on its code or for its written answer.
func columnNamed(name string, exercises []*exercise.Exercise) (string, error) {
	number, isOwnCode := rules.OwnCodeFor(name)
	answered, isWritten := rules.WrittenFor(name)
	e, err := exercise.Find(exercises, cmp.Or(number, answered.Number, name))
	switch {
	case err != nil:
		return "", err
	case isOwnCode, isWritten:
		return name, nil
	}
	return e.Name, nil
}

// parsePoints parses a number, and reports whether it has a sign. An empty text is 0.
func parsePoints(text string) (points float64, signed bool, err error) {
	if text == "" {
		return 0, false, nil
	}
	digits := strings.NewReplacer("−", "-", "–", "-").Replace(text) // typographic minus signs
	sign := 1.0
	if signed = digits[0] == '+' || digits[0] == '-'; signed {
		if digits[0] == '-' {
			sign = -1
		}
		digits = strings.TrimSpace(digits[1:])
	}
	points, ok := table.Number(digits)
	if !ok {
		return 0, false, fmt.Errorf("points are %q: write a number such as 87.5 to replace the checks' points, EX to excuse the student, or nothing to keep them; a number in a column called bonus adjusts them", text)
	}
	return sign * points, signed, nil
}

// split rounds points to hundredths, and returns their floor and the rest.
func split(points float64) (whole int, fraction float64) {
	hundredths := math.Round(points * 100)
	floor := math.Floor(hundredths / 100)
	return int(floor), (hundredths - 100*floor) / 100
}
