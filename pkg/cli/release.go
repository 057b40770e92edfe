//go:build !windows

package cli

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/system/backup"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// releaseFlags are the flags of release.
type releaseFlags struct {
	check                                  bool
	students, autograder, nbgrader, secret string
	only                                   []string
	course                                 string
	classCourse                            // once the course file has been read
}

func newRelease() *cobra.Command {
	var f releaseFlags
	cmd := &cobra.Command{
		Use:   "release",
		Short: "Generate the exercises from the solutions, or a hand-out for a class",
		Example: `  go run . release
  go run . release --gradescope 03a.zip --only 03a --secret WORD`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return f.release(cmd) },
	}
	cmd.Flags().BoolVar(&f.check, "check", false, "write nothing; fail if an exercise differs from what its solution generates")
	cmd.Flags().StringVar(&f.students, "students", "", "write the students' copy of the course into this folder, or update it")
	cmd.Flags().StringVar(&f.autograder, "gradescope", "", "write a Gradescope autograder to a `file`, for the one exercise that --only names")
	cmd.Flags().StringVar(&f.secret, "secret", "", "make Gradescope grade with this `word`: see grade --secret")
	cmd.Flags().StringSliceVar(&f.only, "only", nil, "the exercises that the class gets, such as 03a,04b,10a (default: those of the course file, or all)")
	cmd.Flags().StringVar(&f.nbgrader, "nbgrader", "", "write the solutions, with their points, as assignments into the `folder` of an nbgrader course")
	addCourseFlag(cmd, &f.course)
	cmd.MarkFlagsMutuallyExclusive("check", "students", "gradescope", "nbgrader")
	return cmd
}

func (f releaseFlags) release(cmd *cobra.Command) error {
	h, err := cloneHere("release")
	switch {
	case err != nil:
		return err
	case len(f.only) > 0 && f.students+f.autograder+f.nbgrader == "":
		return errors.New("--only chooses the exercises of a class: name its folder with --students")
	case f.secret != "" && f.autograder == "":
		return errors.New("--secret is for Gradescope's autograder: name its file with --gradescope")
	}
	if cmd.Flags().Changed("secret") && f.secret == "" {
		return errEmptySecret
	}
	if err := needCurrentProgram(h.Root); err != nil {
		return err
	}
	open := openCourse
	if f.students+f.autograder+f.nbgrader == "" { // nothing reaches a class, so its version does not matter
		open = openCourseOfAnyVersion
	}
	opened, done, err := open(h, f.course, cmd.ErrOrStderr())
	defer done()
	if err != nil {
		return err
	}
	plan := opened.plan
	f.classCourse = opened
	f.only = chosenExercises(f.only, plan)
	f.secret = cmp.Or(f.secret, plan.Secret)
	if err := f.checkOwn(); err != nil {
		return err
	}
	saved, err := readProgress(h)
	if err != nil {
		return err
	}
	here, err := withCoursePoints(saved, plan)
	if err == nil {
		err = f.write(cmd, h, here)
	}
	if err == nil && f.nbgrader != "" && len(f.only) == 0 {
		noteAddedInHandout(cmd.ErrOrStderr())
	}
	return err
}

// checkOwn objects to the flags that do not work with a class's own exercises.
func (f releaseFlags) checkOwn() error {
	if f.autograder+f.nbgrader == "" {
		return nil
	}
	return refuseOwn(f.plan, "which only the commands class and grade can grade: choose others with --only", f.only...)
}

// write writes what the flags ask for, with the points of here.
func (f releaseFlags) write(cmd *cobra.Command, h setup.Home, here progress) error {
	if f.autograder != "" {
		return writeAutograder(cmd, h, here, f.autograder, f.only, f.secret)
	}
	files, err := release.Exercises(h.Root, course.Exercises)
	if err != nil {
		return err
	}
	stale, err := staleOriginals(h.Root, files)
	if err != nil {
		return err
	}
	points := here.points()
	for i, e := range course.Exercises {
		if files[i].Data, err = points.Apply(e, files[i].Data); err != nil {
			return err
		}
	}
	switch {
	case f.check:
		if err := compareExercises(cmd, h, files, here); err != nil || len(stale) == 0 {
			return err
		}
		fmt.Fprintf(cmd.ErrOrStderr(), "%s does not match the solutions: run release to regenerate it\n", layout.BlankIn(h.Root))
		return ErrFailed
	case f.nbgrader != "":
		return f.writeAssignments(cmd, h, points)
	case f.students != "":
		return f.handOut(cmd, h, here)
	}
	noteOldVersions(cmd.ErrOrStderr(), h.Root)
	return errors.Join(writeExercises(cmd, h, files), updateOriginals(stale), packPictures(h.Root, files))
}

// packPictures lets a program that is built from the clone have the pictures of its notebooks.
func packPictures(root string, exercises []release.File) error {
	list, err := handout.Select(root, root)
	if err != nil {
		return err
	}
	for _, f := range exercises {
		list.AddExercise(f.Path, f.Data)
	}
	return list.PackPictures(root)
}

