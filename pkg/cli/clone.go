//go:build !windows

package cli

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// cloneHere returns the clone around the working directory, for a command that cannot
// work without one.
func cloneHere(command string) (setup.Home, error) {
	h, err := setup.FindHere()
	if err != nil {
		return h, noClone(command, "")
	}
	return h, needSolutions(command, h.Root)
}

// needSolutions refuses a class's folder and the sources of an installed program.
func needSolutions(command, root string) error {
	if _, err := os.Stat(filepath.Join(root, release.Solutions)); err != nil {
		return noClone(command, root)
	}
	return nil
}

func noClone(command, root string) error {
	return fmt.Errorf("%s needs a clone of Faultline's repository, which has the solutions: %s", command, howToClone(root))
}

// howToClone says how to get a clone of the running version.
func howToClone(root string) string {
	command := "git clone https://" + setup.Module + " && cd faultline"
	if commit := bundle.Running(root).Commit; commit != "" {
		command += fmt.Sprintf(" && git checkout %.12s", commit)
	}
	return fmt.Sprintf("go to your clone, or get one with `%s`, and run the command there", command)
}
