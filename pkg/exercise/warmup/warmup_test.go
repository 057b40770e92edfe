package warmup

import (
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
)

// pinger sends a Ping every Timeout, whatever it receives.
type pinger struct{ lesson.Idle }

func (p pinger) Start(env sim.Env) { p.Timer(env, "ping") }

func (pinger) Timer(env sim.Env, name string) {
	env.Send(ServerID, Ping{1})
	env.SetTimer(name, Timeout)
}

func TestTheClusterJudgesAClientThatNeverStops(t *testing.T) {
	server := exercise.NodeFunc(func(env sim.Env, from sim.ID, _ any) { env.Send(from, Pong{1}) })
	repair := sim.SetLink(Timeout/2, sim.Group{0, 1}, sim.Group{0, 1}, working)
	w, err := sim.New(sim.Config{Nodes: 2, Link: broken, Faults: []sim.Fault{repair}, Record: sim.Everything}, func(id sim.ID) sim.Node {
		if id == ServerID {
			return server
		}
		return pinger{}
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, step := range []struct {
		until            time.Duration
		recovered, stops bool
	}{{Timeout, false, true}, {Timeout * 3 / 2, true, true}, {Timeout * 5 / 2, true, false}} {
		w.Run(step.until - w.Now())
		if recovered, err := Recovered(w), Stops(w); recovered != step.recovered || (err == nil) != step.stops {
			t.Errorf("at %v, Recovered is %v and Stops returns %v; want %+v", w.Now(), recovered, err, step)
		}
	}
}
