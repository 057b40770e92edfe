//go:build !windows

package cli

import (
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/command/terminal"
	"github.com/faultline-go/faultline/pkg/internal/layout"
	"github.com/faultline-go/faultline/pkg/internal/publish/bundle"
	"github.com/faultline-go/faultline/pkg/jupyter"
)

const exerciseList = "pkg/course/course.go"

var listedPackage = regexp.MustCompile(`"` + regexp.QuoteMeta(jupyter.Module) + `/(pkg/exercise/[^"]+)"`)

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

// addedSince returns the exercises that the running version has added to the pinned one,
// provided that their code differs in nothing else. The older exercises then have the same checks.
func addedSince(root, pinned string, running bundle.Version) (names []string) {
	git := func(args ...string) (string, bool) {
		out, err := exec.Command("git", append([]string{"--no-optional-locks", "-C", root}, args...)...).Output()
		return strings.TrimSpace(string(out)), err == nil
	}
	base, found := "", false
	for _, word := range strings.FieldsFunc(pinned, func(r rune) bool { return strings.ContainsRune(" ()", r) }) {
		word = strings.TrimSuffix(word, "+dirty")
		// A pseudo-version ends with its commit.
		for _, revision := range []string{word, "v" + word, word[strings.LastIndex(word, "-")+1:]} {
			if !found && revision != "" {
				base, found = git("rev-parse", "--verify", "--quiet", "--end-of-options", revision+"^{commit}")
			}
		}
	}
	if !found || running.Commit == "" {
		return nil
	}
	changes, ok := git("diff", "--no-renames", "--numstat", "-z", base, running.Commit, "--", "go.mod", "main.go", "pkg")
	oldList, _ := git("show", base+":"+exerciseList)
	if !ok || oldList == "" {
		return nil
	}
	var dirs []string
	for _, e := range course.Exercises {
		if strings.HasPrefix(packageDir(e), "pkg/exercise/") && !strings.Contains(oldList, `"`+e.Package+`"`) {
			if _, existed := git("cat-file", "-e", base+":"+packageDir(e)); !existed {
				names, dirs = append(names, e.Name), append(dirs, packageDir(e)+"/")
			}
		}
	}
	for change := range strings.FieldsFuncSeq(changes, func(r rune) bool { return r == 0 }) {
		fields := strings.SplitN(change, "\t", 3) // added lines, removed lines and the path
		name := fields[2]
		isOwn := slices.ContainsFunc(dirs, func(dir string) bool { return strings.HasPrefix(name, dir) })
		if !isOwn && path.Dir(name) != layout.Blank && (name != exerciseList || fields[1] != "0") {
			return nil
		}
	}
	return names
}
