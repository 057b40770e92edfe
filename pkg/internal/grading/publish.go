package grading

import (
	"bytes"
	"cmp"
	"context"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// These are the names of the output in the folder Out.
const (
	classQuizzes = "quizzes"
	classUploads = "upload"
	classDetails = "details.csv"
)

// Summary is what the class page begins with.
type Summary struct {
	report.Run
	// Judged and Reused count the notebooks that needed the sandbox, and those that had a stored verdict.
	Judged, Reused int
}

// Publish applies the points by hand, writes the quizzes, tables and pages, and removes those
// that are outdated. Root is the folder of Faultline's sources.
func (c *Class) Publish(ctx context.Context, root string) (Summary, error) {
	if err := c.applyTable(); err != nil {
		return Summary{}, err
	}
	if c.writeQuizzes(ctx); ctx.Err() != nil {
		return Summary{}, ctx.Err()
	}
	c.collectWrittenAnswers()
	if err := cmp.Or(c.writeTables(), c.writeMoodleArchives(), ctx.Err()); err != nil {
		return Summary{}, err
	}
	s := c.summary()
	if err := cmp.Or(c.writePages(s.Run, root), ctx.Err()); err != nil {
		return s, err
	}
	return s, c.dir.Publish(c.files, c.Reports, c.earnings, c.lost)
}

// summary gathers all notices. Those about the class's own material come first, then refused
// files, and then unknown grades.
func (c *Class) summary() Summary {
	s := Summary{Judged: c.judged, Reused: c.reused}
	s.Title, s.Extended = "The class in "+filepath.Base(folder.Absolute(c.dir.Path())), c.extended
	s.Totals = c.totals()
	s.Folders = c.folders(s.Totals)
	last, left := c.dir.LastRun().Follow(c.present)
	if left != nil {
		s.Changes = []string{"no longer in the class: " + strings.Join(left, ", ")}
	}
	s.Changes = append(s.Changes, last.Changes(c.Reports)...)
	var notices rules.Notices
	if len(left) > 1 && 4*len(left) > len(c.Book.Enrolled.Students) {
		notices.Decide("%d students have left the class list: if they are another section, save a list of the whole class as the roster", len(left))
	}
	notices.Add(c.MaterialNotices...)
	notices.Add(c.Material.Regraded(c.Reports)...)
	for _, r := range c.inventory.Refusals {
		notices.Decide("%s is refused, and nothing is uploaded until that is settled: %s", r.Path, r.Advice)
	}
	for _, unsettled := range folder.Unsettled(c.Reports, c.now) {
		notices.Decide("%s", unsettled)
	}
	if strangers := c.strangers(); strangers != nil {
		c.Notices.Decide("these are not on the class list: %s; add them to it, or rename or remove their files; for somebody who has left, add the line \"removed,FULL NAME\" to %s", strings.Join(strangers, ", "), folder.PeopleFile)
	}
	for _, e := range c.plan.Exercises {
		if rules.DaysLate(e.Closes, c.now) > 0 && e.Collected.IsZero() {
			c.Notices.Note("%s has closed, but has no line \"collected\" yet, so its grades may lack work that came after your last download", folder.Number(e.Name))
		}
	}
	tables := append([]collect.Table{{Path: c.plan.Roster.Text, List: c.Book.Roster}}, c.Book.Exports...)
	for _, a := range c.Book.Assignments {
		tables = append(tables, a.Worksheets...)
	}
	for _, notice := range slices.Concat(notices, c.Notices, c.Book.Notices, listNotices(tables...)) {
		if notice.Decision {
			s.Decisions = append(s.Decisions, c.dir.Short(notice.Text))
		} else {
			s.Notes = append(s.Notes, c.dir.Short(notice.Text))
		}
	}
	return s
}

// strangers returns those who have handed in work, and are not on the class list.
func (c *Class) strangers() (names []string) {
	for _, r := range c.Reports {
		if c.Book.Roster != nil && r.Who.ID == "" && !slices.Contains(names, r.Student) {
			names = append(names, r.Student)
		}
	}
	return names
}

// writeQuizzes adds the missing quizzes. A problem with them does not hold up the grades.
func (c *Class) writeQuizzes(ctx context.Context) {
	plan := c.plan
	switch {
	case !slices.Contains(plan.Names(), quiz.Graded.Name):
		return
	case plan.Secret == "" || c.Book.Roster == nil:
		c.Notices.Decide("the quizzes of 00b were not written: they need a secret in the course file, and the class list")
		return
	}
	// The quizzes may lie in the clone, since git ignores the class's folder there.
	quizzes := Quizzes{Dir: c.dir.Path(folder.Out, classQuizzes), Secret: plan.Secret, Outside: folder.Absolute(c.dir.Path(folder.In))}
	written, err := quizzes.Write(ctx, c.Book)
	if err != nil {
		c.Notices.Decide("the quizzes are not up to date: %v", err)
	}
	c.Notices.Add(written.Notices...)
}

func (c *Class) writeTables() (err error) {
	if len(c.Reports) == 0 {
		return nil
	}
	if c.files[folder.GradesFile], err = folder.Grades(c.Book.Enrolled, c.Book.Exercises, c.Reports); err != nil {
		return err
	}
	var details bytes.Buffer
	if err := report.WriteCSV(&details, c.Reports); err != nil {
		return err
	}
	c.files[classDetails] = details.Bytes()
	return c.writeUploads()
}

// present returns the ID that a student of an earlier run has now, or "" if the student has left.
func (c *Class) present(id string) string {
	if s, ok := c.Book.Roster.Named(id); ok {
		id = s.ID
	}
	if c.Book.HasLeft(id) {
		return ""
	}
	return id
}
