package folder

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/grade"
	"github.com/faultline-go/faultline/pkg/grade/class"
)

// Upload fills a platform's table with the class's grades. It only looks the students up, so
// the table cannot disagree with the class page. It also returns the names of the students
// whose work the table has no row for.
func Upload(c grade.Class, list *class.List, reports []grade.Report) (data []byte, absent []string, err error) {
	var rows []grade.Report
	for _, r := range grade.Best(reports) {
		s, ok := rowOf(r, c.List, list)
		if ok {
			r.Student = s.ID
			rows = append(rows, r)
		} else if r.Submission != "" && !slices.Contains(absent, nameOf(r)) {
			absent = append(absent, nameOf(r))
		}
	}
	var out bytes.Buffer
	c.List = list
	err = c.WriteTable(&out, rows)
	return out.Bytes(), absent, err
}

func rowOf(r grade.Report, roster, list *class.List) (class.Student, bool) {
	if roster != nil && r.From.Who.ID != "" {
		return list.Same(r.From.Who, roster)
	}
	if entries := list.Submitters(r.From.Origin.Student); len(entries) == 1 && roster != nil {
		return entries[0].Student, true
	}
	return list.Named(r.Student)
}

// Grades returns a plain table with a row for each student. It takes only the names from
// the roster, so that no number in the roster can appear as a grade.
func Grades(c grade.Class, reports []grade.Report) ([]byte, error) {
	var names, out bytes.Buffer
	if c.List != nil {
		rows := [][]string{{"id", "name", "email"}}
		for _, s := range c.List.Students {
			rows = append(rows, []string{class.Plain(s.ID), class.Plain(s.String()), class.Plain(s.Email)})
		}
		names.WriteString("\ufeff") // a spreadsheet recognises UTF-8 by this mark
		if err := csv.NewWriter(&names).WriteAll(rows); err != nil {
			return nil, err
		}
		list, err := class.ReadList(names.Bytes())
		if err != nil || len(list.Students) != len(c.List.Students) {
			return nil, fmt.Errorf("the roster's names cannot be written as a table (%v): give each student an ID", err)
		}
		list.Students = c.List.Students
		c.List = list
	}
	err := c.WriteTable(&out, reports)
	return out.Bytes(), err
}
