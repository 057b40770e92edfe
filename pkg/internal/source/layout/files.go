package layout

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

const (
	// Blank is the folder of the exercises as their solutions generate them. The program
	// embeds these copies, because the notebooks in exercises/ may have been solved in place.
	// In a class's folder it also holds a copy of Lessons, from which reset restores a lesson.
	Blank = "pkg/course/blank"
	// FrontEnd is the folder of the scripts and styles, and LabExtension is the file into
	// which those for JupyterLab are bundled.
	FrontEnd     = "pkg/internal/viewer/web/src"
	LabExtension = "pkg/internal/viewer/web/lab.json"
	// Lessons is the folder of the lessons, and Further that of the further reading.
	Lessons = "notebooks"
	Further = Lessons + "/further"
	// Versions is the folder, in an exercise's package, of everything that gives away its
	// solution. Go embeds no folder whose name begins with an underscore.
	Versions = "_versions"
	// OldVersions is the name that this folder had up to commit 7caf8003.
	OldVersions = "versions"
)

// BlankIn returns the folder of the blank exercises, relative to the course at root. It is
// Blank, except in a class's folder that commit 7caf8003 or an earlier release has written.
func BlankIn(root string) string {
	const old = "exercises/.original"
	if _, err := os.Stat(filepath.Join(root, Blank)); err == nil {
		return Blank
	}
	if _, err := os.Stat(filepath.Join(root, old)); err == nil {
		return old
	}
	return Blank
}

// LessonsIn returns the paths of a course's notebooks in the order of their names, followed by
// those for further reading. It does not include the exercises.
func LessonsIn(course fs.FS) []string {
	lessons, _ := fs.Glob(course, Lessons+"/[^.]*.ipynb") // the patterns are valid
	further, _ := fs.Glob(course, Further+"/[^.]*.ipynb")
	return append(lessons, further...)
}

var (
	skippedFolders = []string{Versions, "testdata", "node_modules", "__pycache__"}
	skippedEndings = []string{"_test.go", ".test.js", ".test", ".prof", ".orig", ".rej", "~"}
)

// Walk calls visit for each source file at or below root, in lexical order. It leaves out
// whatever gives away a solution, tests and their data, hidden folders, and the files that
// tools leave behind. What remains is what a class gets, and what programs are built from.
func Walk(files fs.FS, root string, visit func(name string, entry fs.DirEntry) error) error {
	return fs.WalkDir(files, root, func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && name != root && isSkippedFolder(name):
			return fs.SkipDir
		case !entry.Type().IsRegular() || name != root && isSkippedFile(name):
			return nil
		}
		return visit(name, entry)
	})
}

func isSkippedFolder(name string) bool {
	base := path.Base(name)
	return slices.Contains(skippedFolders, base) || strings.HasPrefix(base, ".") ||
		base == OldVersions && strings.HasPrefix(name, "pkg/") ||
		name == "pkg/internal/testkit/labtest" || name == "pkg/internal/grading/folder/sample/exercises"
}

func isSkippedFile(name string) bool {
	return slices.ContainsFunc(skippedEndings, func(ending string) bool {
		return strings.HasSuffix(name, ending)
	})
}

// IsCode reports whether a file that Walk visits can change what a compiled program does.
// The front end and the blank exercises cannot, because they are read from disk.
func IsCode(name string) bool {
	return strings.HasPrefix(name, "pkg/") && name != LabExtension &&
		!strings.HasPrefix(name, FrontEnd+"/") && !strings.HasPrefix(name, Blank+"/")
}
