package zoo

import (
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/tendermint"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/sim"
)

// tendermintMutant is a mistake in Tendermint, and the attack that exploits it:
// the last of four processes lies.
type tendermintMutant struct {
	name, property string
	seed           uint64
	mutant         tendermint.Mutant
	attack         tendermint.Attack
	config         tendermint.Config
	setting        func(*trial.Service) // nil: a storm
	story          string
}

var tendermintTable = []tendermintMutant{
	{"quorum-of-2f", "agreement", 2, tendermint.SmallQuorum, split, tendermint.Config{}, nil,
		"Two of four votes count as a quorum. Two such quorums may have only the liar in common, and it votes for both values (Buchman et al. 2018, §2.1)."},
	{"lock-forgotten", "agreement", 494, tendermint.ForgetsLock, divides, tendermint.Config{}, nil,
		"A process precommits a value without locking it. In the next round it votes for a different value, although some processes may have decided the first (lines 38 and 39)."},
	{"old-lock-honoured", "termination", 98, tendermint.NeverUnlocks, divides, tendermint.Config{}, silenceInTurn,
		"A process never releases its lock, even if a quorum has prevoted another value in a later round. Two processes that are locked on different values then wait for each other for ever (line 29)."},
	{"proof-not-verified", "agreement", 240, tendermint.TrustsProposer, forger, tendermint.Config{}, nil,
		"A proposer claims that a quorum has prevoted its value in an earlier round, and no process counts the prevotes. So a liar can unlock any process (line 28)."},
	{"valid-value-not-proposed", "termination", 203, tendermint.ProposesAnew, tendermint.Attack{Withhold: true}, tendermint.Config{}, nil,
		"Round after round, a proposer that knows a valid value proposes a new one instead, and the locked processes vote against it (lines 15 and 16)."},
	{"decides-on-prevotes", "agreement", 2, tendermint.DecidesOnPrevotes, split, tendermint.Config{}, nil,
		"A process decides as soon as a quorum has prevoted. It does not know whether the others have seen that quorum and locked the value, so they may decide a different one (line 49)."},
	{"votes-not-persisted", "agreement", 658, tendermint.ForgetsVotes, split, tendermint.Config{}, crashMore,
		"A process keeps its decisions on disk, but its votes and its lock only in memory. After a crash it votes a second time, and so lies without knowing it."},
	{"rounds-mixed", "agreement", 120, tendermint.MixesRounds, split, tendermint.Config{}, nil,
		"Precommits for the same value are counted together even if they come from different rounds. But a process that precommitted the value long ago may now be locked on another one (line 49)."},
	{"votes-counted-not-voters", "agreement", 6, tendermint.CountsVotes, split, tendermint.Config{}, nil,
		"A process counts votes instead of voters, so a vote that arrives twice counts twice."},
	{"timeouts-do-not-grow", "termination", 1, tendermint.NeverWaitsLonger, tendermint.Attack{Silent: true}, tendermint.Config{Timeout: 80 * time.Millisecond}, slowNetwork,
		"Timeouts never grow, although messages take longer than expected. Every round ends before its votes arrive (§3.1)."},
	{"unlocks-on-nil", "agreement", 2447, tendermint.UnlocksOnNil, divides, tendermint.Config{}, nil,
		"A process unlocks when a quorum prevotes nil, although its value may have been decided: locked processes prevote nil, too (github.com/tendermint/tendermint/issues/6849). The cure: only a quorum for another value replaces a lock."},
}

var (
	split   = tendermint.Attack{Split: sim.Group{0}, Greedy: true}
	divides = tendermint.Attack{Split: sim.Group{0, 1, 2}, Greedy: true, Withhold: true}
	forger  = tendermint.Attack{Split: sim.Group{0, 1}, Greedy: true, Withhold: true, Forge: true}
)

// crashMore is a storm in which more servers crash.
func crashMore(s *trial.Service) {
	s.Weather = trial.Storm
	s.Weather.Crashes = 10
}

// silenceInTurn isolates one server after the other; after that, the liar crashes.
func silenceInTurn(s *trial.Service) {
	s.Weather = trial.Fair
	s.Adjust = func(c *sim.Config, seed uint64) {
		r := sim.NewRand(^seed)
		for at := 100 * time.Millisecond; at < 3900*time.Millisecond; at += r.Duration(sim.Uniform(100*time.Millisecond, 400*time.Millisecond)) {
			unheard := sim.ID(r.IntN(3))
			c.Faults = append(c.Faults, sim.Heal(at), sim.OneWay(at, sim.Group{unheard}, sim.Group{(unheard + 1) % 3, (unheard + 2) % 3}))
		}
		c.Faults = append(c.Faults, sim.Crash(3900*time.Millisecond, 3))
	}
}

// slowNetwork is a network whose messages take 150 ms for ever.
func slowNetwork(s *trial.Service) {
	s.Weather = trial.Fair
	s.Adjust = func(c *sim.Config, _ uint64) {
		late := sim.Link{Latency: sim.Constant(150 * time.Millisecond)}
		c.Link = late
		for i := range c.Faults {
			if c.Faults[i].Link != nil {
				c.Faults[i].Link = &late
			}
		}
	}
}

func tendermintMutants() []Mutant {
	return convert.All(tendermintTable, func(m tendermintMutant) Mutant {
		return Mutant{m.name, "tendermint", m.story, m.property, m.seed, m.service(m.mutant), m.service(tendermint.Right)}
	})
}

// service is a key-value store over the mutant's log. Processes ask late for
// what they have missed, or gossip would repair most mistakes.
func (m tendermintMutant) service(mutant tendermint.Mutant) trial.Service {
	c := m.config
	c.Mutant, c.Gossip = mutant, 200*time.Millisecond
	s := trial.Service{Servers: 4, Faulty: sim.Group{3}, Replies: 2, New: func(id sim.ID) sim.Node {
		server := consensus.NewServer(&consensus.Store{}, false, func(app consensus.ReadApplication) consensus.Log {
			return tendermint.New(c, app)
		})
		if id == 3 {
			return m.attack.On(server)
		}
		return server
	}}
	if m.setting != nil {
		m.setting(&s)
	}
	return s
}
