//go:build !windows

package cli

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// work is an exercise with the notebook in which it is solved: the clone's own,
// or a copy.
type work struct {
	*exercise.Exercise
	path string
}

// chosen is the exercise that an argument means, or else the one that one is
// at, with the clone and the progress in it.
func chosen(args []string) (h setup.Home, p progress, w work, err error) {
	if h, err = findHome(context.Background(), os.Stderr); err != nil {
		return h, nil, w, err
	}
	if p, err = readProgress(h); err != nil {
		return h, nil, w, err
	}
	if len(args) > 0 {
		w, err = meant(h, args[0])
		return h, p, w, err
	}
	if e := p.next(h); e != nil {
		return h, p, workOn(h, e), nil
	}
	return h, p, w, fmt.Errorf("you have full marks in every exercise here: name the one you mean, such as %s", course.Exercises[0].Name)
}

// meant is the exercise of the notebook at that path, or else the one of that
// name.
func meant(h setup.Home, arg string) (work, error) {
	info, err := os.Stat(arg)
	if err == nil && !info.IsDir() {
		e, err := collect.Identify(arg, gradable)
		return work{e, arg}, err
	}
	if filepath.Ext(arg) == release.NotebookFile {
		return work{}, fmt.Errorf("%s: there is no such notebook", arg)
	}
	e, err := exercise.Find(course.Exercises, arg)
	if err != nil {
		return work{}, err
	}
	return workOn(h, e), nil
}

// submissions are the paths to grade: an argument that is no path may be the
// name of an exercise. Without any it is the exercise that one is at.
func submissions(args []string) ([]string, error) {
	if len(args) == 0 {
		_, _, w, err := chosen(nil)
		return []string{fromHere(w.path)}, err
	}
	paths := make([]string, len(args))
	for i, arg := range args {
		paths[i] = arg
		if _, err := os.Stat(arg); !errors.Is(err, fs.ErrNotExist) {
			continue
		}
		e, err := exercise.Find(course.Exercises, arg)
		if err != nil {
			continue // grading says what is wrong with the path
		}
		h, err := findHome(context.Background(), os.Stderr)
		if err != nil {
			return nil, err
		}
		paths[i] = fromHere(workOn(h, e).path)
	}
	return paths, nil
}

// fromHere is a path as one types it in the working folder.
func fromHere(path string) string {
	dir, err := os.Getwd()
	if err != nil {
		return path
	}
	if real, err := filepath.EvalSymlinks(dir); err == nil {
		dir = real
	}
	if short, err := filepath.Rel(dir, path); err == nil {
		return short
	}
	return path
}
