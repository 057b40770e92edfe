package release

import (
	"archive/zip"
	"context"
	_ "embed"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
)

//go:embed gradescope/setup.sh
var setupScript string

//go:embed gradescope/run_autograder
var runScript string

// Gradescope writes the zip with which Gradescope grades an exercise: its two
// scripts, the packages, and the exercise's solution, which proves during set-up
// that grading works. The options are further ones of grade, such as --secret. None
// of it is for students. It counts with the points that e has.
func Gradescope(ctx context.Context, w io.Writer, root string, e *exercise.Exercise, options ...string) error {
	dir, err := scratch.Dir("", "faultline-gradescope")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	source := filepath.Join(dir, "faultline")
	if err := Students(ctx, root, source, nil); err != nil {
		return err
	}
	if err := (Points{e.Name: e.Max()}).Write(source); err != nil {
		return err
	}
	name := e.Name + NotebookFile
	solution, err := os.ReadFile(filepath.Join(root, Solutions, name))
	if err != nil {
		return fmt.Errorf("the solution of %s is needed, since it proves that grading works: %w", e.Name, err)
	}
	if err := write(filepath.Join(source, Solutions, name), solution, 0o644); err != nil {
		return err
	}
	goVersion := gorelease.Own()
	if !gorelease.IsTested(goVersion) {
		goVersion = gorelease.Tested()
	}
	fill := strings.NewReplacer("GO_VERSION", goVersion, "EXERCISE", e.Name, "OPTIONS", shell(options))
	for name, script := range map[string]string{"setup.sh": setupScript, "run_autograder": runScript} {
		if err := write(filepath.Join(dir, name), []byte(fill.Replace(script)), 0o755); err != nil {
			return err
		}
	}
	out := zip.NewWriter(w)
	if err := out.AddFS(os.DirFS(dir)); err != nil {
		return err
	}
	return out.Close()
}

// shell are words as a shell reads them.
func shell(words []string) string {
	var b strings.Builder
	for _, word := range words {
		b.WriteString(" '" + strings.ReplaceAll(word, "'", `'\''`) + "'")
	}
	return b.String()
}
