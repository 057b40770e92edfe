package finale

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/sim"
)

// canned outputs the same values for every message.
type canned struct {
	coin.Idle
	values []any
}

func (c canned) Receive(env sim.Env, _ sim.ID, _ any) {
	for _, value := range c.values {
		env.Output(value)
	}
}

func TestTheRehearsalNamesTheStepsOfTheLedger(t *testing.T) {
	payment := coin.Payment{From: coin.Ann, To: coin.Ben, Amount: 1}
	successes := []any{payment, coin.Block{Payments: []coin.Payment{payment}}, coin.Report{Proofs: []coin.Proof{{}}}, coin.Confirmed{}}
	for i, want := range [][2]string{
		{"does not mine", "step 1, 2, 3, 5 or 6 of 20a"},
		{"does not prove", "step 3 or 4 of 20a"},
		{"does not confirm", "step 3 or 4 of 20a"},
		{"your attacker must", "step 1, 2, 3, 5 or 6 of 20a"},
	} {
		node := func() sim.Node { return canned{values: successes[:i+1]} }
		err := code{node, node, node}.rehearse()
		if err == nil || !strings.Contains(err.Error(), want[0]) || !strings.Contains(err.Error(), want[1]) {
			t.Errorf("the error is %v, want one with %q", err, want)
		}
	}
}
