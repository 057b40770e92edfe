package lightclient

import (
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
)

// denier confirms nothing, which is safe but useless.
type denier struct{ lesson.Idle }

func (*denier) Receive(env sim.Env, _ sim.ID, message any) {
	if _, ok := message.(Ask); ok {
		env.Output(Answer{})
	}
}

func TestConfirmingNothingEarnsNothing(t *testing.T) {
	if score := Check(new(denier)).Score(); score != 0 {
		t.Errorf("%d points", score)
	}
}

// believer adopts every chain, and confirms a payment as soon as it has any proof.
func believer(env sim.Env, _ sim.ID, message any) {
	switch m := message.(type) {
	case Chain:
		env.Output(Tip{m.Headers[len(m.Headers)-1].Hash()})
	case Proof:
		env.Output(Answer{1})
	}
}

func TestOnlyLiesFoolABeliever(t *testing.T) {
	for order, fools := range map[Order]bool{MineEasy: false, MineHard: false, MinePayment: false, FakeHeader: true, ForgeProof: true} {
		config := sim.Config{Nodes: 2, Requests: []sim.Request{{To: 1, Message: order}}}
		w, err := sim.New(config, func(id sim.ID) sim.Node { return []sim.Node{exercise.NodeFunc(believer), new(Peer)}[id] })
		if err != nil {
			t.Fatal(err)
		}
		w.Run(time.Second)
		if err := NotFooled(w); (err != nil) != fools || len(exercise.Outputs[Tip](w, 0))+len(exercise.Outputs[Answer](w, 0)) == 0 {
			t.Errorf("%s: the outputs are %v, and the property says %v", order, w.Outputs(), err)
		}
	}
}

func TestHeaderHashIsAsReleased(t *testing.T) {
	h := Header{Previous: Genesis, Root: "abc", Difficulty: -1, Nonce: 1234}
	if got, want := h.Hash(), hashOf("header 0000000000000000 abc -1 1234"); got != want {
		t.Errorf("the hash is %s instead of %s", got, want)
	}
}
