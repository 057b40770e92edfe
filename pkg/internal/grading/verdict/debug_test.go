package verdict

import (
	"encoding/json"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise/finality"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func debugFinality(t *testing.T, replacements ...string) Verdict {
	t.Helper()
	return debugSolution(t, finality.Exercise.Name, replacements...)
}

// debugSolution grades a solution with replacements, as a class is graded and as Verdict
// does. Both must say the same. It returns the latter report.
func debugSolution(t *testing.T, name string, replacements ...string) Verdict {
	t.Helper()
	g := grader(t)
	n, err := notebook.Read(filepath.Join(repository, "solutions", name+".ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range n.Cells {
		c.Source = strings.NewReplacer(replacements...).Replace(c.Source)
	}
	path := filepath.Join(t.TempDir(), name+".ipynb")
	if err := n.Write(path); err != nil {
		t.Fatal(err)
	}
	var reports []Verdict
	for _, g.Debug = range []bool{false, true} {
		g.Draw = g.Debug
		graded, err := g.Grade(t.Context(), []collect.Submission{{Path: path, Name: filepath.Base(path)}})
		if err != nil || graded[0].Error != "" {
			t.Fatal(err, graded)
		}
		reports = append(reports, graded[0])
	}
	for i, plain := range reports[0].Checks {
		if probed := reports[1].Checks[i]; probed.Passed != plain.Passed || probed.Message != plain.Message {
			t.Errorf("without probes: %s\nwith probes: %s", plain.Message, probed.Message)
		}
	}
	return reports[1]
}

func firstFailure(t *testing.T, r Verdict) Check {
	t.Helper()
	for _, c := range r.Checks {
		if !c.Passed {
			return c
		}
	}
	t.Fatal("every check has passed")
	return Check{}
}

func TestALostWriteIsNamedWithItsLine(t *testing.T) {
	sample.Slow(t)
	failed := firstFailure(t, debugFinality(t, "\tenv.Disk().Sync()\n", ""))
	if !regexp.MustCompile(`When V\d crashed at \S+, it lost .*"cast" that w\w+ not yet synced\.$`).MatchString(failed.Happened) {
		t.Errorf("the card says: %s", failed.Happened)
	}
	var output struct{ Recording cluster.Recording }
	if err := json.Unmarshal([]byte(failed.Drawing[live.ClusterMIME]), &output); err != nil || output.Recording.Code == nil {
		t.Fatalf("the recording has no code: %v", err)
	}
	r, source := output.Recording, []string{"no line"}
	for _, d := range r.Code.Declarations {
		source = append(source, d.Lines...)
	}
	causes := map[string]string{"write": `Put\("cast"`, "lost": `Put\("cast"`, "output": `env.Output\(`, "timer": `SetTimer\(|finality.Next\(`}
	seen := map[string]bool{}
	for i, f := range r.Frames {
		for _, e := range f.Effects {
			if want, known := causes[e.Kind]; known && !r.Processes[f.Process].Scripted && i <= r.Failure.Frame {
				if seen[e.Kind] = true; !regexp.MustCompile(want).MatchString(source[e.Line]) {
					t.Errorf("%s %s has the line %q", e.Kind, r.Texts[e.Text], source[e.Line])
				}
			}
		}
	}
	for _, m := range r.Flights {
		if m.First > 0 && m.From >= 0 && !r.Processes[m.From].Scripted {
			if seen["send"] = true; !regexp.MustCompile(`lesson.SendAll\(|sim.Broadcast\(`).MatchString(source[m.Line]) {
				t.Errorf("%s has the line %q", r.Texts[m.Text], source[m.Line])
			}
		}
	}
	if !seen["write"] || !seen["lost"] || !seen["timer"] || !seen["send"] {
		t.Errorf("the recording has only %v", seen)
	}
}

func TestAPanicInAFunctionNamesItsCallsButNoSeed(t *testing.T) {
	sample.Slow(t)
	r := debugFinality(t, "total += stake\n", "total += stake + 0*t.Stake[id+1]\n")
	var card strings.Builder
	if err := (Verdict{Checks: []Check{firstFailure(t, r)}}).WriteCard(&card, 0); err != nil {
		t.Fatal(err)
	}
	if text := strings.ToLower(card.String()); strings.Contains(text, "seed") || strings.Contains(text, "at 0s") {
		t.Errorf("the card is\n%s", &card)
	}
	chain := regexp.MustCompile("line \\d+: `total \\+= stake .*`\\)\\. Supermajority was called by Progress \\(.*, which was called by status \\(code cell \\d+ from the top, line 3: `return Progress\\(")
	if last := r.Checks[len(r.Checks)-1]; !chain.MatchString(last.Happened) {
		t.Errorf("the check %s says: %s", last.Name, last.Happened)
	}
}

func TestALostWriteThatWasMadeUpForIsNotNamed(t *testing.T) {
	sample.Slow(t)
	failed := firstFailure(t, debugSolution(t, "10a-raft-election",
		"s.Hard = Hard{Term: s.Term + 1, VotedFor: env.ID()}\n\ts.Votes = []sim.ID{env.ID()}\n\ts.save(env)",
		"s.Term++\n\ts.save(env)\n\ts.VotedFor = env.ID()\n\ts.Votes = []sim.ID{env.ID()}"))
	if !strings.Contains(failed.Happened, "voted twice") || strings.Contains(failed.Happened, "it lost") {
		t.Errorf("the card says: %s", failed.Happened)
	}
}

func TestAVerdictNamesAPlaceholderAndGuessesNothing(t *testing.T) {
	sample.Slow(t)
	const last = "Time: p.Time, Text: text})\n"
	failed := firstFailure(t, debugSolution(t, "17a-total-order", last, last+"\tpanic(\"not implemented\")\n"))
	if !strings.Contains(failed.Happened, `panic("not implemented") in tell.`) || failed.Hint != "" {
		t.Errorf("the card says: %s\nhint: %s", failed.Happened, failed.Hint)
	}
}

func TestAFloodGetsTheDebuggerWithItsCode(t *testing.T) {
	sample.Slow(t)
	for message, edit := range map[string][]string{
		"Block":  {"13a-longest-chain", "miner.blocks[b.ID]; known {", "miner.blocks[b.ID]; known && false {"},
		"Letter": {"17a-total-order", "\t\tp.tell(env, \"\")\n\t}", "\t}\n\tp.tell(env, \"\")"},
	} {
		failed := firstFailure(t, debugSolution(t, edit[0], edit[1:]...))
		if !strings.Contains(failed.Happened, "flood the network with "+message) {
			t.Errorf("the card says: %s", failed.Happened)
		}
		var output struct{ Recording cluster.Recording }
		if err := json.Unmarshal([]byte(failed.Drawing[live.ClusterMIME]), &output); err != nil || output.Recording.Code == nil {
			t.Errorf("the recording of %s has no code: %v", edit[0], err)
		}
	}
}

func TestTheTextDiagramShowsNoInternalsOfTheCheck(t *testing.T) {
	sample.Slow(t)
	r := debugSolution(t, "00c-warm-up", `env.CancelTimer("retry")`, "")
	diagram := strings.Join(firstFailure(t, r).Lines, "\n")
	if !strings.Contains(diagram, "~ Messages between all processes now ") || !strings.Contains(diagram, "○ retry") || strings.Contains(diagram, "#") {
		t.Error(diagram)
	}
}

func TestADiagramEndsWithTheOffendingMessage(t *testing.T) {
	sample.Slow(t)
	failure := firstFailure(t, debugSolution(t, "00c-warm-up", `env.CancelTimer("retry")`, ""))
	const legend = 1
	if last := failure.Lines[len(failure.Lines)-1-legend]; !strings.Contains(last, "800ms") || !strings.Contains(last, "Ping{") {
		t.Errorf("the diagram lacks the Ping of %q:\n%s", failure.Message, strings.Join(failure.Lines, "\n"))
	}
}
