// Package grading takes submissions to grades, for every command that grades. It prints
// nothing: its results are reports, files and typed notices.
//
// A [Run] has the steps [Open], [Run.Collect], a [Judge], [Run.Read], [Run.GiveByHand] and
// [Run.Pages]. A [Class] takes the same steps with the files of a class's folder.
package grading

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// Request says what to grade, and by which rules.
type Request struct {
	Course coursefile.Course
	// Exercises are all that can be graded, with the points that they have in this class.
	Exercises []*exercise.Exercise
	// Only names the exercises of this run. If it is empty, the submissions decide.
	Only []string

	// Roster, Deadlines, Percent and FileTimes override the course file where they are set.
	Roster    string
	Deadlines []string
	Percent   *float64
	FileTimes *bool

	// OneStudent takes all submissions for those of the same student.
	OneStudent bool
	// WholeClass, Table and Now are as in [gradebook.Options].
	WholeClass, Table bool
	Now               time.Time
}

// Run is one grading.
type Run struct {
	Book *gradebook.Book
	// Reports are the grades. GiveByHand sets them.
	Reports []verdict.Report
	// Notices are what the steps have to say, apart from the Book's notices and the lists'.
	Notices rules.Notices

	request Request
	lists   rosters
	checked []verdict.Report // without the points by hand
	marks   report.Marks
}

// Open reads the class lists, and looks up the students that the course file names.
func Open(q Request) (*Run, error) {
	r := &Run{request: q, lists: rosters{}}
	o, err := r.options()
	if err == nil {
		r.Book, err = gradebook.New(o)
	}
	return r, err
}

func (r *Run) options() (o gradebook.Options, err error) {
	q := r.request
	o = gradebook.Options{Course: q.Course, Table: q.Table, Worksheets: map[string]*roster.List{}, Now: q.Now, WholeClass: q.WholeClass}
	o.Class.Exercises = q.Exercises
	for _, name := range q.Only {
		if o.Class.Only, err = exercise.Find(q.Exercises, name); err != nil {
			return o, err
		}
		if !slices.Contains(o.Asked, o.Class.Only.Name) {
			o.Asked = append(o.Asked, o.Class.Only.Name)
		}
	}
	if len(o.Asked) > 1 {
		o.Class.Only = nil
	}
	if o.Class.Late, err = q.late(); err == nil {
		err = r.lists.readAll(&o, q.Roster)
	}
	return o, err
}

// late returns the deadlines and the late rule. A --deadline for all exercises replaces
// all of the course file's deadlines.
func (q Request) late() (roster.Late, error) {
	late, err := roster.ParseLate(q.Deadlines, 0, func(name string) (string, error) {
		e, err := exercise.Find(q.Exercises, name)
		if err != nil {
			return "", err
		}
		return e.Name, nil
	})
	if err != nil {
		return late, err
	}
	for _, e := range q.Course.Exercises {
		if late.Deadline(e.Name).IsZero() && !e.Deadline.IsZero() {
			late.Deadlines[e.Name] = e.Deadline
		}
	}
	late.Percent, late.FileTimes = q.Course.Percent, q.Course.FileTimes
	if q.FileTimes != nil {
		late.FileTimes = *q.FileTimes
	}
	if q.Percent != nil {
		switch late.Percent = *q.Percent; {
		case !(late.Percent >= 0 && late.Percent <= 100):
			return late, fmt.Errorf("a late day costs %v percent of the points: give a number from 0 to 100", late.Percent)
		case late.Percent > 0 && len(late.Deadlines) == 0:
			return late, errors.New("late days cost points, but there is no deadline: add --deadline")
		}
	}
	return late, nil
}

// Collect finds the submissions at the paths, and the earlier commits that could earn more.
func (r *Run) Collect(ctx context.Context, paths []string) ([]verdict.Submission, error) {
	found, err := r.Book.Class.Collect(ctx, paths)
	if err != nil {
		return nil, err
	}
	if r.request.OneStudent {
		for i := range found {
			found[i].Student, found[i].Who = found[0].Student, found[0].Who
		}
	}
	return r.Book.Revisions(ctx, found), nil
}

// Read enters the verdicts of a [Judge] into the Book.
func (r *Run) Read(verdicts []verdict.Report) error {
	if r.request.WholeClass || len(verdicts) > 1 {
		verdicts = r.withoutBlankQuizzes(verdicts)
	}
	if err := r.Book.Read(verdicts); err != nil {
		return err
	}
	r.checked = r.Book.Reports(nil)
	return nil
}

// GiveByHand applies the files of points by hand, of which there may be none.
func (r *Run) GiveByHand(files []HandFile) (err error) {
	if r.marks, err = r.mergeByHand(files); err != nil {
		return err
	}
	r.Book.WarnOfDoubts(asRules(r.marks))
	r.Reports = r.Book.Reports(asRules(r.marks))
	r.Notices.Add(changesByHand(r.marks, r.checked, r.Reports)...)
	return nil
}
