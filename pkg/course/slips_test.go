package course

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// slip is a solution with one mistake.
type slip struct {
	name, exercise, old, new string
	fails                    string // the checks, in order
	says                     string // in the report's note or in a failed check's message
}

var slips = []slip{
	{"an unused variable in the last step", "04b-lamport-clock", "a, b := pair.A, pair.B", "a, b, unused := pair.A, pair.B, 1", "order", "`Before`, from code cell 9 from the top, does not compile, so it was replaced by its stub"},
	{"no Sync", "04b-lamport-clock", "env.Disk().Sync()", "", "restart", ""},
	{"a Want for an unknown block is answered", "13a-longest-chain", "b, known := miner.blocks[v.ID]; known", "b := miner.blocks[v.ID]; true", "loss partition payments", "has never had such a block"},
	{"at most 8 payments in a block", "13a-longest-chain", "return payments", "return payments[:min(8, len(payments))]", "payments", ""},
	// Only forks has very deep reorganisations, but the random branches of loss and payments also reach a depth of 20.
	{"no reorganisation deeper than 20", "13a-longest-chain", "if miner.height(b.ID) > miner.height(miner.end) {",
		"mine, fork := map[int]bool{0: true}, b.ID\nfor id := miner.end; id != 0; id = miner.blocks[id].Parent { mine[id] = true }\n" +
			"for !mine[fork] { fork = miner.blocks[fork].Parent }\nif miner.height(b.ID) > miner.height(miner.end) && miner.height(miner.end)-miner.height(fork) <= 20 {", "forks loss payments", "shorter chain"},
	{"no reorganisation deeper than 100", "13a-longest-chain", "if miner.height(b.ID) > miner.height(miner.end) {",
		"mine, fork := map[int]bool{0: true}, b.ID\nfor id := miner.end; id != 0; id = miner.blocks[id].Parent { mine[id] = true }\n" +
			"for !mine[fork] { fork = miner.blocks[fork].Parent }\nif miner.height(b.ID) > miner.height(miner.end) && miner.height(miner.end)-miner.height(fork) <= 100 {", "forks", "shorter chain"},
	{"a command that was seen before is skipped", "10b-raft-log", "s.Applied++",
		"s.Applied++\nif slices.ContainsFunc(s.Log[:s.Applied-1], func(e Entry) bool { return e.Command == s.Log[s.Applied-1].Command }) { continue }", "apply commit old-terms", ""},
	{"a write of the same value is skipped", "06a-cap-register", "if o.Write {", "if o.Write && o.Value != o.Found.Value {", "cp-loss", "A write must store"},
	{"a write of zero is taken for a read", "06a-cap-register", "if o.Write {", "if o.Value != 0 {", "cp-loss", "A write must store"},
}

// One slip fails only the checks that test it, and a hint that was inferred from the
// symptoms says so.
func TestOneSlipIsChargedOnce(t *testing.T) {
	sample.Slow(t)
	g, err := verdict.Open(t.Context(), "../..", Exercises)
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range slices.Concat(slips[:1], sample.Of(t, slips[1:])) {
		t.Run(s.name, func(t *testing.T) {
			path := s.write(t)
			reports, err := g.Grade(t.Context(), []collect.Submission{{Name: path, Path: path}})
			if err != nil {
				t.Fatal(err)
			}
			var fails []string
			said := reports[0].Note
			for _, c := range reports[0].Checks {
				if c.Passed {
					continue
				}
				fails, said = append(fails, c.Name), said+c.Message
				if reports[0].Note == "" && c.Hint != "" && !strings.HasPrefix(c.Hint, "A guess from the symptoms: ") {
					t.Errorf("%s states its hint as a fact: %s", c.Name, c.Hint)
				}
			}
			if strings.Join(fails, " ") != s.fails || !strings.Contains(said, s.says) {
				t.Errorf("it fails %q and says %.900q, want %q and %q", fails, said, s.fails, s.says)
			}
		})
	}
}

func (s slip) write(t *testing.T) (path string) {
	n, err := notebook.Read(filepath.Join("..", "..", "solutions", s.exercise+".ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	cells := n.CodeCells()
	i := slices.IndexFunc(cells, func(c *notebook.Cell) bool { return strings.Contains(c.Source, s.old) })
	if i < 0 {
		t.Fatalf("the solution does not contain %q", s.old)
	}
	cells[i].Source = strings.Replace(cells[i].Source, s.old, s.new, 1)
	path = filepath.Join(t.TempDir(), s.exercise+".ipynb")
	if err := n.Write(path); err != nil {
		t.Fatal(err)
	}
	return path
}
