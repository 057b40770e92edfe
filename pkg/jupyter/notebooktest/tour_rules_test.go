package notebooktest

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/nb"
)

// otherRules has, for each scene of the tour, a piece of its protocol or its network, and a replacement.
var otherRules = map[string][2]string{
	"fork-2013":         {`if v.old && slices.Contains(m, "large")`, `if false`},
	"double-spend":      {`if b.owner != "" {`, `if b.owner == "Bob" {`},
	"hash-links":        {`link != hash {`, `link == "" && hash == "" {`},
	"proof-of-work":     {`if !strings.HasPrefix(d.hash, d.zeros) {`, `if false {`},
	"mining":            {`if env.Now() <= 70*time.Minute {`, `if env.Now() <= 70*time.Minute && env.ID() == 0 {`},
	"silence":           {`a.heard[from] = !a.over`, `a.heard[from] = true`},
	"network":           {`m.got = append(m.got, word.(string))`, `m.got = slices.Sorted(slices.Values(append(m.got, word.(string))))`},
	"message-loss":      {`f.coins++`, `f.coins = 1`},
	"clock-drift":       {`sim.Drift(-ppm *`, `sim.Drift(ppm *`},
	"byzantine":         {`lesson.If(m.lies, lie, letter)`, `lesson.If(false, lie, letter)`},
	"cap":               {`coin >= 0 && o.asks;`, `coin >= 0;`},
	"bitcoin-partition": {`Power: uint64(power)`, `Power: uint64(100 - power)`},
	"two-generals":      {`g.latest >= g.planned-1`, `g.latest >= 1`},
	"quorums":           {`len(g.votes[plan]) >= g.quorum`, `len(g.votes[plan]) > g.quorum`},
	"raft":              {`ElectionMin: 320 * ms, ElectionMax: 700 * ms`, `ElectionMin: time.Minute, ElectionMax: time.Hour`},
	"consensus-latency": {`3_600_000, 600_000`, `3_600_000, 6_000`},
	"crashes":           {`pbft.New(pbft.Config{Timeout: 200 * ms}, l)`, `paxos.New(paxos.Config{Timeout: 20 * ms, Heartbeat: 10 * ms}, l)`},
	"primary-backup":    {`4300*time.Millisecond`, `6300*time.Millisecond`},
	"state-machine":     {`t.Amount <= a.balance && `, ``},
	"timing-models":     {`Increase: second`, `Increase: 1`},
	"needs-synchrony":   {`if len(chain) > len(p.chain) {`, `if len(chain) > len(p.chain) && len(p.chain) < 6 {`},
	"idempotency":       {`t.ignores != "nothing" &&`, `false &&`},
	"finality":          {`sim.Partition(0, sides[0]`, `sim.Partition(time.Hour, sides[0]`},
	"database":          {`message.(string), c.decision == nil`, `message.(string), c.decision == nil && len(c.answers) >= 2`},
	"a-third":           {`cmp.Or(v.saw, seller)`, `cmp.Or(v.saw, "Bob")`},
	"race":              {`true, r.rival > r.blocks;`, `true, r.rival > r.blocks && r.blocks < r.wait;`},
	"confirmations":     {`Bool(r.share)`, `Bool(r.share / 100)`},
}

// rightAnswer returns the answer that wins a scene's bet.
func rightAnswer(t *testing.T, scene string) string {
	t.Helper()
	var data struct {
		Recording struct{ Scene struct{ Outcome nb.Outcome } }
		Chart     struct{ Outcome nb.Outcome }
	}
	if err := json.Unmarshal([]byte(scene), &data); err != nil {
		t.Fatal(err)
	}
	return data.Recording.Scene.Outcome.Answer + data.Chart.Outcome.Answer
}

// No scene is scripted: with another rule, another answer wins its bet.
func TestOtherRulesGiveOtherAnswers(t *testing.T) {
	for _, cell := range sample.Of(t, tour(t).CodeCells()) {
		t.Run(cell.ID, func(t *testing.T) {
			rule := otherRules[cell.ID]
			out := runEdited(t, nil, cell.Source, rule[:])
			var shown map[string]string
			if _, last, _ := strings.Cut(out, `@D{"`+live.SceneMIME); json.Unmarshal([]byte(`{"`+live.SceneMIME+last), &shown) != nil {
				t.Fatalf("the cell shows no scene: %.500s", out)
			}
			if answer := rightAnswer(t, shown[live.SceneMIME]); answer == rightAnswer(t, sceneOf(cell)) {
				t.Errorf("with %q, the answer is still %q", rule[1], answer)
			}
		})
	}
}
