package course

import (
	"encoding/json"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/course/version"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// causes are the events in which recorded wrong versions go wrong. The virtual time
// distinguishes an event from others of its kind.
var causes = []struct {
	exercise, version string
	process, event    string
	ms                int64
}{
	{"03a", "nodedup", "bank", "bank receives Request from Ann", 739}, // the second credit, not Ann's retry
	{"03a", "nosync", "bank", "bank receives Request from Ann", 3587}, // the reply, not the crash
	{"06a", "heard-kept", "S4", "S4 receives Copy from S2", 20},       // the start of phase 2
	{"06a", "no-writer", "S3", "Put is sent to S3 from outside", 1300},
	{"09a", "accept-is-no-promise", "A2", "A2 receives Accept green from Ann", 31},
	{"09a", "round-not-synced", "Ben", "Ben receives Propose green from outside", 0},
	{"12a", "no-sync", "V1", "V1 receives Propose pink from V3", 406}, // the prevote that it forgets
	{"17a", "oldanswers", "S2", "S2 receives Letter from S4", 717},    // not S1, which waits
	{"17a", "queues-first", "S2", "Say is sent to S2 from outside", 11},
	{"17a", "ties", "S2", "S2 receives Letter from S3", 28},
	{"17a", "single-pass", "S1", "S1 receives Letter from S2", 60}, // the letter that fills a gap
}

const recordFirstFailure = `for _, c := range e.Checks {
	if r := c.Judge(s, exercise.Options{}); !r.Passed {
		c.Replay(s, &r)
		return r.Recording
	}
}
return ""`

func TestDebuggerOpensOnTheCause(t *testing.T) {
	sample.Slow(t)
	var list []submitted
	for _, c := range causes {
		list = append(list, recordedVersion(t, c.exercise, c.version))
	}
	recordings := runNatively[string](t, list, recordFirstFailure)
	for i, want := range causes {
		t.Run(list[i].name, func(t *testing.T) {
			var data struct{ Recording cluster.Recording }
			if err := json.Unmarshal([]byte(recordings[list[i].name]), &data); err != nil {
				t.Fatalf("no failure was recorded: %v", err)
			}
			r := data.Recording
			if r.Failure.Process < 0 {
				t.Fatal("no process is blamed")
			}
			process, frame := r.Processes[r.Failure.Process].Name, r.Frames[r.Open]
			if process != want.process || r.Texts[frame.Text] != want.event || frame.At.Milliseconds() != want.ms {
				t.Errorf("it blames %s for %q at %v, want %s for %q at %dms",
					process, r.Texts[frame.Text], frame.At, want.process, want.event, want.ms)
			}
		})
	}
}

// A later check may be the first to notice the bug of an earlier step, and then quotes that step.
func TestAFailureQuotesTheDemandThatIsBroken(t *testing.T) {
	sample.Slow(t)
	cases := []struct{ exercise, version, check, demand string }{
		{"10b", "obeys-only-its-choice", "conflict", "A follower accepts a message of the current term"},
		{"11a", "clears-commits", "follow", "one value in one view. Votes may arrive before their proposal or their view"},
		{"11a", "drops-early-prepares", "follow", "its current view. Votes may arrive before their proposal or their view"},
	}
	var list []submitted
	for _, c := range cases {
		list = append(list, recordedVersion(t, c.exercise, c.version))
	}
	expected := runNatively[map[string]string](t, list, `expected := map[string]string{}
for _, c := range e.Checks {
	expected[c.Name] = c.Judge(s, exercise.Options{}).Expected
}
return expected`)
	for i, c := range cases {
		if got := expected[list[i].name][c.check]; !strings.Contains(got, c.demand) {
			t.Errorf("%s: %s expects %q, want %q", list[i].name, c.check, got, c.demand)
		}
	}
}

func TestAStalledClientIsToldHowManyDepositsItHasFinished(t *testing.T) {
	sample.Slow(t)
	list := []submitted{recordedVersion(t, "03a", "queue-of-64")}
	const judge = `return e.Judge(s, exercise.Options{Only: []string{"copies"}}).Results[0].Message`
	got := runNatively[string](t, list, judge)[list[0].name]
	if !regexp.MustCompile(`was given \d+ deposits, but finished only \d+, .* comes from step 1,`).MatchString(got) {
		t.Errorf("the message is %q", got)
	}
}

// recordedVersion applies one of an exercise's versions to its solution.
func recordedVersion(t *testing.T, number, name string) submitted {
	e, err := exercise.Find(Exercises, number)
	if err != nil {
		t.Fatal(err)
	}
	root, dir := rootOf(t), strings.TrimPrefix(e.Package, "github.com/faultline-go/faultline/")
	versions, err := version.Read(filepath.Join(root, dir, layout.Versions))
	i := slices.IndexFunc(versions, func(v version.Version) bool { return v.Name == name })
	if i < 0 {
		t.Fatalf("%s has no version %s (%v)", number, name, err)
	}
	code, err := versions[i].Apply(version.Plain(codeIn(t, root, release.Solutions, e)))
	if err != nil {
		t.Fatal(err)
	}
	source, err := verdict.Extract(&notebook.Notebook{Cells: []*notebook.Cell{{Type: notebook.Code, ID: name, Source: code}}}, e)
	if err != nil {
		t.Fatal(err)
	}
	return submitted{number + "/" + name, e, source.Code}
}
