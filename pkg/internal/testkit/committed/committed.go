// Package committed gives tests the lessons without a reader's changes. People run, edit and add
// notebooks in their clone, and the quick tests must still pass there. For the same reason,
// tests read the exercises from layout.Blank.
package committed

import (
	"archive/zip"
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/system/git"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// Course returns a folder that contains the folder notebooks. In a quick run, that has the lessons of
// the last commit. If slow tests were asked for, it is the clone, so that an author's edits are
// checked. It is also the clone if there is no git repository. Course panics if it cannot copy the lessons.
func Course() string { return course() }

// Lesson returns the path of a file below the folder notebooks of [Course].
func Lesson(name string) string { return filepath.Join(Course(), layout.Lessons, name) }

// start is the package's folder. A test may have left it by the time it calls Course.
var start, _ = os.Getwd() // without it, findRoot fails

var course = sync.OnceValue(func() string {
	dir, err := findRoot()
	if err == nil && sample.Quick() {
		dir, err = lessonsOf(dir)
	}
	if err != nil {
		panic(fmt.Errorf("the committed lessons cannot be read: %w", err))
	}
	return dir
})

// findRoot returns the folder of go.mod. Package setup does that too, but does not compile for Windows.
func findRoot() (string, error) {
	for dir := start; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return dir, nil
		}
	}
	return "", fmt.Errorf("%q is in no module", start)
}

// lessonsOf returns the clone if its lessons are unchanged, and otherwise a copy that later tests share.
func lessonsOf(root string) (string, error) {
	tree, err := git.Output(root, "rev-parse", "--verify", "HEAD:./"+layout.Lessons)
	if err != nil {
		return root, nil
	}
	changes, err := git.Output(root, "status", "--porcelain", "--untracked-files=normal", "--", layout.Lessons)
	if err != nil || len(changes) == 0 {
		return root, err
	}
	// Go's cache of test results notices only the files that this process looks at. A commit changes this one.
	_, _ = os.Stat(filepath.Join(root, ".git", "logs", "HEAD"))

	dir := filepath.Join(root, ".faultline", "committed", strings.TrimSpace(string(tree)))
	if _, err := os.Stat(dir); err == nil {
		return dir, nil
	}
	archive, err := git.Output(root, "archive", "--format=zip", "-0", "HEAD", layout.Lessons)
	if err != nil {
		return "", err
	}
	return dir, unpack(archive, dir)
}

// unpack makes dir in one step, because the tests of several packages may ask for it at the same time.
func unpack(archive []byte, dir string) error {
	files, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		return err
	}
	partial := fmt.Sprint(dir, "-", os.Getpid())
	defer os.RemoveAll(partial)
	if err := os.CopyFS(partial, files); err != nil {
		return err
	}
	if err := os.Rename(partial, dir); err != nil && !os.IsExist(err) {
		return err
	}
	return nil
}
