//go:build !windows

package cli

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// said runs the command line in the working folder.
func said(t *testing.T, code int, args ...string) string {
	t.Helper()
	var out bytes.Buffer
	if got := Main(args, &out, &out); got != code {
		t.Errorf("%v: exit %d: %s", args, got, &out)
	}
	return out.String()
}

func TestHintsComeOneByOne(t *testing.T) {
	t.Chdir(changedClone(t, ""))
	const name = "03a-exactly-once"
	if s := said(t, 2, "hint", name, "--again"); !strings.Contains(s, "leave out --again") {
		t.Error(s)
	}
	for _, want := range []string{"hint for the check perfect", "hint 2 of 4", "hint 3 of 4", "hint 4 of 4", "all 4 hints for the check perfect"} {
		if s := said(t, 0, "hint", name); !strings.Contains(s, want) || strings.Count(s, name+", hint") > 1 {
			t.Errorf("want %q: %s", want, s)
		}
	}
	if s := said(t, 0, "hint", name, "--again"); strings.Count(s, name+", hint") != 4 {
		t.Error(s)
	}
	if s := said(t, 2, "hint", "99x"); !strings.Contains(s, "no exercise is called") {
		t.Error(s)
	}
	os.WriteFile(filepath.Join(".faultline", "progress.json"), []byte("{"), 0o644)
	if s := said(t, 2, "hint", name); !strings.Contains(s, "remove it") {
		t.Error(s)
	}
}

// Each check has been seen to fail first because of a bug in the function of an earlier step.
func TestHintsReachTheEarlierStepThatHasTheBug(t *testing.T) {
	t.Chdir(changedClone(t, ""))
	for _, c := range []struct{ exercise, fails, fix, later string }{
		{"10c", "compact", "promise", "install"},
		{"11a", "follow", "agree", "together"},
		{"12a", "propose", "lock", "memory"},
		{"06a", "cp-loss", "cp-cut", "ap-always"},
		{"06a", "ap-last", "ap-always", "ap-heal"}, // the grader runs ap-heal before ap-last
	} {
		var all string
		for range 15 {
			all += said(t, 0, "hint", c.exercise, "--check", c.fails)
		}
		own, earlier, _ := strings.Cut(all, "the bug may be in an earlier step")
		if !strings.HasSuffix(own, "ask again for the hints of an earlier step.\nIf the check "+c.fails+" still fails, ") ||
			!strings.Contains(earlier, "hint for the check "+c.fix+":") || !strings.Contains(earlier, "The bug may be in any of them") ||
			strings.Contains(all, "check "+c.later) {
			t.Errorf("%s, %s:\n%s", c.exercise, c.fails, all)
		}
	}
}

// TestWhereOneIs expects the exercise that was saved last, unless it is done.
func TestWhereOneIs(t *testing.T) {
	t.Chdir(changedClone(t, ""))
	h, err := setup.FindHere()
	if err != nil {
		t.Fatal(err)
	}
	at := func(p progress, want string) {
		t.Helper()
		if e := p.next(h); e.Name != want {
			t.Errorf("one is at %s, not %s", e.Name, want)
		}
	}
	at(progress{}, "00c-warm-up")
	for i, name := range []string{"10a-raft-election", "03a-exactly-once"} {
		path, when := notebookOf(h, name), time.Now().Add(time.Duration(i+1)*time.Hour)
		if err := errors.Join(os.WriteFile(path, []byte("{}"), 0o644), os.Chtimes(path, when, when)); err != nil {
			t.Fatal(err)
		}
		at(progress{}, name)
	}
	at(progress{"03a-exactly-once": {Best: 100}}, "10a-raft-election")
}

// TestScoresAreKept expects the best score of the clone's own notebook, and of
// no other, in the list.
func TestScoresAreKept(t *testing.T) {
	t.Chdir(changedClone(t, ""))
	h, err := setup.FindHere()
	if err != nil {
		t.Fatal(err)
	}
	const name = "03a-exactly-once"
	for _, x := range []struct {
		path  string
		score int
		want  int
	}{{"elsewhere.ipynb", 90, 0}, {notebookOf(h, name), 60, 60}, {notebookOf(h, name), 40, 60}, {filepath.Join("exercises", name+".ipynb"), 100, 100}} {
		if err := keepScores(h, []verdict.Verdict{{Submission: x.path, Exercise: name, Score: x.score, MaxScore: 100}}); err != nil {
			t.Fatal(err)
		}
		p, err := readProgress(h)
		if err != nil || p[name].Best != x.want {
			t.Errorf("after %+v: %v, %v", x, p, err)
		}
	}
	if s := said(t, 0, "list"); !strings.Contains(strings.Join(strings.Fields(s), " "), "100 of 100 points in 8 checks done") {
		t.Error(s)
	}
}

