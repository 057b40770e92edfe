package notebooktest

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// headlineCells has the ID of the cell that draws each notebook's headline chart.
var headlineCells = map[string]string{
	"03-unreliable-networks": "message-loss",
	"04-no-global-clock":     "clock-drift",
	"14-consensus-compared":  "consensus-latency",
}

// runEdited runs a source after the cells above it, and returns what it shows. The edits
// are pairs of a text, which must occur exactly once in the source, and its replacement.
func runEdited(t *testing.T, above []string, source string, edits []string) string {
	t.Helper()
	tools := packages(t)
	for edit := range slices.Chunk(edits, 2) {
		if strings.Count(source, edit[0]) != 1 {
			t.Fatalf("the cell does not contain %q exactly once", edit[0])
		}
		source = strings.Replace(source, edit[0], edit[1], 1)
	}
	shown, err := runProgram(t, tools, programs(t, tools, append(slices.Clone(above), source))[len(above)])
	if err != nil {
		t.Fatalf("%v: %.500s", err, shown)
	}
	return shown
}

// A headline chart's texts follow from the data that are drawn, whatever the reader changes.
func TestHeadlinesFollowAReadersEdits(t *testing.T) {
	sample.Slow(t)
	const loss, drift, latency = "03-unreliable-networks", "04-no-global-clock", "14-consensus-compared"
	for _, c := range []struct {
		name, notebook       string
		edits, want, notWant []string
	}{
		{"fewer deposits, more retries and total loss", loss,
			[]string{"deposits := 2000", "deposits := 500", "retries: retries}", "retries: 3 + retries}", "Range(0, 70, 10)", "Range(0, 100, 10)"},
			[]string{"a retry limit of 5 delivers 9", "500 deposits", "did not finish", "no value at"}, []string{"retry limit 2"}},
		{"high loss", loss, []string{"Range(0, 70, 10)", "Range(0, 90, 10)"},
			[]string{"a retry limit of 2 delivers 8"}, []string{"did not finish"}},
		{"half a day", drift, []string{"48*time.Hour", "12*time.Hour"},
			[]string{"drift 4.3 s apart in 12 h", "2.2 seconds in 12 h"}, []string{"per day", "stay within"}},
		{"a week", drift, []string{"48*time.Hour", "168*time.Hour"},
			[]string{"4.3 seconds per day", "stay within 2.2 s"}, nil},
		{"synchronised from the start", drift, []string{"first: 24 * time.Hour", "first: 0"},
			[]string{"Synchronised, the clocks stay within 2.2 s"}, []string{"Left alone", "per day"}},
		{"rows that differ in servers", latency,
			[]string{"_, algorithm := range allAlgorithms {", "_, servers = range []int{3, 7} {", "ledger(algorithm,", "ledger(experiment.PBFT,"},
			[]string{"Consensus latency: 20 ms per message", "PBFT, 3 servers", "PBFT, 7 servers", "any fault: PBFT with 3 servers."}, nil},
		{"a run that stalls", latency,
			[]string{"== realistic", "!= realistic", "float64(loss) / 100", "float64(loss+50) / 100", "range allAlgorithms {", "range []experiment.Algorithm{experiment.Raft, experiment.Casper} {"},
			[]string{"50 % loss", "120 of 120 not finished"}, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			path := filepath.Join(home(t).Notebooks(), c.notebook+".ipynb")
			i := slices.IndexFunc(read(t, path).CodeCells(), func(cell *notebook.Cell) bool {
				return cell.ID == headlineCells[c.notebook]
			})
			cells := codeOf(t, path)
			shown := runEdited(t, cells[:i], cells[i], c.edits)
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
