package verdict

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// exercises are those that somebody handed in, in the course's order.
func (c Class) exercises(reports []Report) []*exercise.Exercise {
	return slices.DeleteFunc(slices.Clone(c.Exercises), func(e *exercise.Exercise) bool {
		return !slices.ContainsFunc(reports, func(r Report) bool { return r.Exercise == e.Name })
	})
}

func (r *Report) note(text string) { r.Note = strings.TrimSpace(r.Note + " " + text) }

// Best leaves one report for each student and exercise: that with most points. Its
// note names the others.
func Best(reports []Report) []Report {
	var rows []Report
	at, others := map[[2]string]int{}, map[int][]string{}
	for _, r := range reports {
		key := [2]string{r.Student, r.Exercise}
		i, twice := at[key]
		if !twice || r.Exercise == "" {
			at[key] = len(rows)
			rows = append(rows, r)
			continue
		}
		if r.beats(rows[i]) {
			rows[i], r = r, rows[i]
		}
		others[i] = append(others[i], r.Submission)
	}
	for i, paths := range others {
		rows[i].note(fmt.Sprintf("Also handed in: %s.", strings.Join(paths, ", ")))
	}
	return rows
}

// beats reports whether r is the better attempt. Points given by hand make all attempts
// equal, and then the checks decide.
func (r Report) beats(other Report) bool {
	if r.Judged() && other.Judged() {
		return cmp.Or(cmp.Compare(r.Points(), other.Points()), cmp.Compare(r.checked(), other.checked())) > 0
	}
	return r.Judged()
}

// WriteCSV writes a row for each student and exercise: the columns of nbgrader's
// export, then what it has not. What was not judged has no score. Of several
// submissions the best counts.
func WriteCSV(w io.Writer, reports []Report) error {
	out := csv.NewWriter(w)
	rows := [][]string{{"assignment", "duedate", "timestamp", "student_id", "last_name", "first_name", "email", "raw_score", "late_submission_penalty", "score", "max_score",
		"submission", "problem", "timestamp_by"}}
	for _, r := range Best(reports) {
		raw, penalty, score := "", "", ""
		if r.Judged() {
			raw, penalty, score = roster.Number(r.raw()), roster.Number(r.Penalty), roster.Number(r.Points())
		}
		who := r.From.Who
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
	if r.Submission == "" || text == "" {
		text = cmp.Or(r.Unknown, text)
	}
	return strings.TrimSpace(text + " " + r.Note)
}

func moment(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.Local().Format(time.DateTime)
}

// WriteTable writes a row for each student, with the points in all exercises: into
// the class's list if there is one, as a platform exported it and imports it again.
func (c Class) WriteTable(w io.Writer, reports []Report) error {
	reports = Best(reports)
	list := c.List
	if list == nil {
		var students []string
		for _, r := range reports {
			if !slices.Contains(students, r.Student) {
				students = append(students, r.Student)
			}
		}
		list = roster.Of(students)
	}
	entries := map[[2]string]rules.Entry{}
	for _, r := range reports {
		entries[[2]string{r.Student, r.Exercise}] = r.Entry()
	}
	var columns []roster.Column
	for _, e := range c.exercises(reports) {
		columns = append(columns, roster.Column{Exercise: e.Name, Most: e.Max()})
	}
	return list.FillGrades(w, columns, func(student, column int) rules.Entry {
		return entries[[2]string{list.Students[student].ID, columns[column].Exercise}]
	})
}

// Entry returns the report as a table shows it. It is for Faultline's own use.
func (r Report) Entry() rules.Entry {
	switch {
	case r.Unknown != "":
		return rules.Entry{State: rules.Unknown}
	case r.Excused:
		return rules.Entry{State: rules.Excused}
	case !r.Judged():
		return rules.Entry{State: rules.Pending}
	case r.Submission == "" && !r.ByHand:
		return rules.Entry{State: rules.Missing}
	}
	return rules.Entry{State: rules.Earned, Points: r.Points()}
}

// Strangers are those who handed in and are not on the class's list.
func (c Class) Strangers(reports []Report) []string {
	var names []string
	for _, r := range reports {
		if c.List != nil && r.From.Who.ID == "" && !slices.Contains(names, r.Student) {
			names = append(names, r.Student)
		}
	}
	return names
}
