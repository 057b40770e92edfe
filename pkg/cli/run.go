package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"text/tabwriter"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

// runFlags are the flags of run.
type runFlags struct {
	set, sweep []string
	runs       int
	seed       uint64
	json, csv  bool
	each       bool
	out, plot  string
	metric     string
	from       []string
	resume     bool
	shard      shardFlag
}

func newRun() *cobra.Command {
	var f runFlags
	cmd := &cobra.Command{
		Use:   "run [EXPERIMENT]",
		Short: "Run an experiment many times, or list the experiments",
		Example: `  go run . run retransmit --set loss=0.3
  go run . run retransmit --sweep loss=0:0.6:0.1 --plot sends.svg
  go run . run cristian --sweep law=uniform,exponential --json
  go run . run consensus-latency --set regions=1,40/40,1 --set partition=2 --metric throughput --plot split.svg
  go run . run retransmit --runs 100000 --each --json --out runs.jsonl --resume
  mkdir parts
  go run . run retransmit --runs 100000 --each --json --out parts/3.jsonl --shard 3/8
  go run . run --from parts    # when all eight shards have finished`,
		ValidArgs: experimentNames(),
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(f.from) > 0 {
				return f.merge(cmd, args)
			}
			switch {
			case len(args) > 1:
				return fmt.Errorf("run takes one experiment, not %d: run them one by one", len(args))
			case len(args) == 0 && (f.resume || f.shard.given):
				return errors.New("--resume and --shard need the whole command, with the experiment's name and its parameters")
			case len(args) == 0:
				return listExperiments(cmd.OutOrStdout())
			}
			e, err := experiment.Find(args[0])
			if err != nil {
				return err
			}
			if cmd.Flags().Changed("runs") && f.runs < 1 {
				return fmt.Errorf("--runs is %d: ask for at least one", f.runs)
			}
			return f.run(cmd, e)
		},
	}
	f.declare(cmd)
	explainExperiments(cmd)
	return cmd
}

func (f *runFlags) declare(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.StringArrayVar(&f.set, "set", nil, "set a parameter: `name=value`; may be repeated")
	flags.StringArrayVar(&f.sweep, "sweep", nil, "vary a parameter: `name=from:to:step` or name=value,value; may be repeated")
	flags.IntVar(&f.runs, "runs", 0, "how many runs at each point (default: the experiment's own number)")
	flags.Uint64Var(&f.seed, "seed", 1, "seed of the first run; run i uses seed + i")
	flags.BoolVar(&f.json, "json", false, "write JSON")
	flags.BoolVar(&f.csv, "csv", false, "write CSV")
	flags.BoolVar(&f.each, "each", false, "with --json or --csv: a line for each run instead of the summary")
	flags.StringVar(&f.out, "out", "", "write the text, JSON or CSV to a `file`")
	flags.StringVar(&f.plot, "plot", "", "draw a chart into a `file` that ends in .svg, .png or .html (interactive, works offline)")
	flags.StringVar(&f.metric, "metric", "", "the metric to draw (default: the first)")
	flags.StringArrayVar(&f.from, "from", nil, "read the runs from a `file` that --each --json wrote, or from a folder of them")
	flags.BoolVar(&f.resume, "resume", false, "with --each --json --out: make only the runs that the file lacks")
	f.shard.declare(cmd, "with --each --json: make only shard `I/N` of the runs")
}

// explainExperiments lets --help after an experiment's name explain it.
func explainExperiments(cmd *cobra.Command) {
	usage := cmd.HelpFunc()
	cmd.SetHelpFunc(func(cmd *cobra.Command, args []string) {
		usage(cmd, args)
		for _, arg := range args {
			if e, err := experiment.Find(arg); err == nil {
				fmt.Fprintln(cmd.OutOrStdout())
				describeExperiment(cmd.OutOrStdout(), e)
			}
		}
	})
}

// run does the work: everything that can be refused is refused before the
// first run.
func (f *runFlags) run(cmd *cobra.Command, e *experiment.Experiment) error {
	job, err := f.job(e)
	if err != nil {
		return err
	}
	bar := newBar(cmd.ErrOrStderr(), e.Name)
	job.Progress = bar.show
	job.Warn = func(text string) {
		bar.clear()
		fmt.Fprintln(cmd.ErrOrStderr(), text)
	}
	if f.shard.given && f.out == "" {
		return f.printShard(cmd, job, bar)
	}
	return f.report(cmd, e, job.Axes, func() (experiment.Results, error) {
		defer bar.clear()
		if f.records() {
			return f.record(cmd, job, f.out)
		}
		results, err := job.Do(cmd.Context())
		if stopped, ok := errors.AsType[*experiment.Interrupted](err); ok && stopped.Done > 0 {
			return nil, keepRuns(e, err, func(path string) error { return saveInterrupted(stopped, path) })
		}
		return results, interrupted(cmd.Context(), err)
	})
}

