package hotstuff

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/internal/testkit/converse"
	_ "github.com/faultline-go/faultline/pkg/internal/testkit/updateflag"
	"github.com/faultline-go/faultline/pkg/sim"
)

// intruder is a client that signs whatever it is asked to, and outputs it.
type intruder struct{}

func (intruder) Start(sim.Env)         {}
func (intruder) Timer(sim.Env, string) {}
func (intruder) Receive(env sim.Env, _ sim.ID, message any) {
	env.Output(consensus.Statement{Content: message, Signature: env.Sign(message)})
}

// TestOnlyReplicasVote: with two of four replicas two clients make no quorum,
// and no client's vote counts.
func TestOnlyReplicasVote(t *testing.T) {
	var r *Replica
	w, err := sim.New(sim.Config{Nodes: 4, Clients: 2}, func(id sim.ID) sim.Node {
		if id == 0 {
			r = New(Config{}, &converse.Diary{})
			return r
		}
		return intruder{}
	})
	if err != nil {
		t.Fatal(err)
	}
	qc := QC{Type: Prepare, View: 1, Node: 7}
	signatures := map[sim.ID]sim.Signature{}
	for id := sim.ID(1); id < 6; id++ {
		if err := w.Request(id, ballot{qc.Type, qc.View, qc.Node}); err != nil {
			t.Fatal(err)
		}
	}
	w.Run(0)
	for _, out := range w.Outputs() {
		if s, ok := out.Value.(consensus.Statement); ok {
			signatures[out.Node] = s.Signature
		}
	}
	for _, c := range []struct {
		by   []sim.ID
		want bool
	}{{[]sim.ID{1, 2, 3}, true}, {[]sim.ID{1, 2, 4}, false}, {[]sim.ID{1, 4, 5}, false}} {
		qc.Sigs = nil
		for _, id := range c.by {
			qc.Sigs = append(qc.Sigs, signatures[id])
		}
		if got := r.valid(qc); got != c.want {
			t.Errorf("signed by %v: %v", c.by, got)
		}
	}
	if r.count(4, Vote{qc.Type, qc.View, qc.Node, signatures[4]}); len(r.votes) != 0 {
		t.Error("a client's vote was kept")
	}
}