// TestOtherPoints expects them in the list, with a share of what was reached.
func TestOtherPoints(t *testing.T) {
	t.Chdir(changedClone(t, ""))
	progress{"03a-exactly-once": {Best: 75}}.write(setup.Home{Root: "."})
	for _, wrong := range []string{"03a: {points: 0}", "03a: {points: 7}", "03a: {points: -20}", "99x: {points: 20}"} {
		putFile(t, "course.yaml", "exercises:\n  "+wrong+"\n")
		said(t, 2, "release", "--check")
	}
	putFile(t, "course.yaml", "exercises:\n  03a: {points: 20}\n  04b: {points: 50}\n")
	if s := said(t, 0, "list"); !strings.Contains(s, " 15 of 20 points") || !strings.Contains(s, " 0 of 50 points") {
		t.Error(s)
	}
}

// TestOtherPointsTravel follows the points that progress.json stores to Gradescope, to
// nbgrader, and into a class's folder as git checks it out.
func TestOtherPointsTravel(t *testing.T) {
	t.Chdir(changedClone(t, ""))
	out := t.TempDir()
	holds := func(files fs.FS, name, text string) {
		t.Helper()
		if data, err := fs.ReadFile(files, name); !bytes.Contains(data, []byte(text)) {
			t.Errorf("%s lacks %s (%v)", name, text, err)
		}
	}
	putFile(t, ".faultline/progress.json", `{"03a-exactly-once": {"best": 0, "hints": 0, "worth": 20}}`)
	said(t, 0, "release", "--gradescope", out+"/03a.zip", "--only", "03a")
	packed, err := zip.OpenReader(out + "/03a.zip")
	if err != nil {
		t.Fatal(err)
	}
	defer packed.Close()
	holds(packed, "faultline/.faultline-points.json", `"03a-exactly-once": 20`)
	said(t, 0, "release", "--check")
	said(t, 0, "release", "--nbgrader", out, "--only", "03a")
	said(t, 2, "release", "--nbgrader", out)
	holds(os.DirFS(out), "source/03a-exactly-once/03a-exactly-once.ipynb", "OutOf(20, ")

	said(t, 0, "release", "--students", out+"/class", "--only", "03a")
	t.Chdir(out + "/class")
	holds(os.DirFS("."), firstExercise, "OutOf(20, ")
	if err := errors.Join(os.RemoveAll(".faultline"), os.Remove(firstExercise)); err != nil {
		t.Fatal(err)
	}
	said(t, 0, "reset", "03a")
	holds(os.DirFS("."), firstExercise, "OutOf(20, ")
	if s := said(t, 0, "list"); !strings.Contains(s, " 0 of 20 points") || strings.Contains(s, "reset") {
		t.Error(s)
	}
}

func TestResetBacksUpOnlyWhatWasWritten(t *testing.T) {
	t.Chdir(changedClone(t, "change"))
	said(t, 0, "reset", firstExercise)
	blank := readText(t, firstExercise)
	for name, c := range map[string]struct {
		change    func(n *notebook.Notebook)
		isWritten bool
	}{
		"a run": {func(n *notebook.Notebook) {
			n.CodeCells()[0].ExecutionCount = 1
			n.Cells = append(n.Cells, &notebook.Cell{Type: notebook.Code, ID: "added"})
		}, false},
		"a bet": {func(n *notebook.Notebook) {
			n.Cells[0].Metadata = map[string]any{"faultline_scenes": map[string]any{"Who?": "Ann"}}
		}, false},
		"a guess": {func(n *notebook.Notebook) { n.Cells[0].Metadata = map[string]any{"faultline_guess": "twice"} }, true},
		"a note":  {func(n *notebook.Notebook) { n.Cells[0].Source += " Mine." }, true},
	} {
		n, err := notebook.Parse([]byte(blank))
		if err != nil {
			t.Fatal(err)
		}
		c.change(n)
		data, _ := n.Bytes()
		putFile(t, firstExercise, string(data))
		if s := said(t, 0, "reset", firstExercise); strings.Contains(s, "there is no backup") == c.isWritten {
			t.Errorf("after %s: %s", name, s)
		}
		putFile(t, firstExercise, string(data))
		var done map[string]string
		if err := json.Unmarshal([]byte(said(t, 0, "reset", "--json", "--", firstExercise)), &done); err != nil {
			t.Fatal(err)
		}
		kept, isListed := done["backup"]
		if !isListed || (kept != "") != c.isWritten || c.isWritten && readText(t, kept) != string(data) || readText(t, firstExercise) != blank {
			t.Errorf("after %s: %q", name, done)
		}
	}
}

