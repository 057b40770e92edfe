//go:build !windows

package cli

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/course/update"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/system/git"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// lessonNames returns the paths within the course that an argument may mean as a lesson. The
// argument is a path, or a file's name with or without its ending.
func lessonNames(h setup.Home, arg string) (names []string) {
	file := strings.TrimSuffix(arg, release.NotebookFile) + release.NotebookFile
	candidates := []string{inCourse(h, file)}
	if _, err := os.Stat(arg); err != nil { // a file that exists means only itself
		candidates = append(candidates, path.Clean(file), path.Join(layout.Lessons, file), path.Join(layout.Further, file))
	}
	for _, name := range candidates {
		if strings.HasPrefix(name, layout.Lessons+"/") {
			names = append(names, name)
		}
	}
	return names
}

// isLessonFile reports whether a file lies among the lessons, and does not contain an exercise. Its
// name does not count, because a lesson may be called "notes for 10a".
func isLessonFile(h setup.Home, file string) bool {
	n, err := notebook.Read(file)
	if err != nil || !slices.Contains(lessonNames(h, file), inCourse(h, file)) {
		return false
	}
	var sources []string
	for _, cell := range n.Cells {
		sources = append(sources, cell.Source)
	}
	ours, _ := n.Metadata["faultline"].(map[string]any)
	return ours["exercise"] == nil && notebook.ExerciseOf(sources) == ""
}

// shortLessonName turns a lesson's path within the course into a name such as 06-cap or further/06-cap.
func shortLessonName(name string) string {
	return strings.TrimSuffix(strings.TrimPrefix(name, layout.Lessons+"/"), release.NotebookFile)
}

// knownLessons returns the short names of the lessons, including those that the reader has
// deleted. It lists the originals, so that the reader's own notebooks do not count.
func knownLessons(h setup.Home) (names []string) {
	paths := layout.LessonsIn(os.DirFS(filepath.Join(h.Root, layout.Blank)))
	for _, commit := range originalCommits(h.Root) {
		if len(paths) > 0 {
			break
		}
		out, _ := git.Output(h.Root, "ls-tree", "-r", "-z", "--name-only", commit, "--", layout.Lessons)
		paths = strings.FieldsFunc(string(out), func(r rune) bool { return r == 0 })
	}
	if len(paths) == 0 {
		paths = layout.LessonsIn(os.DirFS(h.Course()))
	}
	for _, name := range paths {
		if path.Ext(name) == release.NotebookFile {
			names = append(names, shortLessonName(name))
		}
	}
	slices.Sort(names)
	return names
}

// lessonsNumbered returns the short names of the lessons with a number such as 7, 07 or
// further/07. As with names, a number means further reading only if no lesson has it.
func lessonsNumbered(h setup.Home, number string) (names []string) {
	folder, number := path.Split(number)
	if number == "" || strings.Trim(number, "0123456789.") != "" {
		return nil
	}
	known := knownLessons(h)
	for _, folder := range []string{folder, folder + path.Base(layout.Further) + "/"} {
		for _, name := range known {
			if strings.HasPrefix(name, folder+number+"-") || strings.HasPrefix(name, folder+"0"+number+"-") {
				names = append(names, name)
			}
		}
		if len(names) > 0 {
			break
		}
	}
	return names
}

// inCourse returns the path of a file from the top of the course, with slashes.
func inCourse(h setup.Home, file string) string {
	dir, err := filepath.Abs(filepath.Dir(file))
	if err != nil {
		return ""
	}
	if real, err := filepath.EvalSymlinks(dir); err == nil {
		dir = real
	}
	name, _ := filepath.Rel(h.Course(), filepath.Join(dir, filepath.Base(file))) // both are absolute
	return filepath.ToSlash(name)
}

// originalLesson returns the lesson at a path within the course as its reader first got it.
// It returns nil if the course has no such lesson, or no readable copy of it.
func originalLesson(h setup.Home, name string) []byte {
	data, _ := readOriginal(h, originalCommits(h.Root), name)
	return data
}

// readOriginal is originalLesson for commits that have been chosen already. It also returns the parsed notebook.
func readOriginal(h setup.Home, commits []string, name string) ([]byte, *notebook.Notebook) {
	data, _ := os.ReadFile(filepath.Join(h.Root, layout.Blank, name)) // a missing file is no notebook
	for {
		if n, err := notebook.Parse(data); err == nil {
			return data, n
		}
		if len(commits) == 0 {
			return nil, nil
		}
		data, _ = git.Output(h.Root, "cat-file", "blob", commits[0]+":./"+name) // likewise
		commits = commits[1:]
	}
}

// originalCommits returns the commits in which to look for a clone's lesson, the best first.
// During a merge, the packages are already those of the other side. Otherwise, a reader's own
// commits are passed over, unless they have changed the packages that the lessons use.
func originalCommits(root string) []string {
	var commits []string
	if _, err := git.Output(root, "cat-file", "-e", "MERGE_HEAD"); err == nil {
		commits = append(commits, "MERGE_HEAD")
	}
	if out, err := git.Output(root, "merge-base", "HEAD", "@{upstream}"); err == nil {
		base := strings.TrimSpace(string(out))
		if _, err := git.Output(root, "diff", "--quiet", base, "HEAD", "--", "pkg"); err == nil {
			commits = append(commits, base)
		}
	}
	return append(commits, "HEAD")
}

// withBetsOf returns a fresh lesson with the bets that the file at path has in the same cells.
// A damaged file has none.
func withBetsOf(path string, fresh []byte) []byte {
	mine, err := notebook.Read(path)
	n, freshErr := notebook.Parse(fresh)
	if err != nil || freshErr != nil {
		return fresh
	}
	hasBets := false
	for _, from := range mine.Cells {
		i := slices.IndexFunc(n.Cells, func(to *notebook.Cell) bool { return to.ID == from.ID })
		if bets := from.Metadata[update.BetsKey]; bets != nil && i >= 0 {
			if n.Cells[i].Metadata == nil {
				n.Cells[i].Metadata = map[string]any{}
			}
			n.Cells[i].Metadata[update.BetsKey] = bets
			hasBets = true
		}
	}
	if merged, err := n.Bytes(); err == nil && hasBets {
		return merged
	}
	return fresh
}

// noOriginal is the error for a notebook among the lessons that cannot be restored.
func noOriginal(h setup.Home, name string) error {
	var found inventory
	found.listLessons(h)
	for _, n := range found.Notebooks {
		if n.Path == name && n.CopyOf != "" {
			return fmt.Errorf("%s cannot be restored, because it is your own copy of %s: for a fresh one, copy that lesson again", name, n.CopyOf)
		}
	}
	return fmt.Errorf("%s cannot be restored, because this folder has no original of it: if you have renamed a lesson, give it its old name again; otherwise, copy the lesson from a new download", name)
}
