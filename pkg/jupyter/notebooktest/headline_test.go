package notebooktest

import (
	"context"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/notebook"
)

// headlineCells lists, for each notebook, the cells that its headline chart needs.
var headlineCells = map[string][]string{
	"03-unreliable-networks": {"inbox-code", "deliver-code", "sender-name", "curves-code", "message-loss-look", "message-loss"},
	"04-no-global-clock":     {"quartz-code", "clock-error-code", "clock-drift-look", "clock-drift"},
	"14-consensus-compared":  {"setup-code", "latencies-code", "consensus-latency-look", "consensus-latency"},
}

// runEdited runs the last of the named cells after the others, and returns what it shows.
// The edits are pairs of a text, which must occur exactly once, and its replacement.
func runEdited(t *testing.T, name string, ids, edits []string) string {
	t.Helper()
	tools := packages(t)
	n, err := notebook.Read("../../../notebooks/" + name + ".ipynb")
	if err != nil {
		t.Fatal(err)
	}
	var cells []string
	for _, cell := range n.CodeCells() {
		if slices.Contains(ids, cell.ID) {
			cells = append(cells, cell.Source)
		}
	}
	for edit := range slices.Chunk(edits, 2) {
		if strings.Count(strings.Join(cells, "\n"), edit[0]) != 1 {
			t.Fatalf("the cells do not contain %q exactly once", edit[0])
		}
		for i := range cells {
			cells[i] = strings.Replace(cells[i], edit[0], edit[1], 1)
		}
	}
	dir := t.TempDir()
	path := filepath.Join(dir, "cell")
	if _, err := tools.Build(t.Context(), dir, []byte(programs(t, tools, cells)[len(cells)-1]), path); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, path)
	cmd.Dir, cmd.Env = dir, []string{live.Variable + `={"marker": "@"}`}
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %.500s", err, out)
	}
	return string(out)
}

// A headline chart's texts follow from the data that are drawn, whatever the reader changes.
func TestHeadlinesFollowAReadersEdits(t *testing.T) {
	sample.EndToEnd(t)
	const loss, drift, latency = "03-unreliable-networks", "04-no-global-clock", "14-consensus-compared"
	for _, c := range []struct {
		name, notebook       string
		edits, want, notWant []string
	}{
		{"fewer deposits, more retries and total loss", loss,
			[]string{"deposits := 2000", "deposits := 500", "retries: retries}", "retries: 3 + retries}", "Range(0, 70, 10)", "Range(0, 100, 10)"},
			[]string{"a retry limit of 5 delivers 9", "500 deposits", "Hollow markers"}, []string{"retry limit 2"}},
		{"high loss", loss, []string{"Range(0, 70, 10)", "Range(0, 90, 10)"},
			[]string{"a retry limit of 2 delivers 8"}, []string{"Hollow markers"}},
		{"half a day", drift, []string{"48*time.Hour", "12*time.Hour"},
			[]string{"drift 4.3 s apart in 12 h", "2.2 seconds in 12 h"}, []string{"per day", "stay within"}},
		{"a week", drift, []string{"48*time.Hour", "168*time.Hour"},
			[]string{"4.3 seconds per day", "stay within 2.2 s"}, []string{"second day"}},
		{"synchronised from the start", drift, []string{"first: 24 * time.Hour", "first: 0"},
			[]string{"Synchronised, the clocks stay within 2.2 s"}, []string{"Left alone", "per day"}},
		{"rows that differ in servers", latency,
			[]string{"_, algorithm := range algorithms {", "_, setup.servers = range []int{3, 7} {", "latencies(algorithm, setup)", `latencies("PBFT", setup)`},
			[]string{"Consensus latency: 20 ms per message", "PBFT, 3 servers", "PBFT, 7 servers", "any fault: PBFT with 3 servers."}, nil},
		{"a run that stalls", latency,
			[]string{`float64(nb.Slider("message loss (%)", 0, 20, 0))`, "50", "range algorithms {", `range []string{"Raft", "Casper"} {`},
			[]string{"50 % loss", "120 of 120 not finished"}, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			shown := runEdited(t, c.notebook, headlineCells[c.notebook], c.edits)
			for _, text := range c.want {
				if !strings.Contains(shown, text) {
					t.Errorf("the chart does not say %q", text)
				}
			}
			for _, text := range c.notWant {
				if strings.Contains(shown, text) {
					t.Errorf("the chart says %q", text)
				}
			}
		})
	}
}
