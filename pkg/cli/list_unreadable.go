//go:build !windows

package cli

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// unreadableNotebook is a file that list flags and skips.
type unreadableNotebook struct {
	Path    string `json:"path"`
	Problem string `json:"problem"`
	Remedy  string `json:"remedy"`

	exercise string // whose own notebook it is, if any
}

// read returns the notebook at a path within the course. If that cannot be read, it flags
// the file and returns nil.
func (i *inventory) read(h setup.Home, name string) *notebook.Notebook {
	path := filepath.Join(h.Course(), name)
	n, err := notebook.Read(path)
	if err == nil {
		return n
	}
	u := unreadableNotebook{Path: name, Remedy: "Repair the file, or move it to another folder."}
	u.Problem = strings.TrimLeft(strings.TrimPrefix(plainPath(err).Error(), path), ": ")
	if e := exerciseAt(h, name); e != nil {
		u.exercise = e.Name
	}
	if u.exercise != "" || originalLesson(h, filepath.ToSlash(name)) != nil {
		u.Remedy = fmt.Sprintf("To restore it and keep a backup, run: %s reset %s", exercise.Program(), terminal.Quote(name))
	}
	i.Unreadable = append(i.Unreadable, u)
	return nil
}

// readableWork is workPaths without the notebooks that cannot be read, which it flags.
func (i *inventory) readableWork(h setup.Home) map[string]string {
	works := workPaths(h)
	for _, e := range course.Exercises {
		if path := works[e.Name]; path == notebookOf(h, e.Name) && i.read(h, inCourse(h, path)) == nil {
			delete(works, e.Name)
		}
	}
	for _, path := range otherNotebooks(h) {
		i.read(h, inCourse(h, path))
	}
	return works
}

func (i inventory) isUnreadable(exercise string) bool {
	return slices.ContainsFunc(i.Unreadable, func(u unreadableNotebook) bool { return u.exercise == exercise })
}

func (i inventory) printUnreadable(w io.Writer) {
	if len(i.Unreadable) > 0 {
		fmt.Fprintln(w, "\nSkipped, because they cannot be read")
	}
	for _, u := range i.Unreadable {
		fmt.Fprintf(w, "  %s: %s\n    %s\n", u.Path, u.Problem, u.Remedy)
	}
}
