//go:build !windows

package cli

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// workPaths returns the path of each exercise's notebook, by the exercise's name. A student
// may have renamed a notebook, so a missing one is looked for in the folder of the exercises
// and the folders directly inside it. Of several copies, the one that was saved last counts.
// An exercise that is not found has no entry.
func workPaths(h setup.Home) map[string]string {
	paths := map[string]string{}
	for _, e := range course.Exercises {
		if _, err := os.Stat(notebookOf(h, e.Name)); err == nil {
			paths[e.Name] = notebookOf(h, e.Name)
		}
	}
	if len(paths) == len(course.Exercises) {
		return paths
	}
	saved := map[string]time.Time{} // of the renamed notebooks that have been found
	for _, other := range otherNotebooks(h) {
		info, err := os.Stat(other)
		if err != nil {
			continue
		}
		e, err := collect.Identify(other, course.Exercises)
		if err != nil || paths[e.Name] == notebookOf(h, e.Name) {
			continue
		}
		if paths[e.Name] == "" || info.ModTime().After(saved[e.Name]) {
			paths[e.Name], saved[e.Name] = other, info.ModTime()
		}
	}
	return paths
}

// otherNotebooks returns the notebooks among the exercises that do not have an exercise's own path.
func otherNotebooks(h setup.Home) (paths []string) {
	dir := filepath.Join(h.Course(), release.ExerciseDir)
	for _, pattern := range []string{"*", "[^.]*/*"} { // hidden folders hold checkpoints
		names, _ := fs.Glob(os.DirFS(dir), pattern+release.NotebookFile) // the patterns are valid
		for _, name := range names {
			isOwn := func(e *exercise.Exercise) bool { return name == e.Name+release.NotebookFile }
			if !slices.ContainsFunc(course.Exercises, isOwn) && path.Base(name)[0] != '.' {
				paths = append(paths, filepath.Join(dir, filepath.FromSlash(name)))
			}
		}
	}
	return paths
}

// workOn returns an exercise with its notebook, which may be renamed or missing.
func workOn(h setup.Home, e *exercise.Exercise) work {
	if path, found := workPaths(h)[e.Name]; found {
		return work{e, path}
	}
	return work{e, notebookOf(h, e.Name)}
}
