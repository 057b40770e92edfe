package material

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/classroom/added"
	"github.com/faultline-go/faultline/pkg/notebook"
)

const (
	mutex         = "_versions/class-7866d0fa/exercises/04x-mutex.ipynb"
	releasedMutex = "_versions/04x-handed-out-by-7866d0fa.ipynb"
)

// withoutLeave are the edits after which no check mentions the given type Leave.
var withoutLeave = []string{"case Leave:", "default:"}

func ownAfter(t *testing.T, path string, edits ...string) *Own {
	t.Helper()
	own := Read(classWith(t, path, edits...), nil).Own[0]
	must(t, own.Problem)
	return own
}

func textOf(n *notebook.Notebook) (text string) {
	for _, c := range n.Cells {
		text += c.Source + "\n"
	}
	return text
}

func TestAChangedCheckLeavesTheNotebookAsItIs(t *testing.T) {
	before := textOf(ownAfter(t, mutex).definition.Blank)
	for _, edits := range [][]string{withoutLeave, {"case Enter:", "case OK, Ask:\ncase Enter:"}} {
		if after := textOf(ownAfter(t, mutex, edits...).definition.Blank); after != before {
			t.Errorf("after %q, students get:\n%s", edits, after)
		}
	}
}

func TestOnlyTypesThatCanMoveAreShared(t *testing.T) {
	for declaration, isShared := range map[string]bool{
		"type Spare struct{ To sim.ID; After time.Duration }":                          true,
		"type Spare []Ask\nfunc (s Spare) String() string { return fmt.Sprint(hold) }": true,
		"type Spare int; var unrelated int":                                            false,
		"type ( Spare int )":                                                           false,
		"type Spare struct{ count int }":                                               false,
		"type Spare struct{ In inner }\ntype inner struct{ Count int }":                false,
		"type Spare struct{ P *Process }":                                              false,
		"type Spare struct{ P *chart.Picture }":                                        false,
		"type Spare int\nfunc (s Spare) less(o Spare) bool { return s < o }":           false,
		"type Spare int\nvar next Spare\nfunc (Spare) Next() Spare { return next }":    false,
		"type Spare struct{\n// BEGIN SOLUTION\nCount int\n// END SOLUTION\n}":         false,
		"type Spare int\n// BEGIN SOLUTION\nfunc (Spare) Do() {}\n// END SOLUTION":     false,
	} {
		blank := textOf(ownAfter(t, mutex, "type OK", declaration+"\ntype OK").definition.Blank)
		if strings.Contains(blank, "type Spare = ex04x.Spare") != isShared {
			t.Errorf("%q: students get:\n%s", declaration, blank)
		}
	}
}

func TestEarlierNotebooksAreComparedWithTodaysCode(t *testing.T) {
	const longLeave = "type Leave struct {\n\tAt, For int // two fields\n}"
	for _, c := range []struct {
		name           string
		then, now      []string // edits of the exercise
		adapted, unfit string
		has            string // a line of the adapted notebook
	}{
		{name: "a check uses fewer types", now: withoutLeave},
		{name: "another layout", then: []string{"type Leave struct{}", longLeave}, now: []string{"type Leave struct{}", "type Leave struct{ At int; For int }"}},
		{name: "a constant", now: []string{"hold = 30", "hold = 40"}, adapted: "hold", has: "const hold = 40 * time.Millisecond"},
		{name: "a type that no check uses", now: []string{"Stamp int", "Stamp, From int"}, adapted: "Ask", has: "type Ask  struct{ Stamp int }"},
		{name: "a type is removed", then: []string{"type OK", "type Old struct {\nN int\n}\ntype OK"}, adapted: "Old", has: "type Old  struct {\n N int\n }"},
		{name: "a method is removed", then: []string{"type OK", "func (a Ask) Next() int { return 1 }\ntype OK"}, adapted: "Ask"},
		{name: "a field of a checked type", now: []string{"type Leave struct{}", longLeave}, unfit: "Leave"},
		{name: "a checked type is renamed", now: []string{"type Leave", "type Left", "(Leave{})", "(Left{})", "case Leave", "case Left"}, adapted: "Leave", unfit: "Left"},
		{name: "more is asked for", now: []string{"type OK", "func Less(a Ask) bool { return true }\ntype OK", "Try(new(Process))", "Try(new(Process), Less)"}, unfit: "Less"},
	} {
		fit := ownAfter(t, mutex, c.now...).Reader.Fit(ownAfter(t, mutex, c.then...).definition.Blank)
		if strings.Join(fit.Adapted, " ") != c.adapted || strings.Join(fit.Unfit, " ") != c.unfit {
			t.Errorf("%s: %q are adapted, and %q unfit", c.name, fit.Adapted, fit.Unfit)
		}
		if c.has != "" && (fit.Notebook == nil || !strings.Contains(textOf(fit.Notebook), c.has)) {
			t.Errorf("%s: the adapted notebook lacks %q", c.name, c.has)
		}
	}
}

