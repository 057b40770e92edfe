package simtest_test

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"testing"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/pbft"
	"github.com/faultline-go/faultline/pkg/consensus/tendermint"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
	"github.com/faultline-go/faultline/pkg/simtest/testdata/zyzzyva"
)

func TestZyzzyvasBugIsFoundWithoutGivenAudiences(t *testing.T) {
	sample.Slow(t)
	for seed := range uint64(10) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			spec := zyzzyva.Spec(false)
			spec.Seed = seed
			r := expect(t, spec, "decided")
			t.Log(r)
			says(t, r, "n0 is Byzantine", "twin A of n0 talks to", "n0 twin A +n0 twin B +n1 +n2 +n3")
			if regexp.MustCompile(`toItself|Between|Audiences`).MatchString(r.String()) {
				t.Error("the diagram shows the twins' wrappers")
			}
		})
	}
	says(t, expect(t, zyzzyva.Spec(true), ""), `\d+ equivocations`)
}

func TestAThirdIsTheLimitOfOurProtocols(t *testing.T) {
	sample.Slow(t)
	for name, newLog := range map[string]func(consensus.ReadApplication) consensus.Log{
		"pbft":       func(app consensus.ReadApplication) consensus.Log { return pbft.New(pbft.Config{}, app) },
		"tendermint": func(app consensus.ReadApplication) consensus.Log { return tendermint.New(tendermint.Config{}, app) },
	} {
		for f := 1; f == 1 || f == 2 && sample.All(); f++ {
			t.Run(fmt.Sprint(name, f), func(t *testing.T) {
				spec := simtest.Spec{
					Nodes: 3*f + 1, Runs: sample.Size(800),
					New:     func(sim.ID) sim.Node { return consensus.NewServer(&consensus.Store{}, false, newLog) },
					Faults:  simtest.Faults{Byzantine: sim.Group{0, 1, 2}[:f], Partitions: 2, Loss: 0.1},
					Clients: &simtest.Clients{Replies: f + 1},
				}
				t.Log(expect(t, spec, ""))
				spec.Faults.Byzantine, spec.Clients.Properties = sim.Group{0, 1, 2}[:f+1], []string{"agreement"}
				t.Log(expect(t, spec, "agreement: violated"))
			})
		}
	}
}

func TestPropertiesTellHonestNodesFromOthers(t *testing.T) {
	spec := zyzzyva.Spec(true)
	spec.Runs, spec.Faults.Crashes = 50, 2
	spec.Invariant = func(s simtest.State) error {
		if simtest.Honest(s, 0) || !simtest.Honest(s, 1) || slices.ContainsFunc(s.Outputs(), func(o sim.Out) bool { return o.Node == 0 }) {
			return errors.New("mistaken")
		}
		return nil
	}
	expect(t, spec, "")
	spec.Invariant = func(s simtest.State) error { return errors.New(s.Node(0).(*zyzzyva.Replica).Input) }
	expectError(t, spec, "simtest.Honest")
}

func TestTwinsThatAlwaysAgreeAreReported(t *testing.T) {
	spec := once(func(env sim.Env) { sim.Broadcast(env, Beat(0)) })
	spec.Faults.Byzantine = sim.Group{1}
	says(t, expect(t, spec, ""), "with 0 equivocations", "never sent different messages of one type")
	spec.Faults.Byzantine = sim.Group{2}
	expectError(t, spec, "use IDs from 0 to 1")
}

func TestAnExhaustiveSearchRefusesTwins(t *testing.T) {
	spec := zyzzyva.Spec(false)
	spec.Exhaustive = &simtest.Bounds{Timers: 2}
	expectError(t, spec, "cannot run the twins")
	plain := spec.New
	spec.Faults = simtest.Faults{}
	spec.New = func(id sim.ID) sim.Node { return sim.Twins(plain(id), plain(id), sim.Group{1}, sim.Group{2}) }
	expectError(t, spec, "cannot run the twins")
}
