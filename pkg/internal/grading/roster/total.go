package roster

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
)

// total is a column that Canvas, when it imports the table, knows as no assignment.
const total = "Final Points"

// fillTotal writes the sum of each row as it now stands, including the exercises of earlier runs.
func (f *filling) fillTotal() {
	at := slices.IndexFunc(f.out[f.table.Header], func(title string) bool { return fold(title) == fold(total) })
	parts := f.partsOfTotal()
	switch {
	case at >= 0 && f.canvas, len(parts) == 0: // Canvas computes its own total
		return
	case at < 0 && len(f.columns) < 2 && (len(parts) < 2 || f.canvas):
		return
	case at < 0:
		at = f.addColumn(total)
	}
	for i, row := range f.rows {
		var sum rules.Entry
		for _, part := range parts {
			sum = sum.Plus(f.entryIn(i, part))
		}
		if sum.State == rules.Pending || sum.State == rules.Unknown {
			f.set(row, at, "")
		} else {
			f.set(row, at, Number(sum.Points))
		}
	}
}

// entryIn returns what a student's cell adds to the total.
func (f *filling) entryIn(student, at int) rules.Entry {
	cell := table.Table{Rows: f.out}.Cell(f.rows[student], at)
	exercises, graded := f.filled[at]
	sum, _ := sumOf(f.columns, exercises, f.entries(student))
	switch points, ok := table.Number(cell); {
	case excused.MatchString(cell):
		return rules.Entry{}
	case sum.State == rules.Unknown:
		return sum
	case ok:
		return rules.Entry{State: rules.Earned, Points: points}
	case graded && cell == "":
		return rules.Entry{}
	}
	f.notices.Note("%s of %s is unknown, because %q has no number: write the points there, or 0 if nothing was handed in", total, f.Students[student], f.out[f.table.Header][at])
	return rules.Entry{State: rules.Unknown}
}

// ownTitle matches the title of a column that an earlier run has added.
var ownTitle = regexp.MustCompile(`^(\d\d[a-z]-[a-z0-9-]+|own\d\d[a-z])$`)

// partsOfTotal returns the columns of the table that make up the total, so that no exercise
// counts twice. The columns of this run come first, and then those with the fewest exercises.
func (f *filling) partsOfTotal() (parts []int) {
	titles := f.out[f.table.Header]
	var earlier []int
	for at, title := range titles {
		used := slices.ContainsFunc(f.rows, func(row int) bool { return isNumber(f.table.Cell(row, at)) })
		if f.filled[at] == nil && numbersIn(title) != nil && !notPoints.MatchString(title) && (used || ownTitle.MatchString(title)) {
			earlier = append(earlier, at)
		}
	}
	slices.SortStableFunc(earlier, func(a, b int) int { return cmp.Compare(len(numbersIn(titles[a])), len(numbersIn(titles[b]))) })
	current := slices.SortedFunc(maps.Keys(f.filled), func(a, b int) int { return cmp.Or(cmp.Compare(len(f.filled[b]), len(f.filled[a])), cmp.Compare(a, b)) })
	counted := map[string]bool{}
	for _, at := range slices.Concat(current, earlier) {
		numbers := numbersIn(titles[at])
		if slices.ContainsFunc(numbers, func(n string) bool { return counted[n] }) {
			if slices.ContainsFunc(numbers, func(n string) bool { return !counted[n] }) {
				f.notices.Note("%s leaves out %q, which shares an exercise with another column", total, titles[at])
			}
			continue
		}
		for _, n := range numbers {
			counted[n] = true
		}
		parts = append(parts, at)
	}
	return parts
}

// numbersIn returns the numbers of the exercises that a title names.
func numbersIn(title string) []string {
	numbers := slices.DeleteFunc(notAlphanum.Split(strings.ToLower(title), -1), func(word string) bool { return !exerciseNumber.MatchString(word) })
	if len(numbers) == 0 {
		return nil
	}
	return numbers
}
