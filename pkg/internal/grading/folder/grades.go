package folder

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"slices"
	"strconv"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
)

// Grades returns a plain table with a row for each student. It takes only the names from
// the roster, so that no number in the roster can appear as a grade.
func Grades(list *roster.List, exercises []*exercise.Exercise, reports []report.Report) ([]byte, error) {
	var names, out bytes.Buffer
	if list != nil {
		rows := [][]string{{"id", "name", "email"}}
		for _, s := range list.Students {
			rows = append(rows, []string{roster.Plain(s.ID), roster.Plain(s.String()), roster.Plain(s.Email)})
		}
		names.WriteString(utf8Mark)
		if err := csv.NewWriter(&names).WriteAll(rows); err != nil {
			return nil, err
		}
		plain, err := roster.ReadList(names.Bytes())
		if err != nil || len(plain.Students) != len(list.Students) {
			return nil, fmt.Errorf("the roster's names cannot be written as a table (%v): give each student an ID", err)
		}
		plain.Students = list.Students
		list = plain
	}
	err := report.WriteTable(&out, list, exercises, reports)
	if err != nil || !slices.ContainsFunc(reports, func(r report.Report) bool { return r.Excused }) {
		return out.Bytes(), err
	}
	return withMaximum(out.Bytes(), reports)
}

// withMaximum adds a column with the points that each student could have earned.
func withMaximum(grades []byte, reports []report.Report) ([]byte, error) {
	worth := map[string]int{}
	for _, r := range reports {
		worth[r.Exercise] = r.MaxScore
	}
	t, err := table.Read(grades, func(title string) bool { return worth[title] > 0 })
	if err != nil {
		return nil, err
	}
	for row := 1; row < len(t.Rows); row++ {
		most := 0
		for column, title := range t.Rows[0] {
			if t.Cell(row, column) != rules.ExcusedText {
				most += worth[title]
			}
		}
		t.Rows[row] = append(t.Rows[row], strconv.Itoa(most))
	}
	t.Rows[0] = append(t.Rows[0], "Out of")
	return t.Rewrite()
}
