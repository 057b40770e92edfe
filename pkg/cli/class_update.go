//go:build !windows

package cli

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/grade"
	"github.com/faultline-go/faultline/pkg/grade/class"
	"github.com/faultline-go/faultline/pkg/grade/feedback"
	"github.com/faultline-go/faultline/pkg/internal/classroom/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/classroom/folder"
	"github.com/faultline-go/faultline/pkg/internal/classroom/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/convert"
	"github.com/faultline-go/faultline/pkg/internal/grading"
	"github.com/faultline-go/faultline/pkg/jupyter"
)

// classRun is one run over a class's folder. Apart from the present time, nothing outside the
// folder may reach a grade.
type classRun struct {
	cmd  *cobra.Command
	home jupyter.Home
	dir  folder.Folder

	plan    coursefile.Course
	lists   rosters
	inbox   folder.Inbox
	times   folder.Times
	book    *gradebook.Book
	marks   feedback.Marks
	reports []grade.Report // with the points by hand

	newHandout bool
	told       feedback.Run
	files      map[string][]byte // for the folder Out
}

func updateClass(cmd *cobra.Command, h jupyter.Home, dir folder.Folder, courseFile string) error {
	plan, done, err := openCourse(h, courseFile, cmd.ErrOrStderr())
	defer done()
	if err != nil {
		return err
	}
	c := &classRun{cmd: cmd, home: h, dir: dir, plan: plan, lists: rosters{}, files: map[string][]byte{}}
	for _, step := range []func() error{c.completePlan, c.questionDates, c.openBook, c.judge, c.giveByHand, c.writeHandout, c.writeQuizzes, c.writeTables, c.publish} {
		if err := step(); err != nil {
			return err
		}
	}
	c.summarize(cmd.OutOrStdout())
	if err := gradeVerdict(c.reports); !errors.Is(err, ErrFailed) {
		return err
	}
	return nil
}

func (c *classRun) decide(format string, args ...any) {
	c.told.Decisions = append(c.told.Decisions, c.dir.Short(fmt.Sprintf(format, args...)))
}

func (c *classRun) note(format string, args ...any) {
	c.told.Notes = append(c.told.Notes, c.dir.Short(fmt.Sprintf(format, args...)))
}

// completePlan adds the folder's own files to the course file, and refuses settings with
// which another computer would give other grades.
func (c *classRun) completePlan() error {
	plan := &c.plan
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
		if setting.Text != "" && found != "" && absolute(setting.Text) != absolute(found) {
			return plan.Errorf(setting.Line, "this names %s, but there is also %s: keep one of them", setting.Text, found)
		}
		setting.Text = cmp.Or(setting.Text, found)
	}
	plan.ByHand.Text = cmp.Or(plan.ByHand.Text, c.dir.Path(feedback.MarksFile))
	return nil
}

// questionDates reports a deadline that lies so long before the closing that one of the two
// may be mistyped. An exercise may stay open for a whole term, so that needs no decision.
func (c *classRun) questionDates() error {
	const unusual, longerThanATerm = 90, 180 // days
	for _, e := range c.plan.Exercises {
		days, tell := grading.DaysLate(e.Deadline, e.Closes), c.note
		if days > longerThanATerm {
			tell = c.decide
		}
		if days > unusual {
			tell("the deadline of %s (%s) is %d days before it closes (%s): check the year and the month of both in %s",
				folder.Number(e.Name), grading.Minute(e.Deadline), days, grading.Minute(e.Closes), c.plan.Path)
		}
	}
	return nil
}

