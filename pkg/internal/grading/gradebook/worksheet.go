package gradebook

import (
	"fmt"
	"path"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// sheetOf returns Moodle's grading worksheet for an exercise, or nil.
func (b *Book) sheetOf(exercise string) *roster.List {
	if b.Class.List.Worksheet() != nil && (exercise == "" || slices.Contains(b.assignment, exercise)) {
		return b.Class.List
	}
	return b.Worksheets[exercise]
}

// readWorksheet returns the worksheet's rows for a submission: one, all of a group, or none.
// The worksheet has no time for a folder from another assignment.
func (b *Book) readWorksheet(w *work) []roster.Entry {
	s := w.report.From
	if w.sheet = b.sheetOf(w.report.Exercise); w.sheet == nil {
		return nil
	}
	entries := b.entriesOf(s, w.sheet)
	switch {
	case s.Origin.System != moodle:
	case entries == nil:
		// Participant numbers belong to one assignment, so another worksheet may have the folder.
		w.OtherAssignment = true
		if other, rows := b.sheetWith(s.Origin.Student); other != nil {
			w.sheet, entries = other, rows
		} else if s.Who.ID != "" {
			b.warn("%q matches %s by name only, so the worksheet's time is not used for it: check that the worksheet and the download are from the same assignment", s.Origin.Student, s.Who)
		}
	case entries[0].Group == "":
		w.OtherAssignment = false
	case w.OtherAssignment: // a group has the same folder in every assignment
		return []roster.Entry{{Group: entries[0].Group}}
	}
	for _, e := range entries {
		if e.Draft {
			b.note("the work of %s is graded, although Moodle lists it as a draft that was not submitted", e.Student)
		}
		if !b.participant(e, w.sheet).listed && b.Class.List != nil && s.Who.ID == "" && !w.isQuiz() && b.History == nil { // a class's folder lists its strangers
			b.warn("%s is in the worksheet but not on the roster, and gets no row in a table", e.Student)
		}
	}
	return entries
}

// sheetWith returns the worksheet that has a student's own folder, and that student's row, or nil.
func (b *Book) sheetWith(folder string) (*roster.List, []roster.Entry) {
	for _, a := range b.assignments {
		if rows := a.list.Submitters(folder); len(rows) == 1 && rows[0].Group == "" {
			return a.list, rows
		}
	}
	return nil, nil
}

// doubtSharedTimes handles a submission with files that are due at different times. Moodle
// records only its last change, so the work that was due first may have arrived earlier.
func (b *Book) doubtSharedTimes() {
	files := map[[2]string][]*work{} // by student and team
	for i := range b.work {
		if w := &b.work[i]; w.sheet != nil && (w.report.Clock == byList || w.recorded && w.rows != nil) && w.When.Evidence == rules.Exact && !w.Empty {
			key := [2]string{w.Student, w.Team}
			files[key] = append(files[key], w)
		}
	}
	for _, together := range files {
		for _, w := range together {
			if slices.ContainsFunc(together, w.repeats) {
				continue
			}
			if i := slices.IndexFunc(together, func(other *work) bool {
				return other.When.At.Equal(w.When.At) && b.isDueLater(*other, *w) && sameAssignment(other.sheet, w.sheet)
			}); i >= 0 {
				w.When.Evidence = rules.Between
				w.When.Doubt = fmt.Sprintf("its time is not known, because Moodle records only the last change of a submission (%s), and this one also has %s, which was due later; look up the time in Moodle's logs or in an earlier worksheet, and %s",
					rules.Minute(w.When.At), path.Base(together[i].Name), b.howToDate("give points by hand"))
			}
		}
	}
}

// repeats reports whether some work is an unchanged copy of an earlier one.
func (w *work) repeats(earlier *work) bool {
	return earlier.Exercise == w.Exercise && earlier.When.At.Before(w.When.At) && earlier.content() == w.content()
}

// isDueLater reports whether a student had a reason to add some work after handing in the first.
func (b *Book) isDueLater(added, first work) bool {
	if added.Resit || first.Resit {
		return !first.Resit
	}
	return !added.report.Untouched && b.due(added.Exercise).After(b.due(first.Exercise))
}

// participant returns the person in a row of a worksheet.
func (b *Book) participant(e roster.Entry, sheet *roster.List) person {
	who, ok := b.onList(e.Student, sheet)
	if !ok {
		who = e.Student
		who.ID = e.Folder // the row's own ID may be that of somebody on the list
		if id, known := b.unmasked[who.ID]; known {
			return b.people.byID[id]
		}
	}
	p := person{Student: b.canonical(who), listed: ok && b.Class.List != nil}
	if e.Group != "" {
		b.people.add(p)
	}
	return p
}

func (b *Book) entriesOf(s verdict.Submission, sheet *roster.List) []roster.Entry {
	entries := sheet.Submitters(s.Origin.Student)
	if entries == nil && s.Origin.System != moodle { // a folder that was renamed, or work that came by e-mail
		entries = b.entryOf(s.Who, sheet)
	}
	if len(entries) == 1 && entries[0].Group != "" {
		group := entries[0].Group
		return slices.DeleteFunc(slices.Clone(sheet.Worksheet()), func(e roster.Entry) bool { return e.Group != group })
	}
	return entries
}

// entryOf returns the worksheet's row for a student of this run's list, if it has one.
func (b *Book) entryOf(who roster.Student, sheet *roster.List) []roster.Entry {
	if sheet == nil || who.ID == "" {
		return nil
	}
	same, ok := sheet.Named(who.ID)
	if b.Class.List != nil {
		same, ok = sheet.Same(who, b.Class.List)
	}
	i := slices.IndexFunc(sheet.Worksheet(), func(e roster.Entry) bool { return ok && e.Student.ID == same.ID })
	if i < 0 {
		return nil
	}
	return sheet.Worksheet()[i : i+1]
}

// FolderOf returns Moodle's name for a student's files, or "" if it is unknown.
func (b *Book) FolderOf(who roster.Student, sheet *roster.List) string {
	if entries := b.entryOf(who, sheet); entries != nil {
		return entries[0].Folder
	}
	return ""
}

// isInAssignment reports whether a file lies in a student's folder of an exercise's Moodle assignment.
func (b *Book) isInAssignment(r verdict.Report, exercise string) bool {
	sheet := b.sheetOf(exercise)
	return sheet != nil && r.From.Origin.System == moodle && sheet.Submitters(r.From.Origin.Student) != nil
}

// withAssignments takes each file that names no exercise for those of its Moodle assignment.
func (b *Book) withAssignments(reports []verdict.Report) (all []verdict.Report) {
	for _, r := range reports {
		before := len(all)
		for _, exercise := range b.kept {
			if r.Exercise == "" && !r.From.Empty && !b.isGroup(r) && b.isInAssignment(r, exercise) {
				placed := r
				placed.Exercise, placed.MaxScore = exercise, b.most(exercise)
				all = append(all, placed)
			}
		}
		if len(all) == before {
			all = append(all, r)
		}
	}
	return all
}

// addUndownloaded adds an attempt for each submission that a worksheet lists and the folder
// lacks, as when the download is older than the worksheet, or the student has sent other files.
func (b *Book) addUndownloaded() {
	if !b.WholeClass {
		return
	}
	type folder struct {
		sheet *roster.List
		owner string
	}
	found, other := map[folder]bool{}, map[folder]string{} // other is a file for another assignment
	for _, w := range b.work {
		origin, owner := w.report.From.Origin, w.Student+w.Team
		if own, _ := b.sheetWith(origin.Student); own != nil && w.isFromMoodle() && !b.isInAssignment(w.report, w.report.Exercise) {
			other[folder{own, owner}] = w.Name
			continue
		}
		found[folder{w.sheet, owner}] = true
		found[folder{w.sheet, b.folders[[2]string{origin.Student, w.report.Exercise}]}] = true
	}
	for _, exercise := range b.kept {
		sheet := b.sheetOf(exercise)
		for _, e := range sheet.Worksheet() {
			who := b.participant(e, sheet)
			if e.Student.HandedIn.IsZero() || e.Draft || found[folder{sheet, who.ID}] || e.Group != "" && found[folder{sheet, e.Group}] || !who.listed && b.Class.List != nil {
				continue
			}
			b.people.add(who)
			problem := "no file was found; download the submissions again"
			if name := other[folder{sheet, who.ID}]; name != "" {
				problem = fmt.Sprintf("%s is for another exercise; ask the student for %s.ipynb, or give points by hand", name, exercise)
			}
			w := b.undownloaded(exercise, e.Student.HandedIn, fmt.Sprintf("it lists a submission on %s, but %s", rules.Minute(e.Student.HandedIn), problem))
			w.Student = who.ID
			b.work = append(b.work, w)
		}
	}
}

// undownloaded returns an attempt, without its owner, of which only a worksheet tells.
func (b *Book) undownloaded(exercise string, at time.Time, problem string) work {
	return work{
		Attempt: rules.Attempt{Name: "the worksheet", Exercise: exercise, Problem: problem, When: rules.When{Evidence: rules.Exact, At: at, Source: "according to the " + byList}},
		report:  verdict.Report{Exercise: exercise, MaxScore: b.most(exercise), HandedIn: at, Clock: byList, Error: "the download has no file"},
	}
}
