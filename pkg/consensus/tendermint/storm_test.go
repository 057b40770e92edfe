package tendermint_test

import (
	"flag"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/tendermint"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

var storms = flag.Int("storms", 10_000, "how many seeds of attacks and faults the storm tests try")

// server is a key-value store over Tendermint.
func server(c tendermint.Config) *consensus.Server {
	return consensus.NewServer(&consensus.Store{}, false, func(app consensus.ReadApplication) consensus.Log {
		return tendermint.New(c, app)
	})
}

// lie makes a server that lies.
type lie func(c tendermint.Config) sim.Node

// service has n servers, of which the last ones lie, each in its way.
func service(n int, c tendermint.Config, lies ...lie) trial.Service {
	honest := n - len(lies)
	s := trial.Service{Servers: n, Replies: len(lies) + 1, New: func(id sim.ID) sim.Node {
		if int(id) < honest {
			return server(c)
		}
		return lies[int(id)-honest](c)
	}}
	for i := range lies {
		s.Faulty = append(s.Faulty, sim.ID(honest+i))
	}
	return s
}

// by is a liar of this package's.
func by(a tendermint.Attack) lie {
	return func(c tendermint.Config) sim.Node { return a.On(server(c)) }
}

var (
	some = sim.Group{0, 1}
	lies = []lie{
		by(tendermint.Attack{Silent: true}),
		by(tendermint.Attack{Split: some}),
		by(tendermint.Attack{Split: some, Greedy: true}),
		by(tendermint.Attack{Withhold: true}),
		by(tendermint.Attack{Forge: true, Greedy: true}),
		by(tendermint.Attack{Split: sim.Group{0, 1, 2}, Stale: true, Greedy: true, Withhold: true}),
		func(c tendermint.Config) sim.Node { return sim.SilenceAll(server(c)) },
		func(c tendermint.Config) sim.Node { return sim.Silence(server(c), some) },
		func(c tendermint.Config) sim.Node { return sim.Replay(server(c), 0.2) },
		func(c tendermint.Config) sim.Node { return sim.Delay(server(c), sim.Uniform(0, 400*time.Millisecond)) },
		func(c tendermint.Config) sim.Node { // clients are 4 to 6, or 7 to 9
			return sim.Twins(server(c), server(c), sim.Group{0, 1, 4, 5, 7, 8}, sim.Group{1, 2, 3, 5, 6, 8, 9})
		},
		func(c tendermint.Config) sim.Node { return server(c) },
	}
)

// TestStorms expects every property to hold with up to f liars, while servers
// crash, messages are lost and the network is cut; and termination once it is
// calm, when delays are around 15 ms and timeouts begin at 100 ms. Nobody who is
// correct is ever accused.
func TestStorms(t *testing.T) {
	runs := *storms
	if !sample.All() {
		runs /= 20
	}
	began := time.Now()
	result, err := explore.Seeds(t.Context(), explore.Options{First: sample.Seed(t), Runs: runs}, func(seed uint64) error {
		which := int(seed) % len(lies)
		s := service(4, tendermint.Config{Batch: 1 + int(seed)%3}, lies[which])
		if seed%25 == 0 {
			s = service(7, tendermint.Config{}, lies[which], lies[int(seed/25)%len(lies)])
		}
		s.Also = func(w *sim.World) []check.Verdict { return []check.Verdict{justice(w, s.Faulty)} }
		r, err := trial.Run(s, seed)
		if err == nil {
			err = r.Err()
		}
		if err != nil {
			err = fmt.Errorf("lie %d: %w", which, err)
		}
		return err
	})
	if err != nil || len(result.Failures) > 0 {
		t.Error(result, err)
	}
	t.Log(result, time.Since(began))
}

// justice says whether all evidence is genuine, and against liars.
func justice(w *sim.World, liars sim.Group) check.Verdict {
	v := check.Verdict{Property: "justice", Outcome: check.Holds, Offending: -1}
	for _, o := range w.Outputs() {
		e, ok := o.Value.(consensus.Evidence)
		if ok && !slices.Contains(liars, o.Node) && (!e.Genuine() || !slices.Contains(liars, e.Culprit)) {
			v.Outcome, v.Reason = check.Violated, fmt.Sprintf("At %v server %d put out: %v.", o.At, o.Node, e)
		}
	}
	return v
}

// TestForksAreAccountable lets two of four servers lie. They can make the others
// decide differently, and whenever they do, what the others have heard convicts
// both. Nobody else is ever convicted, or a suspect, whatever crashes have taken.
func TestForksAreAccountable(t *testing.T) {
	conspiracy := by(tendermint.Attack{Split: sim.Group{0}, Friends: sim.Group{2, 3}, Greedy: true, Withhold: true})
	runs, forks := sample.Size(800), 0
	for seed := uint64(1); seed <= uint64(runs); seed++ {
		s := service(4, tendermint.Config{Archive: true}, conspiracy, conspiracy)
		s.Weather = trial.Storm
		crashes := seed%4 == 0
		if !crashes {
			s.Weather.Crashes = 0
		}
		r, err := trial.Run(s, seed)
		if err != nil {
			t.Fatal(err)
		}
		var heard [][]consensus.Statement
		for id := range sim.ID(2) {
			heard = append(heard, r.World.Node(id).(*consensus.Server).Log.(*tendermint.Replica).Archive())
		}
		guilty := tendermint.Audit(3, heard...)
		for _, e := range slices.Concat(guilty, tendermint.Suspects(3, heard...)) {
			if !e.Genuine() || !slices.Contains(s.Faulty, e.Culprit) {
				t.Errorf("seed %d: %v", seed, e)
			}
		}
		if r.Verdicts[0].Outcome == check.Violated && !crashes {
			if forks++; len(guilty) < 2 {
				t.Errorf("seed %d: %v Only %v", seed, r.Verdicts[0], guilty)
			}
		}
	}
	t.Log(forks, "forks")
	if 20*forks < runs {
		t.Errorf("only %d forks", forks)
	}
}

// TestHalves lets a conspiracy tell two halves of the honest servers two values.
// With f + 1 liars of 3f + 1 the halves can decide differently; with f they never do.
func TestHalves(t *testing.T) {
	safe := sample.Size(*storms / 50)
	for _, c := range []struct{ servers, liars, runs int }{{4, 1, safe}, {4, 2, 20}, {10, 3, safe}, {10, 4, 20}} {
		s, forks := halved(c.servers, c.liars), 0
		for seed := range uint64(c.runs) {
			r, err := trial.Run(s, seed+1)
			if err != nil {
				t.Fatal(err)
			}
			if r.Verdicts[0].Outcome == check.Violated {
				forks++
			}
		}
		t.Logf("%d liars of %d: %d of %d runs fork", c.liars, c.servers, forks, c.runs)
		if able := 3*c.liars >= c.servers; able != (forks > 0) {
			t.Errorf("%d liars of %d: %d of %d runs fork", c.liars, c.servers, forks, c.runs)
		}
	}
}

// halved is a service whose last servers conspire against the first half of the
// others.
func halved(servers, liars int) trial.Service {
	conspiracy := tendermint.Attack{Greedy: true}
	for id := range sim.ID(servers) {
		switch honest := servers - liars; {
		case int(id) >= honest:
			conspiracy.Friends = append(conspiracy.Friends, id)
		case int(id) < honest/2:
			conspiracy.Split = append(conspiracy.Split, id)
		}
	}
	s := service(servers, tendermint.Config{}, slices.Repeat([]lie{by(conspiracy)}, liars)...)
	s.Weather = trial.Fair
	return s
}