func (c *classRun) openBook() (err error) {
	o := gradebook.Options{Course: c.plan, Worksheets: map[string]*class.List{}, Now: time.Now(), WholeClass: true}
	points, err := withCoursePoints(progress{}, c.plan)
	if err != nil {
		return err
	}
	o.Class.Exercises = convert.All(gradable, points.worth)
	if o.Class.Late, err = (gradeFlags{}).late(c.cmd, c.plan); err != nil {
		return err
	}
	if c.plan.Roster.Text == "" {
		c.decide("there is no class list, so students who hand in nothing are not noticed: save it as roster.csv, with a column for the name, the e-mail address or the ID")
	} else if c.plan.Roster.Line == 0 { // there is no line to blame for a mistake in it
		if _, err := c.lists.read(c.plan.Roster.Text); err != nil {
			return err
		}
	}
	if err := c.lists.readAll(&o, ""); err != nil {
		return err
	}
	if o.Roster.Worksheet() != nil {
		return fmt.Errorf("%s is the worksheet of one assignment, whose participant numbers do not last: move it into %s, and export the course's participants as the class list", c.plan.Roster.Text, c.dir.Path(folder.In))
	}
	if c.inbox, err = c.dir.Inbox(); err != nil {
		return err
	}
	if c.times, err = c.dir.Times(gradable); err != nil {
		return err
	}
	o.Sheets, o.Times = c.inbox.Worksheets, c.times.List
	c.book, err = gradebook.New(o)
	return err
}

func (c *classRun) judge() (err error) {
	var reports []grade.Report
	if ctx := c.cmd.Context(); c.inbox.HasWork {
		submissions, err := c.book.Class.Collect(ctx, []string{c.dir.Path(folder.In)})
		if err != nil {
			return err
		}
		submissions = slices.DeleteFunc(submissions, func(s grade.Submission) bool { return slices.Contains(c.inbox.Tables, s.Path) })
		for i := range submissions {
			submissions[i].Name = c.dir.Short(submissions[i].Name)
		}
		flags := gradeFlags{secret: c.plan.Secret, feedback: c.dir.Path(folder.Out)}
		if reports, err = flags.judge(ctx, c.cmd.ErrOrStderr(), c.book.Class.Exercises, c.book.Revisions(ctx, submissions), func(*grade.Grader) {}); err != nil {
			return err
		}
	}
	for i := range reports {
		r := &reports[i]
		if r.Error = c.dir.Short(r.Error); r.Clock == "file" {
			r.HandedIn, r.Clock = time.Time{}, ""
		}
	}
	if err := c.book.Read(reports); err != nil {
		return err
	}
	record := c.book.Record()
	for i := range record {
		record[i].File = c.dir.Short(record[i].File)
	}
	return c.times.Save(record)
}

// giveByHand applies the table of points by hand, and adds the lines that it lacks.
func (c *classRun) giveByHand() error {
	path := c.plan.ByHand.Text
	old, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	file := handFile{path: path}
	if len(old) > 0 {
		if file.marks, err = feedback.ReadMarks(path, gradable); err != nil {
			return err
		}
	}
	var said bytes.Buffer
	checked := c.book.Reports(nil)
	if c.marks, err = mergeByHand([]handFile{file}, c.book, checked, &said); err != nil {
		return err
	}
	c.reports = c.book.Reports(asRules(c.marks))
	for line := range strings.Lines(said.String()) {
		if line = strings.TrimSpace(line); strings.Contains(line, " not used") {
			c.decide("%s", line)
		} else {
			c.note("%s", line)
		}
	}
	for _, change := range changesByHand(c.marks, checked, c.reports) {
		if change.tooHigh {
			c.decide("%s", change.text)
		} else {
			c.note("%s", change.text)
		}
	}
	listed := slices.DeleteFunc(slices.Clone(c.reports), func(r grade.Report) bool { return c.book.Roster != nil && r.From.Who.ID == "" })
	data, err := feedback.Class{Reports: listed, Marks: slices.Concat(c.marks, file.marks)}.Extend(old)
	if err == nil && strings.HasSuffix(path, ".xlsx") && len(old) == 0 {
		err = errors.New("there is no such workbook")
	}
	if err == nil {
		err = folder.Replace(path, old, data)
	}
	if c.told.Extended = err == nil; err != nil {
		c.note("%s gains no lines (%v); the end of the class page has them, for you to copy", path, err)
	}
	return nil
}
