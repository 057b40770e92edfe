package clocksync

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// TimeServer returns a node that answers each Ask immediately.
func TimeServer() sim.Node {
	return exercise.NodeFunc(func(env sim.Env, from sim.ID, message any) {
		if ask, ok := message.(Ask); ok {
			env.Send(from, Tell{T1: ask.T1, T2: env.Now(), T3: env.Now()})
		}
	})
}

// Accurate returns an error if, from 10 s on, a clock is off by more than Close.
func Accurate(w *sim.World) error {
	if w.Now() < 10*time.Second {
		return nil
	}
	for id := range sim.ID(w.Schedule().Nodes) {
		if off := (w.ClockOf(id) - w.Now()).Abs(); off > Close {
			return fmt.Errorf("%s's clock is off by %v", exercise.NameOf(w, id), off.Round(10*time.Microsecond))
		}
	}
	return nil
}

// Caption shows how far ahead a process's clock is.
func Caption(w *sim.World, id sim.ID) string {
	return fmt.Sprintf("%+.1f ms", (w.ClockOf(id)-w.Now()).Seconds()*1000)
}
