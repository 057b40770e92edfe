package collect

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"golang.org/x/text/unicode/norm"
)

// Move is a proposal for a file or folder that lies in no assignment. No grade rests on it until
// the instructor has made it. Its paths are relative to the class's folder.
type Move struct {
	From string
	// To has the new path, or several if the file holds work on several exercises. It is empty if
	// the instructor must decide, and Why then gives the reason.
	To  []string
	Why string
}

// Hints are what a class's other files say about undeclared files.
type Hints struct {
	People People
	// Worksheets has the exercises for which the course file names a worksheet, by its path.
	Worksheets map[string][]string
	// Counted has the student whose grade came from a file in the last run, by the file's path
	// relative to the class's folder.
	Counted map[string]string
	// Due returns the time at which an exercise is due.
	Due func(exercise string) time.Time
}

// mover works out the moves.
type mover struct {
	*Inventory
	Hints
	moves  []Move
	placed map[*File]string // the assignment of each file in a download
}

// Moves returns a proposal for everything that lies in no declared folder.
func (inv *Inventory) Moves(h Hints) []Move {
	m := &mover{Inventory: inv, Hints: h, placed: map[*File]string{}}
	var fromPlatforms, rest []*File
	for _, f := range inv.undeclared {
		if f.origin = h.People.onPlatform(partsBelow(inv.dir, f.Path)); f.origin.Platform != "" {
			fromPlatforms = append(fromPlatforms, f)
		} else {
			rest = append(rest, f)
		}
	}
	for _, download := range groupBy(fromPlatforms, func(f *File) string { return f.origin.Download }) {
		m.moveDownload(download)
	}
	rest = slices.DeleteFunc(rest, func(f *File) bool {
		return m.moveTable(f) || slices.ContainsFunc(m.moves, func(move Move) bool { return move.From == m.relative(f.onDisk) })
	})
	for _, files := range groupBy(rest, func(f *File) string { return m.ownerOf(f) }) {
		m.moveFilesOfOneOwner(files)
	}
	// What lies within a folder that is moved must leave it first.
	slices.SortStableFunc(m.moves, func(a, b Move) int { return cmp.Compare(strings.Count(b.From, "/"), strings.Count(a.From, "/")) })
	return m.moves
}

func (m *mover) move(path string, to ...string) {
	for i := range to {
		to[i] = filepath.Join(filepath.Base(m.dir), to[i])
	}
	m.moves = append(m.moves, Move{From: m.relative(path), To: to})
}

func (m *mover) leave(path, why string) {
	if match := assignmentName.FindStringSubmatch(partsBelow(m.dir, path)[0]); match != nil && filepath.Dir(path) != m.dir {
		why = "the course file does not list every exercise of " + match[1]
	}
	m.moves = append(m.moves, Move{From: m.relative(path), Why: why})
}

// exerciseOf returns the listed exercise whose notebook a file is, or "".
func (m *mover) exerciseOf(f *File) string {
	var e *exercise.Exercise
	switch f.form {
	case readable:
		e, _ = identify(f.notebook, f.Path, m.known) // a notebook of no exercise follows its owner's other files
	case damaged, script:
		e = named(f.Path, m.known)
	}
	if !slices.Contains(m.listed, e) {
		return ""
	}
	return e.Name
}

// common returns the exercises whose notebooks more than half of the owners of some files have.
func (m *mover) common(files []*File, counts func(*File) bool) (names []string) {
	all, owners := map[string]bool{}, map[string]map[string]bool{}
	for _, f := range files {
		if name := m.exerciseOf(f); name != "" {
			if all[f.origin.Owner()] = true; owners[name] == nil {
				owners[name] = map[string]bool{}
			}
			if counts(f) {
				owners[name][f.origin.Owner()] = true
			}
		}
	}
	for _, e := range m.listed {
		if 2*len(owners[e.Name]) > len(all) {
			names = append(names, e.Name)
		}
	}
	return names
}

// assignmentFor returns the folder for the files of one download, or "" if that is unclear.
func (m *mover) assignmentFor(files []*File) string {
	names := m.common(files, func(*File) bool { return true })
	if counted := m.common(files, func(f *File) bool { return m.Counted[m.relative(f.Path)] != "" }); len(names) > 1 && counted != nil {
		names = counted
	}
	if names == nil || slices.ContainsFunc(names, func(name string) bool { return !m.Due(name).Equal(m.Due(names[0])) }) {
		return ""
	}
	for _, shared := range m.Worksheets {
		if !slices.ContainsFunc(names, func(name string) bool { return !slices.Contains(shared, name) }) {
			return folderOf(shared)
		}
	}
	if !slices.ContainsFunc(files, func(f *File) bool { return f.form == readable && !strings.Contains(filepath.Base(f.Path), "-resit") }) {
		return folderOf(names) + "-resit"
	}
	return folderOf(names)
}

