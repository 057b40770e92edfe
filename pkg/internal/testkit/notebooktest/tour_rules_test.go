package notebooktest

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/nb"
)

// otherRules has, for each scene of the tour, a piece of its rule, and a replacement.
var otherRules = map[string][2]string{
	"double-spend":  {`if b.spent[payment.Coin] {`, `if b.spent[payment.Coin] || payment.To != "Bob" {`},
	"timestamps":    {`rival.Time <= payment.Time`, `rival.Time <= payment.Time+5*time.Second`},
	"one-computer":  {`b.spent[payment.Coin] = true`, `b.spent[payment.Coin] = false`},
	"retries":       {`ignoresRepeats: rule != "nothing"`, `ignoresRepeats: true`},
	"two-generals":  {`m.Number+2 > g.plan`, `m.Number+3 > g.plan`},
	"backup":        {`if !p.waits {`, `if p.waits {`},
	"raft":          {`= 330 * time.Millisecond`, `= 3300 * time.Millisecond`},
	"cap":           {`const majority = 2`, `const majority = 1`},
	"who-lies":      {`m.Payment != w.heard.Payment`, `m.Payment == w.heard.Payment`},
	"two-thirds":    {`3*votes > 2*computers`, `votes > 0`},
	"timeouts":      {`v.timeout += v.growth`, `v.timeout += time.Second`},
	"proof-of-work": {`block.Hash(), "0")`, `block.Hash(), "00")`},
	"longest-chain": {`len(news) > len(m.chain)`, `len(news) > len(m.chain) && len(m.chain) == 0`},
	"confirmations": {`confirmations >= t.wait`, `confirmations >= 1`},
	"latency":       {`Depth: 6`, `Depth: 1`},
	"your-chain":    {`return confirmations >= wait`, `return confirmations >= wait-1`},
}

// troubles has, for each scene with answers, those that mean trouble for Bob.
var troubles = map[string][]string{
	"double-spend":  {"Both do", "Neither does"},
	"one-computer":  {"Both do", "Neither does"},
	"two-generals":  {"Only Bob", "Only Tokyo"},
	"backup":        {"Only Carol's", "Only Alice's", "Neither one"},
	"raft":          {"They stop for good"},
	"cap":           {"Both shops", "Neither shop"},
	"who-lies":      {"That all is well", "That somebody lies"},
	"two-thirds":    {"Both do", "Neither does"},
	"timeouts":      {"No computer accepts it", "Only some accept it"},
	"proof-of-work": {"About 5", "All 8"},
	"longest-chain": {"Only Bob's", "Only Dave's", "Both of them", "Neither one"},
	"confirmations": {"5 to 50", "More than 50"},
}

// shownScene is what the tests read of a scene.
type shownScene struct {
	Answers   []string
	Recording struct{ Scene struct{ Outcome nb.Outcome } }
	Chart     *struct{ Outcome nb.Outcome }
	Scorecard struct{ Total any }
}

func parseScene(t *testing.T, data string) (s shownScene) {
	t.Helper()
	if err := json.Unmarshal([]byte(data), &s); err != nil {
		t.Fatal(err)
	}
	return s
}

// result returns how the run ends or, for the finale, the scorecard's total.
func (s shownScene) result() string {
	if s.Scorecard.Total != nil {
		return fmt.Sprint(s.Scorecard.Total)
	}
	return s.Recording.Scene.Outcome.Answer + ": " + s.Recording.Scene.Outcome.Text
}

// One reader always picks an answer that means trouble, and another never does.
// answers.test.js tries the answers' positions.
func TestExpectingTroubleDoesNotBeatChance(t *testing.T) {
	var chance, gloom, hope float64
	for _, cell := range tour(t).CodeCells() {
		s, bad := parseScene(t, sceneOf(cell)), troubles[cell.ID]
		if s.Answers == nil {
			continue
		}
		if len(bad) == 0 || slices.ContainsFunc(bad, func(answer string) bool { return !slices.Contains(s.Answers, answer) }) {
			t.Fatalf("%s has the answers %q, but the test takes %q for trouble", cell.ID, s.Answers, bad)
		}
		chance += 1 / float64(len(s.Answers))
		if slices.Contains(bad, s.Recording.Scene.Outcome.Answer) {
			gloom += 1 / float64(len(bad))
		} else {
			hope += 1 / float64(len(s.Answers)-len(bad))
		}
	}
	t.Logf("chance wins %.1f bets, expecting trouble %.1f, and expecting none %.1f", chance, gloom, hope)
	if gloom > chance {
		t.Error("expecting trouble beats chance")
	}
	if hope > chance+1 {
		t.Error("expecting no trouble beats chance by more than one bet")
	}
}

// No scene is scripted: with another rule, it has another result.
func TestOtherRulesGiveOtherAnswers(t *testing.T) {
	for _, cell := range tour(t).CodeCells() { // also those outside the sample
		if rule := otherRules[cell.ID][0]; strings.Count(cell.Source, rule) != 1 {
			t.Errorf("the cell %s does not contain %q exactly once", cell.ID, rule)
		}
	}
	for _, cell := range sample.Of(t, tour(t).CodeCells()) {
		t.Run(cell.ID, func(t *testing.T) {
			rule := otherRules[cell.ID]
			out := runEdited(t, nil, cell.Source, rule[:])
			var shown map[string]string
			if _, last, _ := strings.Cut(out, `@D{"`+live.SceneMIME); json.Unmarshal([]byte(`{"`+live.SceneMIME+last), &shown) != nil {
				t.Fatalf("the cell shows no scene: %.500s", out)
			}
			if result := parseScene(t, shown[live.SceneMIME]).result(); result == parseScene(t, sceneOf(cell)).result() {
				t.Errorf("with %q, the result is still %q", rule[1], result)
			}
		})
	}
}
