package collect

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
)

// These folders lie beside the assignments.
const (
	// Gradebooks has the exports of Canvas and Blackboard.
	Gradebooks = "gradebooks"
	// Repositories has a folder for each student or team, whose clone spans all assignments.
	Repositories = "repositories"
)

// Assignment is a folder whose name declares its exercises, such as 02a, 04b+04c or 00b-resit.
type Assignment struct {
	Name string
	// Exercises are their full names.
	Exercises []string
	// IsResit reports that the assignment only repeats another one, whose upload has its grades.
	IsResit bool
	// Worksheets are Moodle's grading worksheets, in no particular order.
	Worksheets []Table
	// HasFiles reports whether anything lies in the folder.
	HasFiles bool
}

// Refusal is a file or folder in an assignment that the instructor must move.
type Refusal struct{ Path, Advice string }

// Inventory is everything in a class's folder of submissions.
type Inventory struct {
	// Files has every file once. [Inventory.Sort] completes their fates.
	Files       []*File
	Assignments []*Assignment
	// Exports are the gradebooks of Canvas and Blackboard.
	Exports  []Table
	Refusals []Refusal

	dir           string
	known, listed []*exercise.Exercise
	folders       map[string][]*File // by name: the files of the assignments and of the Repositories
	undeclared    []*File
}

// Scan reads a class's folder of submissions. Listed are those of the known exercises that the class
// gets. Spared are the paths of tables that the course file names for another purpose.
func Scan(ctx context.Context, dir string, known, listed []*exercise.Exercise, spared ...string) (*Inventory, error) {
	w := newWalker(ctx)
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
		if err := w.folder(dir); err != nil {
			return nil, err
		}
	}
	inv := &Inventory{dir: dir, known: known, listed: listed, folders: map[string][]*File{}}
	isSpared := func(f *File) bool {
		return slices.ContainsFunc(spared, func(path string) bool { return isSameFile(path, f.Path) })
	}
	for _, f := range w.files {
		parts := partsBelow(dir, f.Path)
		var a *Assignment
		if f.hasFolder(parts) {
			a = inv.assignment(parts[0])
		}
		switch {
		case f.form == emptyFolder && (len(parts) != 2 || a == nil || f.Path == dir):
			continue
		case f.form == hiddenFile:
			f.Fate = IsHidden
		case isSpared(f):
			f.Fate, f.Note = IsTable, "the course file names it"
		case a != nil:
			a.HasFiles = true
			inv.addTo(a, f)
		case parts[0] == Gradebooks && f.hasFolder(parts):
			inv.addExport(f)
		case parts[0] == Repositories && f.hasFolder(parts):
			inv.folders[Repositories] = append(inv.folders[Repositories], f)
		default:
			f.Fate, inv.undeclared = Refused, append(inv.undeclared, f)
		}
		if f.form != emptyFolder {
			inv.Files = append(inv.Files, f)
		}
	}
	return inv, ctx.Err()
}

func isSameFile(a, b string) bool {
	if filepath.Base(a) != filepath.Base(b) {
		return false
	}
	x, errX := os.Stat(a)
	y, errY := os.Stat(b)
	return errX == nil && errY == nil && os.SameFile(x, y)
}

var assignmentName = regexp.MustCompile(`^(\d\d[a-z](?:\+\d\d[a-z])*)(?:[-_ ](.*))?$`)

// assignment returns the assignment that a folder's name declares, or nil.
func (inv *Inventory) assignment(name string) *Assignment {
	if i := slices.IndexFunc(inv.Assignments, func(a *Assignment) bool { return a.Name == name }); i >= 0 {
		return inv.Assignments[i]
	}
	m := assignmentName.FindStringSubmatch(strings.ToLower(name))
	if m == nil {
		return nil
	}
	a := &Assignment{Name: name, IsResit: strings.Contains(m[2], "resit")}
	for n := range strings.SplitSeq(m[1], "+") {
		e, err := exercise.Find(inv.listed, n)
		if err != nil || slices.Contains(a.Exercises, e.Name) {
			return nil
		}
		a.Exercises = append(a.Exercises, e.Name)
	}
	inv.Assignments = append(inv.Assignments, a)
	return a
}

// AssignmentOf returns the main assignment of some exercises, which is one with files if possible.
// If no folder names them all, it adds an assignment.
func (inv *Inventory) AssignmentOf(exercises ...string) (found *Assignment) {
	for _, a := range inv.Assignments {
		lacksOne := slices.ContainsFunc(exercises, func(e string) bool { return !slices.Contains(a.Exercises, e) })
		if !lacksOne && !a.IsResit && (found == nil || a.HasFiles && !found.HasFiles) {
			found = a
		}
	}
	if found != nil {
		return found
	}
	return inv.assignment(folderOf(exercises))
}

func folderOf(exercises []string) string { return strings.Join(convert.All(exercises, number), "+") }

// addTo adds a file of an assignment. Only a table that lies directly in its folder is the
// instructor's, because a student could hand in a forged worksheet.
func (inv *Inventory) addTo(a *Assignment, f *File) {
	dir := filepath.Join(inv.dir, a.Name)
	if filepath.Dir(f.Path) == dir && ReadOrigin(filepath.Base(f.Path)).Platform == "" {
		switch t, isExport := readTable(f); {
		case t.List.Worksheet() != nil:
			f.Fate, f.Note, a.Worksheets = IsTable, "Moodle's worksheet", append(a.Worksheets, t)
			return
		case isExport:
			inv.refuse(f.Path, "it is a gradebook: "+inv.command(f.Path, Gradebooks), f)
			return
		}
	}
	inv.folders[a.Name] = append(inv.folders[a.Name], f)
}

func (inv *Inventory) addExport(f *File) {
	t, isExport := readTable(f)
	if !isExport {
		inv.refuse(f.onDisk, "it is no gradebook of Canvas or Blackboard: move it into the folder of its assignment, or remove it", f)
		return
	}
	f.Fate, f.Note, inv.Exports = IsTable, "a gradebook", append(inv.Exports, t)
}

func (inv *Inventory) refuse(path, advice string, files ...*File) {
	for _, f := range files {
		f.Fate, f.Note = Refused, ""
	}
	if refusal := (Refusal{sandbox.Shown(path), sandbox.Shown(advice)}); !slices.Contains(inv.Refusals, refusal) {
		inv.Refusals = append(inv.Refusals, refusal)
	}
}

// command returns the shell command, for use in the class's folder, that moves a file into a folder.
func (inv *Inventory) command(path, folder string) string {
	return fmt.Sprintf("mv %s %s/", terminal.Quote(inv.relative(path)), terminal.Quote(filepath.Join(filepath.Base(inv.dir), folder)))
}

// relative returns a path as it is written in the class's folder.
func (inv *Inventory) relative(path string) string {
	return filepath.Base(inv.dir) + strings.TrimPrefix(path, inv.dir)
}
