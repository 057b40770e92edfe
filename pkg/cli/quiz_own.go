//go:build !windows

package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/grading"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/oral"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/system/parallel"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// newQuizHelper is how this program starts itself for the questions on one submission.
func newQuizHelper() *cobra.Command {
	return &cobra.Command{
		Use: oral.HelperVerb, Hidden: true, DisableFlagParsing: true,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return oral.Helper(cmd.InOrStdin(), cmd.OutOrStdout(), course.Exercises)
		},
	}
}

// checkOwn refuses flags that do not fit the presence or absence of submissions.
func (f quizFlags) checkOwn(cmd *cobra.Command) error {
	switch {
	case len(f.submissions) == 0 && f.exercise != "":
		return errors.New("--exercise is for questions on submissions: name their folder")
	case len(f.submissions) > 0 && (f.print == "" || f.practice || cmd.Flags().Changed("variants")):
		return errors.New("questions on submissions are written with --print, and without --variants or --practice")
	}
	return nil
}

// withClassFolder takes the course file and the submissions from a class's folder, if the only
// argument is one and --course names no other file.
func (f quizFlags) withClassFolder() (quizFlags, error) {
	if len(f.submissions) != 1 || f.course != "" {
		return f, nil
	}
	dir := folder.Folder(filepath.Clean(f.submissions[0]))
	if info, err := os.Stat(dir.Path(folder.In)); err != nil || !info.IsDir() {
		return f, nil
	}
	path, err := dir.One(coursefile.Names...)
	if path != "" {
		f.class, f.course, f.submissions = &dir, path, []string{dir.Path(folder.In)}
	}
	return f, err
}

// examinee is a student, and the submission that the questions are about.
type examinee struct {
	roster.Student
	submission collect.Submission
}

// writeOwn writes a page of questions on each student's own program, a key and a table for the marks.
func (f quizFlags) writeOwn(cmd *cobra.Command, h setup.Home, plan coursefile.Course) error {
	ctx, stderr := cmd.Context(), cmd.ErrOrStderr()
	if err := release.Vacant(h.Root, f.print); err != nil {
		return err
	}
	e, err := f.ownExercise(ctx, slices.Concat(gradable, plan.Added))
	if err == nil {
		err = refuseOwn(plan, "about which quiz cannot ask questions: choose one of Faultline's", e.Name)
	}
	if err != nil {
		return err
	}
	clone, err := findClone(ctx, stderr)
	if err != nil {
		return err
	}
	// Without the handout, questions may also be about lines that the student was given.
	given, _ := codeOf(collect.Submission{Path: filepath.Join(clone, release.ExerciseDir, e.Name+release.NotebookFile)}, e)
	examiner, err := oral.Open(ctx, clone, e, given, f.secret, compilingNotice(stderr))
	if err != nil {
		return err
	}
	students, err := f.examinees(cmd, h, plan, e)
	if err != nil {
		return err
	}
	papers, progress := make([]oral.Paper, len(students)), newBar(stderr, "running")
	_, err = parallel.Each(ctx, 0, len(students), progress.show, func(i int) error {
		s := students[i]
		papers[i] = oral.Paper{ID: sandbox.Shown(s.ID), Name: sandbox.Shown(s.String()), Exercise: e.Name, Submission: s.submission.Name}
		code, err := codeOf(s.submission, e)
		if err == nil {
			papers[i].Sheet, _, err = examiner.Ask(ctx, s.ID, code)
		}
		if err != nil { // one submission must not cost the others their pages
			papers[i].Problem = sandbox.Shown(err.Error())
		}
		return nil
	})
	progress.clear()
	if err = cmp.Or(ctx.Err(), err); err == nil {
		err = release.Fill(h.Root, f.print, func(dir string) error { return writePapers(dir, papers) })
	}
	if err != nil {
		return err
	}
	return f.summarizeOwn(cmd, papers)
}

func codeOf(s collect.Submission, e *exercise.Exercise) ([]byte, error) {
	n, err := s.Read()
	if err != nil {
		return nil, err
	}
	source, err := verdict.Extract(n, e)
	return source.Code, err
}

