package cli

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/export"
	"github.com/faultline-go/faultline/pkg/internal/convert"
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
		Use:   "trace EXPERIMENT|FILE.jsonl",
		Short: "Show all that happened in one run of an experiment: as text, a diagram, or for another viewer",
		Long: `Make one run of an experiment and write what happened in it; or read the run
of a program of your own from a file that sim.Trace's WriteJSON wrote. The formats:

` + formatHelp() + `
A picture shows as many events as can be read, and says so; a page has them
all. perfetto opens at ui.perfetto.dev, shiviz at bestchai.bitbucket.io/shiviz;
both read the file in your browser.`,
		Example: `  go run . trace retransmit --set loss=0.3 --seed 7
  go run . trace retransmit --from 1s --to 2s --process server | less
  go run . trace ack-chain --out run.html
  go run . trace ack-chain --steps --out play.html
  go run . trace cristian --clocks --out clocks.svg
  go run . trace retransmit --to 200ms --stamps vector --bound 15ms --no-folds --out run.png
  go run . trace retransmit --format perfetto --out run.pftrace
  go run . trace retransmit --format jsonl | jq 'select(.Kind == "drop")'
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
			if strings.HasSuffix(args[0], ".jsonl") {
				return f.read(cmd, args[0])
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
	flags.StringVar(&f.format, "format", "", "the `format`: "+strings.Join(formatNames(), ", ")+" (default: as --out ends, else text)")
	flags.StringVar(&f.out, "out", "", "write to a `file`, whose ending tells the format")
	flags.StringVar(&f.from, "from", "", "leave out what happened before this `time`, such as 250ms or 1.5s")
	flags.StringVar(&f.to, "to", "", "leave out what happened after this `time`")
	flags.StringArrayVar(&f.processes, "process", nil, "show only these `processes`, by name or number, and their messages; may be repeated")
	flags.IntVar(&f.limit, "limit", 0, "show at most so many `events` (default: all; in a picture, as many as can be read)")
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

// read shows a run that is over.
func (f *traceFlags) read(cmd *cobra.Command, path string) error {
	for _, name := range []string{"set", "seed"} {
		if cmd.Flags().Changed(name) {
			return fmt.Errorf("--%s is for a new run, and %s holds a finished one: leave it out", name, path)
		}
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
	if format.binary && f.out == "" && isTerminal(cmd.OutOrStdout()) {
		return fmt.Errorf("%s is not for a terminal: give --out FILE%s", format.name, format.endings[0])
	}
	signal.Ignore(syscall.SIGPIPE) // so that head, having seen enough, is an error that we can tell
	files := &outFiles{}
	defer files.discard()
	out, err := files.open(f.out, cmd.OutOrStdout())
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
			return fmt.Errorf("nothing is between --from %v and --to %v: make --to the later", t.selection.From, t.to)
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
		return 0, fmt.Errorf("%s is %q: give a time of the run, such as 250ms or 1.5s", flag, text)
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

// traceFormat is a way to write a trace.
type traceFormat struct {
	name    string
	endings []string // of files; the first is the usual one
	about   string
	binary  bool
	drawn   bool
	write   func(io.Writer, *tracing) error
}

var traceFormats = []traceFormat{
	{"text", []string{".txt", ".log"}, "a line for each event, for people", false, false, writeTraceText},
	{"jsonl", []string{".jsonl"}, "JSON lines, complete; sim.ReadTrace reads them back", false, false, writeTraceJSON},
	{"shiviz", []string{".shiviz"}, "a log with vector clocks, for ShiViz", false, false, writeShiViz},
	{"perfetto", []string{".pftrace", ".perfetto-trace"}, "Perfetto's trace format", true, false, writePerfetto},
	{"svg", []string{".svg"}, "a space-time diagram", false, true, writeTraceSVG},
	{"png", []string{".png"}, "the same", true, true, writeTracePNG},
	{"html", []string{".html"}, "an interactive page that works offline", false, true, writeTraceHTML},
}

func formatNames() []string {
	return convert.All(traceFormats, func(f traceFormat) string { return f.name })
}

func formatHelp() string {
	var b strings.Builder
	for _, f := range traceFormats {
		fmt.Fprintf(&b, "  %-10s%-16s%s\n", f.name, f.endings[0], f.about)
	}
	return b.String()
}

// chooseFormat is --format, else what --out ends in, else text.
func (f *traceFlags) chooseFormat() (traceFormat, error) {
	if f.format != "" {
		i := slices.Index(formatNames(), strings.ToLower(f.format))
		if i < 0 {
			return traceFormat{}, fmt.Errorf("there is no format %q: choose from %s", f.format, strings.Join(formatNames(), ", "))
		}
		return traceFormats[i], nil
	}
	if f.out == "" {
		return traceFormats[0], nil
	}
	var all []string
	for _, format := range traceFormats {
		if slices.Contains(format.endings, strings.ToLower(filepath.Ext(f.out))) {
			return format, nil
		}
		all = append(all, format.endings...)
	}
	return traceFormat{}, fmt.Errorf("the name %s does not tell the format: give --format, or a name that ends in %s", f.out, strings.Join(all, ", "))
}

// windowsNoData is ERROR_NO_DATA, which Windows returns where others return
// EPIPE. No other system has an error of that number.
const windowsNoData = syscall.Errno(232)

// writeProblem names the file. A reader that has seen enough, such as head, is
// no problem.
func writeProblem(path string, err error) error {
	switch {
	case path == "" && (errors.Is(err, syscall.EPIPE) || errors.Is(err, windowsNoData)):
		return nil
	case path == "":
		return err
	}
	return fmt.Errorf("%s: %w", path, err)
}

func writeTraceText(w io.Writer, t *tracing) error {
	page, matching := t.trace.Select(t.selection)
	out := bufio.NewWriter(w)
	fmt.Fprintf(out, "%s: %d of %d events; true time in seconds, process, event\n\n", t.title(), len(page.Events), len(t.trace.Events))
	if err := page.WriteText(out); err != nil {
		return err
	}
	if more := matching - len(page.Events); more > 0 {
		fmt.Fprintf(out, "… and %d more\n", more)
	}
	return out.Flush()
}

func writeTraceJSON(w io.Writer, t *tracing) error {
	page, _ := t.trace.Select(t.selection)
	return page.WriteJSON(w)
}

func writeShiViz(w io.Writer, t *tracing) error   { return export.ShiViz(w, t.trace, t.selection) }
func writePerfetto(w io.Writer, t *tracing) error { return export.Perfetto(w, t.trace, t.selection) }

func writeTraceSVG(w io.Writer, t *tracing) error { return writePicture(w, t.picture(false).SVG) }
func writeTracePNG(w io.Writer, t *tracing) error { return writePicture(w, t.picture(false).PNG) }

func writePicture(w io.Writer, draw func() ([]byte, error)) error {
	data, err := draw()
	if err != nil {
		return err
	}
	_, err = w.Write(data)
	return err
}

func writeTraceHTML(w io.Writer, t *tracing) error {
	text := fmt.Sprintf("%s This run: %d events at %d processes, %v of virtual time.",
		t.about, len(t.trace.Events), len(t.trace.Names), t.trace.Events[len(t.trace.Events)-1].At)
	return page{picture: t.picture(true), title: "One run of " + t.name, text: text}.write(w)
}

// picture is the diagram of the selection; a page has all events around it,
// too.
func (t *tracing) picture(page bool) *chart.Picture {
	view := chart.View{
		Title: t.title(), From: t.selection.From, To: t.to, Processes: t.selection.Processes, Limit: t.selection.Limit, Whole: page,
		Label: t.label, Failure: t.failure,
	}
	t.view.apply(&view)
	if t.view.steps {
		return chart.Steps(t.trace, view)
	}
	return chart.SpaceTime(t.trace, view)
}

// title says which run it is: the experiment, what was set, the seed.
func (t *tracing) title() string {
	parts := append([]string{t.name}, t.words...)
	return strings.Join(append(parts, fmt.Sprintf("seed %d", t.trace.Seed)), ", ")
}

// viewFlags are the flags of trace that say how a picture is drawn.
type viewFlags struct {
	steps   bool
	clocks  bool
	stamps  string
	bound   time.Duration
	noFolds bool
}

// stampings are the values of --stamps.
var stampings = map[string]chart.Stamping{"lamport": chart.LamportStamps, "vector": chart.VectorStamps}

func (f *viewFlags) declare(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.BoolVar(&f.steps, "steps", false, "draw a ring of processes with messages on their way instead, which plays in a page")
	flags.BoolVar(&f.clocks, "clocks", false, "draw what each process's own clock shows")
	flags.StringVar(&f.stamps, "stamps", "", "write at each event the time of this logical `clock`: lamport or vector")
	flags.DurationVar(&f.bound, "bound", 0, "call a message late if it takes longer than this `time` (default: one whose sender gave it up)")
	flags.BoolVar(&f.noFolds, "no-folds", false, "draw idle time to scale, however long")
}

// check refuses what the format or the kind of picture has no use for.
func (f *viewFlags) check(cmd *cobra.Command, format traceFormat) error {
	flags := cmd.Flags()
	if _, known := stampings[f.stamps]; flags.Changed("stamps") && !known {
		return fmt.Errorf("--stamps is %q: choose lamport or vector", f.stamps)
	}
	if flags.Changed("bound") && f.bound <= 0 {
		return fmt.Errorf("--bound is %v: say how long a message may be under way, such as 50ms", f.bound)
	}
	for _, name := range []string{"steps", "clocks", "stamps", "bound", "no-folds"} {
		switch {
		case !flags.Changed(name):
		case !format.drawn:
			return fmt.Errorf("--%s chooses how to draw, but %s is not drawn: choose svg, png or html", name, format.name)
		case f.steps && slices.Contains([]string{"stamps", "no-folds"}, name):
			return fmt.Errorf("--%s is for a space-time diagram: leave out --%s or --steps", name, name)
		}
	}
	return nil
}

// apply puts the flags into a view.
func (f *viewFlags) apply(v *chart.View) {
	v.Clocks, v.Stamps, v.Bound, v.NoFolds = f.clocks, stampings[f.stamps], f.bound, f.noFolds
}
