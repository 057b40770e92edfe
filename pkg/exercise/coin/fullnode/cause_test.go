package fullnode_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/fullnode"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// stubborn stays at the genesis block, and puts every payment into its pool.
type stubborn struct {
	coin.Idle
	pool []coin.Payment
}

func (n *stubborn) Receive(env sim.Env, _ sim.ID, message any) {
	switch m := message.(type) {
	case coin.Payment:
		n.pool = append(n.pool, m)
		sim.Broadcast(env, m)
	case coin.Ask:
		env.Output(coin.Answer{Tip: coin.Genesis, State: coin.Opening(), Pool: n.pool})
	}
}

func TestTheDebuggerOpensOnTheCause(t *testing.T) {
	t.Setenv("GONB_PIPE", "set by a kernel")
	for _, c := range []struct {
		check, event, field string
		tips                []string
	}{
		{"pool", "n1 receives Payment", "pool", []string{"expected actual"}},    // the event has changed the field
		{"parents", "n1 receives Block", "tip", []string{"actual", "expected"}}, // it should have changed it
	} {
		var output struct{ Recording cluster.Recording }
		result := fullnode.Check(new(stubborn), c.check).Results[0]
		if err := json.Unmarshal([]byte(result.Recording), &output); err != nil {
			t.Fatalf("%s: %v", result.Message, err)
		}
		r := output.Recording
		opened, failed := r.Texts[r.Frames[r.Open].Text], r.Texts[r.Frames[r.Failure.Frame].Text]
		if !strings.HasPrefix(opened, c.event) || !strings.Contains(failed, "Ask") || r.Failure.Field != c.field {
			t.Errorf("%s opens on %q with the field %q, and fails at %q", c.check, opened, r.Failure.Field, failed)
		}
		var tips []string
		for _, box := range r.Failure.Forks {
			if box.Marks != nil {
				tips = append(tips, strings.Join(box.Marks, " "))
			}
		}
		if !slices.Equal(tips, c.tips) {
			t.Errorf("%s has the fork tree %+v", c.check, r.Failure.Forks)
		}
	}
}