// records reports whether runs go into the output file as they finish.
func (f *runFlags) records() bool { return f.each && f.json && f.out != "" && len(f.from) == 0 }

// report opens the output files, calls compute, and writes its results.
func (f *runFlags) report(cmd *cobra.Command, e *experiment.Experiment, axes []experiment.Axis, compute func() (experiment.Results, error)) error {
	drawing, err := newDrawing(e, axes, f.metric, f.plot)
	if err != nil {
		return err
	}
	files := &outFiles{}
	defer files.discard()
	var text io.Writer
	if !f.records() {
		if text, err = files.open(f.out, cmd.OutOrStdout()); err != nil {
			return err
		}
	}
	picture, err := files.open(f.plot, io.Discard)
	if err != nil {
		return err
	}
	results, err := compute()
	if err != nil {
		return err
	}
	if f.plot != "" {
		if err := drawing.write(picture, results); err != nil {
			return fmt.Errorf("%s: %w", f.plot, err)
		}
	}
	if text != nil {
		if err := f.write(text, results, len(axes) > 0); err != nil {
			return err
		}
	}
	return files.keep()
}

// check refuses flags that do not go together.
func (f *runFlags) check() error {
	switch {
	case f.json && f.csv:
		return errors.New("--json and --csv cannot be combined: choose one")
	case f.each && !f.json && !f.csv:
		return errors.New("--each needs --json or --csv")
	case f.metric != "" && f.plot == "":
		return errors.New("--metric chooses what --plot draws: give --plot too")
	case len(f.from) > 0 && (f.set != nil || f.sweep != nil || f.runs != 0):
		return errors.New("--from reads finished runs: leave out --set, --sweep and --runs")
	case len(f.from) > 0 && (f.resume || f.shard.given):
		return errors.New("--from reads finished runs: leave out --resume and --shard")
	case f.resume && !f.records():
		return errors.New("--resume continues a file of runs: give --each --json --out FILE too")
	case f.shard.given && !(f.each && f.json):
		return errors.New("--shard writes runs for --from to merge: give --each --json too")
	case f.shard.given && f.plot != "":
		return errors.New("a shard has only some of the runs: give --plot when you merge the shards with --from")
	}
	return nil
}

func (f *runFlags) job(e *experiment.Experiment) (job experiment.Job, err error) {
	job = experiment.Job{Experiment: e, Runs: f.runs, Seed: f.seed}
	if err := f.check(); err != nil {
		return job, err
	}
	if job.Set, err = experiment.ParseSet(f.set); err != nil {
		return job, err
	}
	for _, text := range f.sweep {
		axis, err := e.ParseAxis(text)
		if err != nil {
			return job, err
		}
		job.Axes = append(job.Axes, axis)
	}
	return job, job.Check()
}

// interrupted marks an error that was caused by the user interrupting the command.
func interrupted(ctx context.Context, err error) error {
	if err != nil && ctx.Err() != nil {
		return fmt.Errorf("interrupted: %w; nothing was written", err)
	}
	return err
}

func (f *runFlags) write(w io.Writer, results experiment.Results, swept bool) error {
	switch {
	case f.each && f.json:
		return results.WriteRunsJSON(w)
	case f.each:
		return results.WriteRunsCSV(w)
	case f.json:
		return results.WriteJSON(w, swept || len(results) > 1)
	case f.csv:
		return results.WriteCSV(w)
	}
	text := results[0].String()
	if swept || len(results) > 1 {
		text = fmt.Sprintf("%s: %s\n\n%v", results[0].Experiment.Name, countRuns(results), results)
	}
	_, err := io.WriteString(w, text)
	return err
}

func experimentNames() []string {
	return convert.All(experiment.All(), func(e *experiment.Experiment) string { return e.Name })
}

func listExperiments(w io.Writer) error {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	for _, e := range experiment.All() {
		fmt.Fprintf(table, "%s\t%s\n", e.Name, e.About)
	}
	fmt.Fprintln(table, asTyped("\ngo run . run EXPERIMENT --help says what can be set and what is measured."))
	return table.Flush()
}

func describeExperiment(w io.Writer, e *experiment.Experiment) {
	fmt.Fprintf(w, "%s: %s\n%d runs unless --runs says otherwise.\n\nParameters, with their defaults (--set, --sweep):\n", e.Name, e.About, e.Runs)
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	for _, p := range e.Params {
		fmt.Fprintf(table, "  %s\t%s\t%s\t%s\n", p.Name, p.DefaultText(), p.Range(), p.About)
	}
	table.Flush()
	fmt.Fprintln(w, "\nMetrics:")
	for _, m := range e.Metrics {
		fmt.Fprintf(table, "  %s\t%s\n", withUnit(m), m.About)
	}
	table.Flush()
}