// moveDownload moves a download as a whole. If it is no archive and spans several assignments, its
// entries move one by one, except in Canvas, where an old notebook would then seem punctual.
func (m *mover) moveDownload(files []*File) {
	origin, to := files[0].origin, m.assignmentFor(files)
	path := filepath.Join(m.dir, origin.Download)
	isPacked := strings.HasPrefix(path+"/", files[0].onDisk+"/")
	if isPacked {
		path = files[0].onDisk
	}
	hasOthers := slices.ContainsFunc(m.undeclared, func(f *File) bool {
		return strings.HasPrefix(f.Path, path+"/") && f.origin.Download != origin.Download && !tableName.MatchString(f.Path)
	})
	const unclear = "it is unclear to which assignment it belongs"
	switch {
	case slices.ContainsFunc(m.moves, func(move Move) bool { return move.From == m.relative(path) }):
	case to != "" && (isPacked || path != m.dir && !hasOthers):
		m.place(files, path, to)
	case isPacked, to == "" && origin.Platform == Canvas && path != m.dir:
		m.leave(path, unclear)
	default:
		for _, entry := range groupBy(files, func(f *File) string { return f.topIn(path) }) {
			own := to
			if origin.Platform != Canvas {
				same := slices.DeleteFunc(slices.Clone(files), func(f *File) bool { return f.origin != entry[0].origin })
				own = cmp.Or(m.assignmentFor(same), to)
			}
			if own == "" {
				m.leave(entry[0].topIn(path), unclear)
			} else {
				m.place(entry, entry[0].topIn(path), own)
			}
		}
	}
}

func (m *mover) place(files []*File, path, assignment string) {
	for _, f := range files {
		m.placed[f] = assignment
	}
	m.move(path, filepath.Join(append([]string{assignment}, partsBelow(m.dir, path)...)...))
}

// moveTable reports whether a file is a platform's table, and moves it. A worksheet follows its
// participants' numbers, unless the course file names it.
func (m *mover) moveTable(f *File) bool {
	if m.ownerOf(f) != "" && m.People != nil { // a student could forge one
		return false
	}
	t, isExport := readTable(f)
	name := strings.Join(partsBelow(m.dir, f.Path), " ")
	if isExport {
		m.move(f.Path, filepath.Join(Gradebooks, name))
		return true
	}
	if t.List.Worksheet() == nil {
		return false
	}
	for path, exercises := range m.Worksheets {
		if isSameFile(path, f.Path) {
			m.move(f.Path, filepath.Join(folderOf(exercises), filepath.Base(f.Path)))
			return true
		}
	}
	fitting := map[string]bool{}
	for file, assignment := range m.placed {
		if file.origin.Platform == Moodle && !fitting[assignment] && len(t.List.Submitters(file.origin.Owner())) > 0 {
			fitting[assignment] = true
		}
	}
	if folders := slices.Collect(maps.Keys(fitting)); len(folders) == 1 {
		m.move(f.Path, filepath.Join(folders[0], name))
	} else {
		m.leave(f.Path, "it is unclear of which assignment it is the worksheet")
	}
	return true
}

// ownerOf returns the name of the folder for a file that no platform has named, or "".
func (m *mover) ownerOf(f *File) string {
	parts := partsBelow(m.dir, f.onDisk)
	for _, part := range parts[:len(parts)-1] {
		if m.People.has(Origin{Name: norm.NFC.String(part)}) {
			return part
		}
	}
	inClone := func(path string) bool { return f.clone != "" && strings.HasPrefix(path, m.relative(f.clone)+"/") }
	for path, student := range m.Counted {
		if (path == m.relative(f.onDisk) || inClone(path) || slices.Contains(parts, student)) && filepath.IsLocal(student) && !strings.Contains(student, "/") {
			return student
		}
	}
	if name := withoutExercise(stem(f.onDisk), m.known); m.People.has(Origin{Name: name}) {
		return name
	}
	if m.People == nil && len(parts) > 1 {
		return parts[0]
	}
	return ""
}

// moveFilesOfOneOwner moves each file into the owner's folder in the assignment of its notebooks.
// Other files follow if the owner has only one assignment.
func (m *mover) moveFilesOfOneOwner(files []*File) {
	owner := m.ownerOf(files[0])
	exercisesIn := func(files []*File) []string {
		names := slices.DeleteFunc(convert.All(files, m.exerciseOf), func(name string) bool { return name == "" })
		return slices.Compact(slices.Sorted(slices.Values(names)))
	}
	all := exercisesIn(files)
	unit := func(f *File) string {
		if strings.HasPrefix(f.clone, m.dir+"/") {
			return f.clone
		}
		return f.onDisk
	}
	for _, inside := range groupBy(files, unit) {
		path, names := unit(inside[0]), exercisesIn(inside)
		below := slices.DeleteFunc(partsBelow(m.dir, path), func(part string) bool { return part == owner })
		if len(names) == 0 && len(all) == 1 {
			names = all
		}
		switch {
		case owner == "":
			m.leave(path, "it names nobody on the class list")
		case path == inside[0].clone:
			m.move(path, filepath.Join(Repositories, owner, filepath.Join(below...)))
		case len(names) == 0:
			m.leave(path, "it is no notebook of a listed exercise")
		default:
			m.move(path, convert.All(names, func(name string) string { return filepath.Join(number(name), owner, filepath.Join(below...)) })...)
		}
	}
}
