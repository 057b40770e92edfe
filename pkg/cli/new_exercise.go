//go:build !windows

package cli

import (
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/begin"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
)

func newNewExercise() *cobra.Command {
	var plan begin.Plan
	cmd := &cobra.Command{
		Use:   "new-exercise NAME",
		Short: "Start an exercise: its package, solution notebook, versions and test",
		Long: `New-exercise creates a small working exercise, whose task you then replace with
your own: the package with the checks, the solution notebook, a right and a
wrong version of the solution, and a test. Then release writes the notebook that
students get, and validate says what is missing until the exercise is finished.`,
		Example: "  go run . new-exercise 13f-eclipse-attack\n  go run . new-exercise 04d-skew --function --title \"How far apart?\"",
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 {
				return fmt.Errorf("new-exercise needs a name, such as 13f-eclipse-attack")
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			h, err := cloneHere("new-exercise")
			if err != nil {
				return err
			}
			plan.Name = args[0]
			paths, err := begin.New(h.Root, plan)
			if err != nil {
				return err
			}
			for _, path := range paths {
				fmt.Fprintln(cmd.OutOrStdout(), path)
			}
			fmt.Fprint(cmd.OutOrStdout(), nextSteps(h.Root, plan.Name, exercise.Program() != "go run ."))
			return nil
		},
	}
	cmd.Flags().StringVar(&plan.Title, "title", "", "the first heading (default: derived from the name)")
	cmd.Flags().BoolVar(&plan.Function, "function", false, "have students write a function instead of a node")
	return cmd
}

// nextSteps always names go run, because a built program does not contain the new exercise.
func nextSteps(root, name string, isBuilt bool) string {
	command := "go run . release && go run . validate " + name
	if here, _ := os.Getwd(); here != root {
		command = "cd " + terminal.Quote(root) + " && " + command
	}
	text := "Next: " + command + "\n" +
		"Then replace the task and every TODO, and repeat that command until validate finds nothing missing. See \"Add an exercise\" in docs/internals/recipes.md.\n"
	if isBuilt {
		text += "This program does not contain the new exercise. Before you hand it out or grade it, build the program again: " + rebuildCommand(root) + "\n"
	}
	return text
}
