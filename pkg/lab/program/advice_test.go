package program_test

import (
	"fmt"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// adviceSetup is the cell above each cell of testdata/advice.txt.
const adviceSetup = `import "github.com/faultline-go/faultline/pkg/nb/echarts"
import "github.com/faultline-go/faultline/pkg/nb/gonum"
type Item struct{ N int }
type Account struct{ Balance int; Last Item }
type printer struct{ sim.Env }
func (printer) Peers() []sim.ID { return []sim.ID{1} }
func (printer) Send(to sim.ID, message any) { p(int(to), message) }
func p(values ...any) { fmt.Println(values...) }
func two() (int, int) { return 1, 2 }
var (
	n int; x float64; s string; d time.Duration; message any
	xs []int; grid [][]int; names []string; items []Item
	ages map[string]int; next map[string]Account
)
func reset() {
	n, x, s, d, message = 3, 1.5, "a b", time.Second, Item{4}
	xs, grid, names, items = []int{3, 1, 2}, [][]int{{1, 2}}, []string{"a", "b"}, []Item{{1}}
	ages, next = map[string]int{"a": 5}, map[string]Account{"a": {Balance: 10}}
}
---
`

var (
	replacedPart = regexp.MustCompile(`⟦([^↦⟧]*)↦?([^⟧]*)⟧`)
	codeInAdvice = regexp.MustCompile("`([^`]+)`")
	nameOrSign   = regexp.MustCompile(`^([\w.%\[\]]+|\W+|else if)$`)
)

// adviceFor returns the cures of a cell's errors, or its warnings.
func adviceFor(t *testing.T, cell string) string {
	out := runCells(packages(t), adviceSetup+cell)
	advice := out.Notes
	for _, p := range out.Problems {
		advice = append(advice, p.Cure)
	}
	if len(advice) == 0 {
		t.Errorf("there is neither an error nor a warning for\n%s", cell)
	}
	return strings.Join(advice, "\n")
}

// follow puts the code of the advice into the marked parts of a cell.
func follow(advice, cell string) string {
	pieces := map[string]string{}
	for i, m := range codeInAdvice.FindAllStringSubmatch(strings.ReplaceAll(advice, "…", ""), -1) {
		pieces[strconv.Itoa(i+1)] = m[1]
		pieces["0"] = m[1]
	}
	return replacedPart.ReplaceAllStringFunc(cell, func(part string) string {
		if how := replacedPart.FindStringSubmatch(part)[2]; how != "" {
			return os.Expand(how, func(number string) string { return pieces[number] })
		}
		return pieces["0"]
	})
}

// suggestsCode reports whether advice has code that is neither the student's own nor introduced as an example.
func suggestsCode(advice, cell string) bool {
	advice, _, _ = strings.Cut(advice, ", as in ")
	for _, m := range codeInAdvice.FindAllStringSubmatch(advice, -1) {
		if !nameOrSign.MatchString(m[1]) && !strings.Contains(cell, strings.ReplaceAll(m[1], " ", "")) {
			return true
		}
	}
	return false
}

func TestFollowingAdviceDoesWhatWasMeant(t *testing.T) {
	sample.Slow(t)
	table, err := os.ReadFile("testdata/advice.txt")
	if err != nil {
		t.Fatal(err)
	}
	var declarations, calls strings.Builder
	var cells, wanted []string
	for line := range strings.Lines(string(table)) {
		marked, want, ok := strings.Cut(strings.ReplaceAll(line, "¶", "\n"), " ⇒")
		if !ok || line[0] == '#' {
			continue
		}
		if !strings.Contains(marked, "\n%%") {
			marked = "\n%%\n" + marked
		}
		want = strings.TrimSpace(want)
		cell := replacedPart.ReplaceAllString(marked, "$1")
		advice := adviceFor(t, cell)
		if cell == marked {
			if !strings.Contains(advice, want) || suggestsCode(advice, cell) {
				t.Errorf("%sgot the advice %q", line, advice)
			}
			continue
		}
		if !codeInAdvice.MatchString(advice) {
			t.Errorf("%sgot no code: %s", line, program.Report(2, runCells(packages(t), adviceSetup+cell).Problems))
		}
		fixed := follow(advice, marked)
		if out := runCells(packages(t), adviceSetup+fixed); len(out.Problems)+len(out.Notes) > 0 {
			t.Errorf("%sthe advice %q leads to\n%s %q", line, advice, program.Report(2, out.Problems), out.Notes)
			continue
		}
		above, below, _ := strings.Cut(fixed, "\n%%")
		fmt.Fprintf(&declarations, "%s\nfunc case%d() {%s\n}\n", above, len(cells), below)
		fmt.Fprintf(&calls, "reset(); case%d(); p(`¶`)\n", len(cells))
		cells = append(cells, fixed)
		wanted = append(wanted, want)
	}
	out := runCells(packages(t), adviceSetup+declarations.String()+"%%\n"+calls.String())
	printed := strings.Split(built(t, out.File), "¶")
	if len(printed) != len(cells)+1 {
		t.Fatalf("problems %v; the output ends with %s", out.Problems, printed[len(printed)-1])
	}
	for i, want := range wanted {
		if got := strings.Join(strings.Fields(printed[i]), " "); got != want {
			t.Errorf("%s\nprints %q, want %q", cells[i], got, want)
		}
	}
}

// The grader has no types, so it cannot tell which code would compile.
func TestAdviceWithoutTypesSuggestsNoCode(t *testing.T) {
	for want, p := range map[string]program.Problem{
		"Go writes `while` as `for`": program.Read(1, "%%\nwhile n:").Syntax()[0],
		"To calculate with a fraction, convert each whole number to `float64` first": program.Read(1, "%%\nk = n * 0.5").
			GradedProblem(2, "0.5 (untyped float constant) truncated to int"),
	} {
		if got := p.Sentence(); !strings.HasSuffix(got, ". "+want+"; run the cell for more advice.") {
			t.Errorf("got %q, want the advice %q", got, want)
		}
	}
}

func TestTheCaretOfALongLineStaysBelowItsError(t *testing.T) {
	for _, before := range []int{0, 70, 200} {
		source := strings.Repeat("ä", before) + "X" + strings.Repeat("b", 200-before)
		problem := program.Problem{Line: 1, Column: strings.Index(source, "X") + 1, Source: source}
		lines := strings.Split(program.Report(0, []program.Problem{problem}), "\n")
		if code := []rune(lines[1]); len(code) > 94 || code[strings.Index(lines[2], "^")] != 'X' {
			t.Errorf("\n%s\n%s", lines[1], lines[2])
		}
	}
}

// In an exercise, only the check cell below the answer may name the exercise's package.
func TestAdviceFindsThePackageOfACellBelow(t *testing.T) {
	cells := []program.NotebookCell{{ID: "a", Source: "var d Duration"}, {ID: "b", Source: "%%\ntime.Sleep(d)"}}
	book := program.Book{Packages: packages(t)}
	out := book.Run(program.Run{ID: "a", Number: 1, Source: cells[0].Source, Notebook: &program.Notebook{Cells: cells}})
	if got := program.Report(1, out.Problems); !strings.Contains(got, "did you mean `time.Duration`?") {
		t.Error(got)
	}
}
