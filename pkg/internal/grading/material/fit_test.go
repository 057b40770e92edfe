package material

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

const (
	mutex         = "_versions/class-7866d0fa/exercises/04x-mutex.ipynb"
	releasedMutex = "_versions/04x-handed-out-by-7866d0fa.ipynb"
	releasedSum   = "_versions/01x-handed-out-by-0c77fe24.ipynb"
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

func TestTheSandboxCompilesOnlyTheInitialisationsThatTypesNeed(t *testing.T) {
	types := func(edits ...string) string {
		return string(ownAfter(t, sum, edits...).definition.Files[added.TypesFile])
	}
	if got := types("type Replica", "var _ sim.Node = new(Replica)\ntype Replica"); strings.Contains(got, "pkg/lesson") {
		t.Errorf("an assertion has brought in a node:\n%s", got)
	}
	if got := types("a.N + 1", "a.N + bonus"); !strings.Contains(got, "bonus = 7") {
		t.Errorf("a method's variable is not set up:\n%s", got)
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

// solvedWithoutMarkers returns an edited exercise as a student hands it in who has written the author's solution.
func solvedWithoutMarkers(t *testing.T, path string, edits ...string) *notebook.Notebook {
	n := ownAfter(t, path, edits...).definition.Solved
	for _, c := range n.CodeCells() {
		c.Source = strings.NewReplacer("// BEGIN SOLUTION", "", "// END SOLUTION", "").Replace(c.Source)
	}
	return n
}

func TestEarlierNotebooksAreComparedWithTodaysCode(t *testing.T) {
	sample.Slow(t)
	const (
		longLeave = "type Leave struct {\n\tAt, For int // two fields\n}"
		start     = "func (a *Adder) Start(env sim.Env) { a.base = 6 }"
	)
	for _, c := range []struct {
		name, path         string
		then, now, student []string // edits of the exercise, and of the notebook
		adapted, unfit     string
		regraded           string
		has                string // a line of the first copy
		needsTags          bool
	}{
		{name: "a check uses fewer types", path: mutex, now: withoutLeave},
		{name: "another layout", path: mutex, then: []string{"type Leave struct{}", longLeave}, now: []string{"type Leave struct{}", "type Leave struct{ At int; For int }"}},
		{name: "a constant", path: mutex, now: []string{"hold = 30", "hold = 40"}, adapted: "hold", has: "const hold = 40 * time.Millisecond"},
		{name: "a constant that the student has spelt out", path: mutex, now: []string{"hold = 30", "hold = 40"}, student: []string{`"leave", hold`, `"leave", 30e6`}, regraded: "hold"},
		{name: "a type that no check uses", path: mutex, now: []string{"Stamp int", "Stamp, From int"}, adapted: "Ask", has: "type Ask struct{ Stamp, From int }"},
		{name: "an unused type is removed", path: mutex, then: []string{"type OK", "type Old struct {\nN int\n}\ntype OK"}},
		{name: "a used type is removed", path: mutex, then: []string{"type OK", "type Old struct {\nN int\n}\ntype OK"}, student: []string{"case OK:", "case OK, Old:"}, unfit: "Old", has: "type Old  struct {\n N int\n }"},
		{name: "a method is removed", path: mutex, then: []string{"type OK", "func (a Ask) Next() int { return 1 }\ntype OK"}, unfit: "Ask.Next"},
		{name: "a field of a checked type", path: mutex, now: []string{"type Leave struct{}", longLeave}, unfit: "Leave"},
		{name: "a checked type is renamed", path: mutex, now: []string{"type Leave", "type Left", "(Leave{})", "(Left{})", "case Leave", "case Left"}, unfit: "Leave", regraded: "Left"},
		{name: "more is asked for", path: mutex, now: []string{"type OK", "func Less(a Ask) bool { return true }\ntype OK", "Try(new(Process))", "Try(new(Process), Less)"}, unfit: "Less"},
		{name: "a helper", path: sum, now: []string{"2 * n", "n + n"}, adapted: "double", has: "n + n"},
		{name: "a helper that the work does not use", path: sum, now: []string{"2 * n", "n + n"}, student: []string{"double(m.N)", "2*m.N"}},
		{name: "a helper that the student has copied", path: sum, now: []string{"2 * n", "n + n"}, student: []string{"2 * n", "n + n"}},
		{name: "a helper that the student has edited", path: sum, now: []string{"2 * n", "n + n"}, student: []string{"2 * n", "n << 1"}, adapted: "double", unfit: "double", needsTags: true},
		{name: "a helper in a cell that does not parse", path: sum, now: []string{"2 * n", "n + n"}, student: []string{"case Copy:", "case Copy"}, adapted: "double"},
		{name: "a variable in a group", path: sum, now: []string{"{2, 5}", "{2, 6}"}, adapted: "weights", has: "var (\n\t\n\tbonus"},
		{name: "a group with the student's constant", path: sum, now: []string{"iota + 1", "1 + iota"}, student: []string{"\thigh", "\thigh\n\tmine"}, adapted: "high low", unfit: "high low", has: "_\n\tmine", needsTags: true},
		{name: "a method of the node", path: sum, now: []string{"base = 6", "base = 7"}, adapted: "Adder.Start", has: "base = 7"},
		{name: "a new method of the node", path: sum, then: []string{start, ""}, adapted: "Adder.Start", has: start},
		{name: "a new field of the node", path: sum, now: []string{"base int", "base, more int"}, adapted: "Adder", unfit: "Adder", has: "terms int\n}"},
		{name: "a statement beside the solution", path: sum, now: []string{"base += 8", "base += 9"}, unfit: "Adder.Receive"},
		{name: "a statement without effect", path: sum, now: []string{"base += 8", "base += 8\n_ = m"}},
		{name: "the node that the checks use", path: sum, now: []string{".N + 9", ".N + 8"}, regraded: "Replica.Receive"},
		{name: "a checked method", path: sum, now: []string{"a.N + 1", "1 + a.N"}, unfit: "Ask.Next"},
		{name: "a checked method that nobody calls", path: sum, now: []string{"a.N + 1", "1 + a.N", "m.Next()", "m.N + 1"}, student: []string{"m.Next()", "m.N + 1"}},
		{name: "many corrections", path: sum, now: []string{"2 * n", "n + n", "{2, 5}", "{2, 6}", "offset = 3", "offset = 4", "base = 6", "base = 7"},
			adapted: "Adder.Start double offset weights", unfit: "Adder.Start double offset weights"},
	} {
		today := ownAfter(t, c.path, c.now...).Reader
		for _, lacking := range [][]string{nil, {"declarations"}, {"declarations", "given"}} {
			if c.needsTags && lacking != nil {
				continue
			}
			fit := today.Fit(withoutMetadata(edit(t, solvedWithoutMarkers(t, c.path, c.then...), c.student...), lacking...))
			if strings.Join(fit.Adapted, " ") != c.adapted || strings.Join(fit.Unfit, " ") != c.unfit || strings.Join(fit.Regraded, " ") != c.regraded {
				t.Errorf("%s, without %s: %q are adapted, %q unfit and %q regraded", c.name, lacking, fit.Adapted, fit.Unfit, fit.Regraded)
			}
			if c.has != "" && (fit.Versions == nil || !strings.Contains(textOf(fit.Versions[0].Notebook), c.has)) {
				t.Errorf("%s, without %s: the adapted notebook lacks %q", c.name, lacking, c.has)
			}
		}
	}
}

func TestACopiedCorrectionIsRecognisedAfterItIsUndone(t *testing.T) {
	for _, c := range []struct {
		old, corrected, name string
		versions             int
	}{
		{"2 * n", "n + n", "double", 2},
		{"base += 8", "base += 9", "Adder.Receive", 0},
		{"Total struct{ N int }", "Total struct{ N int64 }", "Total", 0},
	} {
		handOut, dir := t.TempDir(), classWith(t, sum, c.old, c.corrected)
		save(t, read(t, releasedSum), filepath.Join(handOut, layout.BlankIn(handOut), filepath.Base(sum)))
		must(t, Read(dir, nil).RecordCorrections(handOut))
		save(t, read(t, sum), filepath.Join(dir, Exercises, filepath.Base(sum)))
		undone := Read(dir, nil).Own[0].Reader
		copied := solvedWithoutMarkers(t, sum, c.old, c.corrected)
		copied.Metadata = solvedWithoutMarkers(t, sum).Metadata
		fit := undone.Fit(copied) // it is on the present hand-out, so nothing may make its grade unknown
		if fit.Adapted != nil || fit.Unfit != nil || strings.Join(fit.Regraded, " ") != c.name || len(fit.Versions) != c.versions {
			t.Errorf("with %s: %+v", c.corrected, fit)
		}
		if fit := undone.Fit(solvedWithoutMarkers(t, sum)); fit.Versions != nil || fit.Unfit != nil || fit.Regraded != nil {
			t.Errorf("without %s: %+v", c.corrected, fit)
		}
	}
}

func TestTheStampOfAReleasedNotebookStillHolds(t *testing.T) {
	today := ownAfter(t, sum).Reader
	ownWork := []string{
		"// Add what you need here.", "mine []int", "type Ask = ex01x.Ask", "type Ask int",
		`panic("not implemented")`, "a.help()", "func (a *Adder) Start", "func (a *Adder) help() { double(1) }\nfunc (a *Adder) Start",
	}
	if fit := today.Fit(read(t, releasedSum, ownWork...)); fit.Versions != nil || fit.Unfit != nil {
		t.Errorf("without any change: %+v", fit)
	}
	if fit := ownAfter(t, sum, "2 * n", "n + n").Reader.Fit(read(t, releasedSum, ownWork...)); len(fit.Versions) != 2 || fit.Unfit != nil {
		t.Errorf("after a correction: %+v", fit)
	}
}

func TestTheInstructorHearsWhatACorrectionDoesToTheHandOut(t *testing.T) {
	handOut := t.TempDir()
	save(t, read(t, releasedSum), filepath.Join(handOut, layout.BlankIn(handOut), filepath.Base(sum)))
	for want, edits := range map[string][]string{
		"":                          {"The total has", "The sum has", ".N + 9", ".N + 8"},
		"Grading adapts":            {"2 * n", "n + n"},
		"changed in Adder.Receive ": {"\t\ta.base += 8\n", ""},
	} {
		notes := Read(classWith(t, sum, edits...), nil).Outdated(handOut)
		if len(notes) != min(1, len(want)) || !strings.Contains(fmt.Sprint(notes), want) {
			t.Errorf("after %q: %q", edits, notes)
		}
	}
}

func TestAReleasedNotebookGetsTheTypesThatChecksNowUse(t *testing.T) {
	if fit := ownAfter(t, mutex).Reader.Fit(read(t, releasedMutex)); fit.Versions != nil || fit.Unfit != nil {
		t.Errorf("without any change: %+v", fit)
	}
	today := ownAfter(t, mutex, "case Enter:", "case OK:\ncase Enter:").Reader
	if fit := today.Fit(read(t, releasedMutex)); fit.Unfit != nil || !strings.Contains(textOf(fit.Versions[0].Notebook), "type OK = ex04x.OK") {
		t.Errorf("OK is not shared: %+v", fit)
	}
	for _, extended := range []string{"type OK struct{ From int }", "type OK struct{}\nfunc (OK) Mine() {}"} {
		if fit := today.Fit(read(t, releasedMutex, "type OK struct{}", extended, `panic("not implemented")`, "env.Send(0, OK{})")); !slices.Equal(fit.Unfit, []string{"OK"}) {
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
		if fit := own.Reader.Fit(n); fit.Versions != nil || fit.Unfit != nil || fit.Regraded != nil {
			t.Errorf("%+v for:\n%s", fit, textOf(n))
		}
	}
}

// A submission may have any text, and one that stops the comparison would stop the whole class.
func TestAnyNotebookCanBeCompared(t *testing.T) {
	sample.Slow(t)
	compareDamaged(t, releasedMutex, ownAfter(t, mutex, "case Enter:", "case OK, Ask:\ncase Enter:", "hold = 30", "hold = 40").Reader)
	uses := "a.base = high + weights[0] + Spare{}.Half()"
	compareDamaged(t, releasedSum, ownAfter(t, sum, "iota + 1", "iota", "{2, 5}", "{2}", "N / 2", "N", "a.base = 6", uses).Reader)
}

func compareDamaged(t *testing.T, path string, today added.Reader) {
	pieces := []string{"\n", "\r", "\r\n", ";", "(", ")", "{", "}", "//", "/*", "*/", "=", "%%\n", "%env A B\n", "!ls\n", "type ", "var ", "const ",
		"OK", "hold", "type (\n", "func (OK) M() {}\n", "//go:embed x\n", "var hold, OK = 1, 2\n", "type OK[T any] int\n", "/*line a:99*/",
		"// func (Spare) M() {\n", "const ()\n", "func () M()\n", "var low, weights int\n", "`"}
	adapted := 0
	first := sample.Seed(t)
	for seed := first; seed < first+uint64(sample.Size(4000)); seed++ {
		random := rand.New(rand.NewPCG(seed, 0))
		n := read(t, path)
		for range 1 + random.IntN(3) {
			c := n.Cells[1+random.IntN(2)]
			at := random.IntN(len(c.Source))
			if random.IntN(2) == 0 {
				at = strings.LastIndexByte(c.Source[:at], '\n') + 1
			}
			c.Source = c.Source[:at] + pieces[random.IntN(len(pieces))] + c.Source[at:]
		}
		before := textOf(n)
		if today.Fit(n).Versions != nil {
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
		{commit, []string{"func Decide(votes []Vote) bool {", "func Decide(votes []Vote) bool {\nall, _ := len(votes), 0"}, "add the line _ = all"},
		{commit, []string{rule, "return tally(votes) == len(votes)", "func Decide", "// return tally(votes) == len(votes)\n\nfunc Decide"}, "repeats most of the solution"},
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