// examinees returns every student who has handed in, and in a class's folder also the others,
// with the attempt that counts.
func (f quizFlags) examinees(cmd *cobra.Command, h setup.Home, plan coursefile.Course, e *exercise.Exercise) (students []examinee, err error) {
	stderr := cmd.ErrOrStderr()
	reports, err := f.gradeAll(cmd, h, plan, e)
	if err != nil {
		return nil, err
	}
	for _, r := range reports {
		if r.Exercise != e.Name {
			continue
		}
		s := examinee{r.Who, r.From}
		switch s.ID = r.Student; {
		case r.Submission == "" && r.Unknown == "":
			s.submission = collect.Submission{Problem: "Nothing was handed in under this name."}
		case r.From.Path == "" || r.From.Kind != collect.Work:
			s.submission.Problem = cmp.Or(r.Error, r.Unknown)
		case r.Unknown != "":
			fmt.Fprintf(stderr, "warning: the grade of %s is still unknown; the questions are on the attempt that is sure to earn most, which the key names\n", sandbox.Shown(s.String()))
		}
		students = append(students, s)
	}
	slices.SortFunc(students, func(a, b examinee) int { return strings.Compare(a.ID, b.ID) })
	return students, nil
}

// gradeAll returns the report on each student's best attempt. Stored verdicts are reused.
func (f quizFlags) gradeAll(cmd *cobra.Command, h setup.Home, plan coursefile.Course, e *exercise.Exercise) ([]report.Report, error) {
	if f.class == nil {
		graded, err := gradeFlags{secret: f.secret, exercise: e.Name, json: true}.judge(cmd, h, plan, f.submissions)
		return graded.Best(), err
	}
	c, err := grading.OpenClass(cmd.Context(), *f.class, plan, slices.Concat(gradable, plan.Added), time.Now())
	if err == nil {
		err = c.Judge(cmd.Context(), classJudge(*f.class, plan, cmd.ErrOrStderr()))
	}
	if err != nil {
		return nil, err
	}
	return c.Reports, nil
}

// ownExercise returns the exercise that --exercise names, or else the only one with a node that was handed in.
func (f quizFlags) ownExercise(ctx context.Context, exercises []*exercise.Exercise) (*exercise.Exercise, error) {
	if f.exercise != "" {
		return exercise.Find(exercises, f.exercise)
	}
	found, err := collect.Paths(ctx, f.submissions, exercises, nil)
	if err != nil {
		return nil, err
	}
	names := map[string]bool{}
	for _, s := range found {
		if e, err := s.Identify(exercises); err == nil && len(e.Roles) > 0 {
			names[e.Name] = true
		}
	}
	switch list := slices.Sorted(maps.Keys(names)); len(list) {
	case 0:
		return nil, errors.New("no submission is of an exercise with a node, so there are no events to ask about")
	case 1:
		return exercise.Find(exercises, list[0])
	default:
		return nil, fmt.Errorf("the submissions are of several exercises: give --exercise with one of %s", strings.Join(list, ", "))
	}
}

func writePapers(dir string, papers []oral.Paper) error {
	taken, err := map[string]bool{}, os.Mkdir(filepath.Join(dir, "students"), 0o755)
	for _, p := range papers {
		if err == nil && len(p.Questions) > 0 {
			name := grading.QuizFolder(roster.Student{ID: p.ID}, taken) + ".html"
			err = writeFile(filepath.Join(dir, "students", name), func(w io.Writer) error { return oral.WritePage(w, p) })
		}
	}
	return cmp.Or(err,
		writeFile(filepath.Join(dir, "key.html"), func(w io.Writer) error { return oral.WriteKey(w, papers) }),
		writeFile(filepath.Join(dir, "marks.csv"), func(w io.Writer) error { return oral.WriteMarks(w, papers) }))
}

// summarizeOwn names the students who have too few questions, and fails if there are any.
func (f quizFlags) summarizeOwn(cmd *cobra.Command, papers []oral.Paper) (failed error) {
	pages := 0
	for _, p := range papers {
		if len(p.Questions) > 0 {
			pages++
		}
		if p.Problem != "" {
			fmt.Fprintf(cmd.ErrOrStderr(), "%s has too few questions (%d of 3): %s\n", p.Name, len(p.Questions), p.Problem)
			failed = ErrFailed
		}
	}
	fmt.Fprintf(cmd.OutOrStdout(), "%s is ready: print the pages in its folder students (%d); key.html has the answers, and marks.csv takes the marks\n", f.print, pages)
	return failed
}
