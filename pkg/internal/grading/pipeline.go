// Package grading takes submissions to grades, for every command that grades. It prints
// nothing: its results are reports, files and typed notices.
//
// A [Run] has the steps [Open], [Run.Collect], a [Judge], [Run.Read], [Run.GiveByHand] and
// [Run.Pages]. A [Class] takes the same steps with the files of a class's folder.
package grading

import (
	"context"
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

	// Roster overrides the course file's if it is set.
	Roster string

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
	o.Class.Late = lateRule(q.Course)
	err = r.lists.readAll(&o, q.Roster)
	return o, err
}

// lateRule returns a course's deadlines, and what it costs to miss them.
func lateRule(course coursefile.Course) roster.Late {
	late := roster.Late{Percent: course.Percent, FileTimes: course.FileTimes, Deadlines: map[string]time.Time{}}
	for _, e := range course.Exercises {
		if !e.Deadline.IsZero() {
			late.Deadlines[e.Name] = e.Deadline
		}
	}
	return late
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
