package gradebook

import (
	"cmp"
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// download has the files of one assignment in Moodle or Canvas. Neither names the
// assignment, and neither puts a time into its download.
type download struct {
	path     string
	students map[string]bool
	worked   map[string]map[string]bool // the students who have worked on each exercise
	// numbers are those of files in Canvas, or of participants in Moodle. They grow with time.
	numbers map[int]bool
	first   int
}

var (
	canvasFile   = regexp.MustCompile(`^(.*/)?[^/]+?_\d+_(\d{3,})_`)
	moodleFolder = regexp.MustCompile(`^(.*/)?[^/]+?(?:_(\d+))?_assignsubmission_`)
)

// fromOtherAssignments reports for each report whether it was handed in for another
// assignment than that of its exercise.
func (b *Book) fromOtherAssignments(reports []verdict.Report) []bool {
	byPath, of := map[string]*download{}, make([]*download, len(reports))
	for i, r := range reports {
		pattern := map[string]*regexp.Regexp{canvas: canvasFile, moodle: moodleFolder}[r.From.Origin.System]
		if pattern == nil || r.Exercise == "" {
			continue
		}
		m := pattern.FindStringSubmatch(r.From.Path)
		if m == nil {
			continue
		}
		dir := path.Clean(m[1])
		if byPath[dir] == nil {
			byPath[dir] = &download{path: dir, students: map[string]bool{}, worked: map[string]map[string]bool{}, numbers: map[int]bool{}}
		}
		d, who := byPath[dir], platformNumber.ReplaceAllString(r.From.Origin.Student, "")
		if of[i], d.students[who] = d, true; d.worked[r.Exercise] == nil {
			d.worked[r.Exercise] = map[string]bool{}
		}
		if showsWork(r) {
			d.worked[r.Exercise][who] = true
		}
		if n, err := strconv.Atoi(m[2]); err == nil && !b.isGroup(r) {
			d.numbers[n], d.first = true, min(n, cmp.Or(d.first, n))
		}
	}
	downloads := slices.SortedFunc(maps.Values(byPath), func(x, y *download) int {
		return cmp.Or(cmp.Compare(x.first, y.first), strings.Compare(x.path, y.path))
	})
	other := make([]bool, len(reports))
	for i, d := range of {
		other[i] = d != nil && !d.isFor(reports[i].Exercise, downloads)
	}
	return other
}

func (b *Book) isGroup(r verdict.Report) bool { return b.groupOf(r) != "" }

// groupOf returns the group to which some worksheet gives a report's folder, or "".
func (b *Book) groupOf(r verdict.Report) string {
	for _, a := range b.assignments {
		if entries := a.list.Submitters(r.From.Origin.Student); len(entries) > 0 && entries[0].Group != "" {
			return entries[0].Group
		}
	}
	return ""
}

// isFor reports whether a download is that of an exercise's assignment. Of the downloads,
// which are in order of time, this is the first one in which at least half as many students
// have worked on the exercise as in any other. The same assignment may be downloaded twice,
// and another section of the class may have its own.
func (d *download) isFor(exercise string, downloads []*download) bool {
	most := 0
	for _, other := range downloads {
		most = max(most, len(other.worked[exercise]))
	}
	own := downloads[slices.IndexFunc(downloads, func(other *download) bool { return 2*len(other.worked[exercise]) >= most })]
	here := len(d.worked[exercise])
	if d == own || overlap(d.numbers, own.numbers) {
		return !d.isStray(exercise)
	}
	return !overlap(d.students, own.students) && 2*here > len(d.students)
}

// isStray reports whether hardly anybody has worked on an exercise, while most have worked on another.
func (d *download) isStray(exercise string) bool {
	return stray(len(d.worked[exercise]), len(d.students)) && slices.ContainsFunc(slices.Collect(maps.Values(d.worked)), func(students map[string]bool) bool {
		return 2*len(students) > len(d.students)
	})
}

func overlap[K comparable](a, b map[K]bool) bool {
	for key := range a {
		if b[key] {
			return true
		}
	}
	return false
}
