package grading

import (
	"bytes"
	"context"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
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
	Totals []Total
}

// Total describes the grades in one exercise.
type Total struct {
	Exercise         string
	Graded, Students int
	Average          float64
	Most             int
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
	if err := c.writeTables(); err != nil {
		return Summary{}, err
	}
	c.collectWrittenAnswers()
	forMoodle := c.Book.AddFolders(c.Book.ForFolders(asRules(c.marks)), c.hasComment)
	s := c.summary()
	content := report.Class{Exercises: c.Book.Class.Exercises, Reports: c.Reports, Marks: c.marks, MarksPath: c.dir.Short(c.request.Course.ByHand.Text), Run: &s.Run}
	pages, err := c.render(content, root, forMoodle)
	if err != nil {
		return s, err
	}
	for _, f := range pages.Files {
		c.files[f.Path] = f.Data
	}
	for _, f := range pages.Archives {
		if !c.holdsUploads() {
			c.files[classUploads+"/"+f.Path] = f.Data
		}
	}
	return s, c.dir.Publish(c.files, c.Reports, c.earnings, c.lost)
}

func (c *Class) hasComment(r verdict.Report) bool {
	return slices.ContainsFunc(c.marks, func(m report.Mark) bool {
		return m.Comment != "" && m.Exercise == r.Exercise && (m.Student == r.Student || m.Student == r.Team)
	})
}

// summary gathers all notices. Those about the class's own material come first, and then unknown grades.
func (c *Class) summary() Summary {
	s := Summary{Totals: c.totals()}
	s.Title, s.Extended = "The class in "+filepath.Base(folder.Absolute(c.dir.Path())), c.extended
	last, left := c.dir.LastRun().Follow(c.present)
	if left != nil {
		s.Changes = []string{"no longer in the class: " + strings.Join(left, ", ")}
	}
	s.Changes = append(s.Changes, last.Changes(c.Reports)...)
	var notices rules.Notices
	notices.Add(c.MaterialNotices...)
	notices.Add(c.Material.Regraded(c.Reports)...)
	for _, unsettled := range folder.Unsettled(c.Reports) {
		notices.Decide("%s", unsettled)
	}
	if strangers := c.Book.Class.Strangers(c.Reports); strangers != nil {
		c.Notices.Decide("these are not on the class list: %s; add them to it, or rename or remove their files; for somebody who has left, add the line \"removed,FULL NAME\" to %s", strings.Join(strangers, ", "), folder.PeopleFile)
	}
	for _, path := range c.inbox.Conflicted {
		c.Notices.Note("%s seems to be a conflicted copy, and is read like any other download", path)
	}
	for _, unused := range c.inbox.Unused {
		c.Notices.Decide("%s", unused)
	}
	for _, sheet := range slices.Concat(c.inbox.Worksheets, c.inbox.Exports) {
		c.lists[sheet.Path] = sheet.List
	}
	for _, notice := range slices.Concat(notices, c.Notices, c.Book.Notices, c.Book.Uncollected(c.Reports), c.ListNotices()) {
		if notice.Decision {
			s.Decisions = append(s.Decisions, c.dir.Short(notice.Text))
		} else {
			s.Notes = append(s.Notes, c.dir.Short(notice.Text))
		}
	}
	return s
}

// writeQuizzes adds the missing quizzes. A problem with them does not hold up the grades.
func (c *Class) writeQuizzes(ctx context.Context) {
	plan := c.request.Course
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
	enrolled := verdict.Class{Exercises: c.Book.Class.Exercises, List: c.Book.Enrolled}
	if c.files[folder.GradesFile], err = folder.Grades(enrolled, c.Reports); err != nil {
		return err
	}
	var details bytes.Buffer
	if err := verdict.WriteCSV(&details, c.Reports); err != nil {
		return err
	}
	c.files[classDetails] = details.Bytes()
	return c.writeUploads()
}

// totals returns the exercises that have grades.
func (c *Class) totals() (totals []Total) {
	best := verdict.Best(c.Reports)
	for _, name := range c.request.Course.Names() {
		var rows, graded, most int
		var sum float64
		for _, r := range best {
			if r.Exercise != name || r.Excused {
				continue
			}
			rows, most = rows+1, r.MaxScore
			if r.Unknown == "" && r.Judged() {
				graded, sum = graded+1, sum+r.Points()
			}
		}
		if graded > 0 {
			totals = append(totals, Total{name, graded, rows, sum / float64(graded), most})
		}
	}
	return totals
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
