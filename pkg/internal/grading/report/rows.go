package report

import (
	"cmp"
	"encoding/csv"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// WriteCSV writes a row for each report: the columns of nbgrader's
// export, then what it has not. What was not judged has no score.
func WriteCSV(w io.Writer, reports []Report) error {
	out := csv.NewWriter(w)
	rows := [][]string{{"assignment", "duedate", "timestamp", "student_id", "last_name", "first_name", "email", "raw_score", "late_submission_penalty", "score", "max_score",
		"submission", "problem", "timestamp_by"}}
	for _, r := range reports {
		raw, penalty, score := "", "", ""
		if r.Judged() {
			raw, penalty, score = roster.Number(r.raw()), roster.Number(r.Penalty), roster.Number(r.Points())
		}
		who := r.Who
		rows = append(rows, []string{r.Exercise, moment(r.Due), moment(r.HandedIn), roster.Plain(r.Student), roster.Plain(who.Last), roster.Plain(who.First), roster.Plain(who.Email),
			raw, penalty, score, roster.Number(float64(r.MaxScore)), roster.Plain(r.Submission), roster.Plain(r.problem()), r.Clock})
	}
	return out.WriteAll(rows)
}

// problem is why there are no points, or what to know of them.
func (r Report) problem() string {
	text := r.Error
	if r.Submission != "" {
		text = strings.TrimLeft(strings.TrimPrefix(text, r.Submission), ": ")
	}
	text = cmp.Or(r.Unknown, text)
	return strings.TrimSpace(text + " " + r.Note)
}

func moment(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.Local().Format(time.DateTime)
}

// WriteTable writes a row for each student of a list, with the points in each exercise that has
// reports. Without a list, the rows are those of the reports' students.
func WriteTable(w io.Writer, list *roster.List, exercises []*exercise.Exercise, reports []Report) error {
	var students []string
	entries, seen := map[[2]string]rules.Entry{}, map[string]bool{}
	for _, r := range reports {
		if !seen[r.Student] {
			seen[r.Student], students = true, append(students, r.Student)
		}
		entries[[2]string{r.Student, r.Exercise}] = r.Entry()
	}
	if list == nil {
		list = roster.Of(students)
	}
	var columns []roster.Column
	for _, e := range exercises {
		if slices.ContainsFunc(reports, func(r Report) bool { return r.Exercise == e.Name }) {
			columns = append(columns, roster.Column{Exercise: e.Name, Most: e.Max()})
		}
	}
	return list.FillGrades(w, columns, func(student, column int) rules.Entry {
		return entries[[2]string{list.Students[student].ID, columns[column].Exercise}]
	})
}
