package course

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/library/steps"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// amendment is a text that the step of a check adds to an earlier function, and what stood there before.
type amendment struct{ check, text, before string }

// amendments has those of each exercise whose unfinished answers are tested, the latest step first.
var amendments = map[string][]amendment{
	"02a-failure-detector": {
		{"adapt", "p.Patience = min(p.Patience+500*time.Millisecond, 8*time.Second)", ""},
		{"loss", "Patience: time.Second", "Patience: 150 * ms"},
	},
	"03a-exactly-once": {
		{"client-crash", "env.Disk().Put(\"memory\", c.Memory)\n\tenv.Disk().Sync()", ""},
		{"bank-crash", "env.Disk().Sync()", ""},
		{"loss", "receipt, found := s.find(env.Disk(), from, request.Number)", "_, receipt := env.Disk().Bounds(exactlyonce.Ledger)\nfound := false"},
		{"loss", `env.SetTimer("retry", 200*time.Millisecond)`, ""},
		{"loss", "len(c.Waiting) == 0 || c.Waiting[0].Number != reply.Number", "false"},
	},
	"04a-clock-sync": {
		{"storm", "offset.Bound > 2*time.Millisecond", "false"},
		{"smooth", "200 * offset.By.Abs()", "time.Duration(0)"},
	},
	"10a-raft-election": {
		{"memory", "s.save(env)", ""},
		{"stand", "s.VotedFor = from\n\t\ts.wait(env)", "s.VotedFor = from"},
		{"log", " && s.upToDate(m)", ""},
	},
	"10b-raft-log": {
		{"old-terms", " && s.term(n) == s.Term", ""},
		{"commit", "s.advance(env)", ""},
		{"apply", "s.commit(env, min(m.Commit, end))", ""},
		{"conflict", "!s.matches(index, e.Term)", "_ = e; index > uint64(len(s.Log))"},
	},
}

// A check must not need what a later step asks for, whichever rules and faults it has.
func TestEachStepEarnsItsPointsBeforeTheNextIsWritten(t *testing.T) {
	sample.Slow(t)
	var list []submitted
	due := map[string][]string{}
	for _, e := range Exercises {
		if amendments[e.Name] == nil {
			continue
		}
		var checks []string
		for i, step := range steps.Of(e.Name) {
			name := e.Name + "/" + step.Checks[0]
			checks = slices.Concat(checks, step.Checks)
			due[name] = checks
			list = append(list, submitted{name, e, answeredUpTo(t, e, i)})
		}
	}
	results := runNatively[[]check.Result](t, list, "return e.Try(s, exercise.Options{}).Results")
	for name, checks := range due {
		for _, c := range checks {
			if !slices.ContainsFunc(results[name], func(r check.Result) bool { return r.Name == c && r.Passed }) {
				t.Errorf("the answer up to %s does not pass %s", name, c)
			}
		}
	}
}

// answeredUpTo returns the solution as it stands after a step. Later cells are blank.
func answeredUpTo(t *testing.T, e *exercise.Exercise, step int) []byte {
	read := func(folder string) *notebook.Notebook {
		n, err := notebook.Read(filepath.Join(rootOf(t), folder, e.Name+release.NotebookFile))
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	all, n, blank := steps.Of(e.Name), read(release.Solutions), read(layout.Blank)
	isCheck := func(c *notebook.Cell) bool {
		return strings.Contains(c.Source, ".Check(") && strings.Contains(c.Source, `"`+all[step].Checks[0]+`"`)
	}
	end := slices.IndexFunc(n.Cells, isCheck)
	n.Cells = slices.Concat(n.Cells[:end], blank.Cells[slices.IndexFunc(blank.Cells, isCheck):])
	for _, a := range amendments[e.Name] {
		if !slices.ContainsFunc(read(release.Solutions).Cells, func(c *notebook.Cell) bool { return strings.Contains(c.Source, a.text) }) {
			t.Fatalf("the solution of %s no longer has %q", e.Name, a.text)
		}
		if all.OfCheck(a.check) > step {
			for _, c := range n.Cells[:end] {
				c.Source = strings.ReplaceAll(c.Source, a.text, a.before)
			}
		}
	}
	source, err := verdict.Extract(n, e)
	if err != nil {
		t.Fatal(err)
	}
	return source.Code
}
