package report

import (
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// Extend returns a table of marks with an empty line for each report that has none. The file's
// own text stays as it is. An empty file becomes a new table.
func (c Class) Extend(file []byte) ([]byte, error) {
	if len(file) == 0 {
		file = []byte("\ufeffstudent,name,exercise,points,bonus,comment\n")
	}
	t, err := readMarkTable(file)
	if err != nil {
		return nil, err
	}
	marks := c.Marks.index()
	var rows [][]string
	for _, r := range verdict.Best(c.Reports) {
		if r.Exercise == "" || len(marks.lines(r)) > 0 {
			continue
		}
		cells := map[string]string{"student": table.ProtectID(r.Student), "name": r.From.Who.String(), "exercise": r.Exercise}
		if !t.has("student") { // a name may fit several students
			cells["name"] = r.Student
		}
		row := make([]string, len(t.Rows[t.Header]))
		for column, text := range cells {
			if t.has(column) {
				row[t.columns[column]] = roster.Plain(text)
			}
		}
		rows = append(rows, row)
	}
	if rows == nil {
		return file, nil
	}
	return t.Append(rows)
}
