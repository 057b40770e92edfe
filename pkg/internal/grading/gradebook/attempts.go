package gradebook

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
)

// The values of verdict.Report.Clock.
const (
	byFile   = "file"
	byGit    = "git"
	byList   = "class list"
	byRecord = "record of times"
	moodle   = "Moodle"
	canvas   = "Canvas"
)

// read turns a verdict into an attempt without a time.
func (b *Book) read(r verdict.Report, otherAssignment bool) work {
	empty := r.From.Empty
	w := work{Attempt: rules.Attempt{Name: r.Submission, Exercise: r.Exercise, Empty: empty, OtherAssignment: otherAssignment, Score: float64(r.Score)}}
	if r.Exercise == "" && len(b.kept) == 1 {
		if r.Exercise, r.MaxScore = b.kept[0], b.most(b.kept[0]); empty || r.From.Problem != "" {
			w.Exercise = r.Exercise
		}
	}
	w.report, w.Resit = r, r.Quiz != nil && r.Quiz.Student != nil && r.Quiz.Student.Resit
	if w.isQuiz() && r.Quiz == nil { // only its name can tell whether an unreadable file is a resit
		w.Resit = strings.Contains(path.Base(r.Submission), quiz.Graded.Name+"-resit")
	}
	switch reason := strings.TrimRight(strings.TrimLeft(strings.TrimPrefix(r.Error, r.Submission), ": "), "."); {
	case r.Broken && r.Own.Problem != nil:
		w.Problem = "your notebook for this exercise cannot be used; correct it, and grade again"
		w.Lack = rules.NoChecks
	case r.Broken:
		w.Problem = reason + "; grade again"
	case r.Unknown != "":
		w.Unfit = r.Unknown
	case !r.Judged():
		w.Problem = reason + "; ask the student for the notebook and then remove this file, or give points by hand"
	case r.Stopped:
		w.doubt("%s: a limit of time or memory ended a check; if the machine was busy, grade again", r.Submission)
	}
	if r.Quiz != nil {
		w.author = r.Quiz.Student
	}
	b.readAnswer(&w)
	w.rows = b.readWorksheet(&w)
	b.readOwner(&w, w.rows)
	w.owner = cmp.Or(w.Student, w.Team)
	return w
}

// readOwner sets the student or the team.
func (b *Book) readOwner(w *work, entries []roster.Entry) {
	s, exercise := w.report.From, w.report.Exercise
	folder := s.Origin.Student
	if s.Origin.System != "" {
		folder = platformNumber.ReplaceAllString(folder, "")
	}
	isFolder := func(t team) bool {
		return sameName(t.Name.Text, folder) && (t.Exercises.Covers(exercise) || exercise == "")
	}
	switch i := slices.IndexFunc(b.teams, isFolder); {
	case len(entries) > 0 && entries[0].Group != "":
		w.Team, w.group = entries[0].Group, true
	case i >= 0:
		w.Team, w.group = b.teams[i].Name.Text, s.Origin.System == moodle
	case exercise == "" && s.Origin.System == moodle && b.isGroup(w.report):
		w.Team, w.group = b.groupOf(w.report), true
	default:
		who := person{Student: s.Who, listed: s.Who.ID != ""}
		who.ID = cmp.Or(who.ID, s.Student)
		if p, found := b.ownerInTables(*w); found && (p.listed || !who.listed) {
			who = p
		}
		who.Student = b.canonical(who.Student)
		b.people.add(who)
		w.Student, w.Stranger = who.ID, b.isStranger(who, folder) && !w.report.Untouched
	}
	b.folders[[2]string{s.Origin.Student, exercise}] = cmp.Or(w.Student, w.Team)
}

// ownerInTables returns the person to whom the platform's tables give some work. A table identifies
// a folder with all its files, including those that are not for the table's assignment.
func (b *Book) ownerInTables(w work) (_ person, found bool) {
	switch origin := w.report.From.Origin; {
	case len(w.rows) > 0:
		return b.participant(w.rows[0], w.sheet), true
	case origin.System == moodle:
		if sheet, rows := b.sheetWith(origin.Student); sheet != nil {
			return b.participant(rows[0], sheet), true
		}
	case origin.System == canvas:
		name := platformNumber.ReplaceAllString(origin.Student, "")
		for _, export := range b.Exports {
			row, _ := export.List.Find(origin.Student)
			named, _ := export.List.Named(name)
			isOwn := named == row || sameName(name, row.Last+row.First) // a group's file has a member's number
			if who, listed := b.Class.List.Same(row, export.List); row.ID != "" && isOwn && listed {
				return person{Student: who, listed: true}, true
			}
		}
	}
	return person{}, false
}

