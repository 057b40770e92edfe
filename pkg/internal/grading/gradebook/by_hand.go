package gradebook

import (
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
)

// Marks are what an instructor gives by hand, in a table.
type Marks []Mark

// Mark is a line of it, for what a student or a team did in an exercise.
type Mark struct {
	Student, Exercise string
	Points            *int // in place of those of the checks; nil: theirs count
	Comment           string
	Line              int
	// Fraction is added to Points. It is at least 0 and less than 1.
	Fraction float64
	// Relative reports that the points, which may be negative, are added to those that
	// would count otherwise.
	Relative bool
	// Excused reports that the line has EX for its points, which are then 0.
	Excused bool
	// HasUnit reports that the points are written as in "5 points", so that no spreadsheet can
	// have dropped a sign.
	HasUnit bool
	// Name is the student's name, if the table has a column for it.
	Name string

	// Bonus is the part of the points that stands in the column bonus.
	Bonus float64
}

// IsEmpty reports whether the line has neither points nor a comment.
func (m Mark) IsEmpty() bool { return m.Points == nil && m.Comment == "" }

// Rules returns the lines that give points.
func (marks Marks) Rules() (given []rules.Mark) {
	for _, m := range marks {
		if m.Points != nil {
			given = append(given, rules.Mark{Name: m.Student, Exercise: m.Exercise, Points: float64(*m.Points) + m.Fraction, Relative: m.Relative, Excused: m.Excused})
		}
	}
	return given
}

// Blank is a line without points.
type Blank struct{ Student, Name, Exercise string }

// Extend returns a table of points by hand with more lines. The file's own text stays as it is.
// An empty file becomes a new table.
func Extend(file []byte, lines []Blank) ([]byte, error) {
	if len(file) == 0 {
		file = []byte("\ufeffstudent,name,exercise,points,bonus,comment\n")
	}
	t, err := readMarkTable(file)
	if err != nil || lines == nil {
		return file, err
	}
	var rows [][]string
	for _, line := range lines {
		cells := map[string]string{"student": table.ProtectID(line.Student), "name": line.Name, "exercise": line.Exercise}
		if !t.has("student") { // a name may fit several students
			cells["name"] = line.Student
		}
		row := make([]string, len(t.Rows[t.Header]))
		for column, text := range cells {
			if t.has(column) {
				row[t.columns[column]] = roster.Plain(text)
			}
		}
		rows = append(rows, row)
	}
	return t.Append(rows)
}
