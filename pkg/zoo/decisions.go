package zoo

import (
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus/benor"
	"github.com/faultline-go/faultline/pkg/consensus/flood"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/sim"
)

// decisionMutants are mistakes in protocols that decide once.
func decisionMutants() []Mutant {
	var list []Mutant
	for _, m := range []struct {
		name, property string
		seed           uint64
		mutant         benor.Mutant
		story          string
	}{
		{"counts-heard", check.Agreement, 1, benor.CountsHeard,
			"A process proposes a value if a majority of the reports that it has received agree on it. It needs a majority of all processes: otherwise two processes can see different majorities and propose different values (Ben-Or 1983, step 2)."},
		{"decides-on-one", check.Agreement, 22, benor.DecidesOnOne,
			"A process decides as soon as it sees a single proposal for a value. Another process may have seen no proposal at all, and flips a coin (Ben-Or 1983, step 3 (b): more than t)."},
		{"forgets-proposals", check.Agreement, 3, benor.ForgetsProposals,
			"A process that cannot decide flips its coin, even if it has seen a proposal. The value that another process has decided on can then be lost (Ben-Or 1983, step 3 (a))."},
		{"halts-at-once", check.Termination, 12, benor.HaltsAtOnce,
			"A process stops as soon as it has decided. If another process has crashed, the rest wait for ever for the messages of the next round."},
		{"waits-for-all", check.Termination, 1, benor.WaitsForAll,
			"A process waits for a message from every other process. A crashed process never sends one, and cannot be told apart from a slow one."},
	} {
		list = append(list, Mutant{m.name, "ben-or", m.story, m.property, m.seed, benOr(m.mutant), benOr(benor.Right)})
	}
	for _, m := range []struct {
		name   string
		seed   uint64
		rounds int
		mutant flood.Mutant
		story  string
	}{
		{"round-too-few", 2144, 2, flood.Right,
			"Two processes may crash, yet all decide after only two rounds. The first tells one other process its value and crashes. That process tells one more and crashes in the next round, so only one survivor knows the value (Lynch 1996, §6.7: f + 1 rounds)."},
		{"tells-own", 25, 3, flood.TellsOwn,
			"In every round a process sends only its own value, not all the values that it has seen. If a process crashes after reaching only a few others, the rest never learn its value."},
		{"stops-early", 2144, 3, flood.StopsEarly,
			"A process decides as soon as a round brings it nothing new. But other processes may still learn a new value from a process that crashed."},
	} {
		list = append(list, Mutant{m.name, "flood", m.story, check.Agreement, m.seed, floodSet(m.rounds, m.mutant), floodSet(3, flood.Right)})
	}
	return list
}

// So many processes decide, and so many of them may crash.
const processes, crashes = 5, 2

func benOr(m benor.Mutant) trial.Service {
	once := &trial.Once{Config: crashConfig, Length: time.Minute}
	for id := range processes {
		once.Proposed = append(once.Proposed, benor.Decided{Value: id % 2})
	}
	return trial.Service{Once: once, New: func(id sim.ID) sim.Node {
		return benor.New(benor.Config{X: int(id) % 2, T: crashes, Mutant: m})
	}}
}

// crashConfig is a network that delays and loses nothing, and processes of which
// up to two crash in the middle of what they say, and stay down.
func crashConfig(seed uint64) sim.Config {
	r := sim.NewRand(seed)
	c := sim.Config{Nodes: processes, Seed: seed, Link: sim.Link{Latency: sim.Exponential(10 * time.Millisecond)}}
	for _, id := range r.Perm(processes)[:r.IntN(crashes+1)] {
		at := time.Duration(r.IntN(int(60 * time.Millisecond)))
		c.Faults = append(c.Faults, sim.CrashAfter(at, sim.ID(id), 1+r.IntN(processes)))
	}
	return c
}

func floodSet(rounds int, m flood.Mutant) trial.Service {
	once := &trial.Once{Length: flood.Run{Rounds: crashes + 1}.Length()}
	for id := range processes {
		once.Proposed = append(once.Proposed, flood.Decided{Value: id})
	}
	once.Config = func(seed uint64) sim.Config {
		c := flood.Setting{Processes: processes, Crashes: crashes, Rounds: crashes}.Draw(sim.NewRand(seed)).Config()
		c.Seed = seed
		return c
	}
	return trial.Service{Once: once, New: func(id sim.ID) sim.Node { return flood.Flawed(int(id), rounds, m) }}
}