// isStranger reports whether a folder may be that of a listed student under another name.
// It is not if the roster shows that it belongs to another part of the class.
func (b *Book) isStranger(who person, folder string) bool {
	if who.listed || b.Class.List == nil {
		return false
	}
	s, enrolled := b.Roster.Named(folder)
	_, here := b.Class.List.Same(s, b.Roster)
	return !enrolled || here
}

// when returns the evidence about the time, and records it in the report.
func (b *Book) when(w *work, entries []roster.Entry) rules.When {
	r := &w.report
	var last time.Time
	for _, e := range entries {
		if e.Unreadable != "" && b.dated(r.Exercise) {
			r.HandedIn = time.Time{}
			return rules.When{Doubt: fmt.Sprintf("the date %q in the worksheet cannot be read (download it in English or German, and do not save it with a spreadsheet)", e.Unreadable)}
		}
		if e.Student.HandedIn.After(last) {
			last = e.Student.HandedIn
		}
	}
	switch {
	case !last.IsZero() && r.From.Revision == "":
		r.HandedIn, r.Clock = last, byList
	case r.Clock == byGit && !r.HandedIn.IsZero():
		return b.committed(*r)
	case r.Clock == byFile && !b.Class.Late.FileTimes && b.dated(r.Exercise):
		r.HandedIn, r.Clock = time.Time{}, ""
		return rules.When{Doubt: "only the time of the file is known, and copying changes it (" + b.howToDate("file_times: true under late in the course file makes it count") + ")"}
	case r.Clock == byFile:
		return rules.When{Evidence: rules.Exact, At: r.HandedIn, Source: "the time of the file"}
	case r.Clock == canvas && r.From.Origin.Late:
		return rules.When{Evidence: rules.MarkedLate, Source: canvas, Doubt: "look up its time there, and " + b.howToDate("give points by hand")}
	case r.Clock == canvas:
		return rules.When{Evidence: rules.MarkedPunctual, Source: canvas}
	case r.Clock == moodle && w.Resit && w.OtherAssignment:
		return rules.When{Doubt: "the worksheet has no time for a resit in another assignment (check in Moodle that it arrived by its date)"}
	case r.Clock == moodle && b.Times != nil:
		return rules.When{Doubt: "Moodle has the time only in the assignment's grading worksheet (add it to the downloads)"}
	case r.Clock == moodle:
		return rules.When{Doubt: "Moodle has the time only in the assignment's grading worksheet (name it in the course file, or use grade --roster)"}
	case r.HandedIn.IsZero() && b.Times != nil:
		return rules.When{Doubt: "nothing shows the time of submission (enter it in times.csv)"}
	case r.HandedIn.IsZero():
		return rules.When{Doubt: "nothing shows the time of submission"}
	}
	source := r.Clock
	if source == byList {
		source = "the " + byList
	}
	return rules.When{Evidence: rules.Exact, At: r.HandedIn, Source: "according to " + source}
}

// warnOfUnknownTimes names the students whose work counts as punctual without any evidence.
func (b *Book) warnOfUnknownTimes(open []work) {
	var doubts []string
	names := map[string][]string{}
	for _, w := range open {
		canEarn := w.Problem == "" && !w.Empty && !w.report.Untouched && (!w.OtherAssignment || w.Resit)
		if doubt := w.When.Doubt; w.When.Evidence == rules.NoEvidence && b.dated(w.Exercise) && canEarn && !b.isIrrelevant(w.Student) {
			if names[doubt] == nil {
				doubts = append(doubts, doubt)
			}
			if who := b.nameOf(w); !slices.Contains(names[doubt], who) {
				names[doubt] = append(names[doubt], who)
			}
		}
	}
	for _, doubt := range doubts {
		b.warn("no late days are counted for %s, because %s: %s", wording.Count(len(names[doubt]), "student"), doubt, strings.Join(names[doubt], ", "))
	}
}

// isQuiz reports whether work is for the graded quiz.
func (w work) isQuiz() bool { return w.report.Exercise == quiz.Graded.Name }
