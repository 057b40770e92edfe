//go:build !windows

package cli

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/validate"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

func newValidate() *cobra.Command {
	var full, all, holes bool
	cmd := &cobra.Command{
		Use:   "validate NAME…",
		Short: "Check that an exercise is finished, or say what it lacks",
		Long: `Validate tries an exercise's checks on right and wrong versions of its solution.
The right ones must earn full marks, and each wrong one must fail a check.
It writes the symptoms of each mistake to mistakes.json.`,
		Example: `  go run . validate 03a-exactly-once
  go run . validate --holes 03a-exactly-once
  go run . validate --all --full`,
		RunE: func(cmd *cobra.Command, names []string) error {
			if h, err := setup.FindHere(); err == nil {
				if err := needCurrentProgram(h.Root); err != nil {
					return err
				}
			}
			list, err := named(names, all)
			if err != nil {
				return err
			}
			if list, err = withoutQuiz(list, "has no code to validate: go test ./pkg/internal/course/quiz tests its questions"); err != nil {
				return err
			}
			if holes {
				return findHoles(cmd, list)
			}
			o := validate.Options{Windows: 3, Seeds: 50, Write: !full, Full: full}
			if full {
				o.Windows, o.Seeds = 20, 0
			}
			return validateAll(cmd, list, o)
		},
	}
	cmd.Flags().BoolVar(&full, "full", false, "try 20 windows of seeds instead of 3, and judge all right versions and some wrong ones in the sandbox; mistakes.json must be up to date")
	cmd.Flags().BoolVar(&all, "all", false, "validate every exercise")
	cmd.Flags().BoolVar(&holes, "holes", false, "change single statements of the right versions, and list the changes that no check notices")
	cmd.MarkFlagsMutuallyExclusive("holes", "full")
	return cmd
}

func findHoles(cmd *cobra.Command, list []*exercise.Exercise) error {
	root, err := findClone(cmd.Context(), cmd.ErrOrStderr())
	if err == nil {
		err = needSolutions("validate", root)
	}
	if err == nil {
		err = needMatchingGo(cmd.Context(), root, cmd.ErrOrStderr())
	}
	if err != nil {
		return err
	}
	return tryAll(cmd, list, func(e *exercise.Exercise, show func(done, total int)) (result, bool, error) {
		holes, err := validate.FindHoles(cmd.Context(), root, e, show)
		return holes, holes.Closed(), err
	})
}

func validateAll(cmd *cobra.Command, list []*exercise.Exercise, o validate.Options) error {
	root, err := findClone(cmd.Context(), cmd.ErrOrStderr())
	if err == nil {
		err = needSolutions("validate", root)
	}
	if err != nil {
		return err
	}
	g, err := verdict.Open(cmd.Context(), root, course.Exercises)
	if err != nil {
		return err
	}
	return tryAll(cmd, list, func(e *exercise.Exercise, show func(done, total int)) (result, bool, error) {
		o.Done = show
		report, err := validate.Exercise(cmd.Context(), root, g, e, o)
		return report, report.Finished(), err
	})
}

type result interface{ Write(io.Writer) error }

// tryAll tries the exercises one by one, shows how far it is, and writes what comes
// of each. ErrFailed says that one is not good.
func tryAll(cmd *cobra.Command, list []*exercise.Exercise, try func(e *exercise.Exercise, show func(done, total int)) (r result, good bool, err error)) error {
	all := true
	for _, e := range list {
		progress := newBar(cmd.ErrOrStderr(), e.Name)
		r, good, err := try(e, progress.show)
		progress.clear()
		if err != nil {
			return fmt.Errorf("%s: %w", e.Name, err)
		}
		if err := r.Write(cmd.OutOrStdout()); err != nil {
			return err
		}
		all = all && good
	}
	if !all {
		return ErrFailed
	}
	return nil
}

func named(names []string, all bool) ([]*exercise.Exercise, error) {
	switch {
	case all && len(names) > 0:
		return nil, fmt.Errorf("--all means every exercise: leave out %s, or --all", strings.Join(names, " "))
	case all:
		return course.Exercises, nil
	case len(names) == 0:
		return nil, fmt.Errorf("validate needs the name of an exercise, such as %s, or --all", course.Exercises[1].Name)
	}
	var list []*exercise.Exercise
	for _, name := range names {
		e, err := exercise.Find(course.Exercises, name)
		if err != nil {
			return nil, err
		}
		list = append(list, e)
	}
	return list, nil
}
