package release

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// handedOut is what of a clone students get beside a [handout.List]; within it, layout.Walk decides.
var handedOut = []string{
	".devcontainer", ".dockerignore", ".gitattributes", ".gitignore", "Dockerfile", "LICENSE", "README.md",
	"go.mod", "go.sum", "main.go", "requirements.txt", "pkg", "pkg/internal/site/reader/testdata/scene.gif",
}

// teachersPart is what students do not get of the README: the charts, for example,
// which answer the notebooks' predictions.
var teachersPart = regexp.MustCompile(`(?s)<!-- not for students -->.*?<!-- for students, too -->\n`)

// Students writes what a class is given into dir, which must not exist or be
// empty: the notebooks, the generated exercises, the packages, the set-up and their
// part of the manual; no solutions, no right or wrong versions, and no tests, since those know
// both; and no file that is not part of the course. It is written as a whole or not at all.
func Students(ctx context.Context, root, dir string, exercises []File) error {
	_, err := StudentsFrom(ctx, root, root, dir, exercises)
	return err
}

// StudentsFrom is [Students] with the lessons and pictures of the course in another folder. It
// returns a sentence for each file that it has left out.
func StudentsFrom(ctx context.Context, root, course, dir string, exercises []File) (notes []string, err error) {
	list, err := handout.ForFolder(root, course)
	if err != nil {
		return nil, err
	}
	for _, f := range exercises {
		list.AddExercise(f.Path, f.Data)
	}
	return list.Notes("the hand-out"), Fill(root, dir, func(temp string) error {
		if err := copyLessons(course, temp, list); err != nil {
			return err
		}
		return handOut(ctx, root, temp, list, exercises)
	})
}

// Fill makes a folder that is [Vacant], as a whole or not at all: write fills
// another one, whose path is absolute, and that takes its place.
func Fill(root, dir string, write func(temp string) error) error {
	if err := Vacant(root, dir); err != nil {
		return err
	}
	dir, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(dir), 0o755); err != nil {
		return fmt.Errorf("%s cannot be made: %w", dir, err)
	}
	temp, err := scratch.Dir(filepath.Dir(dir), ".students")
	if err != nil {
		return fmt.Errorf("%s cannot be made: %w", dir, err)
	}
	defer os.RemoveAll(temp)
	if err := os.Chmod(temp, 0o755); err != nil {
		return err
	}
	if err := write(temp); err != nil {
		return err
	}
	_ = os.Remove(dir) // if it is there and empty; Rename reports anything else
	if err := os.Rename(temp, dir); err != nil {
		return fmt.Errorf("%s cannot be made: %w", dir, err)
	}
	return nil
}

// Vacant refuses a folder that has something in it, or lies in the repository at
// root.
func Vacant(root, dir string) error {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	if within, err := filepath.Rel(root, dir); err == nil && within != ".." && !strings.HasPrefix(within, ".."+string(filepath.Separator)) {
		return fmt.Errorf("%s is inside this repository: give a folder elsewhere", dir)
	}
	entries, err := os.ReadDir(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return fmt.Errorf("%s cannot be used: %w", dir, err)
	case len(entries) > 0:
		return fmt.Errorf("%s is not empty: give a new folder, so that nothing in it is lost", dir)
	}
	return nil
}

// handOut adds everything else to the lessons in dir.
func handOut(ctx context.Context, root, dir string, list *handout.List, exercises []File) error {
	for _, name := range handedOut {
		if err := copyTree(ctx, root, dir, name, list.LeftOut); err != nil {
			return err
		}
	}
	if err := bundle.OfTree(root).Stamp(dir); err != nil {
		return err
	}
	for _, f := range exercises {
		if err := write(filepath.Join(dir, f.Path), f.Data, 0o644); err != nil {
			return err
		}
	}
	if err := addManual(root, dir); err != nil {
		return err
	}
	return unlinkAbsent(root, dir, list.Lessons, exercises)
}

// copyLessons writes the list's pictures and lessons.
func copyLessons(root, dir string, list *handout.List) error {
	files := maps.Clone(list.Pictures)
	for _, name := range list.Lessons {
		data, err := os.ReadFile(filepath.Join(root, name))
		if err == nil {
			data, err = Unanswered(data)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", filepath.Join(root, name), err)
		}
		files[name] = data
	}
	for name, data := range files {
		if err := write(filepath.Join(dir, name), data, 0o644); err != nil {
			return err
		}
	}
	return list.PackPictures(dir)
}

