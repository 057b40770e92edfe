package cli

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// isTraceFile reports whether a file begins as sim.Trace's WriteJSON and WriteLog write it.
func isTraceFile(path string) bool {
	file, err := os.Open(path)
	if err != nil {
		return false
	}
	defer file.Close()
	head, _ := io.ReadAll(io.LimitReader(file, 16))
	head = bytes.TrimPrefix(head, []byte("\ufeff"))
	return bytes.HasPrefix(head, []byte(`{"Trace":`)) || bytes.HasPrefix(head, []byte("Trace="))
}

// isSchedule reports whether data is what sim.EncodeSchedule writes. In a saved run, the
// field Schedule holds an object instead of a version.
func isSchedule(data []byte) bool {
	var head struct{ Schedule int }
	return json.Unmarshal(data, &head) == nil && head.Schedule > 0
}

// describeSchedule lists what a schedule makes happen. It cannot be run without its nodes.
func describeSchedule(cmd *cobra.Command, path string, data []byte) error {
	const advice = "A schedule holds neither the nodes' code nor their events. " +
		"To see its run, give it to sim.New in your own program and save the trace with WriteJSON, or let simtest.Check save the failure."
	c, err := sim.DecodeSchedule(data)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	if cmd.Flags().Changed("out") || cmd.Flags().Changed("format") {
		return fmt.Errorf("%s cannot be drawn. %s", path, advice)
	}
	w := cmd.OutOrStdout()
	fmt.Fprintf(w, "%s: a schedule for %d servers and %d clients.\n", path, c.Nodes, c.Clients)
	for _, f := range c.Faults {
		fmt.Fprintf(w, "  at %v: %v\n", f.At, f)
	}
	for _, r := range c.Requests {
		fmt.Fprintf(w, "  at %v: request to %d: %s\n", r.At, r.To, sim.Show(r.Message))
	}
	for _, d := range c.Decisions {
		if len(d.Delays) == 0 {
			fmt.Fprintf(w, "  message %v is lost\n", d.Message)
		} else {
			fmt.Fprintf(w, "  message %v arrives after %v\n", d.Message, d.Delays)
		}
	}
	fmt.Fprintln(w, folded(advice))
	return nil
}

// savedTracing returns how a saved run is shown. The run of a test ends at its violation.
func savedTracing(saved cluster.SavedRun) *tracing {
	t := &tracing{name: cmp.Or(saved.Title, "A cluster"), about: "A saved run."}
	if end, err := time.ParseDuration(saved.End); err == nil && saved.Run == cluster.TestRun && len(saved.Verdicts) > 0 {
		t.failure = chart.Failure{At: end, Text: saved.Verdicts[0].Reason}
		t.rerun.Failure = &cluster.Failure{At: end, Process: sim.Outside, Text: saved.Verdicts[0].Reason}
	}
	return t
}
