//go:build !windows

package cli

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
	"github.com/faultline-go/faultline/pkg/lab/jupyter"
	"github.com/faultline-go/faultline/pkg/lab/program"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

func newDoctor() *cobra.Command {
	return &cobra.Command{
		Use:   "doctor",
		Short: "Check the installation, and say how to get what is missing",
		Args:  cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			h, err := findHome(cmd.Context(), cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			out, missing, exception := cmd.OutOrStdout(), 0, ""
			show := func(f setup.Finding) {
				mark := "ok     "
				switch {
				case !f.OK && f.Optional:
					mark, exception = "without", `, apart from the optional parts marked "without"`
				case !f.OK:
					mark = "MISSING"
					missing++
				}
				fmt.Fprintf(out, "%s  %s: %s\n", mark, f.Name, f.Says)
				if f.Cure != "" {
					fmt.Fprintf(out, "         → %s\n", asTyped(f.Cure))
				}
			}
			findings := setup.Examine(cmd.Context(), h)
			if !slices.ContainsFunc(findings, func(f setup.Finding) bool { return !f.OK && !f.Optional }) {
				// The trials will run, and they read compiled packages.
				if err := needMatchingGo(cmd.Context(), h.Root, cmd.ErrOrStderr()); err != nil {
					return err
				}
			}
			for _, f := range findings {
				show(f)
			}
			for _, t := range trials {
				if missing > 0 {
					break
				}
				start := time.Now()
				f := setup.Finding{Name: t.name, OK: true}
				if err := t.do(cmd.Context(), h); err != nil {
					f.OK, f.Says, f.Cure = false, err.Error(), "remove "+h.Dir()+" and run `go run ./pkg/lab --setup-only`"
				} else {
					f.Says = fmt.Sprintf("in %.1f s", time.Since(start).Seconds())
				}
				show(f)
			}
			if missing > 0 {
				return ErrFailed
			}
			fmt.Fprintln(out, asTyped("Everything is in place"+exception+": `go run ./pkg/lab` opens the notebooks."))
			return nil
		},
	}
}

// trials try each main function once, since an installed part may still not work.
var trials = []struct {
	name string
	do   func(context.Context, setup.Home) error
}{
	{"a cell runs", tryCell},
	{"Tab completes", tryCompletion},
	{"an exercise is graded", tryGrading},
}

const trialNotebook = `{"cells": [{"cell_type": "code", "execution_count": null, "id": "a", "metadata": {}, "outputs": [], "source": "%%\nfmt.Println(6 * 7, sim.Outside)"}],
"metadata": {"kernelspec": {"display_name": "Go", "language": "go", "name": "gonb"}}, "nbformat": 4, "nbformat_minor": 5}`

func tryCell(ctx context.Context, h setup.Home) error {
	dir, err := scratch.Dir("", "faultline-doctor")
	if err != nil {
		return fmt.Errorf("temporary files cannot be created: free some disk space, or set TMPDIR to another folder (%w)", err)
	}
	defer os.RemoveAll(dir)
	path := filepath.Join(dir, "trial.ipynb")
	if err := os.WriteFile(path, []byte(trialNotebook), 0o644); err != nil {
		return err
	}
	n, err := jupyter.Execute(ctx, h, path, jupyter.ExecOptions{Timeout: time.Minute})
	if err != nil {
		return err
	}
	said := ""
	for _, output := range n.Cells[0].Outputs {
		said += output.Text
	}
	if said != "42 -1\n" {
		return fmt.Errorf("it prints %q instead of 42 -1", said)
	}
	return nil
}

func tryCompletion(ctx context.Context, h setup.Home) error {
	packages, err := jupyter.Toolchain(ctx, h, "")
	if err != nil {
		return err
	}
	book := program.Book{Packages: packages}
	const cell = "%%\nsim.Nor"
	if names, _ := book.Complete("", cell, len(cell)); !slices.Contains(names, "Normal") {
		return fmt.Errorf("after sim.Nor it finds %q, not Normal", names)
	}
	return nil
}

// tryGrading judges an exercise that nobody has begun: any verdict will do.
func tryGrading(ctx context.Context, h setup.Home) error {
	grader, err := verdict.Open(ctx, h.Root, course.Exercises)
	if err != nil {
		return err
	}
	// A class may have been given only some of the exercises.
	paths, _ := fs.Glob(os.DirFS(h.Root), layout.BlankIn(h.Root)+"/*.ipynb")
	if len(paths) > 1 && strings.Contains(paths[0], quiz.Practice.Name) {
		paths = paths[1:] // the quiz would not try the sandbox
	}
	if len(paths) == 0 {
		return fmt.Errorf("%s has no exercises", filepath.Join(h.Root, layout.BlankIn(h.Root)))
	}
	reports, err := grader.Grade(ctx, []collect.Submission{{Path: filepath.Join(h.Root, paths[0])}})
	if err == nil && reports[0].Error != "" {
		err = errors.New(reports[0].Error)
	}
	return err
}
