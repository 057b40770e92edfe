package notebooktest

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/sample"
)

// refute takes the place of nb.Search. The story of each seed must show the breach.
const refute = `func refute(spec simtest.Spec, _ ...nb.ClusterOptions) {
	for seed := range uint64(5) {
		spec.Seed = seed
		result, err := simtest.Search(context.Background(), spec)
		if err != nil || result.New == nil || !strings.Contains(result.String(), %q) {
			panic(fmt.Sprintln("seed", seed, err, result))
		}
	}
}`

var (
	ruleSwitch = regexp.MustCompile(`nb\.Choice\[lesson\.Without\]\("[^"]*", "",([^)]*)\)`)
	ruleName   = regexp.MustCompile(`"[^"]+"`)
)

// Each rule that a claim's cell offers is needed: without it, the search refutes the claim.
func TestEverySwitchRefutesItsClaim(t *testing.T) {
	sample.Slow(t)
	tools, rules := packages(t), 0
	for _, path := range lessons(t) {
		cells := codeOf(t, path)
		for i, cell := range cells {
			choice := ruleSwitch.FindStringSubmatch(cell)
			if choice == nil {
				continue
			}
			for _, rule := range ruleName.FindAllString(choice[1], -1) {
				rules++
				claim := strings.NewReplacer(choice[0], rule, "nb.Search(", "refute(").Replace(cell)
				claim = fmt.Sprintf(refute, "breaks the rule "+rule) + "\n" + claim
				t.Run(filepath.Base(path)+"/"+rule, func(t *testing.T) {
					program := lastProgram(t, tools, append(slices.Clone(cells[:i]), claim))
					t.Parallel()
					if shown, err := runProgram(t, tools, program); err != nil {
						t.Errorf("%v: %.3000s", err, shown)
					}
				})
			}
		}
	}
	if rules == 0 {
		t.Error("no lesson has a switch")
	}
}
