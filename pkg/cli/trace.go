package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// traceFlags are the flags of trace.
type traceFlags struct {
	set       []string
	seed      uint64
	format    string
	out       string
	from, to  string
	processes []string
	limit     int
	view      viewFlags
}

func newTrace() *cobra.Command {
	var f traceFlags
	cmd := &cobra.Command{
		Use:   "trace EXPERIMENT|FILE",
		Short: "Show one run as text, as a diagram or in another viewer",
		Long: `Trace runs an experiment once, or reads a trace or a saved run from a file, and
writes what happened. The formats are:

` + formatHelp(),
		Example: `  go run . trace retransmit --set loss=0.3 --seed 7
  go run . trace retransmit --from 1s --to 2s --process server | less
  go run . trace ack-chain --out run.html
  go run . trace cristian --clocks --out clocks.svg
  go run . trace mine.jsonl --out run.html`,
		Args: func(_ *cobra.Command, args []string) error {
			switch len(args) {
			case 0:
				return fmt.Errorf("trace needs an experiment: choose from %s", strings.Join(experimentNames(), ", "))
			case 1:
				return nil
			}
			return fmt.Errorf("trace takes one experiment, not %d: trace them one by one", len(args))
		},
		ValidArgs: experimentNames(),
		RunE: func(cmd *cobra.Command, args []string) error {
			if strings.HasSuffix(args[0], ".jsonl") || isTraceFile(args[0]) {
				return f.read(cmd, args[0])
			}
			if strings.HasSuffix(args[0], ".json") {
				if err := refuseNewRun(cmd, args[0]); err != nil {
					return err
				}
				return f.replayFile(cmd, args[0], true)
			}
			e, err := experiment.Find(args[0])
			if err != nil {
				return err
			}
			return f.run(cmd, e)
		},
	}
	f.declare(cmd)
	explainExperiments(cmd)
	return cmd
}

func (f *traceFlags) declare(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.StringArrayVar(&f.set, "set", nil, "set a parameter: `name=value`; may be repeated")
	flags.Uint64Var(&f.seed, "seed", 1, "seed of the run")
	f.declareShow(cmd)
}

// howShown are the flags of declareShow that need --out or --format where a run
// is not written otherwise.
var howShown = []string{"from", "to", "process", "limit", "steps", "clocks", "stamps", "bound", "no-folds"}

// declareShow declares the flags that say what of a run is shown, and how.
func (f *traceFlags) declareShow(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.StringVar(&f.format, "format", "", "the `format`: "+strings.Join(formatNames(), ", ")+" (default: from the extension of --out, otherwise text)")
	flags.StringVar(&f.out, "out", "", "write to a `file`; its extension selects the format")
	flags.StringVar(&f.from, "from", "", "leave out what happened before this `time`, such as 250ms or 1.5s")
	flags.StringVar(&f.to, "to", "", "leave out what happened after this `time`")
	flags.StringArrayVar(&f.processes, "process", nil, "show only these `processes`, by name or number, and their messages; may be repeated")
	flags.IntVar(&f.limit, "limit", 0, "show at most this many `events` (default: all; in a picture, as many as stay legible; in an HTML page, 4,000)")
	f.view.declare(cmd)
}

// run refuses what can be refused before the run, which may be long, and so
// does show.
func (f *traceFlags) run(cmd *cobra.Command, e *experiment.Experiment) error {
	set, err := experiment.ParseSet(f.set)
	if err != nil {
		return err
	}
	if _, err := e.Resolve(set); err != nil {
		return err
	}
	tracing := &tracing{name: e.Name, about: e.About, words: f.set}
	return f.show(cmd, tracing, func() (*sim.Trace, error) { return experiment.Trace(e.Name, set, f.seed) })
}

// refuseNewRun returns an error if a flag for a new run is given with a file.
func refuseNewRun(cmd *cobra.Command, path string) error {
	for _, name := range []string{"set", "seed"} {
		if cmd.Flags().Changed(name) {
			return fmt.Errorf("--%s is for a new run, but %s holds a finished one: leave it out", name, path)
		}
	}
	return nil
}

// read shows a run that is over.
func (f *traceFlags) read(cmd *cobra.Command, path string) error {
	if err := refuseNewRun(cmd, path); err != nil {
		return err
	}
	if os.Getenv("GOGC") == "" {
		// The whole trace stays in memory, and by default the heap would grow to twice its size.
		defer debug.SetGCPercent(debug.SetGCPercent(50))
	}
	name := strings.TrimSuffix(filepath.Base(path), ".jsonl")
	return f.show(cmd, &tracing{name: name, about: "Read from a file."}, func() (*sim.Trace, error) {
		file, err := os.Open(path)
		if err != nil {
			return nil, err
		}
		defer file.Close()
		trace, err := sim.ReadTrace(file)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		return trace, nil
	})
}

