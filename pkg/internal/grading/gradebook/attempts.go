package gradebook

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// These are the values of [Attempt.Clock] that are not the name of a platform.
const (
	byGit    = "git"
	byList   = "class list"
	byRecord = "record of times"
)

// Attempt is a submission with its verdict, its owner and the evidence about its time.
type Attempt struct {
	rules.Attempt
	// Submission is zero if only a worksheet or a record tells of the attempt.
	Submission collect.Submission
	Verdict    verdict.Verdict
	// HandedIn is the time of submission, if it is known. Clock names its source.
	HandedIn time.Time
	Clock    string
	// IsShared reports that all members of a group see its folder in Moodle.
	IsShared bool

	assignment *assignment
	rows       []row
	owner      string        // the student or team in whose folder it was found
	author     *quiz.Student // for whom a graded quiz was written
	isUnmasked bool          // that student is its anonymous owner
	answer     string        // the written one

	recorded  bool      // its time comes from Options.Times
	described time.Time // the time that a worksheet gives it beyond doubt
	changed   time.Time // a worksheet's time that is after the recorded one, and that no file has

	doubts rules.Notices // the decisions that points by hand settle
}

func (w *Attempt) doubt(format string, args ...any) { w.doubts.Decide(format, args...) }

// IsInOwnFolder reports whether the attempt counts for the student or team in whose folder it was found.
func (w Attempt) IsInOwnFolder() bool { return w.owner == cmp.Or(w.Student, w.Team) || w.isUnmasked }

func (w Attempt) isQuiz() bool       { return w.Exercise == quiz.Graded.Name }
func (w Attempt) isFromMoodle() bool { return w.Submission.Origin.Platform == collect.Moodle }

// read returns the attempt for a submission, without its time.
func (b *Book) read(s collect.Submission, v verdict.Verdict) Attempt {
	w := Attempt{Submission: s, Verdict: v, assignment: b.assignment(s.Assignment)}
	w.Attempt = rules.Attempt{Name: s.Name, Exercise: s.Exercise, Score: float64(v.Score)}
	if v.Quiz != nil {
		w.author = v.Quiz.Student
	}
	if w.author != nil {
		w.Resit = w.author.Resit
	} else if w.isQuiz() { // only its path can tell whether an unreadable file is a resit
		w.Resit = w.assignment.IsResit || strings.Contains(path.Base(s.Name), quiz.Graded.Name+"-resit")
	}
	switch reason := strings.TrimRight(strings.TrimLeft(strings.TrimPrefix(v.Error, s.Name), ": "), "."); {
	case s.Kind == collect.Ownerless:
		w.Stranger = true
		return w
	case s.Kind == collect.Empty, v.Untouched && s.Assignment == "": // a repository has every notebook from the start
		w.Empty = true
	case s.Kind == collect.Elsewhere:
		w.Clue, w.Elsewhere = true, true
		w.Problem = s.Name + " may be this work, but does not count there; copy it into the student's folder in this assignment, or give points by hand"
	case s.Kind == collect.OtherFiles:
		w.Clue, w.Problem = true, s.Name+": "+reason+"; ask the student for the notebook, or give points by hand"
	case v.Broken && v.Own.Problem != nil:
		w.Problem = "your notebook for this exercise cannot be used; correct it, and grade again"
		w.Lack = rules.NoChecks
	case v.Broken:
		w.Problem = reason + "; grade again"
	case v.Unknown != "":
		w.Unfit = v.Unknown
	case !v.Judged():
		w.Problem = reason + "; ask the student for the notebook and then remove this file, or give points by hand"
	case v.Stopped:
		w.doubt("%s: a limit of time or memory ended a check; if the machine was busy, grade again, and otherwise confirm the points by hand", s.Name)
	}
	b.readAnswer(&w)
	b.readOwner(&w)
	for _, r := range w.rows {
		if r.Draft && s.Kind == collect.Work {
			b.note("the work of %s is graded, although Moodle lists it as a draft that was not submitted", r.Student)
		}
	}
	return w
}

