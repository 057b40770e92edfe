package material

import (
	"cmp"
	"fmt"
	"io"
	"math/rand/v2"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// sum has given code of every kind, and each piece affects its check.
const sum = "_versions/01x-sum.ipynb"

// flaw turns today's exercise into the one before a correction. Its edits include those of the solution.
type flaw struct {
	edits []string
	// mayBeUnknown says that no copy of the notebook need undo it.
	mayBeUnknown bool
	// regraded names the code that only the checks use. A note must name it instead.
	regraded string
	// needsTags says that only the metadata tells it from the student's own code.
	needsTags bool
}

// structuralFlaws are those that do more than change a number.
var structuralFlaws = []flaw{
	{edits: []string{"return 2 * n", "return n", "double(m.N)", "double(2*m.N)"}},
	{edits: []string{"return s.N / 2", "return s.N", "Spare{m.N}", "Spare{m.N / 2}"}},
	{edits: []string{"first, second int", "second, first int", "pair{m.N, 1}", "pair{1, m.N}"}},
	{edits: []string{"first, second int", "first, second int8", "pair{m.N, 1}.sum()", "pair{int8(m.N), 1}.sum()", "p.first + 3*p.second", "int(p.first + 3*p.second)"}, mayBeUnknown: true},
	{edits: []string{"\tlow = iota + 1\n\thigh", "\thigh = iota\n\tlow"}},
	{edits: []string{"func (a *Adder) Start(env sim.Env) { a.base = 6 }", ""}},
	{edits: []string{`import number "math/bits"`, "", "number.Len(uint(n)) + 4", "n"}},
	{edits: []string{"func double(n int) int { return 2 * n }", "func twice(n int) int { return n * n }", "double(m.N)", "twice(m.N)"}, mayBeUnknown: true},
	{edits: []string{"double(n int) int { return 2 * n }", "double(n, k int) int { return k + n }", "double(m.N)", "double(m.N, 2)"}, mayBeUnknown: true},
	{edits: []string{"\tbase int", "\tstart int", "a.base = 6", "a.start = 5", "a.base +=", "a.start +=", "a.base + a", "a.start + a"}, mayBeUnknown: true},
	{edits: []string{"return a.N + 1", "return a.N", "m.Next()", "m.Next() + 1"}, mayBeUnknown: true},
	{edits: []string{".N + 9}", ".N}", "a.terms + m.N", "a.terms + m.N + 9"}, regraded: "Replica.Receive"},
	{edits: []string{"type Total struct{ N int }", "type Total struct{ N, From int }", "Total{a.base + a.terms + m.N}", "Total{a.base + a.terms + m.N, 0}"}, mayBeUnknown: true},
	{edits: []string{"\t\ta.base += 8\n", ""}, mayBeUnknown: true},
	{edits: []string{"\tcase Copy:\n", "\tcase Copy:\n\t\ta.base++\n"}, mayBeUnknown: true, needsTags: true},
}

var (
	solutionRegion = regexp.MustCompile(`(?s)// BEGIN SOLUTION.*?// END SOLUTION`)
	digit          = regexp.MustCompile(`\b\d\b`)
)

// numberFlaws returns a flaw for each number in the given code.
func numberFlaws(t *testing.T) (flaws []flaw) {
	n := read(t, sum)
	for line := range strings.Lines(solutionRegion.ReplaceAllString(textOf(&notebook.Notebook{Cells: n.Cells[1:4]}), "")) {
		for _, at := range digit.FindAllStringIndex(line, -1) {
			wrong := line[:at[0]] + fmt.Sprint(int(line[at[0]]-'0')+1) + line[at[1]:]
			flaws = append(flaws, flaw{edits: []string{line, wrong}, mayBeUnknown: strings.Contains(line, "a.base +=")})
			if strings.Contains(line, "Copy{") {
				flaws[len(flaws)-1].regraded = "Replica.Receive"
			}
		}
	}
	return flaws
}

// drawFlaws combines up to three flaws. It leaves out any whose text another one has changed.
func drawFlaws(t *testing.T, random *rand.Rand, flaws []flaw, first flaw) flaw {
	all := first
	for range random.IntN(3) {
		next := flaws[random.IntN(len(flaws))]
		text := textOf(read(t, sum, all.edits...))
		applies := true
		for pair := range slices.Chunk(next.edits, 2) {
			applies = applies && strings.Contains(text, pair[0]) && !slices.Contains(all.edits, pair[0])
		}
		if applies {
			regraded := cmp.Or(all.regraded, next.regraded)
			// If changed checks fail the work, the grader cannot rule out another difference as the cause.
			mayBeUnknown := all.mayBeUnknown || next.mayBeUnknown || regraded != ""
			all = flaw{slices.Concat(all.edits, next.edits), mayBeUnknown, regraded, all.needsTags || next.needsTags}
		}
	}
	return all
}

// withoutMetadata removes what later releases have added to a hand-out's metadata.
func withoutMetadata(n *notebook.Notebook, keys ...string) *notebook.Notebook {
	for _, key := range keys {
		delete(n.Metadata["faultline"].(map[string]any), key)
	}
	return n
}

func TestNoCorrectionLowersTheSolutionSilently(t *testing.T) {
	sample.Slow(t)
	class := Read(classWith(t, sum), nil)
	class.Prepare(t.Context(), root, Settings{}, io.Discard)
	must(t, class.Own[0].Problem)
	flaws := slices.Concat(structuralFlaws, numberFlaws(t))
	random := rand.New(rand.NewPCG(sample.Seed(t), 0))
	var drawn []flaw
	var submissions []collect.Submission
	for _, first := range sample.Of(t, slices.Concat(flaws, flaws, flaws)) {
		f := drawFlaws(t, random, flaws, first)
		n := solvedWithoutMarkers(t, sum, f.edits...)
		lacking := []string{"declarations", "given"}[:random.IntN(3)]
		if !f.needsTags {
			withoutMetadata(n, lacking...)
		}
		path := filepath.Join(t.TempDir(), "answer.ipynb")
		save(t, n, path)
		drawn = append(drawn, f)
		submissions = append(submissions, collect.Submission{Path: path, Name: fmt.Sprintf("%q without %s", f.edits, lacking)})
	}
	grader, err := verdict.Open(t.Context(), root, class.With(nil))
	must(t, err)
	reports, err := grader.Grade(t.Context(), submissions)
	must(t, err)
	for i, r := range reports {
		note := class.Regraded([]report.Report{{Verdict: r, Student: "Ann", From: submissions[i]}}).String()
		isNoted := drawn[i].regraded != "" && strings.Contains(note, drawn[i].regraded) && strings.Contains(note, "Ann")
		isUnknown := drawn[i].mayBeUnknown && r.Unknown != ""
		if !r.Full() && !isUnknown && !isNoted {
			t.Errorf("%s: %d points. %s %s %s %s", r.Submission, r.Score, r.Unknown, r.Error, r.Note, note)
		}
	}
}
