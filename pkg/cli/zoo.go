package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/game"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/zoo"
)

// sighting is a mutant and what came of its run.
type sighting struct {
	Mutant   string        `json:"mutant"`
	Protocol string        `json:"protocol"`
	Story    string        `json:"story"`
	Seed     uint64        `json:"seed"`
	Property string        `json:"property"`
	Caught   bool          `json:"caught"`
	At       time.Duration `json:"at_ns"` // virtual time
	Reason   string        `json:"reason"`
}

func newZoo() *cobra.Command {
	var f traceFlags
	var asJSON, short bool
	var s search
	var save string
	cmd := &cobra.Command{
		Use:   "zoo [MUTANT]",
		Short: "Show how protocols with a known mistake are caught",
		Long: `Zoo runs every mutant, which is a protocol with a known mistake, and lists the
property that each violates. Given a mutant's name, it explains the mistake.
--out or --format write the failing run as trace does.`,
		Example: `  go run . zoo
  go run . zoo raft/vote-not-persisted
  go run . zoo raft/vote-not-persisted --short --out short.svg
  go run . zoo raft/skips-check --search 1000`,
		ValidArgs: convert.All(zoo.All(), zoo.Mutant.FullName),
		RunE: func(cmd *cobra.Command, args []string) error {
			if args = s.takeFiles(args); len(args) > 1 {
				return fmt.Errorf("zoo shows one mutant, not %d: name them one by one", len(args))
			}
			if len(args) == 0 {
				return listMutants(cmd, asJSON)
			}
			m, err := zoo.Find(args[0])
			if err != nil {
				return err
			}
			if cmd.Flags().Changed("search") || s.shard.given || len(s.merge) > 0 {
				return s.run(cmd, m, f.out)
			}
			if short {
				return f.showShort(cmd, m, save)
			}
			if save != "" {
				if err := saveRun(save, func() (game.Saved, error) { return game.SaveMutant(m) }); err != nil {
					return err
				}
			}
			return f.showMutant(cmd, m, asJSON)
		},
	}
	cmd.Flags().BoolVar(&asJSON, "json", false, "write JSON")
	cmd.Flags().StringVar(&save, "save", "", "save the run to a `file` for replay")
	cmd.Flags().BoolVar(&short, "short", false, "show or save the run shrunk to what the failure needs")
	cmd.Flags().IntVar(&s.runs, "search", 0, "look for a failure in at most this many aimed `runs`")
	s.declare(cmd, "with --search: make only shard `I/N` of the runs, into --out", "with --search: report on finished shards")
	f.declareShow(cmd)
	return cmd
}

// watch performs the mutant's run. A mutant that is not caught is no error but
// a sighting that says so.
func watch(m zoo.Mutant) sighting {
	s := sighting{Mutant: m.Name, Protocol: m.Protocol, Story: m.Story, Seed: m.Seed, Property: m.Property}
	_, verdict, err := m.Caught()
	if err == nil {
		s.At, err = m.When()
	}
	if s.Reason = verdict.Reason; err != nil {
		s.Reason = err.Error()
	}
	s.Caught = err == nil
	return s
}

// listMutants runs them all; its error is ErrFailed if one is not caught.
func listMutants(cmd *cobra.Command, asJSON bool) error {
	for _, name := range append([]string{"short", "search", "shard", "merge", "save", "out", "format"}, howShown...) {
		if cmd.Flags().Changed(name) {
			return fmt.Errorf("--%s shows the run of one mutant: name it, as in `go run . zoo raft/vote-not-persisted`", name)
		}
	}
	bar := newBar(cmd.ErrOrStderr(), "zoo")
	list, err := watchAll(cmd.Context(), zoo.All(), bar.show)
	bar.clear()
	if err != nil {
		return interrupted(cmd.Context(), err)
	}
	if asJSON {
		err = writeIndented(cmd.OutOrStdout(), list)
	} else {
		err = writeSightings(cmd.OutOrStdout(), list)
	}
	for _, s := range list {
		if !s.Caught && err == nil {
			return ErrFailed
		}
	}
	return err
}

func watchAll(ctx context.Context, mutants []zoo.Mutant, progress func(done, total int)) ([]sighting, error) {
	list := make([]sighting, len(mutants))
	_, err := explore.Seeds(ctx, explore.Options{Runs: len(mutants), All: true, Done: progress}, func(i uint64) error {
		list[i-1] = watch(mutants[i-1])
		return nil
	})
	return list, err
}

func writeSightings(w io.Writer, list []sighting) error {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "protocol\tmutant\tseed\tviolates\tat virtual time")
	caught, last := 0, ""
	for _, s := range list {
		protocol, at := s.Protocol, fmt.Sprintf("%.3f s", s.At.Seconds())
		if protocol == last {
			protocol = ""
		}
		last = s.Protocol
		if s.Caught {
			caught++
		} else {
			at = "not caught: " + s.Reason
		}
		fmt.Fprintf(table, "%s\t%s\t%d\t%s\t%s\n", protocol, s.Mutant, s.Seed, s.Property, at)
	}
	fmt.Fprintf(table, "\n%d of %d mutants are caught; `%s zoo MUTANT` explains one of them\n", caught, len(list), exercise.Program())
	return table.Flush()
}

