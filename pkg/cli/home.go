//go:build !windows

package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// findHome is the clone around the working folder or, for an installed program,
// the packages of its version, which are put in place where they are missing,
// and the reader's folder.
func findHome(ctx context.Context, out io.Writer) (setup.Home, error) {
	if h, err := setup.FindHere(); err == nil {
		return h, nil
	}
	h, err := setup.FindInstalled()
	if err != nil {
		return h, err
	}
	return h, install(ctx, h.Root, out)
}

// needMatchingGo is called by a verb that reads compiled packages, before it does anything. It
// selects a tested release of Go, and returns a [handover] if another release has built this program.
func needMatchingGo(ctx context.Context, root string, out io.Writer) error {
	other, err := setup.Home{Root: root}.MatchingProgram(ctx, out)
	if other != nil {
		return handover{other}
	}
	return err
}

func plainPath(err error) error {
	var path *fs.PathError
	if errors.As(err, &path) {
		return path.Err
	}
	return err
}

// furnish writes the course into the reader's folder, or brings what the reader
// has not changed there up to date. In a clone nothing is to be done.
func furnish(h setup.Home, out io.Writer) (setup.Home, error) {
	if here, err := setup.FindHere(); err == nil && here.Root == h.Root {
		return h, nil
	}
	fresh := h.Folder == ""
	if fresh {
		dir, err := os.Getwd()
		if err != nil {
			return h, err
		}
		h.Folder = dir
	}
	files, err := startingFiles(h.Root, setup.Version())
	if err != nil {
		return h, err
	}
	for _, e := range course.Exercises {
		if name := release.ExerciseDir + "/" + e.Name + release.NotebookFile; files[name] != nil {
			if files[name], err = withPoints(h, e, files[name]); err != nil {
				return h, err
			}
		}
	}
	folder := release.Folder{Dir: h.Folder, Record: filepath.Join(".faultline", setup.CourseFile), Version: filepath.Base(h.Root), Log: out}
	if _, err := folder.Furnish(files); err != nil {
		return h, err
	}
	if fresh {
		fmt.Fprintf(out, "The course is in %s: start with notebooks/00-start-here.ipynb\n", h.Folder)
	}
	return h, nil
}

// startingFiles are what a reader's folder begins with, by path: the notebooks and
// exercises of the clone at root, and a module that requires the version that
// this program was installed from. If that is "", the module uses the packages at root.
func startingFiles(root, version string) (map[string][]byte, error) {
	files, err := release.Notebooks(root, layout.Lessons, layout.Further, release.ExerciseDir)
	if err != nil {
		return nil, err
	}
	pictures, err := handout.PackedPictures(root)
	if err != nil {
		return nil, err
	}
	maps.Copy(files, pictures)
	return files, addModule(root, version, files)
}

var moduleLine = regexp.MustCompile(`(?m)^module .*$`)

// addModule adds the reader's own module, with a first program in it.
func addModule(root, version string, files map[string][]byte) error {
	goMod, err := os.ReadFile(filepath.Join(root, "go.mod"))
	if err != nil {
		return err
	}
	goSum, err := os.ReadFile(filepath.Join(root, "go.sum"))
	if err != nil {
		return err
	}
	more := ""
	if version == "" {
		version, more = "v0.0.0", fmt.Sprintf("\nreplace %s => %q\n", setup.Module, root)
	} else {
		sums, err := ownSums()
		if err != nil {
			return err
		}
		goSum = append(goSum, sums...)
	}
	own := moduleLine.ReplaceAll(goMod, []byte("module mine"))
	files["go.mod"] = fmt.Appendf(withoutTools(own), "\nrequire %s %s\n%s", setup.Module, version, more)
	files["go.sum"] = goSum
	for _, name := range []string{"README.md", "MANUAL.md"} { // its name in a class's copy
		page, _ := os.ReadFile(filepath.Join(root, name))
		if program := goBlock.FindSubmatch(page); program != nil {
			files["first/main.go"] = program[1]
		}
	}
	return nil
}

// goBlock is the README's first program.
var goBlock = regexp.MustCompile("(?s)```go\n(package main\n.*?)```")

var tools = regexp.MustCompile(`(?ms)^tool \(.*?^\)\n`)

func withoutTools(goMod []byte) []byte { return tools.ReplaceAll(goMod, nil) }
