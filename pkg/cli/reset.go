//go:build !windows

package cli

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	updating "github.com/faultline-go/faultline/pkg/internal/course/update"
	"github.com/faultline-go/faultline/pkg/internal/system/backup"
	"github.com/faultline-go/faultline/pkg/internal/text/spelling"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

func newReset() *cobra.Command {
	var asJSON bool
	cmd := &cobra.Command{
		Use:   "reset NAME",
		Short: "Start an exercise or a lesson over, keeping a backup of your work",
		Long: `Reset restores an exercise or a lesson to its original state. If you have
written in it, your version is kept in the folder backups.`,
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
			done, err := reset(h, args[0])
			if err != nil {
				return err
			}
			if asJSON {
				return writeIndented(cmd.OutOrStdout(), done)
			}
			fmt.Fprintln(cmd.OutOrStdout(), done.sentence)
			return nil
		},
	}
	cmd.Flags().BoolVar(&asJSON, "json", false, "print the backup's path as JSON")
	return cmd
}

// restored is what a reset has done.
type restored struct {
	Backup   string `json:"backup"` // relative to the course, or empty if none was needed
	sentence string
}

func reset(h setup.Home, arg string) (restored, error) {
	// An exercise's name means its own path, so that a renamed notebook is left alone.
	// That path also tells which exercise a damaged file is.
	if e := exerciseAt(h, inCourse(h, arg)); e != nil {
		return work{e, notebookOf(h, e.Name)}.reset(h)
	}
	w, err := meant(h, arg)
	if err == nil && !isLessonFile(h, arg) {
		if w.path != arg {
			w.path = notebookOf(h, w.Name)
		}
		return w.reset(h)
	}
	names := lessonNames(h, arg)
	_, missing := os.Stat(arg)
	if missing != nil {
		numbered := lessonsNumbered(h, arg)
		if len(numbered) > 1 {
			return restored{}, fmt.Errorf("several lessons have the number %s: choose from %s", arg, strings.Join(numbered, ", "))
		}
		for _, name := range numbered {
			names = append(names, lessonNames(h, name+release.NotebookFile)...)
		}
	}
	for _, name := range names {
		path := filepath.Join(h.Course(), name)
		if fresh := originalLesson(h, name); fresh != nil {
			return restore(h, name, path, withBetsOf(path, fresh))
		}
		if _, err := os.Stat(path); err == nil {
			return restored{}, noOriginal(h, name)
		}
	}
	if missing == nil {
		return restored{}, err
	}
	return restored{}, unknownNotebook(h, arg, err)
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

func (w work) reset(h setup.Home) (restored, error) {
	fresh, err := w.original(h)
	if err == nil {
		fresh, err = withPoints(h, w.Exercise, fresh)
	}
	if err != nil {
		return restored{}, err
	}
	return restore(h, w.Name, w.path, fresh)
}

// restore puts a fresh notebook at path, after making a backup of anything that was written there.
func restore(h setup.Home, name, path string, fresh []byte) (restored, error) {
	done := restored{sentence: name + " was reset"}
	old, err := os.ReadFile(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return restored{}, err
	case bytes.Equal(old, fresh):
		return restored{sentence: name + " is already in its original state"}, nil
	case !updating.HasWriting(path, old, fresh):
		done.sentence += "; nothing had been written in it, so there is no backup"
	default:
		if done.Backup, err = backup.File(h.Course(), path, old); err != nil {
			return restored{}, fmt.Errorf("%s was not reset, because no backup can be saved: %w", name, err)
		}
		done.sentence += savedAs(done.Backup)
	}
	return done, writeNotebook(path, fresh)
}
