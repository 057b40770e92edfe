package casper

import (
	"reflect"
	"testing"

	"github.com/faultline-go/faultline/pkg/sim"
)

type outputEnv struct {
	sim.Env
	outputs []any
}

func (e *outputEnv) Output(value any) { e.outputs = append(e.outputs, value) }

// A replica with a custom rule compares each vote with all earlier ones, so it is the reference.
func TestForwardVotesHideNoEvidence(t *testing.T) {
	const runs = 2000
	convictions := 0
	for seed := range uint64(runs) {
		witness := func(customRule bool) ([]any, []SignedVote) {
			r := &Replica{config: Config{}.filled(1), seen: make([][]SignedVote, 1), highest: make([]span, 1), customRule: customRule}
			env, random := new(outputEnv), sim.NewRand(seed)
			for range 4 {
				source, target := Checkpoint{Epoch: random.IntN(4)}, Checkpoint{Epoch: random.IntN(8)}
				r.witness(env, SignedVote{Vote: Vote{Source: source, Target: target}})
			}
			return env.outputs, r.seen[0]
		}
		got, gotSeen := witness(false)
		want, wantSeen := witness(true)
		if !reflect.DeepEqual(got, want) || !reflect.DeepEqual(gotSeen, wantSeen) {
			t.Fatalf("seed %d: got %v after %v, want %v after %v", seed, got, gotSeen, want, wantSeen)
		}
		convictions += len(want)
	}
	if convictions == 0 || convictions == runs {
		t.Errorf("%d of %d histories were slashable; want both kinds", convictions, runs)
	}
}