// show makes the run and writes it.
func (f *traceFlags) show(cmd *cobra.Command, tracing *tracing, run func() (*sim.Trace, error)) error {
	if err := f.choose(cmd, tracing); err != nil {
		return err
	}
	format, err := f.chooseFormat()
	if err != nil {
		return err
	}
	tracing.view = f.view
	if err := f.view.check(cmd, format); err != nil {
		return err
	}
	stdout := cmd.OutOrStdout()
	if format.binary {
		stdout = terminal.Raw(stdout)
	}
	if format.binary && f.out == "" && terminal.Is(stdout) {
		return fmt.Errorf("%s cannot be shown in a terminal: give --out FILE%s", format.name, format.endings[0])
	}
	signal.Ignore(syscall.SIGPIPE) // so that head, having seen enough, is an error that we can tell
	files := &outFiles{}
	defer files.discard()
	out, err := files.open(f.out, stdout)
	if err != nil {
		return err
	}
	if tracing.trace, err = makeTrace(cmd.Context(), run); err != nil {
		return err
	}
	if err := tracing.selectEvents(f.processes); err != nil {
		return err
	}
	if err := format.write(out, tracing); err != nil {
		return writeProblem(f.out, err)
	}
	return files.keep()
}

// tracing is a run to be shown, and what of it.
type tracing struct {
	name, about string   // of the experiment
	words       []string // what was set, as written
	trace       *sim.Trace
	selection   sim.Selection
	to          time.Duration // inclusive; 0: to the end
	view        viewFlags
	label       func(any) string // of a message, in a picture; nil: as usual
	failure     chart.Failure    // marked in a picture
	rerun       cluster.Spec     // how an HTML page repeats the run, if it can
}

// choose notes what of the run is to be shown.
func (f *traceFlags) choose(cmd *cobra.Command, t *tracing) (err error) {
	if cmd.Flags().Changed("limit") && f.limit < 1 {
		return fmt.Errorf("--limit is %d: ask for at least one event", f.limit)
	}
	if t.selection.From, err = moment("--from", f.from); err != nil {
		return err
	}
	if t.to, err = moment("--to", f.to); err != nil {
		return err
	}
	if f.to != "" {
		if t.to < t.selection.From || t.to == 0 {
			return fmt.Errorf("nothing is between --from %v and --to %v: make --to later than --from", t.selection.From, t.to)
		}
		t.selection.Before = t.to + 1
	}
	t.selection.Limit = f.limit
	return nil
}

func moment(flag, text string) (time.Duration, error) {
	if text == "" {
		return 0, nil
	}
	d, err := time.ParseDuration(text)
	if err != nil || d < 0 {
		return 0, fmt.Errorf("%s is %q: give a time within the run, such as 250ms or 1.5s", flag, text)
	}
	return d, nil
}

// makeTrace makes the run. It can be interrupted, although a run knows nothing
// of that: what it has done by then is left behind.
func makeTrace(ctx context.Context, run func() (*sim.Trace, error)) (*sim.Trace, error) {
	type answer struct {
		trace *sim.Trace
		err   error
	}
	done := make(chan answer, 1)
	go func() {
		trace, err := run()
		done <- answer{trace, err}
	}()
	select {
	case a := <-done:
		return a.trace, a.err
	case <-ctx.Done():
		return nil, errors.New("interrupted: nothing was written")
	}
}

// selectEvents finds the processes by name or number and refuses a selection
// of nothing.
func (t *tracing) selectEvents(processes []string) error {
	for _, list := range processes {
		for word := range strings.SplitSeq(list, ",") {
			id, err := findProcess(t.trace, strings.TrimSpace(word))
			if err != nil {
				return err
			}
			if !slices.Contains(t.selection.Processes, id) {
				t.selection.Processes = append(t.selection.Processes, id)
			}
		}
	}
	if slices.ContainsFunc(t.trace.Events, t.selection.Keeps) {
		return nil
	}
	n := len(t.trace.Events)
	if n == 0 {
		return errors.New("nothing happened in this run")
	}
	return fmt.Errorf("no event is left: the run's %d events are from %v to %v; choose another time or process",
		n, t.trace.Events[0].At, t.trace.Events[n-1].At)
}

func findProcess(t *sim.Trace, word string) (sim.ID, error) {
	if i := slices.Index(t.Names, word); i >= 0 {
		return sim.ID(i), nil
	}
	if i, err := strconv.Atoi(word); err == nil && i >= 0 && i < len(t.Names) {
		return sim.ID(i), nil
	}
	names := strings.Join(t.Names[:min(len(t.Names), 10)], ", ")
	if len(t.Names) > 10 {
		names += fmt.Sprintf(", … %s, or 0 to %d", t.Names[len(t.Names)-1], len(t.Names)-1)
	}
	return 0, fmt.Errorf("there is no process %q in this run: choose from %s", word, names)
}
