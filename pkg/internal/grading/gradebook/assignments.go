package gradebook

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// Sheet is one download of a grading worksheet.
type Sheet struct {
	Path string
	List *roster.List
}

// Assignment is an assignment in Moodle, with its latest worksheet.
type Assignment struct {
	Sheet
	// Rivals are its other worksheets that nothing shows to be older.
	Rivals    []Sheet
	Exercises []string
}

// assignment has all worksheets of one assignment, the latest first.
type assignment struct {
	sheets []Sheet
	list   *roster.List // the latest, with the rows that only earlier ones have
}

// Assignments returns the assignments whose exercises are known, in the course's order. Call
// it after [Book.Read].
func (b *Book) Assignments() (known []Assignment) {
	at := map[*assignment]int{}
	for _, e := range b.Class.Exercises {
		a := b.assignmentWith(b.Worksheets[e.Name])
		if a == nil {
			continue
		}
		if _, seen := at[a]; !seen {
			rivals := slices.DeleteFunc(slices.Clone(a.sheets[1:]), func(s Sheet) bool { return compareAges(s.List, a.sheets[0].List) < 0 })
			at[a], known = len(known), append(known, Assignment{Sheet: a.sheets[0], Rivals: rivals})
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
			sheets = append(sheets, Sheet{b.Course.Listed(exercise).Worksheet.Text, list})
		}
	}
	if own := b.Class.List; own.Worksheet() != nil && !slices.ContainsFunc(sheets, func(s Sheet) bool { return s.List == own }) {
		// A worksheet that is given as the class list overrides the course file's.
		sheets = append(slices.DeleteFunc(sheets, func(s Sheet) bool { return sameAssignment(s.List, own) }), Sheet{List: own})
	}
	for _, s := range sheets {
		if a := b.assignmentWith(s.List); a != nil {
			a.sheets = append(a.sheets, s)
		} else {
			b.assignments = append(b.assignments, &assignment{sheets: []Sheet{s}})
		}
	}
	for _, a := range b.assignments {
		b.merge(a)
	}
	named := b.Worksheets
	b.Worksheets = map[string]*roster.List{}
	for exercise, list := range named {
		if a := b.assignmentWith(list); a != nil {
			b.Worksheets[exercise] = a.list
		}
	}
}

// merge orders the worksheets of an assignment, and combines their rows. Moodle drops the row of
// a student who has left, although a team may still depend on it.
func (b *Book) merge(a *assignment) {
	slices.SortStableFunc(a.sheets, func(x, y Sheet) int { return cmp.Or(compareAges(y.List, x.List), b.CompareDownloads(y, x)) })
	a.list = a.sheets[0].List
	for _, earlier := range a.sheets[1:] {
		dropped := slices.DeleteFunc(slices.Clone(earlier.List.Worksheet()), func(e roster.Entry) bool {
			_, ok := a.list.Named(e.Student.ID)
			return ok
		})
		aliases := map[string][]rules.Identity{}
		for _, e := range dropped {
			who, _ := b.onList(e.Student, earlier.List)
			for _, alias := range b.enrolment[who.ID].Aliases {
				aliases[e.Student.ID] = append(aliases[e.Student.ID], rules.Identity{Name: alias.Name, Email: alias.Email})
			}
		}
		if len(dropped) > 0 {
			a.list = a.list.With(dropped, aliases)
		}
	}
}

// CompareDownloads guesses which of two tables is the later one, if no time shows it. That is the
// one which agrees better with the roster, or else the one that a browser has numbered higher.
func (b *Book) CompareDownloads(x, y Sheet) int {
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

// compareAges returns a positive number if x is the later download of a worksheet, and 0 if their
// times do not tell.
func compareAges(x, y *roster.List) int { return slices.Compare(age(x, y), age(y, x)) }

// age returns numbers that grow from one download of a worksheet to the next, the most reliable
// first: its last change, and the sums of its times of submission, of grading and of its due dates.
// It takes only the students whom the other download also has.
func age(sheet, other *roster.List) []int64 {
	var last, times, gradings, dues int64
	for _, e := range sheet.Worksheet() {
		if _, shared := other.Named(e.Student.ID); shared {
			at, graded := max(0, e.Student.HandedIn.Unix()), max(0, e.Graded.Unix())
			last, times, gradings = max(last, at, graded), times+at, gradings+graded
			dues += max(0, e.Student.Due.Unix())
		}
	}
	return []int64{last, times, gradings, dues}
}

// assignmentWith returns the assignment of a worksheet, or nil.
func (b *Book) assignmentWith(sheet *roster.List) *assignment {
	for _, same := range []func(Sheet) bool{
		func(s Sheet) bool { return s.List == sheet },
		func(s Sheet) bool { return sameAssignment(sheet, s.List) },
	} {
		for _, a := range b.assignments {
			if a.list != nil && a.list == sheet || slices.ContainsFunc(a.sheets, same) {
				return a
			}
		}
	}
	return nil
}

// timesOf returns the times that the worksheets give to a student, or to the members of a group.
func (a *assignment) timesOf(rows []roster.Entry) (times []time.Time) {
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
func (b *Book) findWorksheets(reports []verdict.Report) {
	if len(b.Sheets) == 0 {
		return
	}
	elsewhere := b.fromOtherAssignments(reports)
	workers := map[*assignment]map[string]map[string]bool{} // the folders by exercise, and all of them under ""
	for _, a := range b.assignments {
		workers[a] = map[string]map[string]bool{}
	}
	for i, r := range reports {
		if r.From.Origin.System != moodle || r.Exercise == "" || !showsWork(r) || elsewhere[i] || b.isGroup(r) {
			continue
		}
		for _, a := range b.assignments {
			if a.list.Submitters(r.From.Origin.Student) == nil {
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
		if a.list != b.Class.List && !slices.Contains(slices.Collect(maps.Values(b.Worksheets)), a.list) {
			advice := "add the download of its assignment, or name it as an exercise's worksheet in the course file"
			if slices.ContainsFunc(a.list.Worksheet(), func(e roster.Entry) bool { return e.Group != "" }) {
				advice = "groups' folders do not show their assignment, so name it as an exercise's worksheet in the course file"
			}
			b.warn("%s is the worksheet of no exercise, so its extensions are not used and it gets no grades: %s", a.sheets[0].Path, advice)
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
		b.Worksheets[exercise] = best[0].list
		return
	}
	var paths []string
	for _, a := range best {
		paths = append(paths, a.sheets[0].Path)
	}
	b.warn("it is unclear whether %s belongs to the assignment of %s: name its worksheet in the course file", number(exercise), strings.Join(paths, " or "))
}
