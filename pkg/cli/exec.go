//go:build !windows

package cli

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/lab/jupyter"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

func newExec() *cobra.Command {
	var write bool
	var options jupyter.ExecOptions
	cmd := &cobra.Command{
		Use:   "exec NOTEBOOK...",
		Short: "Execute notebooks, each in a fresh kernel; fail on any failing cell",
		Long: `Exec executes notebooks, each in a fresh kernel. If a cell fails, it prints the text
that the cells have output so far, and leaves the file as it was. A wrong answer to an
exercise makes a cell fail only if it does not compile, or ends the program as a stack
overflow does. Use grade to judge answers.`,
		Args: cobra.MinimumNArgs(1),
		RunE: func(cmd *cobra.Command, paths []string) error {
			if options.Timeout < time.Second {
				return fmt.Errorf("--timeout is %v, but a cell needs at least 1s", options.Timeout)
			}
			return execAll(cmd, paths, write, options)
		},
	}
	cmd.Flags().BoolVar(&write, "write", false, "save the outputs in the notebooks, and collapse those that give away the answer to a prediction")
	cmd.Flags().DurationVar(&options.Timeout, "timeout", jupyter.CellTimeout, "time limit for each cell")
	cmd.Flags().BoolVar(&options.TryControls, "controls", false, "also run each cell with its sliders at both ends and with each option of its choices")
	return cmd
}

func execAll(cmd *cobra.Command, paths []string, write bool, options jupyter.ExecOptions) error {
	h, err := findHome(cmd.Context(), cmd.ErrOrStderr())
	if err != nil {
		return err
	}
	if err := setup.SetupKernel(cmd.Context(), h, cmd.ErrOrStderr()); err != nil {
		return err
	}
	failed := 0
	for _, path := range paths {
		ok, err := execOne(cmd, h, path, write, options)
		if err != nil {
			return err
		}
		if !ok {
			failed++
		}
	}
	if failed > 0 {
		if len(paths) > 1 {
			fmt.Fprintf(cmd.ErrOrStderr(), "%d of %d notebooks failed\n", failed, len(paths))
		}
		return ErrFailed
	}
	return nil
}

// execOne executes one notebook. A failing cell is reported, but not returned as an error.
func execOne(cmd *cobra.Command, h setup.Home, path string, write bool, options jupyter.ExecOptions) (ok bool, err error) {
	start := time.Now()
	out, progress := cmd.OutOrStdout(), newCellProgress(cmd.ErrOrStderr(), path)
	options.Progress = progress.show
	before, _ := os.ReadFile(path) // Execute says what is wrong with the file
	n, err := jupyter.Execute(cmd.Context(), h, path, options)
	progress.clear()
	if cell, failed := jupyter.IsCellError(err); failed {
		fmt.Fprintf(out, "%sFAIL  %v\n", cell.Printed, cell)
		if cell.Output != "" {
			fmt.Fprintf(out, "      %s\n", strings.ReplaceAll(cell.Output, "\n", "\n      "))
		}
		return false, nil
	}
	if err != nil {
		if cmd.Context().Err() != nil {
			return false, fmt.Errorf("interrupted at %s; the file is unchanged", path)
		}
		return false, err
	}
	if write {
		if now, _ := os.ReadFile(path); !bytes.Equal(now, before) {
			return false, fmt.Errorf("%s was changed while it was running, so its outputs were not written: run it again", path)
		}
		for _, answer := range n.Answers() {
			answer.FoldOutputs()
		}
		if err := n.Write(path); err != nil {
			return false, err
		}
	}
	cells := wording.Count(len(n.CodeCells()), "code cell")
	fmt.Fprintf(out, "ok    %s  %s  %.1f s\n", path, cells, time.Since(start).Seconds())
	return true, nil
}

// cellProgress shows on a terminal which cell of a notebook runs.
type cellProgress struct {
	out  io.Writer
	path string
	on   bool
}

func newCellProgress(out io.Writer, path string) *cellProgress {
	return &cellProgress{out: terminal.Raw(out), path: sandbox.Shown(path), on: terminal.Is(out)}
}

func (p *cellProgress) show(n, all int) {
	if p.on {
		fmt.Fprintf(p.out, "\r\x1b[K      %s  cell %d of %d", p.path, n, all)
	}
}

func (p *cellProgress) clear() {
	if p.on {
		fmt.Fprint(p.out, "\r\x1b[K")
	}
}
