package tendermint

import (
	"fmt"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/converse"
	"github.com/faultline-go/faultline/pkg/sim"
)

// ordered is a world in which clients have asked all validators for commands by
// the time that ends.
func ordered(t *testing.T, c sim.Config, commands int, newNode func(*Replica, sim.ID) sim.Node, config Config) *sim.World {
	t.Helper()
	for i := range commands {
		for id := range sim.ID(c.Nodes) {
			ask := order{What: "ask", Value: fmt.Sprint("c", i)}
			c.Requests = append(c.Requests, sim.Request{When: sim.When{At: time.Duration(i) * 50 * time.Millisecond}, To: id, Message: ask})
		}
	}
	w, err := sim.New(c, func(id sim.ID) sim.Node {
		r := New(config, &converse.Diary{})
		return scripted{newNode(r, id), r}
	})
	if err != nil {
		t.Fatal(err)
	}
	return w
}

// TestNormalCase: with correct processes a decision takes three delays and
// (n − 1)(2n + 1) messages (§3.1; lines 19, 24 and 40 broadcast).
func TestNormalCase(t *testing.T) {
	for _, n := range []int{1, 4, 5, 7, 10} {
		c := sim.Config{Nodes: n, Link: sim.Link{Latency: sim.Constant(10 * time.Millisecond)}}
		w := ordered(t, c, 1, func(r *Replica, _ sim.ID) sim.Node { return r }, Config{Gossip: time.Hour})
		w.Run(time.Second)
		outs := w.Outputs()
		if len(outs) != n || w.Stats().Sent != uint64((n-1)*(2*n+1)) || n > 1 && outs[0].At != 30*time.Millisecond {
			t.Errorf("n = %d: %v, %v", n, outs, w.Stats())
		}
	}
}

// TestTermination: whatever the network has done before, once messages take no
// longer than a bound everything is decided, although timeouts begin below that
// bound, and one of four is mute (§4, termination).
func TestTermination(t *testing.T) {
	const commands, gst, bound = 5, time.Second, 60 * time.Millisecond
	slowest := time.Duration(0)
	for seed := range uint64(50) {
		c := sim.Config{Nodes: 4, Seed: seed + 1, Link: sim.Link{Latency: sim.Exponential(200 * time.Millisecond), Loss: 0.5},
			Timing: sim.Timing{Model: sim.PartiallySynchronous, GST: gst, Bound: bound}}
		w := ordered(t, c, commands, func(r *Replica, id sim.ID) sim.Node {
			if id == 3 {
				return sim.SilenceAll(r)
			}
			return r
		}, Config{Timeout: 20 * time.Millisecond})
		done := [3]int{}
		read := 0
		stop := w.RunUntil(func(w *sim.World) bool {
			for ; read < len(w.Outputs()); read++ {
				if out := w.Outputs()[read]; out.Node < 3 {
					done[out.Node]++
				}
			}
			return done == [3]int{commands, commands, commands} || w.Now() > time.Minute
		})
		if stop.Err != nil || w.Now() > time.Minute {
			t.Errorf("seed %d: %v after a minute: %v", seed+1, done, stop)
		}
		slowest = max(slowest, w.Now()-gst)
	}
	t.Log("everything was decided at most", slowest, "after GST")
}