func TestResetKeepsABackup(t *testing.T) {
	t.Chdir(changedClone(t, "change"))
	const name = "03a-exactly-once"
	mine := []byte(strings.Replace(readText(t, firstExercise), `"# 03a`, `"# My 03a`, 1))
	putFile(t, firstExercise, string(mine))
	if s := said(t, 0, "reset", name); !strings.Contains(s, "was reset; the previous version is saved as backups/") {
		t.Error(s)
	}
	kept, err := filepath.Glob("backups/*.ipynb")
	if err != nil || len(kept) != 1 {
		t.Fatal(kept, err)
	}
	if data, _ := os.ReadFile(kept[0]); !bytes.Equal(data, mine) {
		t.Error("the backup is not what was there")
	}
	if s := said(t, 0, "reset", name); !strings.Contains(s, "already in its original state") {
		t.Error(s)
	}
	if s := said(t, 2, "reset"); !strings.Contains(s, "needs the name") {
		t.Error(s)
	}
	if err := os.RemoveAll("solutions"); err != nil {
		t.Fatal(err)
	}
	said(t, 0, "reset", name) // from the unsolved copy
	if err := os.RemoveAll(layout.Blank); err != nil {
		t.Fatal(err)
	}
	if s := said(t, 2, "reset", name); !strings.Contains(s, "ask your instructor") {
		t.Error(s)
	}
}

func TestFirstHintIsForTheFailedCheck(t *testing.T) {
	t.Chdir(changedClone(t, ""))
	const path = "exercises/03a-exactly-once.ipynb"
	n, err := notebook.Read(path)
	if err != nil {
		t.Fatal(err)
	}
	n.CodeCells()[3].Outputs = []*notebook.Output{{Type: notebook.DisplayData, Data: map[string]any{
		live.VerdictMIME: `{"checks":[{"name":"perfect","passed":true},{"name":"loss"},{"name":"copies","pointer":"Open 20a."}]}`,
	}}}
	if err := n.Write(path); err != nil {
		t.Fatal(err)
	}
	for _, step := range []struct {
		want string
		args []string
	}{
		{"hint for the check loss: ", nil},
		{"hint for the check loss: ", []string{"--again"}},
		{"hint 2 of 4", nil},
		{`"step":{"check":"loss"`, []string{"--json"}},
		{"hint for the check perfect", []string{"--check", "", "--passed", ""}},
		{"hint 4 of 4", []string{"--check", "", "--passed", "perfect"}},
		{"hint for the check copies: Open 20a.", []string{"--check", "copies"}},
		{"hint for the check loss: Open the ledger.", []string{"--check", "loss", "--pointer", "Open the ledger."}},
	} {
		if s := said(t, 0, append([]string{"hint", "03a"}, step.args...)...); !strings.Contains(s, step.want) {
			t.Errorf("%q: want %q: %s", step.args, step.want, s)
		}
	}
	if s := said(t, 2, "hint", "03a", "--check", "los"); !strings.Contains(s, "choose from perfect, loss") {
		t.Error(s)
	}
}

func TestHintFollowsTheLatestGrading(t *testing.T) {
	t.Chdir(changedClone(t, ""))
	h, _, w, err := chosen([]string{"03a"})
	if err != nil {
		t.Fatal(err)
	}
	checks := []verdict.Check{{Name: "perfect", Passed: true}, {Name: "loss", Passed: true}, {Name: "copies"}}
	if err := keepScores(h, []verdict.Verdict{{Exercise: w.Name, Submission: w.path, Checks: checks}}); err != nil {
		t.Fatal(err)
	}
	if s := said(t, 0, "hint", "03a"); !strings.Contains(s, "hint for the check copies") {
		t.Error(s)
	}
}

