// Package gradebook turns a class's submissions and verdicts into attempts, and states the course
// file and the worksheets as rules. It decides no grade itself. Where the evidence is weak, an
// attempt says so.
//
// Call [New], then [Book.Revisions] before judging, and [Book.Read] and [Book.Grades] after it.
package gradebook

import (
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

// Options describe a class.
type Options struct {
	// Exercises are all that can be graded, with the points that their checks have in this class.
	Exercises []*exercise.Exercise
	Course    coursefile.Course
	// Roster is the class list, or nil.
	Roster      *roster.List
	Assignments []*collect.Assignment
	// Exports are the gradebooks of Canvas or Blackboard.
	Exports []collect.Table
	// History leads up to the Roster. It is nil if none is kept.
	History roster.Changes
	// Times and Received are the records of earlier runs, with what the instructor has entered.
	Times    []Time
	Received []Receipt
	// Now decides which exercises have closed.
	Now time.Time
}

// Book is the state of one run.
type Book struct {
	Options
	// Enrolled is the present class list. The Roster also has those who have left.
	Enrolled *roster.List
	// Attempts are in the order to which grades refer.
	Attempts []Attempt
	// Notices are what the instructor must be told.
	Notices rules.Notices

	teams       []team
	extensions  []extension
	resits      []resit
	renamed     renames
	people      persons
	enrolment   map[string]roster.Person // by ID, if there is a History
	unmasked    map[string]string        // the ID on the list of each anonymous participant who has handed in a quiz
	folders     map[[2]string]string     // a student's ID or a group's name, by the name in the path and the exercise
	assignments []*assignment
	linesOf     map[string][]int // the indexes into Times, by student or team

	assigned []string // the exercises in which the class gets a result
	course   rules.Course
	ownCode  []rules.Exercise // the columns for questions on own code
}

// New looks up the students that the course file names. The error names the line of
// one who is not on the roster.
func New(o Options) (*Book, error) {
	b := &Book{Options: o, Enrolled: o.Roster, people: persons{byID: map[string]person{}}, folders: map[[2]string]string{}, unmasked: map[string]string{}}
	for _, a := range o.Assignments {
		b.assignments = append(b.assignments, &assignment{Assignment: a, sheets: slices.Clone(a.Worksheets)})
	}
	b.followPeople()
	if b.Roster != nil {
		for _, s := range b.Roster.Students {
			b.people.add(person{Student: s, listed: true})
		}
	}
	for _, a := range b.assignments {
		b.merge(a)
	}
	return b, b.readCourse()
}

// Read turns submissions into attempts, given a verdict on each.
func (b *Book) Read(submissions []collect.Submission, verdicts []verdict.Verdict) {
	b.addWrittenShares()
	b.noteNumbers(submissions)
	for i, s := range submissions {
		if s.Kind == collect.Elsewhere && verdicts[i].Untouched {
			continue
		}
		told := len(b.Notices)
		w := b.read(s, verdicts[i])
		if b.Attempts = append(b.Attempts, w); b.HasLeft(w.Student) {
			b.Notices = b.Notices[:told]
		}
	}
	b.dateWork()
	b.checkQuizzes()
	b.narrowStrangers()
	b.addLost()
	b.addUndownloaded()
	for _, e := range b.Course.Names() {
		hasWork := slices.ContainsFunc(b.Attempts, func(w Attempt) bool { return w.Exercise == e && !w.Empty && !w.Elsewhere })
		if hasWork || rules.DaysLate(b.due(e), b.Now) > 0 {
			b.assigned = append(b.assigned, e)
		}
	}
	b.updateRules()
	b.warnOfUnusedNames()
	b.warnOfIdleLines()
	b.addOwnCode()
}

// Expect announces points by hand for an exercise, which then gets a column if the course file lists it.
func (b *Book) Expect(exercise string) {
	if slices.Contains(b.Course.Names(), exercise) && !b.IsAssigned(exercise) {
		b.assigned = append(b.assigned, exercise)
		b.updateRules()
	}
}

func (b *Book) updateRules() { b.course = b.stateRules().Index() }

// Term returns a student's dates in an exercise.
func (b *Book) Term(student, exercise string) rules.Term { return b.course.Term(student, exercise) }

// IsAssigned reports whether the class gets a result in an exercise: it is due, or there is work on it.
func (b *Book) IsAssigned(exercise string) bool { return slices.Contains(b.assigned, exercise) }

// Grades returns the grades of the present students, and of strangers who have handed in work.
func (b *Book) Grades(marks []rules.Mark) []rules.Grade {
	policy := b.course.Rules
	policy.Marks = marks
	attempts := convert.All(b.Attempts, func(w Attempt) rules.Attempt { return w.Attempt })
	return slices.DeleteFunc(append(rules.Grades(policy, attempts), b.ownCodeGrades(marks)...), func(g rules.Grade) bool {
		isStranger := b.Roster != nil && !b.people.byID[g.Student].listed
		hasNothing := g.Results[g.Best].Attempt < 0
		return b.HasLeft(g.Student) || !b.IsAssigned(g.Exercise) && !b.TakesOwnCode(g.Exercise) || isStranger && hasNothing
	})
}

// Doubt is a decision about the grades that an attempt gives.
type Doubt struct {
	rules.Notices
	Students []string
	Exercise string
}

// Doubts returns the attempts whose points or time may be wrong, unless points by hand replace their grades.
func (b *Book) Doubts(marks []rules.Mark) (doubts []Doubt) {
	policy := b.course.Rules
	policy.Marks = marks
	course := policy.Index()
	for _, w := range b.Attempts {
		b.doubtContradictedTime(course, &w)
		if w.doubts != nil && !course.IsOverruled(w.Attempt) && !b.isIrrelevant(w.Student) {
			doubts = append(doubts, Doubt{w.doubts, course.Owners(w.Attempt, w.Exercise), w.Exercise})
		}
	}
	return doubts
}

// Who returns the student with an ID. It returns the zero value for somebody who is not on the roster.
func (b *Book) Who(id string) roster.Student {
	if p := b.people.byID[id]; p.listed || b.Roster == nil {
		return p.Student
	}
	return roster.Student{}
}

// Student returns the name under which the grades know a student or a team, given any
// name that a list or a folder has for them.
func (b *Book) Student(name, exercise string) (string, bool) {
	if id, ok := b.folders[[2]string{name, exercise}]; ok {
		return id, true
	}
	if s, ok := b.Roster.Named(name); ok {
		return s.ID, true
	}
	for _, sheet := range b.Sheets(exercise) {
		if s, ok := sheet.List.Named(name); ok {
			s, ok = b.onList(s, sheet.List)
			return b.canonical(s).ID, ok
		}
	}
	if t := b.teamCalled(name); t != nil {
		return t.Name.Text, true
	}
	return "", false
}

// Ambiguous reports whether a name fits both a student and one of Moodle's groups.
func (b *Book) Ambiguous(name, exercise string) bool {
	_, isStudent := b.Roster.Named(name)
	for _, sheet := range b.Sheets(exercise) {
		_, isParticipant := sheet.List.Named(name)
		if (isStudent || isParticipant) && slices.ContainsFunc(sheet.List.Worksheet(), func(e roster.Entry) bool { return e.Group == name }) {
			return true
		}
	}
	return false
}

// Most returns the points that an exercise is worth.
func (b *Book) Most(name string) int {
	if i := slices.IndexFunc(b.Exercises, func(e *exercise.Exercise) bool { return e.Name == name }); i >= 0 {
		return b.Exercises[i].Max()
	}
	return 0
}

func number(exercise string) string {
	n, _, _ := strings.Cut(exercise, "-")
	return n
}

func (b *Book) warn(format string, args ...any) { b.Notices.Decide(format, args...) }
func (b *Book) note(format string, args ...any) { b.Notices.Note(format, args...) }