func TestAReleasedNotebookGetsTheTypesThatChecksNowUse(t *testing.T) {
	if fit := ownAfter(t, mutex).Reader.Fit(read(t, releasedMutex)); fit.Notebook != nil || fit.Unfit != nil {
		t.Errorf("without any change: %+v", fit)
	}
	today := ownAfter(t, mutex, "case Enter:", "case OK:\ncase Enter:").Reader
	if fit := today.Fit(read(t, releasedMutex)); fit.Unfit != nil || !strings.Contains(textOf(fit.Notebook), "type OK = ex04x.OK") {
		t.Errorf("OK is not shared: %+v", fit)
	}
	for _, extended := range []string{"type OK struct{ From int }", "type OK struct{}\nfunc (OK) Mine() {}"} {
		if fit := today.Fit(read(t, releasedMutex, "type OK struct{}", extended)); !slices.Equal(fit.Unfit, []string{"OK"}) {
			t.Errorf("%s: %+v", extended, fit)
		}
	}
}

func TestAStudentsOwnChangesAreNotBlamedOnTheExercise(t *testing.T) {
	own := ownAfter(t, mutex)
	current := edit(t, ownAfter(t, mutex).definition.Blank, "hold = 30", "hold = 1", "type Leave = ex04x.Leave", "type Leave int")
	renamed := read(t, releasedMutex, "type Process", "type Mine")
	unparsed := read(t, releasedMutex, "type Want", "func (\ntype Want")
	misplaced := read(t, releasedMutex, "type Want", "//line elsewhere:900\ntype Want")
	for _, n := range []*notebook.Notebook{current, renamed, unparsed, misplaced} {
		if fit := own.Reader.Fit(n); fit.Notebook != nil || fit.Unfit != nil {
			t.Errorf("%+v for:\n%s", fit, textOf(n))
		}
	}
}

// A submission may have any text, and one that stops the comparison would stop the whole class.
func TestAnyNotebookCanBeCompared(t *testing.T) {
	today := ownAfter(t, mutex, "case Enter:", "case OK, Ask:\ncase Enter:", "hold = 30", "hold = 40").Reader
	pieces := []string{"\n", "\r", "\r\n", ";", "(", ")", "{", "}", "//", "/*", "*/", "=", "%%\n", "%env A B\n", "!ls\n", "type ", "var ", "const ",
		"OK", "hold", "type (\n", "func (OK) M() {}\n", "//go:embed x\n", "var hold, OK = 1, 2\n", "type OK[T any] int\n", "/*line a:99*/"}
	adapted := 0
	for seed := range uint64(1000) {
		random := rand.New(rand.NewPCG(seed, 0))
		n := read(t, releasedMutex)
		for range 1 + random.IntN(3) {
			c := n.Cells[1+random.IntN(2)]
			at := random.IntN(len(c.Source))
			if random.IntN(2) == 0 {
				at = strings.LastIndexByte(c.Source[:at], '\n') + 1
			}
			c.Source = c.Source[:at] + pieces[random.IntN(len(pieces))] + c.Source[at:]
		}
		before := textOf(n)
		if today.Fit(n).Notebook != nil {
			adapted++
		}
		if textOf(n) != before {
			t.Fatalf("seed %d: the comparison has changed the notebook", seed)
		}
	}
	if adapted == 0 {
		t.Error("no notebook was adapted")
	}
}

func TestWrittenAnswersAreFound(t *testing.T) {
	const stub = "*Write your answer here.*"
	reworded := ownAfter(t, ring, "How many votes", "How many messages", "Five processes", "Five nodes").Reader
	answerIn := func(cell *notebook.Cell, edits ...string) added.WrittenAnswer {
		n := edit(t, ownAfter(t, ring).definition.Blank, edits...)
		if cell != nil {
			n.Cells = append(n.Cells, cell)
		}
		return reworded.WrittenAnswer(n)
	}
	for name, missing := range map[string]added.WrittenAnswer{
		"untouched":     answerIn(nil),
		"stub deleted":  answerIn(nil, stub, ""),
		"an empty cell": answerIn(&notebook.Cell{Type: notebook.Code}),
		"more code":     answerIn(&notebook.Cell{Type: notebook.Code, Source: "// Try it.\nvar x int"}),
	} {
		if missing.Text != "" {
			t.Errorf("%s: the answer is %q", name, missing.Text)
		}
	}
	tags := map[string]bool{}
	for name, found := range map[string]added.WrittenAnswer{
		"in place":       answerIn(nil, stub, "A dozen."),
		"below the stub": answerIn(nil, stub, stub+"\nA dozen, I think."),
		"in a new cell":  answerIn(&notebook.Cell{Type: notebook.Markdown, Source: "A dozen!"}),
		"in a comment":   answerIn(&notebook.Cell{Type: notebook.Code, Source: "// A dozen."}),
	} {
		if !strings.Contains(found.Text, "A dozen") || found.IsModel || tags[found.Tag] {
			t.Errorf("%s: %+v", name, found)
		}
		tags[found.Tag] = true
	}
	if guessed := answerIn(nil, stub, "Fifteen, if the ranks descend."); guessed.IsModel || !reworded.WrittenAnswer(read(t, ring)).IsModel {
		t.Error("only the author's own notebook must have the model answer")
	}
}

