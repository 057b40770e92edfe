//go:build !windows

package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

const exerciseList = "pkg/course/course.go"

var listedPackage = regexp.MustCompile(`"` + regexp.QuoteMeta(setup.Module) + `/(pkg/exercise/[^"]+)"`)

// needCurrentProgram refuses a program that was built before an exercise was added to the clone at root.
func needCurrentProgram(root string) error {
	list, _ := os.ReadFile(filepath.Join(root, exerciseList))
	for _, match := range listedPackage.FindAllStringSubmatch(string(list), -1) {
		if !slices.ContainsFunc(course.Exercises, func(e *exercise.Exercise) bool { return packageDir(e) == match[1] }) {
			return fmt.Errorf("this program was built before the exercise in %s was added: build it again with `%s`", match[1], rebuildCommand(root))
		}
	}
	return nil
}

// rebuildCommand returns the command that replaces this program with one from the clone at root.
func rebuildCommand(root string) string {
	self, err := os.Executable()
	if err != nil {
		self = "faultline"
	}
	return fmt.Sprintf("go -C %s build -o %s .", terminal.Quote(root), terminal.Quote(self))
}
