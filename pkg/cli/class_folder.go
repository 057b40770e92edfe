//go:build !windows

package cli

import (
	_ "embed"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"text/template"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/release"
	"github.com/faultline-go/faultline/pkg/internal/classroom/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/publish/bundle"
	"github.com/faultline-go/faultline/pkg/internal/quiz"
	"github.com/faultline-go/faultline/pkg/jupyter"
)

//go:embed class_readme.md
var classReadme string

// handOut writes a class's folder. It contains the packages, so that students do not
// download Faultline's module, which has the solutions.
func (f releaseFlags) handOut(cmd *cobra.Command, h jupyter.Home, here progress, files []release.File) error {
	ctx := cmd.Context()
	chosen, err := named(f.only, len(f.only) == 0)
	if err != nil {
		return err
	}
	files = slices.DeleteFunc(files, func(file release.File) bool {
		return !slices.ContainsFunc(chosen, func(e *exercise.Exercise) bool { return filepath.Base(file.Path) == e.Name+release.NotebookFile })
	})
	if err := release.Students(ctx, h.Root, f.students, files); err != nil {
		if ctx.Err() != nil {
			return fmt.Errorf("interrupted; %s was not created", f.students)
		}
		return err
	}
	if points := here.points(); len(points) > 0 {
		if err := points.Write(f.students); err != nil {
			return err
		}
	}
	readme := filepath.Join(f.students, "README.md")
	if err := os.Rename(readme, filepath.Join(f.students, "MANUAL.md")); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	version := bundle.Running(h.Root)
	if err := writeFile(readme, func(w io.Writer) error { return writeClassReadme(w, version, chosen, here, f.plan) }); err != nil {
		return err
	}
	fmt.Fprintf(cmd.OutOrStdout(), "%s is ready for a class: notebooks, exercises, packages and a README, without solutions or tests\n", f.students)
	if f.plan.Path != "" && f.plan.Version.Text == "" {
		fmt.Fprintf(cmd.OutOrStdout(), "To make sure that you grade with the same checks, add this line to %s: version: %s\n", f.plan.Path, version.Name)
	}
	return nil
}

// writeClassReadme takes only the exercises, their dates and the late rule from the course
// file. Its other settings are not for students.
func writeClassReadme(w io.Writer, version bundle.Version, chosen []*exercise.Exercise, here progress, plan coursefile.Course) error {
	type row struct {
		Notebook, Deadline, Closes string
		Points                     int
	}
	page := struct {
		Version             bundle.Version
		Exercises           []row
		Deadlines, Closings bool
		Percent             float64
		Example             string
	}{Version: version, Percent: plan.Percent}
	page.Example, _, _ = strings.Cut(chosen[0].Name, "-")
	if slices.Contains(plan.Names(), quiz.Graded.Name) {
		chosen = append([]*exercise.Exercise{quiz.Graded}, chosen...)
	}
	const layout = "Monday, 2 January 2006, 15:04 MST"
	for _, e := range chosen {
		r := row{Notebook: fmt.Sprintf("[%s](%[1]s)", release.ExerciseDir+"/"+e.Name+release.NotebookFile), Points: here.worth(e).Max(), Deadline: "none", Closes: "never"}
		if e == quiz.Graded {
			r.Notebook = e.Name + release.NotebookFile + ", which your instructor gives you; answer it alone"
		}
		for _, planned := range plan.Exercises {
			if planned.Name == e.Name && !planned.Deadline.IsZero() {
				r.Deadline, page.Deadlines = planned.Deadline.Format(layout), true
			}
			if planned.Name == e.Name && !planned.Closes.IsZero() {
				r.Closes, page.Closings = planned.Closes.Format(layout), true
			}
		}
		page.Exercises = append(page.Exercises, r)
	}
	return template.Must(template.New("README").Parse(classReadme)).Execute(w, page)
}
