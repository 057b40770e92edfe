//go:build !windows

package cli

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

func newClass() *cobra.Command {
	var plan string
	var part shardFlag
	cmd := &cobra.Command{
		Use:   "class FOLDER",
		Short: "Set up a class in a folder, and update its hand-out and grades",
		Long: `Class keeps a whole class in one folder, outside the clone. For a new folder, it
writes a course file and a sample class to try. After that, each run grades what
the folder has:

  course.yaml   the exercises, dates, extensions and teams
  roster.csv    your class list
  in/03a/       one assignment: its downloads, worksheets and students' folders
  in/           also gradebooks/ for exports, and repositories/ for students' clones
  lessons/      your own lessons, if any
  exercises/    your own exercises, one notebook each
  by-hand.csv   points and comments that you give yourself
  times.csv     when each file was handed in
  received.csv  which files earlier runs have seen
  people.csv    who has joined, left or changed name
  uploads.csv   which grades on your platform are Faultline's
  out/          the hand-out, quizzes, upload files and pages; start at class.html

The exit code is 0 whatever the grades are. See docs/teach/teaching.md.`,
		Example: `  go run . class ../autumn
  go run . class ../autumn/sample
  go run . class ../spring --plan term`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) != 1 || args[0] == "" {
				return errors.New("class needs one folder, as in: go run . class ../autumn")
			}
			return runClass(cmd, folder.Folder(filepath.Clean(args[0])), plan, part)
		},
	}
	cmd.Flags().StringVar(&plan, "plan", "four-weeks", "for a new folder, the `name` of a plan in docs/teach/lectures.md: lecture, four-weeks or term")
	part.declare(cmd, "only store the verdicts of shard `I/N` in the folder, for a later run")
	return cmd
}

func runClass(cmd *cobra.Command, dir folder.Folder, plan string, flag shardFlag) error {
	part, err := flag.resolve()
	if err != nil {
		return err
	}
	h, err := findHome(cmd.Context(), cmd.ErrOrStderr())
	if err != nil {
		return err
	}
	path, err := dir.One(coursefile.Names...)
	if err != nil {
		return err
	}
	inClone, err := liesInClone(h, dir)
	switch {
	case err != nil:
		return err
	case path != "" && cmd.Flags().Changed("plan"):
		return fmt.Errorf("--plan is for a new folder: change the exercises in %s instead", path)
	case path == "" && flag.given:
		return fmt.Errorf("%s has no course.yaml: --shard is for a class that has been set up", dir)
	case flag.given:
		return updateClass(cmd, h, dir, path, part)
	case path == "" && inClone:
		return fmt.Errorf("%s is inside the clone, from where its secret and grades could be published: give a folder outside it, such as %s", dir, filepath.Join(filepath.Dir(h.Root), "autumn"))
	case path == "":
		return createClass(cmd.OutOrStdout(), h, dir, plan)
	}
	if err := dir.Prepare(); err != nil {
		return err
	}
	if inClone {
		if err := dir.Hide(); err != nil {
			return err
		}
	}
	return updateClass(cmd, h, dir, path, part)
}

// liesInClone refuses a place among Faultline's own files, from where a class's secret and
// grades could be handed out or published.
func liesInClone(h setup.Home, dir folder.Folder) (bool, error) {
	inside, err := filepath.Rel(folder.Absolute(h.Root), folder.Absolute(dir.Path()))
	if err != nil || !filepath.IsLocal(inside) {
		return false, nil
	}
	top, _, nested := strings.Cut(inside, "/")
	outer, _ := folder.Folder(filepath.Join(h.Root, top)).One(coursefile.Names...)
	if _, err := os.Stat(filepath.Join(h.Root, top)); inside == "." || nested && outer == "" && err == nil && !strings.HasPrefix(top, ".") {
		return true, fmt.Errorf("%s lies among Faultline's own files: give the class a folder of its own, such as ../autumn", dir)
	}
	return true, nil
}

func createClass(out io.Writer, h setup.Home, dir folder.Folder, plan string) error {
	warmUp, err := exercise.Find(gradable, "00c")
	if err != nil {
		return err
	}
	version, err := coursefile.RunningProgram(h.Root).Line()
	if err != nil {
		return err
	}
	start := folder.Start{Plan: plan, Version: version, Now: time.Now(), Exercises: gradable}
	if start.WarmUp, err = release.Original(h.Root, warmUp); err != nil {
		return err
	}
	if err := dir.Create(start); err != nil {
		return err
	}
	_, err = fmt.Fprintf(out, `%[2]s is ready for a class that begins today.
  1. Try the sample class, whose students are invented: %[1]s class %[3]s
  2. Check the dates and the time zone in %[4]s.
  3. Save your class list as %[5]s.
  4. Write the hand-out: %[1]s class %[2]s
Then put each download into its assignment's folder in %[6]s, and run that command again.
`, exercise.Program(), dir, dir.Path(folder.Sample), dir.Path("course.yaml"), dir.Path("roster.csv"), dir.Path(folder.In))
	return err
}
