//go:build !windows

package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/material"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// none is the value of --course that turns the file off.
const none = "none"

func addCourseFlag(cmd *cobra.Command, path *string) {
	cmd.Flags().StringVar(path, "course", "", "the course `file`, or none (default: course.yaml in this folder or in the clone)")
}

// classCourse is a course file with the lessons and exercises that lie beside it.
type classCourse struct {
	plan coursefile.Course
	own  material.Material
}

// prepare makes the class's own exercises ready for a command that grades them or hands them out.
func (c classCourse) prepare(ctx context.Context, h setup.Home, log io.Writer) material.Material {
	settings := material.Settings{CourseFile: c.plan.Path, Secret: c.plan.Secret, Shares: map[string]material.Share{}}
	for _, e := range c.plan.Exercises {
		settings.Shares[e.Name] = material.Share{Written: e.Written, Of: e.Points}
	}
	c.own.Prepare(ctx, h.Root, settings, log)
	return c.own
}

// findCourse reads the course file at a path. If the path is empty, it looks for one in the
// working directory and in the course's folder. Without a file it returns the zero value.
func findCourse(h setup.Home, path string) (classCourse, error) {
	for _, dir := range []string{".", h.Course()} {
		if path != "" {
			break
		}
		for _, name := range coursefile.Names {
			if _, err := os.Lstat(filepath.Join(dir, name)); err != nil {
				continue
			}
			if path != "" {
				return classCourse{}, fmt.Errorf("there are two course files, %s and %s: remove one, or choose one with --course", path, name)
			}
			path = filepath.Join(dir, name)
		}
	}
	if path == "" || path == none {
		return classCourse{}, nil
	}
	own := readMaterial(h, path)
	c, err := coursefile.Read(path, own.With(gradable))
	c.Added = own.With(nil)
	if err != nil { // the file may list an exercise that is newer than this program
		err = errors.Join(err, errors.Join(own.Ignored...), needCurrentProgram(h.Root))
	}
	return classCourse{c, own}, err
}

// openCourse reads the course file for a command that grades or releases, and checks its
// version. Until done is called, the process runs in the course's time zone, because
// worksheets and Blackboard's file names have times without a zone.
func openCourse(h setup.Home, path string, stderr io.Writer) (c classCourse, done func(), err error) {
	if c, done, err = openCourseOfAnyVersion(h, path, stderr); err != nil || c.plan.Version.Text == "" {
		return c, done, err
	}
	if err := coursefile.RunningProgram(h.Root).Check(c.plan.Version.Text); err != nil {
		return c, done, c.plan.Errorf(c.plan.Version.Line, "%w", err)
	}
	return c, done, nil
}

func openCourseOfAnyVersion(h setup.Home, path string, stderr io.Writer) (c classCourse, done func(), err error) {
	done = func() {}
	if c, err = findCourse(h, path); err != nil || c.plan.Path == "" {
		return c, done, err
	}
	if path == "" {
		fmt.Fprintf(stderr, "using the course file %s\n", c.plan.Path)
	}
	if local := time.Local; c.plan.Zone != nil {
		time.Local, done = c.plan.Zone, func() { time.Local = local }
	}
	return c, done, nil
}

// withCoursePoints returns the progress as it is with the course file's points. The result
// is not meant to be saved, since the file remains the place where these points are kept.
func withCoursePoints(p progress, c coursefile.Course) (progress, error) {
	return p.withPoints(c.Points(), c.Added...)
}

// chosenExercises returns the names that --only gives, or else those of the course file.
// The graded quiz is left out, because the quiz command hands it out.
func chosenExercises(only []string, c coursefile.Course) []string {
	if len(only) > 0 {
		return only
	}
	names := c.Names()
	if slices.Equal(names, []string{quiz.Graded.Name}) { // no names would mean all exercises
		return []string{quiz.Practice.Name}
	}
	return slices.DeleteFunc(names, func(name string) bool { return name == quiz.Graded.Name })
}

// errEmptySecret is returned for --secret without a word, as from an unset shell variable.
var errEmptySecret = errors.New("--secret is empty: give a word that students cannot guess")

// gradableIn returns the exercises with the course file's points, or else with this folder's.
func gradableIn(h setup.Home, c coursefile.Course) ([]*exercise.Exercise, error) {
	here, err := readProgress(h)
	if err == nil {
		here, err = withCoursePoints(here, c)
	}
	return convert.All(slices.Concat(gradable, c.Added), here.worth), err
}
