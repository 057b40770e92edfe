package tour

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

func TestAnUnknownSceneListsTheNames(t *testing.T) {
	defer func() {
		text := fmt.Sprint(recover())
		if !strings.Contains(text, `no scene "tripple-spend"`) {
			t.Errorf("Play says %q, which does not name the mistake", text)
		}
		for _, s := range scenes {
			if !strings.Contains(text, s.name) {
				t.Errorf("Play says %q, which leaves out %s", text, s.name)
			}
		}
	}()
	Play("tripple-spend", lesson.Nodes())
}

// echo outputs whatever it receives.
type echo struct{ lesson.Idle }

func (echo) Receive(env sim.Env, _ sim.ID, message any) { env.Output(message) }

var ledgerCell = newCell(func() {
	payment := Payment{From: alice, To: nb.Choice("shop", bob, dave)}
	nb.Scene(sim.Config{Nodes: 1}, lesson.Nodes(echo{}), nb.SceneOptions{
		Question: "?", Answers: []string{"a", "b"}, Duration: time.Minute,
		Requests: []nb.Request{
			{Label: "accept", Message: Accepted{payment}},
			{Label: "refuse", Message: Refused{payment}},
		},
		End: func(w *sim.World) nb.Outcome {
			return nb.Outcome{Answer: "a", Text: fmt.Sprint(ledgerOf(w, 0))}
		},
	})
})

func TestALedgerFollowsTheOutputs(t *testing.T) {
	accept := requestAt(time.Second, "accept")
	if got := ledgerCell.play(t, controls{"shop": dave}, accept).Text; got != "[Alice pays Dave]" {
		t.Errorf("after accepting a payment, the ledger is %s", got)
	}
	refuse := requestAt(2*time.Second, "refuse")
	if got := ledgerCell.play(t, nil, accept, refuse).Text; got != "[]" {
		t.Errorf("after taking the payment back, the ledger is %s", got)
	}
}