// readOwner sets the student or the team.
func (b *Book) readOwner(w *Attempt) {
	o := w.Submission.Origin
	w.rows = w.assignment.rowsOf(o)
	name := o.Name
	switch t := b.teamCalled(name); {
	case len(w.rows) > 0 && w.rows[0].Group != "":
		w.Team, w.IsShared = w.rows[0].Group, true
	case t != nil && (t.Exercises.Covers(w.Exercise) || w.Exercise == ""):
		w.Team, w.IsShared = t.Name.Text, w.isFromMoodle()
	default:
		who := b.personOf(w)
		b.people.add(who)
		w.Student, w.Stranger = who.ID, b.Roster != nil && !who.listed && !w.Verdict.Untouched
	}
	w.owner = cmp.Or(w.Student, w.Team)
	b.folders[[2]string{o.Owner(), w.Exercise}] = w.owner
}

// personOf returns the owner of a submission that is no team's. A platform's tables identify its
// files by their numbers. Without them, a name counts unless it has several numbers.
func (b *Book) personOf(w *Attempt) person {
	o := w.Submission.Origin
	if len(w.rows) > 0 {
		return b.participant(w.rows[0])
	}
	who, found, isCertain := b.Roster.Find(o.Owner())
	if o.Platform == collect.Moodle {
		who, found = b.Roster.Named(o.Name)
		isCertain = false
	}
	for _, export := range b.Exports {
		if s, _, hasNumber := export.List.Find(o.Owner()); o.Platform == collect.Canvas && hasNumber && s.ID != "" && !isCertain {
			who, found = b.Roster.Same(s, export.List)
			isCertain = true
		}
	}
	if !found || !isCertain && len(w.assignment.numbers[o.Name]) > 1 {
		return person{Student: b.canonical(roster.Student{ID: sandbox.Shown(o.Owner())})}
	}
	if o.Platform == collect.Canvas && !b.isCalledBy(who, o.Name) && !b.isInTeam(who.ID) {
		w.MayBeGroup = true
		w.doubt("%q belongs to %s by its number, but has another name: if that is a group, list its members under teams in the course file, and otherwise add it to renamed", o.Owner(), who)
	}
	return person{Student: who, listed: true}
}

// isCalledBy reports whether a name in Canvas's download is that of a student.
func (b *Book) isCalledBy(who roster.Student, name string) bool {
	named, _ := b.Roster.Named(name)
	return named.ID == who.ID || roster.MayBeCalled(who, name) || slices.ContainsFunc(b.renamed, func(r rename) bool {
		return r.who.who.ID == who.ID && sameName(r.former, name)
	})
}

// noteNumbers records which numbers each name has in an assignment, so that namesakes are noticed.
func (b *Book) noteNumbers(submissions []collect.Submission) {
	for _, s := range submissions {
		a, o := b.assignment(s.Assignment), s.Origin
		if a.numbers == nil {
			a.numbers = map[string]map[string]bool{}
		}
		if a.numbers[o.Name] == nil {
			a.numbers[o.Name] = map[string]bool{}
		}
		if o.Number != "" {
			a.numbers[o.Name][o.Number] = true
		}
	}
}

// People returns the test for the names of students and teams, or nil if there is no roster.
func (b *Book) People() collect.People {
	if b.Roster == nil {
		return nil
	}
	bearers := map[string][]string{} // the IDs of those who have a first or last name
	for _, s := range b.Enrolled.Students {
		for word := range strings.FieldsSeq(s.First + " " + s.Last) {
			bearers[table.Fold(word)] = append(bearers[table.Fold(word)], s.ID)
		}
	}
	return func(o collect.Origin) bool {
		who, found, _ := b.Roster.Find(o.Owner())
		isOther := func(id string) bool { return id != who.ID }
		if o.Platform == "" && !sameName(who.ID, o.Name) && slices.ContainsFunc(bearers[table.Fold(o.Name)], isOther) {
			found = false // "ben" may be one student's login, and another's name
		}
		return found || b.teamCalled(o.Name) != nil || o.Platform == collect.Canvas && slices.ContainsFunc(b.Exports, func(t collect.Table) bool {
			_, found, _ := t.List.Find(o.Owner())
			return found
		})
	}
}

// IsTestStudent reports whether a file is from the student with which Canvas shows a course to its teacher.
func (b *Book) IsTestStudent(o collect.Origin) bool {
	if o.Platform != collect.Canvas {
		return false
	}
	isListed := func(t collect.Table) bool { return t.List != nil && t.List.IsTestStudent(o.Number) }
	return o.Name == "studenttest" || isListed(collect.Table{List: b.Enrolled}) || slices.ContainsFunc(b.Exports, isListed)
}
