package gradebook

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/text/dates"
)

// Time says when one version of a file was handed in.
type Time struct {
	// Student is any name that the class list has for the student, or the name of a team.
	Student  string
	Exercise string // the full name
	// Content is the start of the hash of the notebook's cells.
	Content string
	// At is zero if the time is not known, so that the instructor can fill it in.
	At time.Time
	// File is the path under which the version was first found.
	File string
	// Unclear is the text of a time that has several readings or none. At is then zero.
	Unclear string
	// Line is the number of the line in the record, or 0 if it is new.
	Line int
}

// Record returns Options.Times with what this run has added: the time of each file that a
// worksheet has dated beyond doubt, and an empty time for each file that needs one. It
// keeps every given line in its place, and changes none that has a time. Call it after [Book.Read].
func (b *Book) Record() []Time {
	record, linesOf := slices.Clone(b.Times), maps.Clone(b.linesOf)
	for i := range b.Attempts {
		w := &b.Attempts[i]
		if !w.isDatable() || b.isIrrelevant(w.owner) || w.described.IsZero() && !b.needsTime(*w) {
			continue
		}
		own := -1 // the first line with a time, or else the last line
		for _, j := range linesOf[w.owner] {
			if b.describes(record[j], w) && (own < 0 || record[own].At.IsZero()) {
				own = j
			}
		}
		if own < 0 {
			own = len(record)
			linesOf[w.owner] = append(linesOf[w.owner], own)
			record = append(record, Time{Student: w.owner, Exercise: w.Exercise, Content: w.Submission.Content(), File: w.Name})
		}
		if line := &record[own]; line.At.IsZero() && line.Unclear == "" {
			line.At = w.described
		}
	}
	return record
}

// describes reports whether a line of its owner's record is about some work. The same notebook
// has a time of its own in each of Moodle's assignments.
func (b *Book) describes(line Time, w *Attempt) bool {
	listed, found := collect.ReadOrigin(line.File), w.Submission.Origin
	isElsewhere := listed.Platform == collect.Moodle && w.isFromMoodle() && listed.Number != found.Number
	return w.isDatable() && line.Exercise == w.Exercise && line.Content == w.Submission.Content() && !isElsewhere
}

// isDatable reports whether the record can have a line for some work. Git has its own
// record of earlier revisions.
func (w Attempt) isDatable() bool {
	return w.owner != "" && w.Exercise != "" && !w.Empty && !w.Elsewhere && !w.Submission.IsEarlier
}

// needsTime reports whether a time from the instructor could change what some work earns.
func (b *Book) needsTime(w Attempt) bool {
	isSettled := w.When.Evidence == rules.Exact || w.When.Evidence == rules.Punctual
	if w.When.Evidence == rules.Late && !w.isQuiz() {
		isSettled = !slices.ContainsFunc(b.course.Owners(w.Attempt, w.Exercise), func(student string) bool {
			return !b.Term(student, w.Exercise).IsLeftToCanvas()
		})
	}
	return !isSettled && b.dated(w.Exercise) && w.Problem == "" && !w.Verdict.Untouched
}

// indexRecord finds the owner of each line of the record. The line's file tells it if the ID does
// not lead to that work, as after a spreadsheet has destroyed the ID.
func (b *Book) indexRecord() {
	b.Times, b.linesOf = slices.Clone(b.Times), map[string][]int{}
	byName, byOwner := map[string]*Attempt{}, map[string][]*Attempt{}
	for i := range b.Attempts {
		w := &b.Attempts[i]
		byName[w.Name], byOwner[w.owner] = w, append(byOwner[w.owner], w)
	}
	for i, line := range b.Times {
		owner, ok := b.Student(line.Student, line.Exercise)
		if !ok {
			owner = line.Student
		}
		fits := func(w *Attempt) bool { return w.Exercise == line.Exercise && w.Submission.Content() == line.Content }
		if w := byName[line.File]; w != nil && w.owner != owner && fits(w) && !slices.ContainsFunc(byOwner[owner], fits) {
			owner = w.owner
		}
		b.linesOf[owner] = append(b.linesOf[owner], i)
	}
}

// recorded returns the earliest time that the record has for some work, or the zero time.
func (b *Book) recorded(w *Attempt) (at time.Time) {
	for _, i := range b.linesOf[w.owner] {
		line := b.Times[i]
		if !line.At.IsZero() && (at.IsZero() || line.At.Before(at)) && b.describes(line, w) {
			at = line.At
		}
	}
	return at
}

// unclearLine returns the line for some work whose time cannot be read with certainty, or nil.
func (b *Book) unclearLine(w *Attempt) *Time {
	for _, i := range b.linesOf[w.owner] {
		if line := &b.Times[i]; line.Unclear != "" && b.describes(*line, w) {
			return line
		}
	}
	return nil
}

// confirmTimes settles each ambiguous time of a submission if a worksheet has one of its readings.
func (b *Book) confirmTimes(s *submission) {
	for _, w := range s.files {
		if line := b.unclearLine(w); line != nil {
			confirmed := slices.DeleteFunc(dates.Readings(line.Unclear), func(at time.Time) bool { return !slices.ContainsFunc(s.times, at.Equal) })
			if len(confirmed) == 1 {
				line.At, line.Unclear = confirmed[0], ""
			}
		}
	}
}

// doubtUnclearTimes gives work the range of times that its line may mean.
func (b *Book) doubtUnclearTimes() {
	for i := range b.Attempts {
		w := &b.Attempts[i]
		line := b.unclearLine(w)
		if line == nil || b.isIrrelevant(w.owner) {
			continue
		}
		earliest, latest, problem := time.Time{}, b.Now, "is no time"
		if readings := dates.Readings(line.Unclear); readings != nil {
			earliest, latest = readings[0], readings[len(readings)-1]
			problem = fmt.Sprintf("may mean %s or %s", rules.Minute(earliest), rules.Minute(latest))
		}
		if w.recorded && w.When.At.Before(earliest) { // the earliest of a file's lines counts
			continue
		}
		w.setRange(earliest, latest, fmt.Sprintf("line %d of times.csv has %q, which %s; write it as in \"2026-11-03 at 18:30\"", line.Line, line.Unclear, problem))
		b.note("%s", w.When.Doubt)
	}
}

// doubtContradictedTime handles a file that would lose points at a worksheet's later time. The
// record is wrong if it was made with an outdated worksheet.
func (b *Book) doubtContradictedTime(course rules.Course, w *Attempt) {
	costsMore := func(student string) bool {
		term := course.Term(student, w.Exercise)
		return term.Penalty(w.changed) > term.Penalty(w.When.At)
	}
	if !w.changed.IsZero() && !w.Verdict.Untouched && slices.ContainsFunc(course.Owners(w.Attempt, w.Exercise), costsMore) {
		w.doubt("times.csv says that %s handed in %s on %s, but a worksheet says %s, and there is no other file: if the worksheet is right, correct the line; if the line is right, download the submissions again, or repeat the line with the worksheet's time",
			b.nameOf(*w), number(w.Exercise), dates.Format(w.When.At), dates.Format(w.changed))
	}
}