func TestAGradingOfThePresentTextOverrulesPassedCards(t *testing.T) {
	t.Chdir(changedClone(t, ""))
	h, _, w, err := chosen([]string{"03a"})
	if err != nil {
		t.Fatal(err)
	}
	n, err := notebook.Read(w.path)
	if err != nil {
		t.Fatal(err)
	}
	cell, button := n.CodeCells()[3], []string{"--check="}
	for _, name := range w.Names() {
		card := map[string]any{live.VerdictMIME: `{"checks":[{"name":"` + name + `","passed":true}]}`}
		cell.Outputs = append(cell.Outputs, &notebook.Output{Type: notebook.DisplayData, Data: card})
		button = append(button, "--passed="+name)
	}
	expect := func(want string) {
		t.Helper()
		if err := n.Write(w.path); err != nil {
			t.Fatal(err)
		}
		for _, args := range [][]string{nil, button} {
			if s := said(t, 0, append([]string{"hint", "03a"}, args...)...); !strings.Contains(s, want) {
				t.Errorf("%q: want %q: %s", args, want, s)
			}
		}
	}
	const askToGrade = " grade 03a-exactly-once\n"
	expect(askToGrade)
	for _, edit := range []string{"\n// a fix", "\n// another fix"} { // the same check fails for two texts
		checks := []verdict.Check{{Name: "perfect", Passed: true}, {Name: "loss"}}
		if err := keepScores(h, []verdict.Verdict{{Exercise: w.Name, Submission: w.path, MaxScore: 100, Checks: checks}}); err != nil {
			t.Fatal(err)
		}
		expect("03a-exactly-once, hint ")
		if s := said(t, 0, "hint", "03a", "--again", "--json"); !strings.Contains(s, `"step":{"check":"loss"`) {
			t.Error(s)
		}
		cell.Source += edit
		expect(askToGrade)
	}
}

func TestHintAfterAGradingKeepsTheOrderOfTheSteps(t *testing.T) {
	t.Chdir(changedClone(t, ""))
	h, _, w, err := chosen([]string{"06a"})
	if err != nil {
		t.Fatal(err)
	}
	checks := []verdict.Check{{Name: "ap-always", Passed: true}, {Name: "ap-heal"}, {Name: "ap-last"}}
	if err := keepScores(h, []verdict.Verdict{{Exercise: w.Name, Submission: w.path, Checks: checks}}); err != nil {
		t.Fatal(err)
	}
	if s := said(t, 0, "hint", "06a"); !strings.Contains(s, "hint for the check ap-last") {
		t.Error(s)
	}
}

func TestHintAfterFullMarks(t *testing.T) {
	t.Chdir(changedClone(t, ""))
	h, _, w, err := chosen([]string{"03a"})
	if err != nil {
		t.Fatal(err)
	}
	n, err := notebook.Read(w.path)
	if err != nil {
		t.Fatal(err)
	}
	expect := func(isDone, isOffered bool, args ...string) {
		t.Helper()
		if err := n.Write(w.path); err != nil {
			t.Fatal(err)
		}
		s := said(t, 0, append([]string{"hint", "03a"}, args...)...)
		if strings.Contains(s, "passed all checks") != isDone || strings.Contains(s, "our solution in solutions/03a") != isOffered {
			t.Errorf("%q: %s", args, s)
		}
	}
	var cards []string
	for _, name := range w.Names() {
		cards = append(cards, "--passed="+name)
	}
	expect(false, false, cards...) // cards may be out of date
	if err := keepScores(h, []verdict.Verdict{{Exercise: w.Name, Submission: w.path, Score: 100, MaxScore: 100}}); err != nil {
		t.Fatal(err)
	}
	cell := n.CodeCells()[3]
	cell.Outputs = []*notebook.Output{{Type: notebook.DisplayData, Data: map[string]any{live.VerdictMIME: `{"checks":[{"name":"loss"}]}`}}}
	expect(true, true)                                              // the card is out of date
	expect(true, true, "--check=", "--passed=loss")                 // as the button asks
	expect(true, true, "--check=loss", "--passed=")                 // after a reload
	expect(false, false, "--check=loss", "--passed=", "--pointer=") // the check has just failed, perhaps after an unsaved edit
	expect(false, false, "--check=loss")
	cell.Source += "\n// edited"
	expect(false, false)
	expect(false, false, "--check=loss", "--passed=")
}
