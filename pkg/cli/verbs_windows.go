package cli

import (
	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
)

// The kernel, the launcher of JupyterLab and the sandbox rely on process groups,
// signals and named pipes. Verbs that need them are not built for Windows; in
// their place, these say what to do.
var (
	newClass         = notOnWindows("class")
	newCluster       = notOnWindows("cluster")
	newDoctor        = notOnWindows("doctor")
	newExec          = notOnWindows("exec")
	newGrade         = notOnWindows("grade")
	newHint          = notOnWindows("hint")
	newKernel        = notOnWindows("kernel")
	newLab           = notOnWindows("lab")
	newNewExercise   = notOnWindows("new-exercise")
	newQuiz          = notOnWindows("quiz")
	newRelease       = notOnWindows("release")
	newReset         = notOnWindows("reset")
	newQuizHelper    = notOnWindows("quiz-helper")
	newSandboxHelper = notOnWindows("sandbox-helper")
	newSite          = notOnWindows("site")
	newSlides        = notOnWindows("slides")
	newValidate      = notOnWindows("validate")
	newWarm          = notOnWindows("warm")
	newWatch         = notOnWindows("watch")
)

func notOnWindows(verb string) func() *cobra.Command {
	return func() *cobra.Command {
		why := terminal.NotOnWindows(verb)
		return &cobra.Command{
			Use: verb, Long: why.Error(), Hidden: true, DisableFlagParsing: true,
			RunE: func(*cobra.Command, []string) error { return why },
		}
	}
}

// newList leaves out the notebooks and exercises, which do not run here.
func newList() *cobra.Command {
	return &cobra.Command{
		Use:   "list",
		Short: "List the experiments",
		Args:  cobra.NoArgs,
		RunE:  func(cmd *cobra.Command, _ []string) error { return listExperiments(cmd.OutOrStdout()) },
	}
}