func TestHabitsThatPublishASolutionAreReported(t *testing.T) {
	const rule = "return !slices.Contains(votes, Vote{Yes: false})"
	helper := []string{rule, "return unanimous(votes)", "const ms", "// unanimous helps.\nfunc unanimous(votes []Vote) bool { " + rule + " }\nconst ms"}
	for _, c := range []struct {
		path  string
		edits []string
		note  string
	}{
		{commit, nil, ""},
		{ring, nil, ""},
		{commit, helper, "students get unanimous"},
		{commit, append(slices.Clone(helper), "given all votes.", "given all votes. Use `unanimous`."), ""},
		{commit, []string{"func transact", "func right(t *task.T, v []Vote) bool { return true }\nfunc transact", "got != want", "got != right(t, votes)"}, "right looks like a solution"},
		{ring, []string{"\tknow :=", "_ = `" + strings.ReplaceAll(read(t, ring).Cells[2].Source, "SOLUTION", "") + "`\nknow :="}, "their code has"},
	} {
		notices := Read(classWith(t, c.path, c.edits...), nil).Notices(nil)
		if !strings.Contains(notices.String(), c.note) || len(notices) != min(1, len(c.note)) {
			t.Errorf("after %q, the notices are: %s", c.edits, notices)
		}
	}
}

func TestASolutionForNbgraderNeedsMarkers(t *testing.T) {
	for cell, isRefused := range map[int]bool{0: true, 1: true, 2: false, 6: false} {
		n, dir := read(t, ring), t.TempDir()
		n.Cells[cell].SetGrading(&notebook.Grading{GradeID: "answer", Solution: true})
		save(t, n, filepath.Join(dir, Exercises, filepath.Base(ring)))
		problem := Read(dir, nil).Own[0].Problem
		if strings.Contains(fmt.Sprint(problem), fmt.Sprintf("cell %d, line 1", cell+1)) != isRefused {
			t.Errorf("with cell %d as a solution: %v", cell+1, problem)
		}
	}
}

func TestALessonWithAPartOfASolutionIsNamed(t *testing.T) {
	for text, isNamed := range map[string]bool{
		"The coordinator may have decided to commit, and B may have applied the transaction. A cannot tell that from a run in which B has voted no, so it must wait.":                            true,
		"> As we saw: The coordinator may have decided to commit, and B may have applied the transaction. A cannot\n> tell that from a run in which B has voted no, so it must wait. More text.": true,
		"The coordinator is process 0.": false,
	} {
		dir := classWith(t, commit)
		save(t, &notebook.Notebook{Cells: []*notebook.Cell{{Type: notebook.Markdown, Source: text}}}, dir+"/lessons/21-recap.ipynb")
		course, notes, err := Read(dir, nil).Stage(t.TempDir(), t.TempDir())
		must(t, err)
		if !exists(course, "notebooks/21-recap.ipynb") || strings.Contains(fmt.Sprint(notes), "a part of the solution of 07x") != isNamed {
			t.Errorf("%q: the notes are %q", text, notes)
		}
	}
}

func TestALessonWithASolutionIsLeftOut(t *testing.T) {
	for _, cell := range []*notebook.Cell{
		{Type: notebook.Markdown, Source: "Why?\n\nBEGIN SOLUTION\n\nBecause.\n\nEND SOLUTION"},
		{Type: notebook.Markdown, Source: "Why? BEGIN SOLUTION Because. END SOLUTION"},
		{Type: notebook.Markdown, Source: "Why?\r\n<!-- Begin solution -->\r\nBecause."},
		{Type: notebook.Code, Source: "// begin solution\nvar x int"},
	} {
		dir := t.TempDir()
		save(t, &notebook.Notebook{Cells: []*notebook.Cell{cell}}, dir+"/lessons/21-why.ipynb")
		course, notes, err := Read(dir, nil).Stage(t.TempDir(), t.TempDir())
		must(t, err)
		if exists(course, "notebooks/21-why.ipynb") || len(notes) != 1 || !strings.Contains(notes[0], "cell 1 marks a solution") {
			t.Errorf("%q: the notes are %q", cell.Source, notes)
		}
	}
}
