package gradebook

import (
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

// handedIn returns the exercises of the reports that pass a test, in the course's order.
func (b *Book) handedIn(reports []verdict.Report, counts func(verdict.Report) bool) (names []string) {
	for _, e := range b.Class.Exercises {
		if slices.ContainsFunc(reports, func(r verdict.Report) bool { return r.Exercise == e.Name && counts(r) }) {
			names = append(names, e.Name)
		}
	}
	return names
}

// worked returns the exercises of the course on which somebody has worked. If there are
// none, it returns those that were handed in.
func (b *Book) worked(reports []verdict.Report) []string {
	for _, counts := range []func(verdict.Report) bool{
		func(r verdict.Report) bool { return b.inCourse(r.Exercise) && showsWork(r) },
		func(r verdict.Report) bool { return !r.Untouched },
	} {
		if names := b.handedIn(reports, counts); names != nil {
			return names
		}
	}
	return b.handedIn(reports, func(verdict.Report) bool { return true })
}

// standsIn reports whether a report is on another file in place of the exercise's notebook.
func standsIn(r verdict.Report) bool { return r.From.As != "" && r.From.Problem != "" }

// showsWork reports whether a file is a sign that its exercise was assigned. A blank notebook is
// not, and neither is a backup, which has every exercise that its student has opened.
func showsWork(r verdict.Report) bool {
	return !r.Untouched && (!standsIn(r) || strings.Contains(r.Submission, number(r.Exercise)))
}

// assignmentOf returns the exercises that the class list describes, if it is a grading
// worksheet. The worksheet does not name them, so they are those that the instructor
// has named, or else those on which most students have worked.
func (b *Book) assignmentOf(reports []verdict.Report) (names []string, err error) {
	sheet := b.Class.List
	if sheet.Worksheet() == nil {
		return nil, nil
	}
	if b.Asked != nil {
		return b.Asked, nil
	}
	for _, e := range b.Class.Exercises {
		if sameAssignment(b.Worksheets[e.Name], sheet) {
			names = append(names, e.Name)
		}
	}
	if names != nil {
		return names, nil
	}
	own := slices.DeleteFunc(slices.Clone(reports), func(r verdict.Report) bool { return sheet.Submitters(r.From.Origin.Student) == nil })
	if len(own) > 0 { // the other folders are from other assignments
		reports = own
	}
	return b.infer(reports)
}

// stray reports whether so few students have worked on an exercise that it was probably not assigned.
func stray(n, all int) bool { return n == 1 && all >= 3 || 10*n <= all }

// infer takes an exercise as assigned if more than half of the students have worked on it.
func (b *Book) infer(reports []verdict.Report) (names []string, err error) {
	candidates := b.worked(reports)
	if len(candidates) <= 1 {
		return candidates, nil
	}
	students := func(exercise string) int {
		seen := map[string]bool{}
		for _, r := range reports {
			if showsWork(r) && r.Exercise != "" && (exercise == "" || r.Exercise == exercise) {
				seen[r.Student] = true
			}
		}
		return len(seen)
	}
	all, unclear := students(""), false
	var counts []string
	for _, name := range candidates {
		n := students(name)
		counts = append(counts, fmt.Sprintf("%s by %d", number(name), n))
		if 2*n > all {
			names = append(names, name)
		} else if !stray(n, all) {
			unclear = true
		}
	}
	if b.Table && (unclear || names == nil) {
		return nil, fmt.Errorf("it is unclear which exercises make up the worksheet's Grade (of %d students, work was handed in for %s): name them, as in --exercise %s",
			all, strings.Join(counts, ", "), numbers(candidates, ","))
	}
	if b.Table {
		b.note("the worksheet's Grade is made up of %s, on which most students have worked (of %d: %s); --exercise chooses others", numbers(names, " and "), all, strings.Join(counts, ", "))
	}
	return names, nil
}

// sameAssignment reports whether two worksheets share a participant. Moodle gives
// students new participant numbers in each assignment.
func sameAssignment(a, b *roster.List) bool {
	return slices.ContainsFunc(a.Worksheet(), func(e roster.Entry) bool {
		s, ok := b.Named(e.Student.ID)
		return ok && s.String() == e.Student.String()
	})
}

// assigned returns the exercises for which the class gets a result.
func (b *Book) assigned(reports []verdict.Report, assignment []string) []string {
	switch {
	case b.Asked != nil:
		return b.Asked
	case b.Table && assignment != nil:
		return assignment
	}
	names := b.worked(reports)
	for _, e := range b.Course.Exercises {
		if rules.DaysLate(b.due(e.Name), b.Now) > 0 && b.mayAdd(e.Name) && !slices.Contains(names, e.Name) {
			names = append(names, e.Name)
		}
	}
	return names
}

// mayAdd reports whether an exercise can get a column without any work on it. It cannot if the
// run is about certain exercises, or if the class list has its points from an earlier run.
func (b *Book) mayAdd(exercise string) bool {
	return b.WholeClass && b.Asked == nil && b.assignment == nil && slices.Contains(b.Course.Names(), exercise) && !b.Class.List.HasPoints(exercise)
}

// Expect announces points by hand for an exercise, which then gets a column if the course file
// lists it. It reports whether the exercise is graded for the whole class. Call it after [Book.Read].
func (b *Book) Expect(exercise string) bool {
	if b.mayAdd(exercise) && !slices.Contains(b.kept, exercise) {
		b.kept = append(slices.Clip(b.kept), exercise)
		b.rules = b.stateRules()
	}
	if !slices.Contains(b.expected, exercise) {
		b.expected = append(b.expected, exercise)
	}
	return b.WholeClass && slices.Contains(b.kept, exercise)
}

// isUncollected reports whether an exercise has a column only because the course file lists it,
// and no worksheet shows who has handed it in.
func (b *Book) isUncollected(exercise string) bool {
	return b.mayAdd(exercise) && b.sheetOf(exercise) == nil && !b.hasFile(exercise)
}

func (b *Book) hasFile(exercise string) bool {
	return slices.ContainsFunc(b.work, func(w work) bool { return w.Exercise == exercise && w.report.Submission != "" })
}

// Uncollected returns a notice for each exercise that is due, but of which no file was found.
// It leaves out those for which the shown reports say so, or give everybody points by hand.
func (b *Book) Uncollected(shown []verdict.Report) (notices rules.Notices) {
	for _, exercise := range b.kept {
		if !b.mayAdd(exercise) || b.hasFile(exercise) || rules.DaysLate(b.due(exercise), b.Now) == 0 {
			continue
		}
		own := slices.DeleteFunc(slices.Clone(shown), func(r verdict.Report) bool { return r.Exercise != exercise })
		allByHand := len(own) > 0 && !slices.ContainsFunc(own, func(r verdict.Report) bool { return !r.ByHand })
		if !allByHand && !slices.ContainsFunc(own, func(r verdict.Report) bool { return r.Lack == rules.NoDownload }) {
			text := number(exercise) + " is due, but no file of it was found: add its download, unless it is graded by hand"
			notices.Add(rules.Notice{Text: text, Decision: !slices.Contains(b.expected, exercise)})
		}
	}
	return notices
}

// keepOnly removes the reports on other exercises, and says so. A student who has no
// other report keeps one without a score.
func (b *Book) keepOnly(exercises []string, reports []verdict.Report) (kept []verdict.Report) {
	other := func(r verdict.Report) bool { return r.Exercise != "" && !slices.Contains(exercises, r.Exercise) }
	has := map[string]bool{}
	for _, r := range reports {
		has[r.Student] = has[r.Student] || !other(r)
	}
	var untouched []string
	for _, r := range reports {
		switch {
		case !other(r):
			kept = append(kept, r)
			continue
		case b.HasLeft(r.Student), standsIn(r):
		case !r.Untouched:
			b.warn("%s is left out, because %s is not among the exercises of this run (%s)", r.Submission, number(r.Exercise), numbers(exercises, ", "))
		case !slices.Contains(untouched, r.Exercise):
			untouched = append(untouched, r.Exercise)
		}
		if !has[r.Student] {
			has[r.Student], r.From.Empty = true, true
			kept = append(kept, verdict.Report{Submission: r.Submission, Student: r.Student, From: r.From, Exercise: exercises[0], MaxScore: b.most(exercises[0]),
				Error: fmt.Sprintf("nothing of %s was handed in, only a notebook of %s", exercises[0], r.Exercise)})
		}
	}
	if untouched != nil {
		b.note("untouched notebooks of %s are left out", numbers(untouched, ", "))
	}
	return kept
}

// most returns the points that an exercise is worth.
func (b *Book) most(name string) int {
	for _, e := range b.Class.Exercises {
		if e.Name == name {
			return e.Max()
		}
	}
	return 0
}

func number(exercise string) string {
	n, _, _ := strings.Cut(exercise, "-")
	return n
}

func numbers(exercises []string, separator string) string {
	return strings.Join(convert.All(exercises, number), separator)
}
