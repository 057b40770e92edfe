package game

import (
	"flag"
	"slices"
	"testing"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/sim"
)

var hunt = flag.Int("hunt", 300, "how many seeds to try for a mutant that has none, or whose seed does not beat it")

// beaten holds seeds that beat the mutants, to save the search. For a mutant that is
// missing here, the test tries as many seeds as -hunt says.
var beaten = map[string]uint64{
	"raft/accepts-old-leader":             5739,
	"ben-or/forgets-proposals":            3,
	"ben-or/decides-on-one":               22,
	"paxos/promise-not-persisted":         8090,
	"paxos/acceptance-not-persisted":      67,
	"paxos/acceptance-before-sync":        67,
	"paxos/no-reproposal":                 11,
	"paxos/any-reproposal":                846,
	"paxos/half-quorum":                   21,
	"paxos/accepts-below-promise":         440,
	"paxos/gap-delivered":                 1,
	"paxos/old-acceptance-trusted":        440,
	"paxos/snapshot-overlooked":           39,
	"paxos/read-unconfirmed":              742,
	"paxos/read-unsettled":                1485,
	"paxos/refusal-as-promise":            401,
	"raft/ack-before-sync":                13,
	"raft/log-not-compared":               3,
	"raft/votes-twice":                    893,
	"raft/counts-votes-twice":             53,
	"raft/counts-old-votes":               3924,
	"raft/commit-past-log":                206,
	"raft/truncates-eagerly":              19,
	"raft/skips-check":                    14,
	"raft/matches-all":                    72,
	"raft/read-without-round":             872,
	"raft/read-too-early":                 101,
	"raft/snapshot-replaces-log":          94,
	"raft/drops-before-snapshot":          159,
	"raft/vote-cleared":                   174,
	"raft/snapshot-term-ignored":          3,
	"pbft/quorum-of-2f":                   1,
	"pbft/certificate-not-verified":       39,
	"pbft/new-view-not-verified":          315,
	"pbft/checkpoint-from-one":            1,
	"pbft/digests-mixed":                  1,
	"pbft/commit-skipped":                 359,
	"pbft/request-made-up":                1,
	"sessions/snapshot-without-sessions":  399,
	"sessions/sessions-not-replicated":    51,
	"broadcast/numbers-again":             1,
	"broadcast/leaves-gaps":               1,
	"broadcast/forgets-turn":              1,
	"broadcast/waits-for-nobody":          1,
	"broadcast/waits-for-majority":        1,
	"broadcast/ties-by-arrival":           1,
	"broadcast/overtakes":                 4,
	"broadcast/orders-by-arrival":         1,
	"broadcast/delivers-again":            1,
	"hotstuff/lock-forgotten":             1,
	"hotstuff/quorum-of-2f":               12,
	"hotstuff/votes-twice":                37,
	"hotstuff/certificate-not-verified":   5,
	"hotstuff/signer-counted-twice":       5,
	"hotstuff/decides-when-prepared":      37,
	"hotstuff/views-skipped":              59,
	"hotstuff/vote-not-persisted":         312,
	"hotstuff/command-invented":           1,
	"primary-backup/answers-first":        8,
	"primary-backup/no-fencing":           35,
	"primary-backup/goes-alone":           1,
	"primary-backup/acks-before-sync":     7,
	"primary-backup/any-ack":              57,
	"primary-backup/opens-early":          145,
	"primary-backup/keeps-suffix":         35,
	"primary-backup/no-lease":             512,
	"primary-backup/promotes-any":         632,
	"chain/head-answers":                  3,
	"chain/reads-at-head":                 10,
	"chain/acks-before-sync":              16,
	"chain/accepts-any-view":              666,
	"chain/drops-sent":                    63,
	"chain/skips-sent":                    2,
	"chain/keeps-tail":                    8,
	"chain/serves-early":                  587,
	"chain/acks-on-receipt":               24,
	"chain/no-lease":                      207,
	"chain/forgets-view":                  169,
	"tendermint/quorum-of-2f":             2,
	"tendermint/lock-forgotten":           129,
	"tendermint/proof-not-verified":       440,
	"tendermint/decides-on-prevotes":      14,
	"tendermint/votes-counted-not-voters": 17,
	"pbft/prepared-not-carried":           1047,
	"sessions/applies-twice":              55178,
	"primary-backup/hasty":                5531,
	"tendermint/votes-not-persisted":      2332,
	"tendermint/rounds-mixed":             339,
	"tendermint/unlocks-on-nil":           2452,
	"casper/half-is-enough":               35,
	"casper/justified-delivered":          60,
}

// TestEveryMutantCanBeBeaten by no more than a player can do: messages that are
// late, lost, repeated or overtaken, cuts, and crashes between two events.
func TestEveryMutantCanBeBeaten(t *testing.T) {
	byHand := []string{"raft/vote-not-persisted", "raft/term-not-persisted", "raft/commit-by-counting", "ben-or/counts-heard"}
	for _, name := range Names() {
		s, err := Find(name)
		if err != nil {
			t.Fatal(err)
		}
		if s.Story == "" || slices.Contains(byHand, name) || beats(t, s, beaten[name]) {
			continue
		}
		seed := uint64(1)
		for seed < uint64(*hunt) && !beats(t, s, seed) {
			seed++
		}
		if old, listed := beaten[name]; seed >= uint64(*hunt) {
			t.Errorf("no seed below %d beats %s: try a larger -hunt", *hunt, name)
		} else if listed {
			t.Errorf("seed %d does not beat %s, but %d does", old, name, seed)
		} else {
			t.Logf("%q: %d,", name, seed)
		}
	}
}

func beats(t *testing.T, s Setup, seed uint64) bool {
	t.Helper()
	service, adjust := s.Service, s.Service.Adjust
	if service.Weather == (trial.Weather{}) {
		service.Weather = trial.Storm
	}
	service.Weather.Pauses = 0
	service.Adjust = func(c *sim.Config, seed uint64) {
		if adjust != nil {
			adjust(c, seed)
		}
		c.Clock, c.Disk, c.Requests = sim.Clock{}, sim.DiskLaw{}, nil
		c.Faults = slices.DeleteFunc(c.Faults, func(f sim.Fault) bool { return f.Kind == sim.FaultCrash && f.Effects > 0 })
	}
	report, _ := trial.Run(service, seed) // a mutant may lose its way altogether, and panic
	return slices.ContainsFunc(report.Verdicts, func(v check.Verdict) bool {
		return v.Property == s.Property && v.Outcome == check.Violated
	})
}
