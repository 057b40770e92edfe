// Package grading takes submissions to grades, for every command that grades. It prints
// nothing: its results are reports, files and typed notices.
//
// A [Class] takes all steps with the files of a class's folder. [Notebooks] has only verdicts.
package grading

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/material"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/system/shard"
)

// Class is a run over a class's folder: call [OpenClass], [Class.Judge] and [Class.Publish].
// Apart from the present time, nothing outside the folder may reach a grade. What a caller adds
// to the Notices appears on the class page.
type Class struct {
	Book *gradebook.Book
	// Reports has one for each student and exercise. Publish adds the points by hand.
	Reports []report.Report
	// Notices are what the steps have to say, apart from the Book's notices and the lists'.
	Notices rules.Notices
	// Material is what the folder adds to the course, and MaterialNotices are about that.
	Material        material.Material
	MaterialNotices rules.Notices

	dir       folder.Folder
	plan      coursefile.Course
	exercises []*exercise.Exercise // with the points that their checks have in this class
	now       time.Time
	inventory *collect.Inventory
	times     folder.Times
	received  folder.Received
	people    folder.People

	judged, reused int             // notebooks
	checked        []report.Report // without the points by hand
	marks          gradebook.Marks
	extended       bool               // the table of points by hand has gained its missing lines
	lost           []string           // the grades that this table gave before it went missing
	questioned     map[[2]string]bool // see isInQuestion
	earnings       []folder.Earning   // for the next run
	files          map[string][]byte  // for the folder Out
}

// OpenClass reads a class's folder, and writes nothing. Only the course file changes the exercises' points.
func OpenClass(ctx context.Context, dir folder.Folder, plan coursefile.Course, exercises []*exercise.Exercise, now time.Time) (*Class, error) {
	c, points := &Class{dir: dir, plan: plan, now: now, files: map[string][]byte{}}, plan.Points()
	for _, e := range exercises {
		c.exercises = append(c.exercises, e.Worth(cmp.Or(points[e.Name], e.Max())))
	}
	if err := c.completePlan(); err != nil {
		return nil, err
	}
	c.questionDates()
	return c, c.openBook(ctx)
}

