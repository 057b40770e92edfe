// Package roster says who is who in a class: which student handed in a file, by
// where the paths of all files differ ([Students]), and what the class's own list
// says of them ([List]). [Follow] finds out which rows of a term's rosters and
// platform tables are the same student, and who has left.
package roster

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"
)

// Student is somebody who handed in, or who is on the class's list.
type Student struct {
	// ID tells students apart: the number or login of the class's list, or
	// else what a folder or file is called after the student.
	ID string `json:"id"`
	// What only a class's list says. Last holds the whole name if it is not split.
	Last  string `json:"last_name"`
	First string `json:"first_name"`
	Email string `json:"email"`
	// HandedIn is when, as Moodle's grading worksheet says it. Zero: it is not said.
	HandedIn time.Time `json:"-"`
	// Due is the student's deadline in a grading worksheet, including any extension. It is
	// zero if the worksheet states none.
	Due time.Time `json:"-"`
}

// String is the student's name as one says it.
func (s Student) String() string {
	if name := strings.TrimSpace(s.First + " " + s.Last); name != "" {
		return name
	}
	return s.ID
}

// File is something that was found where the submissions are.
type File struct {
	// Parts are its folders from the outside in, then its own name without the
	// ending. A folder without files has only folders.
	Parts []string
	// Above is the folder that all of Parts lies in. It names the student where
	// nothing else does, as when somebody gives one student's folder.
	Above string
	// Exercise is the exercise that the file is for, or "".
	Exercise string
	// Beside says that the file is none that is graded. It does not help to find
	// out which part of the paths names the students.
	Beside bool
}

// Origin is who handed a file in, and when, as far as its path says.
type Origin struct {
	Student string // one name for all files of a student
	// Who is the student on the class's list; its ID is empty if there is none.
	Who Student
	// System is the platform whose way of naming this is: its times of files are
	// those of the download. "" is none.
	System string
	Late   bool      // Canvas says so; it does not say by how much
	Time   time.Time // zero: the path does not say
}

// Students finds out who handed in each of the files. Platforms have their ways
// of naming files. Elsewhere, the students' names are the part of the paths that
// tells the submissions of an exercise apart, the outermost if there are several;
// parts that are on the class's list come first. The list may be nil. Where one name
// has the same exercise in two folders, these folders are part of the names.
func Students(files []File, list *List) []Origin {
	origins := make([]Origin, len(files))
	var rest []File
	withCanvas := fromCanvas(files)
	for i, f := range files {
		if origins[i] = named(append([]string{f.Above}, f.Parts...), withCanvas); origins[i].Student == "" && !f.Beside {
			rest = append(rest, f)
		}
	}
	level := telling(rest, list, downloads(files, withCanvas))
	folders := map[[2]string]string{}
	shared := map[string]bool{}
	places := make([]string, len(files))
	for i, f := range files {
		if origins[i].Student != "" {
			continue
		}
		name, at := f.student(level, list)
		if origins[i].Student = name; list.has(name) {
			continue
		}
		places[i] = f.place(name, at)
		key := [2]string{name, f.Exercise}
		if other, ok := folders[key]; ok && other != places[i] && !f.Beside {
			shared[name] = true
		}
		if !f.Beside {
			folders[key] = places[i]
		}
	}
	for i, o := range origins {
		if places[i] != "" && shared[o.Student] {
			origins[i].Student = places[i]
		}
		origins[i].Student = norm.NFC.String(origins[i].Student) // a Mac parts letters from their accents
	}
	list.identify(origins, files)
	return origins
}

// place is the name at a level with the folders around it, and with the first folder in
// it that says something: tue/anna and tue/ben may be two students.
func (f File) place(name string, level int) string {
	parts := append(slices.Clone(f.Parts[:max(level, 0)]), name)
	for i := level + 1; i < len(f.Parts)-1; i++ {
		if inner := f.part(i); inner != "" {
			return strings.Join(append(parts, inner), "/")
		}
	}
	return strings.Join(parts, "/")
}

// above is the level of File.Above.
const above = -1

// downloads are the paths of the folders around what a platform has named.
func downloads(files []File, withCanvas bool) map[string]bool {
	folders := map[string]bool{}
	for _, f := range files {
		for i := 1; named(f.Parts[min(i, len(f.Parts)):], withCanvas).Student != ""; i++ {
			folders[strings.Join(f.Parts[:i], "/")] = true
		}
	}
	return folders
}

// telling is the index in Parts, or above, that tells most files apart. The folder of
// a download names no student.
func telling(files []File, list *List, downloads map[string]bool) int {
	deepest := 0
	for _, f := range files {
		deepest = max(deepest, len(f.Parts))
	}
	best, most := 0, 0
	for i := range deepest + 1 {
		level := i
		if i == deepest {
			level = above
		}
		found := map[[2]string]bool{}
		for _, f := range files {
			if name := f.part(level); name != "" && !downloads[strings.Join(f.Parts[:level+1], "/")] {
				found[[2]string{name, f.Exercise}] = true
			}
		}
		score := len(found)
		for pair := range found {
			if list.has(pair[0]) {
				score += len(files)
			}
		}
		if score > most {
			best, most = level, score
		}
	}
	return best
}

