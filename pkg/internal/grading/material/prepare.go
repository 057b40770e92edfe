package material

import (
	"cmp"
	"context"
	"crypto/sha256"
	_ "embed"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/gofrs/flock"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/course/update"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

//go:embed judge.go.txt
var judgeSource string

// Settings are what the course file says about the exercises. Any of them may be empty.
type Settings struct {
	CourseFile, Secret string
	// Shares are those of the written answers, by the name of their exercise.
	Shares map[string]Share
}

// Share is the part of an exercise's points that its written answer earns.
type Share struct{ Written, Of int }

// Prepare compiles the exercises with the sources at root, and tests each with its solution and its
// stub. One that fails gets a Problem.
func (m Material) Prepare(ctx context.Context, root string, s Settings, log io.Writer) {
	for _, own := range m.Own {
		own.CourseFile = s.CourseFile
		if share := s.Shares[own.Name]; own.Problem == nil && share.Written > 0 {
			own.Problem = own.stateShare(share)
		}
		if own.Problem == nil {
			own.Problem = own.build(ctx, root, log)
		}
		if own.Problem == nil {
			own.Problem = own.gate(ctx, root, s.Secret)
		}
	}
}

func (o *Own) stateShare(share Share) error {
	if !o.AsksForText() {
		return fmt.Errorf("%s asks for no written answer, but the course file gives points for one: put a model answer between BEGIN SOLUTION and END SOLUTION in a text cell, or remove written", o.Path)
	}
	o.definition.StateShare(share.Written, share.Of)
	return nil
}

// build compiles the exercise's judge. An overlay adds its package to the sources, so everything
// else comes from Go's cache, and an unchanged judge is not even linked again.
func (o *Own) build(ctx context.Context, root string, log io.Writer) error {
	files := o.definition.Files
	code := slices.Concat(files[added.TypesFile], files[added.ChecksFile])
	dir := filepath.Join(root, ".faultline", "exercises", hashOf(code))
	o.Dir = dir
	o.Program = filepath.Join(dir, "judge")
	o.Fingerprint = hashOf(placeInNotebook.ReplaceAll(code, nil))
	o.Given = o.definition.Stamp()
	if _, err := os.Stat(o.Program); err != nil {
		fmt.Fprintf(log, "Compiling the checks of %s, and trying them on its solution. Students can read these checks.\n", o.Name)
		sweep(filepath.Dir(dir))
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	lock := flock.New(filepath.Join(dir, "lock"))
	if _, err := lock.TryLockContext(ctx, 50*time.Millisecond); err != nil {
		return err
	}
	defer lock.Unlock()
	overlay, _ := json.Marshal(map[string]any{"Replace": o.Overlay(root, o.Package)}) // text always has a JSON form
	main := strings.ReplaceAll(judgeSource, "PACKAGE", o.Package)
	err := writeAll(dir, files, map[string][]byte{"main.go": []byte(main), "overlay.json": overlay})
	if err != nil {
		return err
	}
	goCommand, err := gorelease.Find()
	if err != nil {
		return err
	}
	cmd := exec.CommandContext(ctx, goCommand, "build", "-buildvcs=false", "-ldflags=-s -w", "-overlay=overlay.json", "-o", o.Program, "main.go")
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), "GOWORK=off", "GOOS=", "GOARCH=")
	if output, err := cmd.CombinedOutput(); err != nil {
		return o.definition.CompileError(fmt.Sprintf("%s(%v)", output, err))
	}
	o.Blank, err = o.definition.Blank.Bytes()
	return err
}

// placeInNotebook matches a line directive, which changes when the author only adds some text.
var placeInNotebook = regexp.MustCompile(`(?m)^//line .*\n`)

func hashOf(code []byte) string { return fmt.Sprintf("%.8x", sha256.Sum256(code)) }

// sweep removes the judges that have not been used for a week.
func sweep(dir string) {
	entries, _ := os.ReadDir(dir)
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil && time.Since(info.ModTime()) > 7*24*time.Hour {
			_ = os.RemoveAll(filepath.Join(dir, entry.Name())) // it only takes up space
		}
	}
}

func writeAll(dir string, sets ...map[string][]byte) error {
	for _, files := range sets {
		for name, data := range files {
			if err := update.Write(filepath.Join(dir, name), data); err != nil {
				return err
			}
		}
	}
	return nil
}

// gate grades the solution and the stub like any submission, in the runs that students see and in those of the secret.
func (o *Own) gate(ctx context.Context, root, secret string) error {
	dir, err := scratch.Dir("", "faultline-gate")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	var both []collect.Submission
	for i, n := range []*notebook.Notebook{o.definition.Solved, o.definition.Blank} {
		both = append(both, collect.Submission{Path: filepath.Join(dir, fmt.Sprint(i, ".ipynb")), Name: o.Path})
		if err := n.Write(both[i].Path); err != nil {
			return err
		}
	}
	grader, err := verdict.Open(ctx, root, []*exercise.Exercise{o.Exercise})
	if err != nil {
		return err
	}
	grader.Remember = true
	for _, grader.Secret = range slices.Compact([]string{"", secret}) {
		reports, err := grader.Grade(ctx, both)
		if err == nil {
			err = o.judgeReports(reports[0], reports[1])
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (o *Own) judgeReports(solved, blank verdict.Verdict) error {
	switch {
	case solved.Error != "":
		return fmt.Errorf("%s: the solution cannot be graded. %s", o.Path, solved.Error)
	case blank.Broken:
		return fmt.Errorf("%s: the notebook without its solution cannot be graded. %s", o.Path, blank.Error)
	}
	for i, c := range solved.Checks {
		if !c.Passed {
			failure := o.definition.CheckError(i, "the solution fails the check %s. %s", c.Name, strings.TrimSpace(solved.Note+" "+c.Message))
			return cmp.Or(o.definition.LostField(), failure)
		}
	}
	for i, c := range blank.Checks {
		if c.Passed {
			return o.definition.CheckError(i, "the check %s passes without the solution: let it also require progress, and put the solution between BEGIN SOLUTION and END SOLUTION", c.Name)
		}
	}
	return nil
}