// completePlan adds the folder's own files to the course file, and refuses settings with
// which another computer would give other grades.
func (c *Class) completePlan() error {
	plan := &c.plan
	switch {
	case plan.Zone == nil || plan.Zone.String() == "Local":
		return fmt.Errorf("%s has no time zone, so its times would depend on the computer: add a line such as \"timezone: Europe/Berlin\"", plan.Path)
	case len(plan.Exercises) == 0:
		return fmt.Errorf("%s lists no exercises: add a line such as \"exercises: [00c, 03a]\"", plan.Path)
	}
	for _, e := range plan.Exercises {
		if rules.DaysLate(c.now, e.Collected) > 0 {
			return plan.Errorf(e.Line, "%s is collected until %s, which is in the future: write the time of your last download, with its hour", folder.Number(e.Name), rules.Minute(e.Collected))
		}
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
	for _, e := range c.plan.Exercises {
		days, tell := rules.DaysLate(e.Deadline, e.Closes), c.Notices.Note
		if days > longerThanATerm {
			tell = c.Notices.Decide
		}
		if days > unusual {
			tell("the deadline of %s (%s) is %d days before it closes (%s): check the year and the month of both in %s",
				folder.Number(e.Name), rules.Minute(e.Deadline), days, rules.Minute(e.Closes), c.plan.Path)
		}
	}
}

func (c *Class) openBook(ctx context.Context) (err error) {
	o := gradebook.Options{Exercises: c.exercises, Course: c.plan, Now: c.now}
	if c.plan.Roster.Text == "" {
		c.Notices.Decide("there is no class list, so students who hand in nothing are not noticed: save it as roster.csv, with a column for the name, the e-mail address or the ID")
	} else if o.Roster, err = readList(c.plan, c.plan.Roster); err != nil {
		return err
	}
	if o.Roster.Worksheet() != nil {
		return fmt.Errorf("%s is the worksheet of one assignment, whose participant numbers do not last: move it into the folder of that assignment in %s, and export the course's participants as the class list", c.plan.Roster.Text, c.dir.Path(folder.In))
	}
	listed := slices.DeleteFunc(slices.Clone(c.exercises), func(e *exercise.Exercise) bool { return !slices.Contains(c.plan.Names(), e.Name) })
	if c.inventory, err = collect.Scan(ctx, c.dir.Path(folder.In), c.exercises, listed, c.plan.Roster.Text, c.plan.ByHand.Text); err != nil {
		return err
	}
	if err := c.addNamedWorksheets(); err != nil {
		return err
	}
	if c.times, err = c.dir.Times(c.exercises); err != nil {
		return err
	}
	if c.received, err = c.dir.Received(c.exercises); err != nil {
		return err
	}
	if c.people, err = c.dir.People(o.Roster); err != nil {
		return err
	}
	o.Assignments, o.Exports = c.inventory.Assignments, c.inventory.Exports
	o.Times, o.Received, o.History = c.times.List, c.received.List, c.people.History
	c.Book, err = gradebook.New(o)
	c.Notices.Add(c.dir.Copies(c.plan.Path, c.plan.Roster.Text, c.plan.ByHand.Text)...)
	return err
}

// collect returns the submissions to judge.
func (c *Class) collect(ctx context.Context) ([]collect.Submission, error) {
	submissions, err := c.inventory.Sort(ctx, c.Book.People(), c.Book.IsTestStudent)
	if err != nil {
		return nil, err
	}
	for i := range submissions {
		s := &submissions[i]
		s.Name, s.Problem = c.dir.Short(s.Name), c.dir.Short(s.Problem)
	}
	return c.Book.Revisions(ctx, submissions)
}

// Judge enters the verdicts on the folder's submissions into the Book, and updates the records.
// If anything lies in no declared folder, it only writes a script with proposed moves, and fails.
func (c *Class) Judge(ctx context.Context, judge Judge) error {
	if err := c.refuseUndeclared(); err != nil {
		return err
	}
	submissions, err := c.collect(ctx)
	if err != nil {
		return err
	}
	var verdicts []verdict.Verdict
	if len(submissions) > 0 {
		if verdicts, err = judge(ctx, c.exercises, submissions); err != nil {
			return err
		}
	}
	c.judged, c.reused = count(submissions, verdicts)
	c.Book.Read(submissions, verdicts)
	c.checked = report.OfGrades(c.Book, nil)
	c.Reports = c.checked
	return errors.Join(c.makeFolders(), c.times.Save(c.Book.Record()), c.received.Save(c.Book.Receipts()), c.people.Save())
}

// count returns how many notebooks needed the sandbox, and how many had a stored verdict.
func count(submissions []collect.Submission, verdicts []verdict.Verdict) (judged, reused int) {
	for i, v := range verdicts {
		switch {
		case v.Reused:
			reused++
		case submissions[i].Kind == collect.Work && len(v.Checks) > 0 && v.Quiz == nil:
			judged++
		}
	}
	return judged, reused
}

// Share returns the notebooks that a shard judges, and the number of all. A notebook's content
// decides its shard, so copies stay together, and new work moves no other notebook.
func (c *Class) Share(ctx context.Context, s shard.Shard) (own []collect.Submission, all int, err error) {
	if moves := c.moves(); moves != nil {
		return nil, 0, fmt.Errorf("%s lies in no assignment's folder: run class once without --shard, and follow its advice", sandbox.Shown(c.dir.Path(moves[0].From)))
	}
	submissions, err := c.collect(ctx)
	for _, one := range submissions {
		if one.Kind != collect.Work || one.Problem != "" {
			continue
		}
		if all++; s.Owns(int(crc32.ChecksumIEEE([]byte(one.Content())) >> 1)) {
			own = append(own, one)
		}
	}
	return own, all, err
}

// Broken returns an error if the grader itself has failed on any of the class's submissions.
func (c *Class) Broken() error {
	return Broken(convert.All(c.Book.Attempts, func(w gradebook.Attempt) verdict.Verdict { return w.Verdict }))
}
