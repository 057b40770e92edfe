// Package cli is the command line: one file per verb, each a function that
// returns its cobra command. Start with [Main].
//
// Exit codes: 0 good, 1 a failed check, 2 misuse or an error of our own.
// Errors go to stderr as one sentence that names the thing and the cure.
//
// This package is part of Faultline's tooling and is not meant to be imported, except by a
// program that passes its own experiments, protocols or mutants to [MainWith].
package cli

import (
	"errors"
	"io"
	"io/fs"
	"strings"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
)

// ErrFailed is returned by a verb whose work was done and whose answer is
// "no": a failed check, a notebook that does not run. It exits with 1 and
// prints nothing more, since the verb has already said what failed.
var ErrFailed = errors.New("a check failed")

// verbs lists every command; a verb's file defines its constructor, and helpSections places it in the help.
var verbs = []func() *cobra.Command{
	newClass,
	newCluster,
	newDoctor,
	newExec,
	newGrade,
	newHint,
	newKernel,
	newLab,
	newLicences,
	newList,
	newNewExercise,
	newPapers,
	newPlay,
	newQuiz,
	newQuizHelper,
	newRelease,
	newReplay,
	newReset,
	newRun,
	newSandboxHelper,
	newSite,
	newSlides,
	newTrace,
	newValidate,
	newWarm,
	newWatch,
	newZoo,
}

// Main runs the command line with the given arguments (without the program's
// name) and returns the exit code.
func Main(args []string, stdout, stderr io.Writer) int {
	return execute(newRoot(), args, stdout, stderr)
}

func execute(root *cobra.Command, args []string, stdout, stderr io.Writer) int {
	err := runCommand(root, args, stdout, stderr)
	if other, ok := errors.AsType[handover](err); ok {
		return other.run(args, stdout, stderr)
	}
	return exitCode(err, stderr)
}

// MainWithSources is [Main] for a program that carries Faultline's sources, laid out as
// in a clone. Such a program also works where there is no clone.
func MainWithSources(sources fs.FS, args []string, stdout, stderr io.Writer) int {
	bundle.Sources = sources
	return Main(args, stdout, stderr)
}

func newRoot() *cobra.Command {
	root := rootWith(verbs)
	addVersion(root)
	return root
}

func rootWith(verbs []func() *cobra.Command) *cobra.Command {
	root := &cobra.Command{
		Use:         "faultline",
		Short:       "A laboratory for distributed systems, with Jupyter notebooks in Go",
		Annotations: map[string]string{cobra.CommandDisplayNameAnnotation: exercise.Program()},
	}
	for _, verb := range verbs {
		cmd := verb()
		cmd.Long, cmd.Example = asTyped(cmd.Long), asTyped(cmd.Example)
		root.AddCommand(cmd)
	}
	listByReader(root)
	return root
}

// asTyped replaces the commands for a clone in a text with those that the user types.
func asTyped(text string) string {
	const inClone = "go run ."
	program := exercise.Program()
	if program == inClone {
		return text
	}
	return strings.NewReplacer(inClone+"/pkg/lab", program+" lab", inClone, program).Replace(text)
}

func exitCode(err error, stderr io.Writer) int {
	switch {
	case err == nil:
		return 0
	case errors.Is(err, ErrFailed):
		return 1
	default:
		return terminal.Fail(stderr, asTyped(err.Error()))
	}
}
