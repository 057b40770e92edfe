//go:build !windows

package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
)

// quizFlags are the flags of quiz.
type quizFlags struct {
	class *folder.Folder // the class's folder, if it was named in place of submissions

	students, moodle, print string
	roster, secret, course  string
	variants                int
	practice                bool

	submissions []string // the arguments
	exercise    string
}

const (
	mostVariants   = 50
	shortestSecret = 12 // below this length, quiz warns
)

func newQuiz() *cobra.Command {
	var f quizFlags
	cmd := &cobra.Command{
		Use:   "quiz [SUBMISSIONS…]",
		Short: "Write a quiz for each student, for Moodle or for print",
		Long: `Quiz writes 25 questions on the tour that need no programming. Keep the secret
and this version of Faultline, because grading needs both to rebuild the key.
With submissions and --print, it writes questions on each student's own program
instead. See docs/teach/quiz.md.`,
		Example: `  go run . quiz --moodle questions.xml --variants 10 --secret WORDS
  go run . quiz --print ../exam --variants 2 --secret WORDS
  go run . quiz submissions/ --print ../oral --exercise 10a --secret WORDS`,
		RunE: func(cmd *cobra.Command, args []string) error {
			f.submissions = args
			return f.run(cmd)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&f.students, "students", "", "write a notebook for each student on the roster into this `folder`, or add the missing ones")
	flags.StringVar(&f.moodle, "moodle", "", "write the questions, with their answers, to a `file` in Moodle XML")
	flags.StringVar(&f.print, "print", "", "write an exam and a separate key, as pages to print, into this new `folder`")
	flags.StringVar(&f.roster, "roster", "", "the class list, a CSV or .xlsx `file` (default: that of the course file)")
	flags.StringVar(&f.secret, "secret", "", "the `words` from which the questions are derived (default: those of the course file)")
	flags.IntVar(&f.variants, "variants", 1, "how many different quizzes --moodle or --print writes")
	flags.BoolVar(&f.practice, "practice", false, "export the practice quiz, whose answers are public; it needs no secret")
	flags.StringVar(&f.exercise, "exercise", "", "with submissions of several exercises: the `name` of the one to ask about")
	addCourseFlag(cmd, &f.course)
	cmd.MarkFlagsOneRequired("students", "moodle", "print")
	cmd.MarkFlagsMutuallyExclusive("students", "moodle", "print")
	cmd.MarkFlagsMutuallyExclusive("students", "variants", "practice")
	cmd.MarkFlagsMutuallyExclusive("secret", "practice")
	return cmd
}

func (f quizFlags) run(cmd *cobra.Command) error {
	stderr := cmd.ErrOrStderr()
	switch {
	case f.students+f.moodle+f.print == "":
		return errors.New("the name of the file or folder is empty")
	case cmd.Flags().Changed("secret") && f.secret == "":
		return errEmptySecret
	case f.variants < 1 || f.variants > mostVariants:
		return fmt.Errorf("--variants is %d: give a number from 1 to %d", f.variants, mostVariants)
	case f.roster != "" && f.students == "":
		return errors.New("--roster is for the students' notebooks: name their folder with --students")
	}
	if err := f.checkOwn(cmd); err != nil {
		return err
	}
	h, err := findHome(cmd.Context(), stderr)
	if err == nil && len(f.submissions) > 0 {
		err = needMatchingGo(cmd.Context(), h.Root, stderr)
	}
	if err != nil {
		return err
	}
	if f, err = f.withClassFolder(); err != nil {
		return err
	}
	opened, done, err := openCourse(h, f.course, stderr)
	defer done()
	if err != nil {
		return err
	}
	plan := opened.plan
	f.roster, f.secret = cmp.Or(f.roster, plan.Roster.Text), cmp.Or(f.secret, plan.Secret)
	switch {
	case f.practice:
	case f.secret == "":
		return errors.New("a graded quiz needs a secret: give --secret, or set it in the course file")
	case len(f.secret) < shortestSecret || f.secret == "choose-your-own-word":
		fmt.Fprintln(stderr, "warning: this secret is easy to guess, and a student can test guesses against a quiz: use four or more random words")
	}
	switch {
	case len(f.submissions) > 0:
		fmt.Fprint(stderr, opened.prepare(cmd.Context(), h, stderr).Notices(nil))
		return f.writeOwn(cmd, h, plan)
	case f.moodle != "":
		err = writeFile(f.moodle, func(w io.Writer) error { return quiz.WriteMoodle(w, f.exported()) })
		if err == nil {
			fmt.Fprintf(cmd.OutOrStdout(), "%s is ready: import it into Moodle's question bank as \"Moodle XML format\"\n", f.moodle)
		}
		return err
	case f.print != "":
		return f.writeExam(cmd.OutOrStdout(), h.Root)
	}
	if names := plan.Names(); len(names) > 0 && !slices.Contains(names, quiz.Graded.Name) {
		fmt.Fprintf(stderr, "warning: add 00b to the exercises in %s, or class will leave the quiz out of its tables\n", plan.Path)
	}
	return f.writeNotebooks(cmd, h.Root, plan)
}

// exported returns the quizzes for Moodle or for print.
func (f quizFlags) exported() (quizzes []quiz.Quiz) {
	if f.practice {
		return []quiz.Quiz{quiz.PracticeQuiz()}
	}
	medium := quiz.Paper
	if f.moodle != "" {
		medium = quiz.Moodle
	}
	for i := range f.variants {
		quizzes = append(quizzes, quiz.Variant(f.secret, medium, i+1))
	}
	return quizzes
}

func (f quizFlags) writeExam(out io.Writer, root string) error {
	quizzes := f.exported()
	err := release.Fill(root, f.print, func(dir string) error {
		for i, z := range quizzes {
			name, variant := "exam.html", 0
			if len(quizzes) > 1 { // separate files, so that two variants never share a sheet
				name, variant = fmt.Sprintf("exam-%d.html", i+1), i+1
			}
			if err := writeFile(filepath.Join(dir, name), func(w io.Writer) error { return quiz.WritePaper(w, z, variant) }); err != nil {
				return err
			}
		}
		return writeFile(filepath.Join(dir, "key.html"), func(w io.Writer) error { return quiz.WriteKey(w, quizzes) })
	})
	if err == nil {
		fmt.Fprintf(out, "%s is ready: open its pages in a browser and print them; key.html has the answers\n", f.print)
	}
	return err
}
