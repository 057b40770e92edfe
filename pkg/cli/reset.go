//go:build !windows

package cli

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/text/spelling"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

func newReset() *cobra.Command {
	return &cobra.Command{
		Use:   "reset NAME",
		Short: "Start an exercise or a lesson over, keeping a backup of your work",
		Long: `Reset restores an exercise or a lesson to its original state. It keeps a backup
of your work in .faultline/backup.`,
		Example: `  go run . reset 03a-exactly-once
  go run . reset 06-cap`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 {
				return fmt.Errorf("reset needs the name of one exercise or lesson, such as %s", course.Exercises[0].Name)
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			h, err := findHome(cmd.Context(), cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			return reset(cmd.OutOrStdout(), h, args[0])
		},
	}
}

func reset(out io.Writer, h setup.Home, arg string) error {
	// An exercise's name means its own path, so that a renamed notebook is left alone.
	// That path also tells which exercise a damaged file is.
	if e := exerciseAt(h, inCourse(h, arg)); e != nil {
		return work{e, notebookOf(h, e.Name)}.reset(out, h)
	}
	w, err := meant(h, arg)
	if err == nil && !isLessonFile(h, arg) {
		if w.path != arg {
			w.path = notebookOf(h, w.Name)
		}
		return w.reset(out, h)
	}
	names := lessonNames(h, arg)
	_, missing := os.Stat(arg)
	if missing != nil {
		numbered := lessonsNumbered(h, arg)
		if len(numbered) > 1 {
			return fmt.Errorf("several lessons have the number %s: choose from %s", arg, strings.Join(numbered, ", "))
		}
		for _, name := range numbered {
			names = append(names, lessonNames(h, name+release.NotebookFile)...)
		}
	}
	for _, name := range names {
		path := filepath.Join(h.Course(), name)
		if fresh := originalLesson(h, name); fresh != nil {
			return restore(out, h, name, path, fresh)
		}
		if _, err := os.Stat(path); err == nil {
			return noOriginal(name)
		}
	}
	if missing == nil {
		return err
	}
	return unknownNotebook(h, arg, err)
}

// unknownNotebook suggests the lesson or exercise that arg may be a misspelling of.
func unknownNotebook(h setup.Home, arg string, cause error) error {
	names := knownLessons(h)
	for _, e := range course.Exercises {
		names = append(names, e.Name)
	}
	if closest := spelling.Closest(shortLessonName(arg), names); closest != "" {
		return fmt.Errorf("no lesson or exercise is called %q: did you mean %s?", arg, closest)
	}
	if filepath.Ext(arg) == release.NotebookFile {
		return cause
	}
	return fmt.Errorf("no lesson or exercise is called %q: the command `list` shows their names", arg)
}

// exerciseAt returns the exercise whose own notebook has this path within the course, or nil.
func exerciseAt(h setup.Home, name string) *exercise.Exercise {
	for _, e := range course.Exercises {
		if filepath.Join(h.Course(), name) == notebookOf(h, e.Name) {
			return e
		}
	}
	return nil
}

func (w work) reset(out io.Writer, h setup.Home) error {
	fresh, err := w.original(h)
	if err == nil {
		fresh, err = withPoints(h, w.Exercise, fresh)
	}
	if err != nil {
		return err
	}
	return restore(out, h, w.Name, w.path, fresh)
}

// restore puts a fresh notebook at path, after making a backup of what is there.
func restore(out io.Writer, h setup.Home, name, path string, fresh []byte) error {
	old, err := os.ReadFile(path)
	kept := ""
	switch {
	case err == nil && bytes.Equal(old, fresh):
		fmt.Fprintf(out, "%s is already in its original state\n", name)
		return nil
	case err == nil:
		if kept, err = keepCopy(h, path, old); err != nil {
			return err
		}
	case !errors.Is(err, fs.ErrNotExist):
		return err
	}
	if err := writeNotebook(path, fresh); err != nil {
		return err
	}
	fmt.Fprintf(out, "%s was reset%s\n", name, kept)
	return nil
}
