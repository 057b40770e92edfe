package pbft_test

import (
	"slices"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/pbft"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// third is a store on 3f replicas of which f lie, the primary among them.
func third(f int, c pbft.Config, a pbft.Attack) trial.Service {
	c.Faults, c.Archive = f, true
	s := trial.Service{Servers: 3 * f, Replies: f + 1, Weather: trial.Fair}
	for id := range sim.ID(f) {
		s.Faulty = append(s.Faulty, id)
	}
	s.New = func(id sim.ID) sim.Node {
		if slices.Contains(s.Faulty, id) {
			var deceived sim.Group
			for id := 2 * f; id < 3*f; id++ {
				deceived = append(deceived, sim.ID(id))
			}
			return pbft.Traitor(a, server(c), deceived)
		}
		return server(c)
	}
	return s
}

// archives are those of the servers that do not lie.
func archives(s trial.Service, w *sim.World) (list [][]consensus.Statement) {
	for id := range sim.ID(s.Servers) {
		if !slices.Contains(s.Faulty, id) {
			list = append(list, w.Node(id).(*consensus.Server).Log.(*pbft.Replica).Archive())
		}
	}
	return list
}

// TestAThirdOfLiars: with n = 3f the honest ones fork where n − f make a
// quorum, and everybody who has lied to both sides is convicted; where 2f + 1
// do they never fork, and stand still if the liars are mute.
func TestAThirdOfLiars(t *testing.T) {
	for f := 1; f <= 3; f++ {
		forks := 0
		for seed := uint64(1); seed <= 20; seed++ {
			s := third(f, pbft.Config{Quorum: 2 * f}, pbft.Equivocates)
			r, err := trial.Run(s, seed)
			if err != nil {
				t.Fatal(err)
			}
			evidence := pbft.Audit(archives(s, r.World)...)
			if r.Verdicts[0].Outcome == check.Violated {
				forks++
				if len(evidence) < f {
					t.Errorf("f = %d, seed %d: a fork, and only %v", f, seed, evidence)
				}
			}
			for _, e := range evidence {
				if !e.Genuine() || !slices.Contains(s.Faulty, e.Culprit) {
					t.Errorf("f = %d, seed %d: %v", f, seed, e)
				}
			}
			if seed == 1 {
				t.Log(r.Verdicts[0], evidence)
			}
		}
		if forks == 0 {
			t.Errorf("f = %d: 2f make a quorum of 3f, and no run forks", f)
		}
		t.Logf("f = %d: %d of 20 runs fork", f, forks)
		for _, a := range pbft.Attacks() {
			r, err := trial.Run(third(f, pbft.Config{}, a), 1)
			if err != nil || r.Verdicts[0].Outcome != check.Holds {
				t.Errorf("f = %d, %v: %v %v", f, a, err, r.Verdicts)
			}
			if a == pbft.Mute && (r.Decided > 0 || r.Ended < 30*time.Second) {
				t.Errorf("f = %d of 3f are mute, and %d requests decided", f, r.Decided)
			}
		}
	}
}

// TestForksAreAccountable: whatever the liars do, and whatever the network does
// besides, a fork of the honest ones convicts f of them at least, and nobody honest
// is ever convicted.
func TestForksAreAccountable(t *testing.T) {
	runs := uint64(1200)
	if !sample.All() {
		runs = 200
	}
	forks := map[pbft.Attack]int{}
	for seed := uint64(1); seed <= runs; seed++ {
		f, attack := 1+int(seed/7%2), pbft.Attacks()[seed%7]
		s := third(f, pbft.Config{Quorum: 2 * f, Checkpoint: 5}, attack)
		s.Weather = windy
		r, err := trial.Run(s, seed)
		if err != nil {
			t.Fatal(err)
		}
		evidence := pbft.Audit(archives(s, r.World)...)
		if r.Verdicts[0].Outcome == check.Violated {
			forks[attack]++
			if len(evidence) < f {
				t.Errorf("seed %d, f = %d, %v: %v, and only %v", seed, f, attack, r.Verdicts[0], evidence)
			}
		}
		for _, e := range evidence {
			if !e.Genuine() || !slices.Contains(s.Faulty, e.Culprit) {
				t.Errorf("seed %d, %v: %v", seed, attack, e)
			}
		}
	}
	t.Log(forks)
	if forks[pbft.Equivocates] == 0 {
		t.Errorf("forks: %v", forks)
	}
}