// addManual adds a class's part of the manual to the hand-out in dir.
func addManual(root, dir string) error {
	files, err := handout.Manual(os.DirFS(root), func(name string) bool { return exists(dir, name) })
	if err != nil {
		return err
	}
	for _, f := range files {
		if err := write(filepath.Join(dir, f.Path), f.Data, 0o644); err != nil {
			return err
		}
	}
	return nil
}

// copyTree copies a file or folder of the clone, without the strays; one that is
// missing is left out.
func copyTree(ctx context.Context, root, dir, name string, strays map[string]string) error {
	if _, err := os.Lstat(filepath.Join(root, name)); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return layout.Walk(os.DirFS(root), name, func(within string, entry fs.DirEntry) error {
		if err := ctx.Err(); err != nil {
			return err
		}
		if strings.HasPrefix(within, layout.Blank+"/") {
			return nil // a class gets only the copies of its own exercises
		}
		if strays[within] != "" {
			return nil
		}
		path := filepath.Join(root, within)
		info, err := entry.Info()
		if err != nil {
			return err
		}
		data, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		switch {
		case within == "README.md":
			data = teachersPart.ReplaceAll(data, nil)
		case strings.HasSuffix(within, NotebookFile):
			if data, err = Unanswered(data); err != nil {
				return fmt.Errorf("%s: %w", path, err)
			}
		}
		return write(filepath.Join(dir, within), data, info.Mode().Perm())
	})
}

// Unanswered is a notebook as its readers get it. A lesson keeps its outputs, apart from
// the answers to its predictions ([notebook.Notebook.Answers]), and an exercise loses them.
// The author's own bets and guesses are removed.
func Unanswered(data []byte) ([]byte, error) {
	n, err := notebook.Parse(data)
	if err != nil {
		return nil, err
	}
	if ours, _ := n.Metadata["faultline"].(map[string]any); ours["exercise"] != nil {
		n.ClearOutputs()
	}
	for _, cell := range n.Answers() {
		cell.Outputs = unanswered(cell.Outputs)
		if len(cell.Outputs) == 0 {
			cell.FoldOutputs() // so that it still counts as the answer
		}
	}
	for _, cell := range n.Cells {
		cell.ExecutionCount = 0
		delete(cell.Metadata, "faultline_scenes")
		delete(cell.Metadata, "faultline_guess")
	}
	return n.Bytes()
}

// unanswered returns the outputs that give nothing away until the reader has bet: a scene
// with its controls, and a bet with the outputs that it hides.
func unanswered(outputs []*notebook.Output) (kept []*notebook.Output) {
	hasScene := slices.ContainsFunc(outputs, func(o *notebook.Output) bool { return o.Data[live.SceneMIME] != nil })
	isHidden := false
	for _, o := range outputs {
		isLive := o.Data[live.SceneMIME] != nil || o.Data[live.ControlMIME] != nil
		if hasScene && isLive || isHidden {
			kept = append(kept, o)
		}
		isHidden = isHidden || live.IsBet(o.String(live.SceneMIME))
	}
	return kept
}

func write(path string, data []byte, mode fs.FileMode) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return os.WriteFile(path, data, mode)
}

// Notebooks returns the notebooks of these folders below root, [Unanswered], by
// their paths from there.
func Notebooks(root string, folders ...string) (map[string][]byte, error) {
	files := map[string][]byte{}
	for _, folder := range folders {
		paths, err := fs.Glob(os.DirFS(filepath.Join(root, folder)), "*"+NotebookFile)
		if err != nil {
			return nil, err
		}
		for _, name := range paths {
			path := filepath.Join(root, folder, name)
			data, err := os.ReadFile(path)
			if err == nil {
				data, err = Unanswered(data)
			}
			if err != nil {
				return nil, fmt.Errorf("%s cannot be handed out: %w", path, err)
			}
			files[folder+"/"+filepath.Base(path)] = data
		}
	}
	return files, nil
}
