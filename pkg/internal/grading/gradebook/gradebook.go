// Package gradebook connects a class's files to the rules in package grading. It reads each
// verdict as an attempt, states the course file and the worksheets as rules, and writes the
// resulting grades back into reports, which tables and pages display. It decides no grade
// itself. Whenever the evidence is weak, it records a warning or returns an error.
//
// Call [New], then [Book.Revisions] before grading, and [Book.Read], [Book.WarnOfDoubts] and
// [Book.Reports] after it.
package gradebook

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// Options describe a class and what is wanted of its grades.
type Options struct {
	// Class has the list for this run, which need not be the course's roster.
	Class  verdict.Class
	Course coursefile.Course
	// Roster is the list that the course file names, or nil.
	Roster *roster.List
	// Worksheets are the grading worksheets that the course file names, by exercise.
	Worksheets map[string]*roster.List
	// Sheets are further worksheets, in any order and with any number for one assignment. The
	// book finds their exercises through the participant numbers in the downloads.
	Sheets []Sheet
	// Exports are the gradebooks of Canvas or Blackboard.
	Exports []Sheet
	// History leads up to the Roster. It is nil if none is kept.
	History roster.Changes
	// Times are the times that earlier runs have recorded, or that the instructor has entered.
	// They are nil if no such record is kept.
	Times []Time
	// Asked are the exercises that the instructor has named for this run.
	Asked []string
	// WholeClass asks for a result for everybody, in the exercises that were assigned.
	WholeClass bool
	// Table reports that the points will be written into the class list.
	Table bool
	// Now decides which exercises have closed.
	Now time.Time
}

// Book is the state of one run.
type Book struct {
	Options
	// Enrolled is the list of this run. Class.List and Roster also have those who have left.
	Enrolled *roster.List
	// Notices are what the instructor must be told.
	Notices rules.Notices

	expected   []string // the exercises that have points by hand
	teams      []team
	extensions []extension
	resits     []resit
	renamed    renames
	people     persons
	enrolment  map[string]roster.Person      // by ID, if there is a History
	unmasked   map[string]string             // the ID on the list of each anonymous participant who has handed in a quiz
	revisions  map[[2]string]roster.Revision // by the submission's path and revision
	folders    map[[2]string]string          // a student's ID or a group's name, by the name in the path and the exercise

	assignments []*assignment
	linesOf     map[string][]int // the indexes into Times, by student or team

	assignment []string // the exercises that the run's list describes, if it is a worksheet
	kept       []string // the exercises in which the class gets a result
	work       []work
	rules      rules.Rules
	ownCode    []rules.Exercise // the columns for questions on own code
}

// work is a verdict, with what was read from it.
type work struct {
	rules.Attempt
	report verdict.Report
	sheet  *roster.List  // the worksheet that describes it, or nil
	group  bool          // Moodle has one folder for all members of its team
	author *quiz.Student // for whom a graded quiz was written
	answer string        // the written one

	rows      []roster.Entry // its rows in the worksheet
	owner     string         // the student or team in whose folder it was found
	hash      string         // see content
	recorded  bool           // its time comes from Options.Times
	described time.Time      // the time that a worksheet gives it beyond doubt
	changed   time.Time      // a worksheet's time that is after the recorded one, and that no file has
	later     bool           // it stands for a later version that no download has

	doubts rules.Notices // the decisions that points by hand settle
}

func (w *work) doubt(format string, args ...any) { w.doubts.Decide(format, args...) }

// New looks up the students that the course file names. The error names the line of
// one who is not on the roster.
func New(o Options) (*Book, error) {
	b := &Book{Options: o, people: persons{byID: map[string]person{}}, revisions: map[[2]string]roster.Revision{}, folders: map[[2]string]string{}, unmasked: map[string]string{}}
	b.Enrolled = o.Class.List
	b.followPeople()
	if b.Class.List != nil {
		for _, s := range b.Class.List.Students {
			b.people.add(person{Student: s, listed: true})
		}
	}
	b.groupSheets()
	return b, b.readCourse()
}

// Read turns verdicts into attempts, and finds out which exercises are graded.
func (b *Book) Read(reports []verdict.Report) (err error) {
	reports = b.addWrittenShares(reports)
	b.findWorksheets(reports)
	if b.assignment, err = b.assignmentOf(reports); err != nil {
		return err
	}
	b.kept = b.assigned(reports, b.assignment)
	if b.WholeClass || len(b.Asked) > 1 {
		reports = b.keepOnly(b.kept, reports)
	}
	reports = b.withAssignments(reports)
	elsewhere := b.fromOtherAssignments(reports)
	for i, r := range reports {
		told := len(b.Notices)
		w := b.read(r, elsewhere[i])
		if b.work = append(b.work, w); b.HasLeft(w.Student) {
			b.Notices = b.Notices[:told]
		}
	}
	b.dateWork()
	b.checkQuizzes()
	b.narrowStrangers()
	b.addUndownloaded()
	b.rules = b.stateRules()
	b.warnOfUnusedNames()
	b.warnOfIdleLines()
	b.warnOfLostFiles()
	for _, e := range b.Course.Exercises {
		if e.Worksheet.Text != "" && b.sheetOf(e.Name) == nil && slices.Contains(b.kept, e.Name) {
			b.warn("%v", b.Course.Errorf(e.Worksheet.Line, "there is no file %s, so its times, extensions and groups are not used", e.Worksheet.Text))
		}
	}
	b.addOwnCode()
	return nil
}

// WarnOfDoubts reports the work whose points or time may be wrong, unless points by hand replace its grade.
func (b *Book) WarnOfDoubts(marks []rules.Mark) {
	rules := b.rules
	rules.Marks = marks
	course := rules.Index()
	open := slices.DeleteFunc(slices.Clone(b.work), func(w work) bool { return course.IsOverruled(w.Attempt) })
	for _, w := range open {
		if !b.isIrrelevant(w.Student) {
			b.Notices.Add(w.doubts...)
		}
	}
	if isTrial := len(b.work) == 1 && !b.WholeClass && b.Course.Path != ""; !isTrial {
		b.warnOfUnknownTimes(open)
	}
	b.warnOfContradictedTimes(course, open)
}

// Student returns the name under which the reports know a student or a team, given any
// name that a list or a folder has for them.
func (b *Book) Student(name, exercise string) (string, bool) {
	if id, ok := b.folders[[2]string{name, exercise}]; ok {
		return id, true
	}
	for _, list := range []*roster.List{b.Class.List, b.Worksheets[exercise], b.Roster} {
		if s, ok := list.Named(name); ok {
			s, ok = b.onList(s, list)
			return b.canonical(s).ID, ok
		}
	}
	for _, t := range b.teams {
		if sameName(t.Name.Text, name) {
			return t.Name.Text, true
		}
	}
	return "", false
}

// Ambiguous reports whether a name fits both a student and one of Moodle's groups.
func (b *Book) Ambiguous(name, exercise string) bool {
	sheet := b.sheetOf(exercise)
	if !slices.ContainsFunc(sheet.Worksheet(), func(e roster.Entry) bool { return e.Group == name }) {
		return false
	}
	return slices.ContainsFunc([]*roster.List{b.Class.List, sheet, b.Roster}, func(l *roster.List) bool {
		_, ok := l.Named(name)
		return ok
	})
}

func (b *Book) warn(format string, args ...any) { b.Notices.Decide(format, args...) }
func (b *Book) note(format string, args ...any) { b.Notices.Note(format, args...) }
