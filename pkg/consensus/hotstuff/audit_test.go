package hotstuff_test

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/hotstuff"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// audited runs a service whose replicas keep archives, without crashes, which
// would take them, and says whether honest ones disagreed and who is convicted.
func audited(t *testing.T, n, attacker int, c hotstuff.Config, seed uint64) (forked bool, guilty []consensus.Evidence) {
	t.Helper()
	c.Archive = true
	s := service(n, 1, attacker, c)
	s.Weather = trial.Storm
	s.Weather.Crashes = 0
	r, err := trial.Run(s, seed)
	if err != nil {
		t.Fatal(err)
	}
	var honest []*hotstuff.Replica
	for id := range sim.ID(n - 1) {
		honest = append(honest, r.World.Node(id).(*consensus.Server).Log.(*hotstuff.Replica))
	}
	return r.Verdicts[0].Outcome == check.Violated, hotstuff.Audit(honest...)
}

// TestAThirdOfLiars lets one of three replicas have two faces. With a quorum of
// n − f the others disagree in some runs, and always it is convicted, alone. With
// a quorum of 2f + 1 they never do.
func TestAThirdOfLiars(t *testing.T) {
	runs, forks := sample.Size(400), map[int]int{}
	for seed := uint64(1); seed <= uint64(runs); seed++ {
		for _, quorum := range []int{2, 3} {
			forked, guilty := audited(t, 3, 1, hotstuff.Config{Faulty: 1, Quorum: quorum, Chained: seed%2 == 1}, seed)
			if !forked {
				continue
			}
			forks[quorum]++
			if len(guilty) != 1 || guilty[0].Culprit != 2 || !guilty[0].Genuine() {
				t.Errorf("quorum %d, seed %d: convicted %v", quorum, seed, guilty)
			}
		}
	}
	t.Logf("of %d runs disagree, by quorum: %v", runs, forks)
	if 20*forks[2] < runs || forks[3] > 0 {
		t.Errorf("of %d runs disagree, by quorum: %v", runs, forks)
	}
}

// TestNobodyHonestIsConvicted whatever the last of four does.
func TestNobodyHonestIsConvicted(t *testing.T) {
	for seed := uint64(1); seed <= uint64(sample.Size(480)); seed++ {
		forked, guilty := audited(t, 4, int(seed)%len(attackers), hotstuff.Config{Chained: seed/6%2 == 1}, seed)
		if forked || len(guilty) > 1 || len(guilty) == 1 && guilty[0].Culprit != 3 {
			t.Errorf("seed %d: forked %v, convicted %v", seed, forked, guilty)
		}
	}
}
