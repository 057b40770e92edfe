package gradebook

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/grade"
	"github.com/faultline-go/faultline/pkg/grade/class"
)

// Sheet is one download of a grading worksheet.
type Sheet struct {
	Path string
	List *class.List
}

// Assignment is an assignment in Moodle, with its latest worksheet.
type Assignment struct {
	Sheet
	Exercises []string
}

// assignment has all worksheets of one assignment, the latest first.
type assignment struct{ sheets []Sheet }

// Assignments returns the assignments whose exercises are known, in the course's order. Call
// it after [Book.Read]. For an upload file, make another book with the same options, but with
// the assignment's list as Class.List and its exercises as Asked.
func (b *Book) Assignments() (known []Assignment) {
	at := map[*assignment]int{}
	for _, e := range b.Class.Exercises {
		a := b.assignmentWith(b.Worksheets[e.Name])
		if a == nil {
			continue
		}
		if _, seen := at[a]; !seen {
			at[a], known = len(known), append(known, Assignment{Sheet: a.sheets[0]})
		}
		known[at[a]].Exercises = append(known[at[a]].Exercises, e.Name)
	}
	return known
}

// groupSheets sorts all worksheets into assignments, and gives each exercise whose worksheet
// the course file names the latest one of that assignment.
func (b *Book) groupSheets() {
	sheets := slices.Clone(b.Sheets)
	for _, exercise := range slices.Sorted(maps.Keys(b.Worksheets)) {
		if list := b.Worksheets[exercise]; list != nil {
			sheets = append(sheets, Sheet{b.listed(exercise).Worksheet.Text, list})
		}
	}
	if own := b.Class.List; own.Worksheet() != nil && !slices.ContainsFunc(sheets, func(s Sheet) bool { return s.List == own }) {
		// A worksheet that is given as the class list overrides the course file's.
		sheets = append(slices.DeleteFunc(sheets, func(s Sheet) bool { return sameAssignment(s.List, own) }), Sheet{List: own})
	}
	slices.SortStableFunc(sheets, func(x, y Sheet) int {
		return cmp.Or(slices.Compare(age(y.List), age(x.List)), strings.Compare(x.Path, y.Path))
	})
	for _, s := range sheets {
		if a := b.assignmentWith(s.List); a != nil {
			a.sheets = append(a.sheets, s)
		} else {
			b.assignments = append(b.assignments, &assignment{[]Sheet{s}})
		}
	}
	named := b.Worksheets
	b.Worksheets = map[string]*class.List{}
	for exercise, list := range named {
		if a := b.assignmentWith(list); a != nil {
			b.Worksheets[exercise] = a.sheets[0].List
		}
	}
}

// age returns numbers that grow from one download of a worksheet to the next, the most
// reliable first: its last submission, the sums of its times and due dates, and its length.
func age(sheet *class.List) []int64 {
	var last, times, dues int64
	for _, e := range sheet.Worksheet() {
		at := max(0, e.Student.HandedIn.Unix())
		last, times, dues = max(last, at), times+at, dues+max(0, e.Student.Due.Unix())
	}
	return []int64{last, times, dues, int64(len(sheet.Worksheet()))}
}

// assignmentWith returns the assignment of a worksheet, or nil.
func (b *Book) assignmentWith(sheet *class.List) *assignment {
	for _, same := range []func(Sheet) bool{
		func(s Sheet) bool { return s.List == sheet },
		func(s Sheet) bool { return sameAssignment(sheet, s.List) },
	} {
		for _, a := range b.assignments {
			if slices.ContainsFunc(a.sheets, same) {
				return a
			}
		}
	}
	return nil
}

// timesOf returns the times that the worksheets give to a student, or to the members of a group.
func (a *assignment) timesOf(rows []class.Entry) (times []time.Time) {
	for _, s := range a.sheets {
		var last time.Time
		for _, row := range rows {
			if same, ok := s.List.Named(row.Student.ID); ok && same.HandedIn.After(last) {
				last = same.HandedIn
			}
		}
		if !last.IsZero() {
			times = append(times, last)
		}
	}
	slices.SortFunc(times, time.Time.Compare)
	return slices.CompactFunc(times, time.Time.Equal)
}

// findWorksheets gives a worksheet to the exercises for which the course file names none. A
// group's folder is no evidence, because it has the same name in every assignment.
func (b *Book) findWorksheets(reports []grade.Report) {
	if len(b.Sheets) == 0 {
		return
	}
	elsewhere := b.fromOtherAssignments(reports)
	workers := map[*assignment]map[string]map[string]bool{} // the folders by exercise, and all of them under ""
	for _, a := range b.assignments {
		workers[a] = map[string]map[string]bool{}
	}
	for i, r := range reports {
		if r.From.Origin.System != moodle || r.Exercise == "" || r.Untouched || elsewhere[i] || b.isGroup(r) {
			continue
		}
		for _, a := range b.assignments {
			if a.sheets[0].List.Submitters(r.From.Origin.Student) == nil {
				continue
			}
			for _, key := range []string{r.Exercise, ""} {
				if workers[a][key] == nil {
					workers[a][key] = map[string]bool{}
				}
				workers[a][key][r.From.Origin.Student] = true
			}
		}
	}
	for _, e := range b.Class.Exercises {
		if b.Worksheets[e.Name] == nil && b.inCourse(e.Name) {
			b.chooseWorksheet(e.Name, workers)
		}
	}
	for _, a := range b.assignments {
		if latest := a.sheets[0]; latest.List != b.Class.List && !slices.Contains(slices.Collect(maps.Values(b.Worksheets)), latest.List) {
			advice := "add the download of its assignment, or name it as an exercise's worksheet in the course file"
			if slices.ContainsFunc(latest.List.Worksheet(), func(e class.Entry) bool { return e.Group != "" }) {
				advice = "groups' folders do not show their assignment, so name it as an exercise's worksheet in the course file"
			}
			b.warn("%s is the worksheet of no exercise, so its extensions are not used and it gets no grades: %s", latest.Path, advice)
		}
	}
}

// chooseWorksheet takes the assignment in which most students have worked on an exercise.
// The exercise must be the main one there, be due with that one, or be in most submissions.
func (b *Book) chooseWorksheet(exercise string, workers map[*assignment]map[string]map[string]bool) {
	var best []*assignment
	most := 1
	for _, a := range b.assignments {
		switch n := len(workers[a][exercise]); {
		case n > most:
			best, most = []*assignment{a}, n
		case n == most:
			best = append(best, a)
		}
	}
	if best == nil {
		return
	}
	fits := len(best) == 1
	if here := workers[best[0]]; 2*most <= len(here[""]) {
		for other, folders := range here {
			fits = fits && (other == "" || len(folders) <= most || b.due(other).Equal(b.due(exercise)))
		}
	}
	if fits {
		b.Worksheets[exercise] = best[0].sheets[0].List
		return
	}
	var paths []string
	for _, a := range best {
		paths = append(paths, a.sheets[0].Path)
	}
	b.warn("it is unclear whether %s belongs to the assignment of %s: name its worksheet in the course file", number(exercise), strings.Join(paths, " or "))
}
