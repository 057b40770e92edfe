package etcdraft

import (
	"reflect"
	"testing"
	"time"

	"go.etcd.io/raft/v3"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/sim"
)

// watched is a server whose election timer is compared, after each event, with
// the count that the library itself keeps.
type watched struct {
	*consensus.Server
	replica *Replica
	ticks   int // since our timer began anew
	differs func(w *watched, library int)
	events  *int
}

// watchedEnv sees timers begin.
type watchedEnv struct {
	sim.Env
	w *watched
}

func (e watchedEnv) SetTimer(name string, after time.Duration) {
	if name == electionTimer {
		e.w.ticks = 0
	}
	e.Env.SetTimer(name, after)
}

func (w *watched) Start(env sim.Env) { w.Server.Start(watchedEnv{env, w}); w.compare() }

func (w *watched) Receive(env sim.Env, from sim.ID, message any) {
	w.Server.Receive(watchedEnv{env, w}, from, message)
	w.compare()
}

func (w *watched) Timer(env sim.Env, name string) {
	if name == tickTimer {
		w.ticks++
	}
	w.Server.Timer(watchedEnv{env, w}, name)
	w.compare()
}

// compare leaves leaders out, who have no election timer, and pre-candidates:
// the library's own timer would have set the count to zero before it became
// one, and Campaign does not. It is looked at only beside a known leader.
func (w *watched) compare() {
	if s := w.replica.seen.RaftState; s == raft.StateLeader || s == raft.StatePreCandidate {
		return
	}
	*w.events++
	count := int(reflect.ValueOf(w.replica.node).Elem().FieldByName("raft").Elem().FieldByName("electionElapsed").Int())
	if count != w.ticks {
		w.differs(w, count)
	}
}

// TestTimersAreTheLibrarys: our election timers begin anew exactly when the
// library counts from zero, in storms, with all its settings.
func TestTimersAreTheLibrarys(t *testing.T) {
	for _, c := range []Config{{}, {PreVote: true, SnapshotEvery: 2}, {CheckQuorum: true}, {PreVote: true, CheckQuorum: true, SnapshotEvery: 3}} {
		events := 0
		for seed := range uint64(50) {
			service := trial.Service{Servers: 3, New: func(sim.ID) sim.Node {
				w := &watched{events: &events, differs: func(w *watched, library int) {
					t.Errorf("%+v, seed %d: server %d, a %v, is %d ticks after its timer began, and the library counts %d", c, seed, w.replica.id, w.replica.seen.RaftState, w.ticks, library)
				}}
				w.Server = consensus.NewServer(&consensus.Store{}, true, func(app consensus.ReadApplication) consensus.Log {
					w.replica = New(c, app)
					return w.replica
				})
				return w
			}}
			if _, err := trial.Run(service, seed+1); err != nil {
				t.Fatal(err)
			}
			if t.Failed() {
				return
			}
		}
		if events < 20_000 {
			t.Errorf("%+v: only %d events were looked at", c, events)
		}
	}
}

// TestTheLibrarysDiceDoNotMatter runs the same seeds twice, while others run
// beside them on other cores: what the library draws from crypto/rand differs,
// and the runs do not.
func TestTheLibrarysDiceDoNotMatter(t *testing.T) {
	const runs = 200
	service := trial.Service{Servers: 3, New: func(sim.ID) sim.Node {
		return consensus.NewServer(&consensus.Store{}, true, func(app consensus.ReadApplication) consensus.Log {
			return New(Config{PreVote: true, CheckQuorum: true, SnapshotEvery: 4}, app)
		})
	}}
	var sums [2][runs]uint64
	for i := range sums {
		_, err := explore.Seeds(t.Context(), explore.Options{Runs: runs}, func(seed uint64) error {
			r, err := trial.Run(service, seed)
			sums[i][seed-1] = r.World.Checksum()
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if sums[0] != sums[1] || sums[0][0] == sums[0][1] {
		t.Error("two runs with the same seed differ, or two seeds do not")
	}
}
