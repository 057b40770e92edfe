package gradebook

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// doubtSharedTimes handles a submission with files that are due at different times. Moodle
// records only its last change, so the work that was due first may have arrived earlier.
func (b *Book) doubtSharedTimes() {
	files := map[[2]string][]*Attempt{} // by assignment and owner
	for i := range b.Attempts {
		if w := &b.Attempts[i]; w.rows != nil && w.When.Evidence == rules.Exact && w.Submission.Kind == collect.Work {
			key := [2]string{w.assignment.Name, w.owner}
			files[key] = append(files[key], w)
		}
	}
	for _, together := range files {
		for _, w := range together {
			i := slices.IndexFunc(together, func(other *Attempt) bool { return other.When.At.Equal(w.When.At) && b.isDueLater(*other, *w) })
			if i >= 0 && !slices.ContainsFunc(together, w.repeats) {
				w.When.Evidence, w.When.Marker = rules.Between, 0
				w.When.Doubt = fmt.Sprintf("its time is not known, because Moodle records only the last change of a submission (%s), and this one also has %s, which was due later; look up the time in Moodle's logs or in an earlier worksheet, and enter it in times.csv",
					rules.Minute(w.When.At), path.Base(together[i].Name))
			}
		}
	}
}

// repeats reports whether some work is an unchanged copy of an earlier one.
func (w *Attempt) repeats(earlier *Attempt) bool {
	return earlier.Exercise == w.Exercise && earlier.When.At.Before(w.When.At) && earlier.Submission.Content() == w.Submission.Content()
}

// isDueLater reports whether a student had a reason to add some work after handing in the first.
func (b *Book) isDueLater(added, first Attempt) bool {
	if added.Resit || first.Resit {
		return !first.Resit
	}
	return !added.Verdict.Untouched && b.due(added.Exercise).After(b.due(first.Exercise))
}

// participant returns the person in a row of a worksheet.
func (b *Book) participant(r row) person {
	who, ok := b.onList(r.Student, r.sheet.List)
	if !ok {
		who = r.Student
		who.ID = r.Folder // the row's own ID may be that of somebody on the list
		if id, known := b.unmasked[who.ID]; known {
			return b.people.byID[id]
		}
	}
	p := person{Student: b.canonical(who), listed: ok && b.Roster != nil}
	if r.Group != "" {
		b.people.add(p)
	}
	return p
}

// Participants returns the latest row of each participant in some worksheets, by the student's ID.
func (b *Book) Participants(sheets []collect.Table) map[string]roster.Entry {
	entries := map[string]roster.Entry{}
	for _, sheet := range slices.Backward(sheets) {
		for _, e := range sheet.List.Worksheet() {
			entries[b.participant(row{e, sheet}).ID] = e
		}
	}
	return entries
}

// addUndownloaded adds an attempt for each submission that a worksheet lists and the folder
// lacks, as when the download is older than the worksheet.
func (b *Book) addUndownloaded() {
	for _, a := range b.assignments {
		found := map[string]bool{} // by participant
		for _, w := range b.Attempts {
			for _, r := range w.rows {
				found[r.Number] = found[r.Number] || w.assignment == a && w.Submission.Kind != collect.Empty
			}
		}
		for _, r := range a.rows {
			at, who := r.Student.HandedIn, b.participant(r)
			if found[r.Number] || at.IsZero() && !r.Reopened || r.Draft || !who.listed && b.Roster != nil {
				continue
			}
			b.people.add(who)
			for _, exercise := range a.Exercises {
				w := undownloaded(exercise, at, fmt.Sprintf("it lists a submission on %s, but no file was found; download the submissions again", rules.Minute(at)))
				w.Student, w.Resit = who.ID, a.IsResit
				if r.Reopened {
					w.When, w.HandedIn, w.Clock = rules.When{}, time.Time{}, ""
					w.Problem = "its submission was reopened, so downloads no longer have it; save the earlier attempt from Moodle in the student's folder, or give points by hand"
				}
				// If the record explains the time, other work of the student settles the grade.
				if w.Clue = r.Reopened || len(b.unusedTimes(a, cmp.Or(r.Group, who.ID), []time.Time{at})) == 0; w.Clue {
					w.Problem = w.Name + ": " + w.Problem
				}
				b.Attempts = append(b.Attempts, w)
			}
		}
	}
}

// undownloaded returns an attempt, without its owner, of which only a worksheet tells.
func undownloaded(exercise string, at time.Time, problem string) Attempt {
	w := Attempt{Attempt: rules.Attempt{Name: "the worksheet", Exercise: exercise, Problem: problem}}
	w.Verdict.Error = "the download has no file"
	w.setTime(at, byList, fromWorksheet)
	return w
}
