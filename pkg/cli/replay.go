package cli

import (
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/game"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

func newReplay() *cobra.Command {
	var f traceFlags
	cmd := &cobra.Command{
		Use:   "replay FILE",
		Short: "Repeat a saved run",
		Long: `Replay repeats a run that was saved by play, by zoo, by a cluster in a notebook or by
simtest.Check, and says which properties hold. The file is JSON, so you can remove a
fault from it and replay it. --out or --format write the run as trace does.`,
		Example: `  go run . replay game.json
  go run . replay game.json --out run.html`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 {
				return fmt.Errorf("replay needs one file: save a run with `go run . play` or `go run . zoo MUTANT --save FILE`")
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error { return f.replay(cmd, args[0]) },
	}
	f.declareShow(cmd)
	return cmd
}

func (f *traceFlags) replay(cmd *cobra.Command, path string) error {
	drawn, err := f.drawn(cmd)
	if err != nil {
		return err
	}
	if isTraceFile(path) {
		return f.read(cmd, path)
	}
	return f.replayFile(cmd, path, drawn)
}

// replayFile replays a saved run or lists a schedule. If drawn is set, it writes the run as trace does.
func (f *traceFlags) replayFile(cmd *cobra.Command, path string, drawn bool) error {
	if data, err := os.ReadFile(path); err == nil && cluster.IsSavedRun(data) {
		return f.replayNotebookRun(cmd, path, data, drawn)
	} else if isSchedule(data) {
		return describeSchedule(cmd, path, data)
	}
	saved, err := readSaved(path)
	if err != nil {
		return err
	}
	r, err := saved.Replay()
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	report := cmd.OutOrStdout()
	if drawn {
		if f.out == "" {
			report = cmd.ErrOrStderr()
		}
		t := &tracing{name: saved.Run, about: "A saved run.", label: game.Say}
		if err := f.show(cmd, t, func() (*sim.Trace, error) { return r.Trace, nil }); err != nil {
			return err
		}
	}
	writeReplayed(report, path, saved, r, drawn)
	if !r.Same {
		return ErrFailed
	}
	return nil
}

// replayNotebookRun shows a run of nodes that were written in a notebook or a test. This program
// does not have their code, so it reads the trace that was saved with the schedule.
func (f *traceFlags) replayNotebookRun(cmd *cobra.Command, path string, data []byte, drawn bool) error {
	saved, trace, err := cluster.ReadSavedRun(data)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	report, t := cmd.OutOrStdout(), savedTracing(saved)
	if drawn {
		if f.out == "" {
			report = cmd.ErrOrStderr()
		}
		if err := f.show(cmd, t, func() (*sim.Trace, error) { return trace, nil }); err != nil {
			return err
		}
	}
	if saved.Run == cluster.TestRun {
		fmt.Fprintln(report, folded(fmt.Sprintf("%s: a failure after %s, as it was recorded. To run its nodes again, use go test.", t.name, saved.End)))
		fmt.Fprintln(report, folded(t.failure.Text))
		saved.Verdicts = nil
	} else {
		fmt.Fprintln(report, folded(fmt.Sprintf("%s: %d events in %s, as they were recorded. The nodes were written in a notebook, so they are not run again here. "+
			"To run them again, use the Go test from the cluster's Save tab.", t.name, len(trace.Events), saved.End)))
	}
	for _, v := range saved.Verdicts {
		fmt.Fprintf(report, "  %s\n", strings.ReplaceAll(folded(strings.TrimSuffix(v.Property+": "+v.Outcome+". "+v.Reason, ". ")), "\n", "\n    "))
	}
	if saved.Failure != "" {
		fmt.Fprintf(report, "  %s\n", saved.Failure)
	}
	if !drawn {
		fmt.Fprintf(report, "To see it: %s replay %s --out run.html\n", exercise.Program(), terminal.Quote(path))
	}
	return nil
}

func writeReplayed(w io.Writer, path string, s game.Saved, r game.Replayed, drawn bool) {
	if r.Same {
		fmt.Fprintf(w, "%s: the same run as when it was saved, checksum %016x.\n", s.Run, r.Checksum)
	} else {
		fmt.Fprintf(w, "%s: not the run that was saved, since the file or the code has changed: the runs differ after %.3f s.\nIts checksum is %016x.\n",
			s.Run, r.Parted.Seconds(), r.Checksum)
	}
	for _, v := range r.Verdicts {
		fmt.Fprintf(w, "  %s\n", strings.ReplaceAll(folded(v.String()), "\n", "\n    "))
	}
	if !drawn {
		fmt.Fprintf(w, "To see it: %s replay %s --out run.html\n", exercise.Program(), terminal.Quote(path))
	}
}

// drawn says whether the run is to be written, and not only summarised.
func (f *traceFlags) drawn(cmd *cobra.Command) (bool, error) {
	drawn := cmd.Flags().Changed("out") || cmd.Flags().Changed("format")
	for _, name := range howShown {
		if !drawn && cmd.Flags().Changed(name) {
			return false, fmt.Errorf("--%s says how the run is shown: add --out FILE or --format", name)
		}
	}
	return drawn, nil
}

func readSaved(path string) (game.Saved, error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return game.Saved{}, fmt.Errorf("cannot read the run: %w", err)
	}
	if cluster.IsSavedRun(data) {
		return game.Saved{}, fmt.Errorf("%s was saved from a notebook or a test: look at it with `%s replay %s`", path, exercise.Program(), terminal.Quote(path))
	}
	saved, err := game.Decode(data)
	if err != nil {
		return saved, fmt.Errorf("%s: %w", path, err)
	}
	return saved, nil
}