// student is the part at that level, and the level. A folder inside it counts if only
// that one is on the list; any other part, if this one says nothing.
func (f File) student(level int, list *List) (string, int) {
	name := f.part(level)
	for i := range len(f.Parts) - 1 {
		if other := f.part(i); list.lookUp(other) != nobody && !list.has(name) && (i > level || name == "") {
			return other, i
		}
	}
	if name != "" {
		return name, level
	}
	for i := range f.Parts {
		if name := f.part(i); name != "" {
			return name, i
		}
	}
	if len(f.Parts) == 0 {
		return f.Above, above
	}
	return f.Parts[len(f.Parts)-1], len(f.Parts) - 1
}

// numbered is what browsers and file managers add to a name that is taken.
var numbered = regexp.MustCompile(`^Copy of | ?\(\d+\)$`)

// anonymous fits names that are no student's: a folder of the course, and what people
// call the versions of their work.
var anonymous = regexp.MustCompile(`(?i)^(exercises|late|draft|final|old|new|fixed|copy|backup|solution|submission|untitled|version|v)[-_ ]?\d{0,2}$`)

// edges are what parts a name from what stands before or behind it.
const edges = "-_. "

// part is what the path says at that level beside the exercise's name.
func (f File) part(level int) string {
	path := append([]string{f.Above}, f.Parts...)
	if level++; level >= len(path) { // above is 0 there
		return ""
	}
	part := numbered.ReplaceAllString(path[level], "")
	// GitHub Classroom clones into NAME-submissions/NAME-LOGIN.
	if level > 0 {
		if assignment, ok := strings.CutSuffix(path[level-1], "-submissions"); ok {
			part = strings.TrimPrefix(part, assignment+"-")
		}
	}
	if assignment, ok := strings.CutSuffix(part, "-submissions"); ok && level+1 < len(path) && strings.HasPrefix(path[level+1], assignment+"-") {
		return ""
	}
	if number, topic, ok := strings.Cut(f.Exercise, "-"); ok {
		part = strings.Replace(strings.Replace(part, f.Exercise, "", 1), topic, "", 1)
		if part = strings.Trim(part, edges); part == number {
			return ""
		}
		for _, edge := range edges {
			part = strings.TrimSuffix(strings.TrimPrefix(part, number+string(edge)), string(edge)+number)
		}
	}
	if part = strings.Trim(part, edges); anonymous.MatchString(part) {
		return ""
	}
	return part
}

// The names that platforms give to files. Moodle and Canvas put their own number
// of the student behind the name, Canvas then that of the file.
var (
	moodle     = regexp.MustCompile(`^(.+?)_assignsubmission_`) // the default group has no number
	canvas     = regexp.MustCompile(`^(.+?)(_LATE)?(_\d+)_\d{3,}_`)
	blackboard = regexp.MustCompile(`^[^_]*_(.+)_attempt_(\d{4}(?:-\d\d){5})`)
)

// dated fits the numbers in a name such as hw_2026_1103_04b.
var dated = regexp.MustCompile(`_20\d\d_?[01]\d[0-3]\d_`)

// fromCanvas says whether names that look like those of Canvas are. In a download,
// several students share a folder. If none do, a date in a name, or one name in two
// folders, shows that students chose the names themselves.
func fromCanvas(files []File) bool {
	numbers, folders, chosen := map[string]string{}, map[string]string{}, false
	for _, f := range files {
		i := slices.IndexFunc(f.Parts, canvas.MatchString)
		if i < 0 {
			continue
		}
		m, folder := canvas.FindStringSubmatch(f.Parts[i]), f.Above+"/"+strings.Join(f.Parts[:i], "/")
		if cmp.Or(numbers[folder], m[3]) != m[3] {
			return true
		}
		chosen = chosen || dated.MatchString(m[0]) || cmp.Or(folders[m[0]], folder) != folder
		numbers[folder], folders[m[0]] = m[3], folder
	}
	return !chosen
}

func named(parts []string, withCanvas bool) Origin {
	for _, part := range parts {
		if m := moodle.FindStringSubmatch(part); m != nil {
			return Origin{Student: m[1], System: "Moodle"}
		}
		if m := blackboard.FindStringSubmatch(part); m != nil {
			at, err := time.ParseInLocation("2006-01-02-15-04-05", m[2], time.Local)
			if err == nil {
				return Origin{Student: m[1], System: "Blackboard", Time: at}
			}
		}
		if m := canvas.FindStringSubmatch(part); m != nil && withCanvas {
			return Origin{Student: m[1] + m[3], System: "Canvas", Late: m[2] != ""}
		}
	}
	return Origin{}
}
