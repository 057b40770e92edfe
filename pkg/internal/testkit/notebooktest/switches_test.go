package notebooktest

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// refute takes the place of nb.Search. It prints the story of each seed, beginning with the lesson's.
const refute = `func refute(spec simtest.Spec, _ ...nb.ClusterOptions) {
	for range 5 {
		result, err := simtest.Search(context.Background(), spec)
		if err != nil || result.New == nil {
			panic(fmt.Sprintln("seed", spec.Seed, err, result))
		}
		fmt.Print("\f", result)
		spec.Seed++
	}
}
`

// claimSwitch is a choice whose first option leaves the claim as it is.
type claimSwitch struct {
	Kind, Label string
	Options     []string
}

func switchOf(t *testing.T, cell *notebook.Cell) (s claimSwitch) {
	t.Helper()
	for _, o := range cell.Outputs {
		if json.Unmarshal([]byte(o.String(live.ControlMIME)), &s) == nil && s.Kind == "choice" {
			return s
		}
	}
	t.Fatal("the claim has no switch: offer its rules and assumptions with nb.Choice")
	return s
}

// Each rule or assumption that a claim's cell offers is needed: without it, the search refutes
// the claim. If it is a named rule, the story shows the breach. With -v, the test prints each story.
func TestEverySwitchRefutesItsClaim(t *testing.T) {
	sample.Slow(t)
	tools := packages(t)
	for _, path := range lessons(t) {
		for i, cell := range read(t, path).CodeCells() {
			if !isClaim(cell) {
				continue
			}
			t.Run(filepath.Base(path)+"/"+cell.ID, func(t *testing.T) {
				choice, cells := switchOf(t, cell), codeOf(t, path)[:i+1]
				cells[i] = refute + strings.ReplaceAll(cells[i], "nb.Search(", "refute(")
				source := lastProgram(t, tools, cells)
				t.Parallel()
				program := buildProgram(t, tools, source)
				for _, option := range choice.Options[1:] {
					t.Run(option, func(t *testing.T) {
						shown, err := runWith(t, program, map[string]string{choice.Label: option})
						stories := strings.Split(shown, "\f")
						if err != nil || len(stories) == 1 {
							t.Fatalf("%v: %s", err, shown[max(0, len(shown)-1500):])
						}
						isRule := strings.Contains(source, fmt.Sprintf("Require(env, %q", option))
						for seed, story := range stories[1:] {
							if isRule && !strings.Contains(story, fmt.Sprintf("breaks the rule %q", option)) {
								t.Errorf("the story of seed %d has no breach: %.3000s", seed, story)
							}
						}
						t.Logf("%.2500s", stories[1])
					})
				}
			})
		}
	}
}
