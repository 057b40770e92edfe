package tendermint

import (
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/converse"
	_ "github.com/faultline-go/faultline/pkg/internal/testkit/updateflag"
	"github.com/faultline-go/faultline/pkg/sim"
)

// intruder is a client that signs whatever would help a proposal, as often as it
// can, and a proposal of its own that is made to break who reads it.
type intruder struct{}

func (intruder) Timer(sim.Env, string) {}
func (intruder) Start(env sim.Env) {
	id := valued("x").ID()
	for to := range sim.ID(4) {
		env.Send(to, Prevote{ID: id}.Signed(env))
		env.Send(to, Precommit{ID: id}.Signed(env))
		env.Send(to, Proposal{Value: Block{Commands: []any{nil}}, ValidRound: -1}.Signed(env))
	}
}
func (intruder) Receive(sim.Env, sim.ID, any) {}

// TestOnlyValidatorsVote: two of four processes are down, and two clients vote in
// their place. Nothing is decided.
func TestOnlyValidatorsVote(t *testing.T) {
	w, err := sim.New(sim.Config{Nodes: 4, Clients: 2, Faults: []sim.Fault{sim.Crash(0, 2), sim.Crash(0, 3)}}, func(id sim.ID) sim.Node {
		if id >= 4 {
			return intruder{}
		}
		r := New(Config{}, &converse.Diary{})
		return scripted{r, r}
	})
	if err != nil {
		t.Fatal(err)
	}
	for id := range sim.ID(2) {
		if err := w.Request(id, order{What: "ask", Value: "x"}); err != nil {
			t.Fatal(err)
		}
	}
	if stop := w.Run(10 * time.Second); stop.Err != nil || len(w.Outputs()) > 0 {
		t.Errorf("%v, %v", stop, w.Outputs())
	}
}

// TestNothingInAProposal: a proposer may put nothing where a command should be.
func TestNothingInAProposal(t *testing.T) {
	w, err := sim.New(sim.Config{Nodes: 4}, func(id sim.ID) sim.Node {
		if id == 0 {
			return intruder{}
		}
		r := New(Config{}, &converse.Diary{})
		return scripted{r, r}
	})
	if err != nil {
		t.Fatal(err)
	}
	for id := sim.ID(1); id < 4; id++ {
		if err := w.Request(id, order{What: "ask", Value: "x"}); err != nil {
			t.Fatal(err)
		}
	}
	w.Run(10 * time.Second)
	for _, out := range w.Outputs() {
		if text, ok := out.Value.(string); ok && text != "delivers 1: x" {
			t.Errorf("n%d %s", out.Node, text)
		}
	}
	if len(w.Outputs()) < 3 {
		t.Errorf("%v", w.Outputs())
	}
}
