package gradebook

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
)

// assignment is a declared assignment, with what its worksheets say.
type assignment struct {
	*collect.Assignment
	sheets []collect.Table // the latest first
	// rows has each participant once, from the latest worksheet that lists them. Moodle drops the
	// row of a student who has left, and a tutorial group has a worksheet of its own.
	rows []row
	// conflict says why the worksheets cannot all be those of one assignment, or is empty.
	conflict string
	// numbers has the platform's numbers that each name has in the downloads.
	numbers map[string]map[string]bool
}

// row is a participant in one of Moodle's assignments.
type row struct {
	roster.Entry
	sheet collect.Table
}

// merge orders the worksheets of an assignment, and combines their rows.
func (b *Book) merge(a *assignment) {
	unordered := slices.SortedStableFunc(slices.Values(a.sheets), func(x, y collect.Table) int { return b.CompareDownloads(y, x) })
	for a.sheets = nil; len(unordered) > 0; {
		i := max(0, slices.IndexFunc(unordered, func(x collect.Table) bool {
			return !slices.ContainsFunc(unordered, func(y collect.Table) bool { return IsOlder(x, y) })
		}))
		a.sheets, unordered = append(a.sheets, unordered[i]), slices.Delete(unordered, i, i+1)
	}
	seen, first := map[string]bool{}, map[string]collect.Table{}
	for _, sheet := range a.sheets {
		for _, e := range sheet.List.Worksheet() {
			if seen[e.Number] {
				continue
			}
			seen[e.Number], a.rows = true, append(a.rows, row{e, sheet})
			// Moodle gives a student a new number in each assignment.
			who, listed := b.onList(e.Student, sheet.List)
			if other, twice := first[who.ID]; listed && twice && other.Path != sheet.Path {
				a.conflict = fmt.Sprintf("%s and %s are the worksheets of different assignments: move one of them, and its download, into its own folder, such as %s-2", other.Path, sheet.Path, a.Name)
			}
			if listed {
				first[who.ID] = sheet
			}
		}
	}
	if a.conflict != "" {
		b.warn("%s", a.conflict)
		a.sheets, a.rows = nil, nil
	}
}

// regrouped returns a doubt for each student who has changed groups after one of the two had handed in
// an exercise. A worksheet has the groups of the day of its download, also for an old assignment.
func (b *Book) regrouped(exercise string) map[string]string {
	doubts := map[string]string{}
	for _, a := range b.assignmentsOf(exercise) {
		latest := map[string]row{}
		for _, r := range a.rows {
			latest[r.Number] = r
		}
		for _, sheet := range a.sheets {
			hasWork := map[string]bool{} // by group
			for _, e := range sheet.List.Worksheet() {
				hasWork[e.Group] = hasWork[e.Group] || !e.Student.HandedIn.IsZero()
			}
			for _, e := range sheet.List.Worksheet() {
				now := latest[e.Number]
				if e.Group != "" && now.Group != e.Group && (hasWork[e.Group] || hasWork[now.Group]) {
					doubts[b.participant(now).ID] = fmt.Sprintf("%s has the student in the group %q, and %s in %q; give points by hand, or remove the worksheet with the wrong group",
						sheet.Path, e.Group, now.sheet.Path, now.Group)
				}
			}
		}
	}
	return doubts
}

// HasConflict reports whether some folder has the worksheets of several assignments.
func (b *Book) HasConflict() bool {
	return slices.ContainsFunc(b.assignments, func(a *assignment) bool { return a.conflict != "" })
}

// SheetsOf returns the worksheets of an assignment, the latest first.
func (b *Book) SheetsOf(name string) []collect.Table { return b.assignment(name).sheets }

// Sheets returns the worksheets of an exercise, other than those of a resit.
func (b *Book) Sheets(exercise string) (sheets []collect.Table) {
	for _, a := range b.assignmentsOf(exercise) {
		sheets = append(sheets, a.sheets...)
	}
	return sheets
}

// assignmentsOf returns the assignments of an exercise, other than a resit.
func (b *Book) assignmentsOf(exercise string) []*assignment {
	return slices.DeleteFunc(slices.Clone(b.assignments), func(a *assignment) bool { return a.IsResit || !slices.Contains(a.Exercises, exercise) })
}

// assignment returns the assignment with a name. Repositories have one without worksheets.
func (b *Book) assignment(name string) *assignment {
	if i := slices.IndexFunc(b.assignments, func(a *assignment) bool { return a.Name == name }); i >= 0 {
		return b.assignments[i]
	}
	b.assignments = append(b.assignments, &assignment{Assignment: &collect.Assignment{Name: name}})
	return b.assignments[len(b.assignments)-1]
}

// rowsOf returns the rows for a folder of Moodle's download: one, those of a group, or none.
func (a *assignment) rowsOf(o collect.Origin) (rows []row) {
	for _, sheet := range a.sheets {
		if o.Platform != collect.Moodle {
			break
		}
		if entries := sheet.List.Submitters(o.Owner()); len(entries) > 0 {
			isOwn := func(r row) bool { return r.Number == entries[0].Number }
			if group := entries[0].Group; group != "" {
				isOwn = func(r row) bool { return r.Group == group }
			}
			for _, r := range a.rows {
				if isOwn(r) {
					rows = append(rows, r)
				}
			}
			if rows != nil {
				return rows
			}
		}
	}
	return nil
}

// timesOf returns the times of submission that the worksheets give to a student, or to the members of a group.
func (a *assignment) timesOf(rows []row) (times []time.Time) {
	for _, s := range a.sheets {
		var last time.Time
		for _, e := range s.List.Worksheet() {
			isOwn := func(r row) bool { return r.Number == e.Number }
			if !e.Reopened && e.Student.HandedIn.After(last) && slices.ContainsFunc(rows, isOwn) {
				last = e.Student.HandedIn
			}
		}
		if !last.IsZero() {
			times = append(times, last)
		}
	}
	slices.SortFunc(times, time.Time.Compare)
	return slices.CompactFunc(times, time.Time.Equal)
}

// CompareDownloads guesses which of two tables is the later one, if no time shows it. That is the
// one which agrees better with the roster, or else the one that a browser has numbered higher.
func (b *Book) CompareDownloads(x, y collect.Table) int {
	agreement := func(list *roster.List) (n int) {
		for _, row := range list.Students {
			if who, ok := b.onList(row, list); ok && b.HasLeft(who.ID) {
				n--
			} else if !ok || who.String() == row.String() {
				n++
			}
		}
		return n
	}
	return cmp.Or(cmp.Compare(agreement(x.List), agreement(y.List)), cmp.Compare(len(x.Path), len(y.Path)), strings.Compare(x.Path, y.Path))
}

// IsOlder reports whether the times in two worksheets show that the first was downloaded earlier.
func IsOlder(x, y collect.Table) bool {
	return slices.Compare(age(x.List, y.List), age(y.List, x.List)) < 0
}

// age returns numbers that grow from one download of a worksheet to the next, the most reliable
// first: its last change, and the sums of its times of submission, of grading and of its due dates.
// It takes only the students whom the other download also has.
func age(sheet, other *roster.List) []int64 {
	var last, times, gradings, dues int64
	for _, e := range sheet.Worksheet() {
		if _, shared := other.Named("#" + e.Number); shared {
			at, graded := max(0, e.Student.HandedIn.Unix()), max(0, e.Graded.Unix())
			last, times, gradings = max(last, at, graded), times+at, gradings+graded
			dues += max(0, e.Student.Due.Unix())
		}
	}
	return []int64{last, times, gradings, dues}
}
