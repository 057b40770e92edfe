package cli

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/zoo"
)

// The table and the JSON come from two runs of all mutants, which must agree.
func TestZooListsAndCatchesAll(t *testing.T) {
	sample.Slow(t)
	code, out, errs := call("zoo")
	if code != 0 || errs != "" {
		t.Fatalf("exit %d: %s", code, errs)
	}
	for _, want := range []string{"at virtual time", "vote-not-persisted", "linearizability", "raft ", "paxos ", "chain "} {
		if !strings.Contains(out, want) {
			t.Errorf("no %q in:\n%s", want, out)
		}
	}
	code, asJSON, errs := call("zoo", "--json")
	var list []sighting
	if err := json.Unmarshal([]byte(asJSON), &list); err != nil || code != 0 {
		t.Fatalf("exit %d, %v: %s", code, err, errs)
	}
	var again strings.Builder
	if err := writeSightings(&again, list); err != nil || again.String() != out {
		t.Errorf("the second time it says\n%s\nand the first time it said\n%s(%v)", &again, out, err)
	}
	if len(list) != len(zoo.All()) {
		t.Errorf("%d mutants of %d", len(list), len(zoo.All()))
	}
	for _, s := range list {
		if !s.Caught || s.At <= 0 || s.Reason == "" || s.Story == "" {
			t.Errorf("%+v", s)
		}
	}
}

// TestZooStory: what is told of one mutant, and that the drawing it proposes
// can be made.
func TestZooStory(t *testing.T) {
	sample.Slow(t)
	code, out, errs := call("zoo", "raft/vote-not-persisted")
	if code != 0 {
		t.Fatalf("exit %d: %s", code, errs)
	}
	for _, want := range []string{"raft/vote-not-persisted\n", "votes again in the same\nterm", "violates agreement at 2.456 s", "had delivered", "all 5 properties hold", "output Elected{Term:5}"} {
		if !strings.Contains(out, want) {
			t.Errorf("no %q in:\n%s", want, out)
		}
	}
	_, proposal, found := strings.Cut(out, "  go run . ")
	proposal, _, _ = strings.Cut(proposal, "run.svg\n")
	file := filepath.Join(t.TempDir(), "run.svg")
	if code, _, errs := call(append(strings.Fields(proposal), file)...); !found || code != 0 {
		t.Fatalf("faultline %s: exit %d: %s", proposal, code, errs)
	}
	svg, err := os.ReadFile(file)
	if err != nil || !strings.Contains(string(svg), "raft/vote-not-persisted, seed 208") {
		t.Errorf("%v: %.200s", err, svg)
	}
	if code, out, _ := call("zoo", "chain/no-lease", "--json"); code != 0 || !strings.Contains(out, `"property": "linearizability"`) {
		t.Errorf("exit %d: %s", code, out)
	}
}

// TestZooFailsIfNothingIsCaught: a mutant without its mistake is reported as
// not caught, and fails.
func TestZooFailsIfNothingIsCaught(t *testing.T) {
	m, err := zoo.Find("raft/vote-not-persisted")
	if err != nil {
		t.Fatal(err)
	}
	m.Service = m.Right
	list, err := watchAll(t.Context(), []zoo.Mutant{m}, func(int, int) {})
	if err != nil || list[0].Caught {
		t.Fatal(list, err)
	}
	var table, story strings.Builder
	right, err := trial.Recorded(m.Right, m.Seed)
	if err == nil {
		err = writeSightings(&table, list)
	}
	if err == nil {
		err = writeStory(&story, m, list[0], right, right.World.Trace())
	}
	if err != nil || !strings.Contains(table.String(), "0 of 1 mutants are caught") || !strings.Contains(story.String(), "It was not caught") {
		t.Errorf("%v\n%s%s", err, &table, &story)
	}
	if worthIt(list[0], nil) != ErrFailed {
		t.Error("it passes")
	}
}

func TestZooMisuseIsOneSentence(t *testing.T) {
	for args, want := range map[string]string{
		"zoo nonsense":                                "there is no mutant \"nonsense\": `go run . zoo` lists them",
		"zoo VOTE":                                    "choose from raft/vote-not-persisted, raft/votes-twice",
		"zoo no-lease":                                "choose from primary-backup/no-lease, chain/no-lease",
		"zoo half-quorum gap-left":                    "zoo shows one mutant, not 2",
		"zoo --out x.svg":                             "--out shows the run of one mutant: name it",
		"zoo --json --from 1s":                        "--from shows the run of one mutant",
		"zoo half-quorum --steps":                     "--steps says how the run is shown: add --out FILE or --format",
		"zoo half-quorum --json --format text":        "choose --format jsonl",
		"zoo half-quorum --out x.pdf":                 "cannot tell the format",
		"zoo half-quorum --format text --from 9h":     "no event is left",
		"zoo half-quorum --format text --process n99": "there is no process \"n99\"",
		"zoo half-quorum --seed 3":                    "seed",
		"zoo half-quorum --search 0":                  "ask for at least one run",
		"zoo half-quorum --search 5 --short":          "leave out the other flags",
		"zoo half-quorum --short --json":              "choose --format jsonl",
	} {
		code, out, errs := call(strings.Fields(args)...)
		if code != 2 || out != "" || !strings.Contains(errs, want) || strings.Count(errs, "\n") != 1 {
			t.Errorf("faultline %s: exit %d, stdout %q, stderr %q; want one sentence with %q", args, code, out, errs, want)
		}
	}
}

// TestZooShortAndSearch: the picture calls processes as the verdict does, and the
// saved run replays.
func TestZooShortAndSearch(t *testing.T) {
	file := filepath.Join(t.TempDir(), "run.json")
	code, out, errs := call("zoo", "leaves-gaps", "--short", "--format", "svg", "--save", file)
	if code != 0 || !strings.Contains(out, ">process 0<") || !strings.Contains(out, "message of process") {
		t.Errorf("exit %d: %s%s", code, errs, out)
	}
	if _, out, errs := call("replay", file); !strings.Contains(out, "message of process") || strings.Contains(out, "termination") {
		t.Error(out, errs)
	}
	if code, out, errs := call("zoo", "skips-check", "--search", "200"); code != 0 || !strings.Contains(out, "status leader: entered") {
		t.Errorf("exit %d: %s%s", code, errs, out)
	}
}