func (f releaseFlags) writeAssignments(cmd *cobra.Command, h setup.Home, points release.Points) error {
	chosen, err := named(f.only, len(f.only) == 0)
	if err == nil && slices.Contains(chosen, quiz.Practice) {
		const reason = "has no code for nbgrader to run: grade it with grade, or export it with quiz --moodle"
		if chosen, err = withoutQuiz(chosen, reason); err == nil {
			fmt.Fprintf(cmd.ErrOrStderr(), "%s is left out, because it %s\n", quiz.Practice.Name, reason)
		}
	}
	if err == nil {
		err = release.Nbgrader(h.Root, f.nbgrader, chosen, points)
	}
	if err == nil {
		fmt.Fprintf(cmd.OutOrStdout(), "%s has an assignment for each exercise.\n%s", f.nbgrader, nbgraderSteps(f.nbgrader, chosen[0].Name))
	}
	return err
}

// nbgraderSteps leads through the lab, because only its terminals have nbgrader and the Go kernel.
// The lab opens no other folder than a class's.
func nbgraderSteps(dir, assignment string) string {
	dir = folder.Absolute(dir)
	lab := exercise.Program() + " lab --instructor"
	generate := "nbgrader generate_assignment " + assignment
	if setup.IsClass(dir) {
		lab += " " + terminal.Quote(dir)
	} else {
		generate = "cd " + terminal.Quote(dir) + " && " + generate
	}
	return fmt.Sprintf("  1. Open the lab: %s\n  2. In a terminal of the lab, run: %s\n", lab, generate)
}

// writeAutograder writes what an instructor uploads to Gradescope.
func writeAutograder(cmd *cobra.Command, h setup.Home, here progress, path string, only []string, secret string) error {
	if len(only) != 1 {
		return fmt.Errorf("an autograder is for one exercise: %s release --gradescope 03a.zip --only 03a", exercise.Program())
	}
	e, err := exercise.Find(course.Exercises, only[0])
	if err != nil {
		return err
	}
	var options []string
	if secret != "" {
		options = []string{"--secret", secret}
	}
	err = writeFile(path, func(w io.Writer) error {
		return release.Gradescope(cmd.Context(), w, h.Root, here.worth(e), options...)
	})
	if err == nil {
		fmt.Fprintf(cmd.OutOrStdout(), "%s grades %s: upload it as the autograder of a programming assignment\n", path, e.Name)
	}
	return err
}

func compareExercises(cmd *cobra.Command, h setup.Home, files []release.File, here progress) error {
	differ := 0
	for i, f := range files {
		data, err := os.ReadFile(filepath.Join(h.Root, f.Path))
		switch {
		case errors.Is(err, fs.ErrNotExist):
			differ++
			fmt.Fprintf(cmd.ErrOrStderr(), "%s is missing: run release to generate it\n", f.Path)
		case err != nil:
			return err
		case handout.HasWork(h.Root, f.Path, f.Data):
			differ++
			fmt.Fprintf(cmd.ErrOrStderr(), "%s does not match its solution, because it has answers: %s\n", f.Path, howToReset(f.Path))
		case !here.sameButForPoints(course.Exercises[i], data, f.Data):
			differ++
			fmt.Fprintf(cmd.ErrOrStderr(), "%s does not match its solution: run release to regenerate it, or undo the changes to it\n", f.Path)
		}
	}
	if differ > 0 {
		return ErrFailed
	}
	fmt.Fprintf(cmd.OutOrStdout(), "%d of %d exercises match their solutions\n", len(files), len(files))
	return nil
}

// writeExercises skips an exercise that has answers, and keeps a copy of any other that it replaces.
func writeExercises(cmd *cobra.Command, h setup.Home, files []release.File) error {
	for _, f := range files {
		path := filepath.Join(h.Root, f.Path)
		old, err := os.ReadFile(path)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		if err == nil && bytes.Equal(old, f.Data) {
			fmt.Fprintf(cmd.OutOrStdout(), "%s is up to date\n", f.Path)
			continue
		}
		if handout.HasWork(h.Root, f.Path, f.Data) {
			fmt.Fprintf(cmd.OutOrStdout(), "%s was kept, because it has answers: %s\n", f.Path, howToReset(f.Path))
			continue
		}
		kept := ""
		if err == nil {
			if kept, err = backup.File(h.Course(), path, old); err != nil {
				return err
			}
		}
		if err := writeNotebook(path, f.Data); err != nil {
			return err
		}
		fmt.Fprintf(cmd.OutOrStdout(), "%s was written%s\n", f.Path, savedAs(kept))
	}
	return nil
}

func howToReset(path string) string {
	return fmt.Sprintf("to back them up and get the blank exercise, run %s reset %s", exercise.Program(), path)
}

// savedAs returns the end of a sentence about a file that was replaced, given the path of its backup, if any.
func savedAs(kept string) string {
	if kept == "" {
		return ""
	}
	return "; the previous version is saved as " + kept
}

func writeNotebook(path string, data []byte) error {
	n, err := notebook.Parse(data)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return n.Write(path)
}
