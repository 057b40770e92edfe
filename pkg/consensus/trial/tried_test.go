package trial_test

import (
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

type Pulse struct{ N int }

// batcher keeps its data only in memory, and answers from a timer. Its peers only send heartbeats.
type batcher struct {
	beats   int
	store   consensus.Store
	last    [8]consensus.Reply // of each client
	waiting []sim.ID
}

func (s *batcher) Start(env sim.Env) {
	if env.ID() > 0 {
		env.SetTimer("beat", 100*time.Millisecond)
	}
}

func (s *batcher) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case Pulse:
		s.beats = m.N
	case consensus.Request:
		if env.ID() > 0 { // clients also retry at Service.Others
			return
		}
		if m.Op > s.last[from].Op {
			s.last[from] = consensus.Reply{Op: m.Op, Answer: s.store.Apply(m.Command)}
		}
		s.waiting = append(s.waiting, from)
		env.SetTimer("flush", time.Millisecond)
	}
}

func (s *batcher) Timer(env sim.Env, name string) {
	if name == "beat" {
		s.beats++
		sim.Broadcast(env, Pulse{s.beats})
		env.SetTimer("beat", 100*time.Millisecond)
	}
	for _, client := range s.waiting {
		env.Send(client, s.last[client])
	}
	s.waiting = nil
}

func TestAnExhaustiveSearchTriesACrashIfAnswersNeedATimer(t *testing.T) {
	sample.Slow(t)
	s := trial.Service{Servers: 1, Others: 2, New: func(sim.ID) sim.Node { return &batcher{} }}
	s.Command = func(client int, op uint64) any {
		if op%2 == 1 {
			return consensus.Put{Key: "x", Value: int64(10*client) + int64(op)}
		}
		return consensus.Get{Key: "x"}
	}
	bounds, faults := trial.Bounds{Clients: 1, Operations: 2}, explore.Space{Timers: 2, Crashes: 1}
	if v, err := trial.SearchWithin(t, s, bounds, faults); err != nil || v.Outcome != explore.Broken {
		t.Error(v, err)
	}
}

func TestAReportNamesOnlyASeedThatRepeatsIt(t *testing.T) {
	s := adding("no sync")
	found, err := trial.Search(t.Context(), explore.Options{Runs: 1000, Aim: true}, s)
	if err != nil {
		t.Fatal(err)
	}
	if r, err := trial.Replay(s, found.Schedule); err != nil || r.Err() == nil || strings.Contains(r.Err().Error(), "seed") {
		t.Error(r.Err(), err)
	}
	if r, err := trial.Run(adding("invents"), 7); err != nil || !strings.HasPrefix(r.Err().Error(), "seed 7: ") {
		t.Error(r.Err(), err)
	}
}
