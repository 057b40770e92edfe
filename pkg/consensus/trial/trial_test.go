package trial_test

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/sim"
)

// sole is a log of one replica: what is on its disk is decided. Its fields are
// the mistakes that the checks must find.
type sole struct {
	app     consensus.ReadApplication
	next    uint64
	unsaid  bool // delivers before it has synced
	twice   bool // delivers each entry a second time
	invents bool // delivers a command that nobody proposed
	deaf    bool // proposes every other command only
	calls   int
}

type record struct{ Command any }

func init() { sim.Messages(record{}) }

func (s *sole) Start(env sim.Env) {
	_, end := env.Disk().Bounds("log")
	for i := range end {
		var r record
		env.Disk().At("log", i, &r)
		s.deliver(env, r.Command)
	}
}

func (s *sole) Receive(sim.Env, sim.ID, any)    {}
func (s *sole) Timer(sim.Env, string)           {}
func (s *sole) Leader() (id sim.ID, known bool) { return 0, true }

func (s *sole) deliver(env sim.Env, command any) {
	s.next++
	s.app.Deliver(env, consensus.Entry{Index: s.next, Command: command})
}

func (s *sole) Propose(env sim.Env, command any) bool {
	if s.calls++; s.deaf && s.calls > 3 {
		return true
	}
	env.Disk().Append("log", record{command})
	if s.invents {
		command = consensus.Proposal{Client: 1, Op: 1, Command: consensus.Put{Key: "x", Value: 7}}
	}
	if !s.unsaid {
		env.Disk().Sync()
	}
	s.deliver(env, command)
	if s.twice {
		s.next--
		s.deliver(env, command)
	}
	return true
}

func service(with sole) trial.Service {
	return trial.Service{Servers: 1, New: func(sim.ID) sim.Node {
		return consensus.NewServer(&consensus.Store{}, false, func(app consensus.ReadApplication) consensus.Log {
			log := with
			log.app = app
			return &log
		})
	}}
}

// TestOneServer has nobody to disagree with: everything must hold, in storms
// that crash it in the middle of events.
func TestOneServer(t *testing.T) {
	ended := 0
	result, err := explore.Seeds(t.Context(), explore.Options{Runs: 500}, func(seed uint64) error {
		r, err := trial.Run(service(sole{}), seed)
		if err == nil {
			err = r.Err()
		}
		return err
	})
	if err != nil || len(result.Failures) > 0 {
		t.Error(result, err)
	}
	for seed := range uint64(20) {
		r, err := trial.Run(service(sole{}), seed+1)
		if err == nil && r.Decided >= 12 && r.World.Stats().Crashes > 0 {
			ended++
		}
	}
	if ended < 10 {
		t.Errorf("only %d of 20 runs crashed the server and went on", ended)
	}
}

// TestMistakesAreFound expects each mistake to violate the property that it is
// about, in a few hundred runs.
func TestMistakesAreFound(t *testing.T) {
	for want, with := range map[string]sole{
		"linearizability": {unsaid: true}, "integrity": {twice: true}, "validity": {invents: true}, "termination": {deaf: true},
	} {
		found := map[string]bool{}
		for seed := range uint64(300) {
			r, err := trial.Run(service(with), seed+1)
			if err != nil {
				t.Fatal(err)
			}
			for _, v := range r.Verdicts {
				found[v.Property] = found[v.Property] || v.Outcome == check.Violated
			}
			if v := r.Violated(); v != nil && v.Property == want && !strings.Contains(r.Err().Error(), want) {
				t.Error(r.Err())
			}
		}
		if !found[want] {
			t.Errorf("%+v: found %v, want %s", with, found, want)
		}
	}
}

// TestTwoWhoDisagree delivers on each of two servers what only it was asked.
func TestTwoWhoDisagree(t *testing.T) {
	s := service(sole{})
	s.Servers = 2
	r, err := trial.Run(s, 1)
	if err != nil || r.Verdicts[0].Outcome != check.Violated || !strings.Contains(r.Verdicts[0].Reason, "as entry 1") {
		t.Errorf("%v, %+v", err, r.Verdicts)
	}
}

func TestSameRunTwice(t *testing.T) {
	a, _ := trial.Run(service(sole{}), 7)
	b, _ := trial.Recorded(service(sole{}), 7)
	if a.World.Checksum() != b.World.Checksum() || b.World.Trace() == nil || len(b.World.Trace().Events) == 0 {
		t.Error("recording changes a run, or records nothing")
	}
}

// TestRepeatedCommands repeats each command at once. Only a workload with an
// Add can tell.
func TestRepeatedCommands(t *testing.T) {
	for _, workload := range []struct {
		name    string
		command func(int, uint64) any
		seen    bool
	}{{"registers", trial.Registers, false}, {"mixed", trial.Mixed, true}} {
		s := trial.Service{Servers: 1, Command: workload.command, New: func(sim.ID) sim.Node {
			return consensus.NewServer(&repeating{}, false, func(app consensus.ReadApplication) consensus.Log { return &sole{app: app} })
		}}
		seen := false
		for seed := range uint64(20) {
			r, err := trial.Run(s, seed+1)
			if err != nil {
				t.Fatal(err)
			}
			seen = seen || r.Violated() != nil
		}
		if seen != workload.seen {
			t.Errorf("%s: a violation was seen: %v, want %v", workload.name, seen, workload.seen)
		}
	}
}

// repeating is a store that applies each command twice.
type repeating struct{ consensus.Store }

func (r *repeating) Apply(command any) any {
	r.Store.Apply(command)
	return r.Store.Apply(command)
}

// TestCommandsWithoutModel expects a word on what is missing. The command has a
// slice, which cannot be a map's key.
func TestCommandsWithoutModel(t *testing.T) {
	s := service(sole{})
	s.Command = func(int, uint64) any { return batch{[]int64{1}} }
	r, err := trial.Run(s, 1)
	if err != nil || r.Violated() != nil || r.Err() == nil || !strings.Contains(r.Err().Error(), "a trial_test.batch, which a store does not know: set Clients.Model") {
		t.Errorf("%v, %v", err, r.Err())
	}
}

type batch struct{ List []int64 }

func init() { sim.Messages(batch{}) }
