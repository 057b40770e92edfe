package cli

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/export"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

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
	{"shiviz", []string{".shiviz"}, "a log with vector clocks, for bestchai.bitbucket.io/shiviz", false, false, writeShiViz},
	{"perfetto", []string{".pftrace", ".perfetto-trace"}, "a trace for ui.perfetto.dev", true, false, writePerfetto},
	{"svg", []string{".svg"}, "a space-time diagram", false, true, writeTraceSVG},
	{"png", []string{".png"}, "the same diagram as a bitmap", true, true, writeTracePNG},
	{"html", []string{".html"}, "a page that plays the run, and works offline", false, true, writeTraceHTML},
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
	return traceFormat{}, fmt.Errorf("cannot tell the format from the name %s: give --format, or a name that ends in %s", f.out, strings.Join(all, ", "))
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
	if t.playable() {
		return t.writeViewer(w)
	}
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
	flags.BoolVar(&f.steps, "steps", false, "draw the processes in a ring with their messages in flight")
	flags.BoolVar(&f.clocks, "clocks", false, "draw what each process's own clock shows")
	flags.StringVar(&f.stamps, "stamps", "", "label each event with its time on this logical `clock`: lamport or vector")
	flags.DurationVar(&f.bound, "bound", 0, "call a message late if it takes longer than this `time` (default: if its sender timed out and sent it again)")
	flags.BoolVar(&f.noFolds, "no-folds", false, "draw idle time to scale, however long")
}

// check refuses what the format or the kind of picture has no use for.
func (f *viewFlags) check(cmd *cobra.Command, format traceFormat) error {
	flags := cmd.Flags()
	if _, known := stampings[f.stamps]; flags.Changed("stamps") && !known {
		return fmt.Errorf("--stamps is %q: choose lamport or vector", f.stamps)
	}
	if flags.Changed("bound") && f.bound <= 0 {
		return fmt.Errorf("--bound is %v: give the longest allowed message delay, such as 50ms", f.bound)
	}
	for _, name := range []string{"steps", "clocks", "stamps", "bound", "no-folds"} {
		switch {
		case !flags.Changed(name):
		case !format.drawn:
			return fmt.Errorf("--%s is for pictures, but %s is not a picture format: choose svg, png or html", name, format.name)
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
