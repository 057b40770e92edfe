package gradebook

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// Receipt says that a run has seen a file. If the file disappears, as with a download that was
// removed by mistake, its grade becomes unknown instead of lower.
type Receipt struct {
	// Student is any name that the class list has for the student, or the name of a team.
	Student  string
	Exercise string // the full name
	// Content is as in a [Time], or else inRepository.
	Content string
	// Points are what the checks gave.
	Points float64
	File   string
}

// inRepository is the content of every commit, since a later one may replace it.
const inRepository = "repository"

func (w Attempt) receipt() (_ Receipt, ok bool) {
	r := Receipt{Student: w.owner, Exercise: w.Exercise, Content: w.Submission.Content(), Points: w.Score, File: w.Name}
	if w.Submission.Repository != "" {
		r.Content = inRepository
	}
	return r, w.owner != "" && w.Exercise != "" && w.Submission.Path != "" && !w.Empty && !w.Elsewhere
}

type receiptKey struct{ owner, exercise, content string }

func (b *Book) keyOf(r Receipt) receiptKey {
	if owner, ok := b.Student(r.Student, r.Exercise); ok {
		r.Student = owner
	}
	return receiptKey{r.Student, r.Exercise, r.Content}
}

// Receipts returns Options.Received with today's points, followed by the files that are new.
func (b *Book) Receipts() []Receipt {
	all, at, isCurrent := slices.Clone(b.Received), map[receiptKey]int{}, map[int]bool{}
	for i, r := range all {
		at[b.keyOf(r)] = i
	}
	for _, w := range b.Attempts {
		r, ok := w.receipt()
		if !ok || w.Stranger {
			continue
		}
		key := b.keyOf(r)
		if _, seen := at[key]; !seen {
			at[key], all = len(all), append(all, r)
		}
		if i := at[key]; w.Problem == "" && (!isCurrent[i] || r.Points > all[i].Points) {
			all[i].Points, isCurrent[i] = r.Points, true
		}
	}
	return all
}

// addLost adds a clue for each file that an earlier run has seen, and that is gone.
func (b *Book) addLost() {
	present, byFile := map[receiptKey]bool{}, map[[2]string]bool{}
	for _, w := range b.Attempts {
		if r, ok := w.receipt(); ok || w.Empty && w.author != nil { // a classmate's quiz is there, but earns nothing
			present[b.keyOf(r)], byFile[[2]string{r.File, r.Content}] = true, true
		}
	}
	for _, r := range b.Received {
		key := b.keyOf(r)
		if present[key] || byFile[[2]string{r.File, r.Content}] { // the file may have got another owner
			continue
		}
		w := Attempt{Attempt: rules.Attempt{Name: r.File, Exercise: r.Exercise, Clue: true, Score: r.Points}}
		w.Problem = r.File + " was there in an earlier run, but is gone; put it back, or remove its line from received.csv if it should not count"
		w.Verdict.Error, w.Submission.Origin = "the file is gone", collect.ReadOrigin(r.File)
		if _, isPerson := b.people.byID[key.owner]; isPerson {
			w.Student = key.owner
		} else {
			w.Team = key.owner
		}
		for _, i := range b.linesOf[key.owner] {
			line := b.Times[i]
			if line.Exercise == r.Exercise && line.Content == r.Content && !line.At.IsZero() && (w.HandedIn.IsZero() || line.At.Before(w.HandedIn)) {
				w.setTime(line.At, byRecord, "according to the "+byRecord)
			}
		}
		b.Attempts = append(b.Attempts, w)
	}
}
