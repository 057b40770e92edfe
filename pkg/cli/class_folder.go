//go:build !windows

package cli

import (
	"context"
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

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/material"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

//go:embed class_readme.md
var classReadme string

//go:embed class_update.sh
var classUpdateScript []byte

// handOut writes or updates the folder of --students.
func (f releaseFlags) handOut(cmd *cobra.Command, h setup.Home, here progress) error {
	if !handout.Is(f.students) {
		if err := release.Vacant(h.Root, f.students); err != nil {
			return err
		}
	}
	own := f.prepare(cmd.Context(), h, cmd.ErrOrStderr())
	fmt.Fprint(cmd.ErrOrStderr(), own.Notices(nil))
	result, err := classFolder{root: h.Root, course: h.Course(), own: own, plan: f.plan, only: f.only, points: here}.write(cmd.Context(), f.students)
	if err != nil {
		return err
	}
	fmt.Fprint(cmd.ErrOrStderr(), result.Notices)
	if result.Updated && len(f.only) == 0 {
		noteAddedInHandout(cmd.ErrOrStderr())
	}
	switch out := cmd.OutOrStdout(); {
	case result.Created:
		fmt.Fprintf(out, "%s is ready for a class: notebooks, exercises, packages and a README, without solutions or tests\n", f.students)
	case result.Updated:
		fmt.Fprintf(out, "%s was updated: give it to the class again. Its README tells students how to keep their work.\n", f.students)
	default:
		fmt.Fprintf(out, "%s is up to date\n", f.students)
	}
	if f.plan.Path != "" && f.plan.Version.Text == "" {
		line, err := coursefile.RunningProgram(h.Root).Line()
		if err != nil {
			return err
		}
		fmt.Fprintf(cmd.OutOrStdout(), "To make sure that you grade with the same checks, add this line to %s: version: %s\n", f.plan.Path, line)
	}
	return nil
}

// handOutResult says what has happened to a class's folder.
type handOutResult struct {
	Created, Updated bool
	// Notices are about each exercise and file that was left out or not updated.
	Notices rules.Notices
	// Warnings are those of the Notices that are about what the class gets or does not get, and
	// about changes that affect the notebooks which it has.
	Warnings []string
}

// updateHandOut creates or updates the folder for the class of a course file.
// Only the course file decides the exercises and their points.
func updateHandOut(ctx context.Context, h setup.Home, dir string, plan coursefile.Course, own material.Material) (handOutResult, error) {
	points, err := withCoursePoints(progress{}, plan)
	if err != nil {
		return handOutResult{}, err
	}
	result, err := classFolder{root: h.Root, course: h.Course(), own: own, plan: plan, only: chosenExercises(nil, plan), points: points}.write(ctx, dir)
	if err != nil {
		return result, err
	}
	return result, own.KeepBlanks(dir)
}

// classFolder describes what a class gets. The folder contains the packages, so that
// students do not download Faultline's module, which has the solutions.
type classFolder struct {
	root   string
	course string // has the lessons, to which own adds
	own    material.Material
	plan   coursefile.Course
	only   []string // empty means all exercises
	points progress
}

// write creates the folder at dir, or updates it without overwriting anybody's work.
func (c classFolder) write(ctx context.Context, dir string) (result handOutResult, err error) {
	if err := needCurrentProgram(c.root); err != nil {
		return result, err
	}
	temp, err := scratch.Dir("", "faultline-handout")
	if err != nil {
		return result, err
	}
	defer os.RemoveAll(temp)
	fresh := filepath.Join(temp, "class")
	if result, err = c.build(ctx, fresh, dir); ctx.Err() != nil {
		return result, fmt.Errorf("interrupted; %s was not written", dir)
	} else if err != nil {
		return result, err
	}
	if result.Created = !handout.Is(dir); result.Created {
		return result, release.Fill(fresh, dir, func(temp string) error { return os.CopyFS(temp, os.DirFS(fresh)) })
	}
	taken, err := handout.Take(fresh, dir)
	if err != nil {
		return result, err
	}
	result.Updated = len(taken.Changed) > 0
	altered, err := handout.Altered(dir)
	if altered != nil {
		warning := fmt.Sprintf("these files were added or changed in %s, and are kept; move them away and run this again before you hand the folder out: %s",
			dir, sandbox.Shown(strings.Join(altered, ", ")))
		result.Notices.Note("%s", warning)
		result.Warnings = append(result.Warnings, warning)
	}
	for _, name := range altered {
		if data, _ := os.ReadFile(filepath.Join(dir, name)); handout.HasMarker(string(data)) { // Altered has read it
			result.Notices.Decide("%s has a solution: remove it, and run this again before you hand the folder out", sandbox.Shown(filepath.Join(dir, name)))
		}
	}
	return result, err
}

// build writes a complete hand-out into a new folder. Previous is the folder of the one before it, which need not exist.
func (c classFolder) build(ctx context.Context, dir, previous string) (result handOutResult, err error) {
	chosen, err := exercisesFor(c.own, c.only)
	if err != nil {
		return result, err
	}
	all := c.own.With(course.Exercises)
	result.Notices = c.keepEarlier(previous, chosen, all)
	var files []release.File
	var unfinished []*exercise.Exercise
	for _, e := range all {
		data, reason, err := c.blank(e)
		switch isChosen := slices.Contains(chosen, e); {
		case err != nil && isChosen:
			return result, err
		case reason != "":
			unfinished = append(unfinished, e)
			if own, _ := added.Of(e); isChosen && own.Problem != nil { // the problem is already a decision
				result.Notices.Note("%s is left out of the hand-out, because %s", e.Name, reason)
			} else if isChosen {
				result.Notices.Decide("%s is left out of the hand-out, because it is unfinished: %s", e.Name, reason)
			}
		case isChosen:
			files = append(files, release.File{Path: filepath.Join(release.ExerciseDir, e.Name+release.NotebookFile), Data: data})
		}
	}
	if len(files) == 0 {
		return result, fmt.Errorf("there is no finished exercise to hand out. %s", strings.TrimSpace(result.Notices.String()))
	}
	if result.Warnings, err = c.writeCourse(ctx, dir, files); err != nil {
		return result, err
	}
	if err := c.own.RecordCorrections(previous); err != nil {
		return result, err
	}
	result.Warnings = append(result.Warnings, c.own.Outdated(previous)...)
	for _, line := range result.Warnings {
		result.Notices.Note("%s", line)
	}
	for _, e := range unfinished {
		if err := handout.Withdraw(dir, setup.Module, packageDir(e)); err != nil {
			return result, err
		}
	}
	chosen = slices.DeleteFunc(slices.Clone(chosen), func(e *exercise.Exercise) bool { return slices.Contains(unfinished, e) })
	if err := errors.Join(material.AddSources(dir, chosen), c.addClassFiles(dir, chosen)); err != nil {
		return result, err
	}
	return result, handout.Seal(dir)
}

// keepEarlier replaces, in both lists, each chosen exercise that has a problem by the version in
// the previous hand-out, with the points that it has there. The problem thus holds up nothing else.
func (c classFolder) keepEarlier(previous string, chosen, all []*exercise.Exercise) (notices rules.Notices) {
	for _, own := range c.own.Own {
		if own.Problem == nil || !slices.Contains(chosen, own.Exercise) {
			continue
		}
		earlier := own.Earlier(previous)
		if earlier == nil {
			continue
		}
		chosen[slices.Index(chosen, own.Exercise)] = earlier
		all[slices.Index(all, own.Exercise)] = earlier
		if c.points[own.Name].Worth > 0 {
			delete(c.points, own.Name)
			c.points[earlier.Name] = standing{Worth: earlier.Max()}
		}
		notices.Note("the hand-out keeps its earlier version of %s", earlier.Name)
	}
	return notices
}

// writeCourse writes the sources, the lessons and these exercises, and returns a sentence for each
// file that is left out. It uses the folder around dir for scratch files.
func (c classFolder) writeCourse(ctx context.Context, dir string, exercises []release.File) ([]string, error) {
	lessons, notes, err := c.own.Stage(c.course, filepath.Dir(dir))
	if err != nil {
		return nil, err
	}
	leftOut, err := release.StudentsFrom(ctx, c.root, lessons, dir, exercises)
	return convert.All(append(notes, leftOut...), sandbox.Shown), err
}

// blank returns the notebook that students get, with the class's points, or the reason why
// the exercise is unfinished.
func (c classFolder) blank(e *exercise.Exercise) (data []byte, unfinished string, err error) {
	switch own, isOwn := added.Of(e); {
	case own.Problem != nil:
		return nil, "its notebook has an error", nil
	case isOwn && own.Reader == nil: // it comes from the previous hand-out, and has its points
		return own.Blank, "", nil
	}
	if data, err = release.Original(c.root, e); err != nil {
		return nil, "", err
	}
	n, err := notebook.Parse(data)
	if err != nil {
		return nil, "", err
	}
	if reason := handout.Unfinished(filepath.Join(c.root, packageDir(e)), n); reason != "" {
		return nil, reason, nil
	}
	data, err = c.points.points().Apply(e, data)
	return data, "", err
}

// packageDir returns the folder of an exercise's package, relative to the clone.
func packageDir(e *exercise.Exercise) string {
	return strings.TrimPrefix(e.Package, setup.Module+"/")
}

// addClassFiles adds the points, the script for updates and the class's README.
func (c classFolder) addClassFiles(dir string, chosen []*exercise.Exercise) error {
	if points := c.points.points(); len(points) > 0 {
		if err := points.Write(dir); err != nil {
			return err
		}
	}
	if err := os.WriteFile(filepath.Join(dir, "update.sh"), classUpdateScript, 0o755); err != nil {
		return err
	}
	readme := filepath.Join(dir, "README.md")
	if err := os.Rename(readme, filepath.Join(dir, "MANUAL.md")); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return writeFile(readme, func(w io.Writer) error { return writeClassReadme(w, bundle.Running(c.root), chosen, c.points, c.plan) })
}

// writeClassReadme takes only the exercises, their dates and the late rule from the course
// file. Its other settings are not for students.
func writeClassReadme(w io.Writer, version bundle.Version, chosen []*exercise.Exercise, here progress, plan coursefile.Course) error {
	type row struct {
		Notebook, Deadline, Closes string
		Points, Written            int
	}
	page := struct {
		Version             bundle.Version
		Exercises           []row
		Deadlines, Closings bool
		Percent             float64
		Example             string
		Has                 map[string]bool // by the exercise's number
	}{Version: version, Percent: plan.Percent, Has: map[string]bool{}}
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
			if folder.Number(planned.Name) != folder.Number(e.Name) {
				continue
			}
			r.Written = planned.Written
			r.Points += planned.Written
			if !planned.Deadline.IsZero() {
				r.Deadline, page.Deadlines = planned.Deadline.Format(layout), true
			}
			if !planned.Closes.IsZero() {
				r.Closes, page.Closings = planned.Closes.Format(layout), true
			}
		}
		page.Exercises = append(page.Exercises, r)
		page.Has[folder.Number(e.Name)] = true
	}
	return template.Must(template.New("README").Parse(classReadme)).Execute(w, page)
}
