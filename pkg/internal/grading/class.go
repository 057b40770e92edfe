package grading

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/material"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// Class is a run over a class's folder: call [OpenClass], [Class.Judge] and [Class.Publish].
// Apart from the present time, nothing outside the folder may reach a grade. What a caller adds
// to the Notices appears on the class page.
type Class struct {
	Run
	// Material is what the folder adds to the course, and MaterialNotices are about that.
	Material        material.Material
	MaterialNotices rules.Notices

	dir      folder.Folder
	inbox    folder.Inbox
	times    folder.Times
	people   folder.People
	extended bool              // the table of points by hand has gained its missing lines
	lost     []string          // the grades that this table gave before it went missing
	earnings []folder.Earning  // for the next run
	files    map[string][]byte // for the folder Out

	questioned map[[2]string]bool // see isInQuestion
}

// OpenClass reads a class's folder. Only the course file changes the exercises' points.
func OpenClass(dir folder.Folder, plan coursefile.Course, exercises []*exercise.Exercise, now time.Time) (*Class, error) {
	q, points := Request{Course: plan, WholeClass: true, Now: now}, plan.Points()
	for _, e := range exercises {
		q.Exercises = append(q.Exercises, e.Worth(cmp.Or(points[e.Name], e.Max())))
	}
	c := &Class{Run: Run{request: q, lists: rosters{}}, dir: dir, files: map[string][]byte{}}
	if err := c.completePlan(); err != nil {
		return nil, err
	}
	c.questionDates()
	return c, c.openBook()
}

// completePlan adds the folder's own files to the course file, and refuses settings with
// which another computer would give other grades.
func (c *Class) completePlan() error {
	plan := &c.request.Course
	switch {
	case plan.Zone == nil || plan.Zone.String() == "Local":
		return fmt.Errorf("%s has no time zone, so its times would depend on the computer: add a line such as \"timezone: Europe/Berlin\"", plan.Path)
	case plan.FileTimes:
		return fmt.Errorf("%s has file_times, but copying a file changes its time: remove that line, and enter the times in %s", plan.Path, folder.TimesFile)
	case len(plan.Exercises) == 0:
		return fmt.Errorf("%s lists no exercises: add a line such as \"exercises: [00c, 03a]\"", plan.Path)
	}
	for name, setting := range map[string]*coursefile.Value{"roster": &plan.Roster, "by-hand": &plan.ByHand} {
		found, err := c.dir.One(name+".csv", name+".xlsx")
		if err != nil {
			return err
		}
		if setting.Text != "" && found != "" && folder.Absolute(setting.Text) != folder.Absolute(found) {
			return plan.Errorf(setting.Line, "this names %s, but there is also %s: keep one of them", setting.Text, found)
		}
		setting.Text = cmp.Or(setting.Text, found)
	}
	plan.ByHand.Text = cmp.Or(plan.ByHand.Text, c.dir.Path(report.MarksFile))
	return nil
}

// questionDates reports a deadline that lies so long before the closing that one of the two
// may be mistyped. An exercise may stay open for a whole term, so that needs no decision.
func (c *Class) questionDates() {
	const unusual, longerThanATerm = 90, 180 // days
	for _, e := range c.request.Course.Exercises {
		days, tell := rules.DaysLate(e.Deadline, e.Closes), c.Notices.Note
		if days > longerThanATerm {
			tell = c.Notices.Decide
		}
		if days > unusual {
			tell("the deadline of %s (%s) is %d days before it closes (%s): check the year and the month of both in %s",
				folder.Number(e.Name), rules.Minute(e.Deadline), days, rules.Minute(e.Closes), c.request.Course.Path)
		}
	}
}

func (c *Class) openBook() (err error) {
	if c.request.Course.Roster.Text == "" {
		c.Notices.Decide("there is no class list, so students who hand in nothing are not noticed: save it as roster.csv, with a column for the name, the e-mail address or the ID")
	} else if c.request.Course.Roster.Line == 0 { // there is no line to blame for a mistake in it
		if _, err := c.lists.read(c.request.Course.Roster.Text); err != nil {
			return err
		}
	}
	o, err := c.options()
	if err != nil {
		return err
	}
	if o.Roster.Worksheet() != nil {
		return fmt.Errorf("%s is the worksheet of one assignment, whose participant numbers do not last: move it into %s, and export the course's participants as the class list", c.request.Course.Roster.Text, c.dir.Path(folder.In))
	}
	if c.inbox, err = c.dir.Inbox(); err != nil {
		return err
	}
	if c.times, err = c.dir.Times(c.request.Exercises); err != nil {
		return err
	}
	if c.people, err = c.dir.People(o.Roster); err != nil {
		return err
	}
	o.Sheets, o.Exports, o.Times, o.History = c.inbox.Worksheets, c.inbox.Exports, c.times.List, c.people.History
	if c.Book, err = gradebook.New(o); o.Roster != nil {
		c.lists[o.Course.Roster.Text] = c.Book.Roster
	}
	c.Notices.Add(c.dir.Copies(o.Course.Path, o.Course.Roster.Text, o.Course.ByHand.Text)...)
	return err
}

// Judge enters the verdicts on the folder's submissions into the Book, and records their times.
func (c *Class) Judge(ctx context.Context, judge Judge) error {
	var reports []verdict.Report
	if c.inbox.HasWork {
		submissions, err := c.Collect(ctx, []string{c.dir.Path(folder.In)})
		if err != nil {
			return err
		}
		submissions = slices.DeleteFunc(submissions, func(s verdict.Submission) bool { return slices.Contains(c.inbox.Tables, s.Path) })
		for i := range submissions {
			submissions[i].Name = c.dir.Short(submissions[i].Name)
		}
		if reports, err = judge(ctx, c.Book.Class.Exercises, submissions); err != nil {
			return err
		}
	}
	for i := range reports {
		r := &reports[i]
		if r.Error = c.dir.Short(r.Error); r.Clock == "file" {
			r.HandedIn, r.Clock = time.Time{}, ""
		}
	}
	if err := c.Read(reports); err != nil {
		return err
	}
	record := c.Book.Record()
	for i := range record {
		record[i].File = c.dir.Short(record[i].File)
	}
	return errors.Join(c.times.Save(record), c.people.Save())
}
