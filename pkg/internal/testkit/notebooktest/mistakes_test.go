package notebooktest

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/toolchain"
)

// forMistakes has judgeClaim, which takes the place of nb.Search, and again, which counts
// a vote even if its sender has cast it before.
const forMistakes = `func judgeClaim(spec simtest.Spec, _ ...nb.ClusterOptions) {
	result, err := simtest.Search(context.Background(), spec)
	if err != nil || result.Err != nil && result.New == nil {
		panic(fmt.Sprintln(err, result))
	}
	if result.Err != nil {
		fmt.Print("\f", result.Err)
	}
}

func again(t *lesson.Tally, vote any) int { return t.Add(vote, sim.ID(100+t.Count(vote))) }
`

// Each archive in testdata/mistakes has textbook mistakes for the lesson of its name, which one of
// its claims must refute. A case has edits, as in testdata/conclusions, and any declarations that
// they need. If its name begins with "harmless" or "missed", the claims must pass instead.
func TestClaimsRefuteTextbookMistakes(t *testing.T) {
	sample.Slow(t)
	tools := packages(t)
	files, err := filepath.Glob("testdata/mistakes/*.txtar")
	if err != nil || len(files) == 0 {
		t.Fatalf("there are no archives (%v)", err)
	}
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".txtar")
		t.Run(name, func(t *testing.T) {
			archive, err := txtar.ParseFile(file)
			if err != nil {
				t.Fatal(err)
			}
			lesson := filepath.Join(home(t).Notebooks(), name+".ipynb")
			for _, c := range archive.Files {
				editedCode(t, lesson, string(c.Data)) // a case outside the sample must still apply
			}
			for _, c := range sample.Of(t, archive.Files) {
				t.Run(c.Name, func(t *testing.T) {
					violation := violationAfter(t, tools, lesson, string(c.Data))
					t.Log(violation)
					passes := strings.HasPrefix(c.Name, "harmless") || strings.HasPrefix(c.Name, "missed")
					if passes != (violation == "") {
						t.Errorf("the claims pass: %t, want %t", !passes, passes)
					}
				})
			}
		})
	}
}

// violationAfter returns the first violation that a lesson's claims find after a case's edits, or "".
func violationAfter(t *testing.T, tools *toolchain.Toolchain, lesson, text string) string {
	cells := editedCode(t, lesson, text)
	var claims []string
	for i, cell := range read(t, lesson).CodeCells() {
		if isClaim(cell) {
			claim := forMistakes + text + strings.ReplaceAll(cells[i], "nb.Search(", "judgeClaim(")
			claims = append(claims, lastProgram(t, tools, append(slices.Clone(cells[:i]), claim)))
		}
	}
	t.Parallel()
	for _, claim := range claims {
		shown, err := runProgram(t, tools, claim)
		if err != nil {
			t.Fatalf("%v: %.3000s", err, shown)
		}
		if _, violation, found := strings.Cut(shown, "\f"); found {
			return violation
		}
	}
	return ""
}