func writeIndented(w io.Writer, v any) error {
	out := json.NewEncoder(w)
	out.SetIndent("", "  ")
	out.SetEscapeHTML(false)
	return out.Encode(v)
}

// showMutant tells a mutant's story, or writes its run.
func (f *traceFlags) showMutant(cmd *cobra.Command, m zoo.Mutant, asJSON bool) error {
	drawn, err := f.drawn(cmd)
	if err != nil {
		return err
	}
	if drawn && asJSON {
		return fmt.Errorf("--json writes the verdict and not the run: leave it out, or choose --format jsonl")
	}
	t := &tracing{name: m.FullName(), about: m.Story}
	run := func() (*sim.Trace, error) {
		r, err := trial.Recorded(m.Service, m.Seed)
		if err != nil {
			return nil, err
		}
		if format, _ := f.chooseFormat(); format.name == "html" { // show has refused a wrong format
			t.rerun = rerunOf(m, r, watch(m))
		}
		return r.World.Trace(), nil
	}
	if drawn {
		return f.show(cmd, t, run)
	}
	s := watch(m)
	if asJSON {
		return worthIt(s, writeIndented(cmd.OutOrStdout(), s))
	}
	right, err := trial.Run(m.Right, m.Seed)
	if err != nil {
		return err
	}
	trace, err := run()
	if err != nil {
		return err
	}
	if err := worthIt(s, writeStory(cmd.OutOrStdout(), m, s, right, trace)); err != nil {
		return err
	}
	fmt.Fprintln(cmd.OutOrStdout())
	return f.showShort(cmd, m, "")
}

// worthIt is ErrFailed if the mutant was not caught.
func worthIt(s sighting, err error) error {
	if err == nil && !s.Caught {
		return ErrFailed
	}
	return err
}

func writeStory(w io.Writer, m zoo.Mutant, s sighting, right trial.Report, trace *sim.Trace) error {
	var b strings.Builder
	fmt.Fprintf(&b, "%s\n\n%s\n\n", m.FullName(), folded(m.Story))
	if s.Caught {
		fmt.Fprintf(&b, "With seed %d it violates %s at %.3f s of virtual time:\n%s\n\n", s.Seed, s.Property, s.At.Seconds(), folded(s.Reason))
	} else {
		fmt.Fprintf(&b, "It was not caught: %s\n\n", s.Reason)
	}
	if err := right.Err(); err != nil {
		fmt.Fprintf(&b, "Without the mistake, with the same seed: %s\n", err)
	} else {
		fmt.Fprintf(&b, "Without the mistake, all %d properties hold with the same seed.\n", len(right.Verdicts))
	}
	fmt.Fprintf(&b, "\nLeading up to it (states, outputs and faults; %d events in all):\n", len(trace.Events))
	for _, line := range lastLines(trace, s.At, 12) {
		b.WriteString(line + "\n")
	}
	if len(trace.Names) > trace.Servers {
		fmt.Fprintf(&b, "In this whole run, n0 is server 0 and c0 is client %d.\n", trace.Servers)
	}
	from, to := around(s.At)
	fmt.Fprintf(&b, "\nTo see it, draw it:\n  %[1]s zoo %[2]s --from %v --to %v --out run.svg\nor explore the whole run:\n  %[1]s zoo %[2]s --out run.html\n",
		exercise.Program(), m.FullName(), from, to)
	if _, err := game.Find(m.FullName()); err == nil {
		fmt.Fprintf(&b, "To cause it yourself:\n  %s play %s\n", exercise.Program(), m.FullName())
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// around is the time that a picture of the violation shows.
func around(at time.Duration) (from, to time.Duration) {
	return max(at-250*time.Millisecond, 0).Truncate(time.Millisecond), (at + 2*time.Millisecond).Truncate(time.Millisecond)
}

// lastLines are the last events until then, other than messages.
func lastLines(trace *sim.Trace, at time.Duration, n int) (lines []string) {
	quiet := []sim.EventKind{sim.EventSend, sim.EventDeliver, sim.EventDrop, sim.EventDuplicate, sim.EventTimer, sim.EventWrite, sim.EventSync, sim.EventNote}
	for _, e := range trace.Events {
		if e.At <= at && !slices.Contains(quiet, e.Kind) {
			lines = append(lines, shortened(strings.TrimRight(trace.Line(e), " "), 118))
		}
	}
	return lines[max(len(lines)-n, 0):]
}

func shortened(line string, most int) string {
	if letters := []rune(line); len(letters) > most {
		return string(letters[:most-1]) + "…"
	}
	return line
}

// folded breaks a text into lines of at most 78 letters.
func folded(text string) string {
	var b strings.Builder
	length := 0
	for i, word := range strings.Fields(text) {
		switch letters := len([]rune(word)); {
		case i == 0:
			length = letters
		case length+1+letters > 78:
			b.WriteByte('\n')
			length = letters
		default:
			b.WriteByte(' ')
			length += 1 + letters
		}
		b.WriteString(word)
	}
	return b.String()
}
