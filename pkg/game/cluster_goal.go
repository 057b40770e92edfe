package game

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/sim"
)

// patience is how long a client must have waited for a service to count as stalled.
const patience = time.Second

// clusterGoal returns the goal of the setup's cluster and its condition, which is nil if
// the goal is to violate a property. No property of a correct protocol can be violated, so
// it gets another goal. If held is set, every message waits for the reader.
func (s Setup) clusterGoal(held bool) (text string, reached func(*sim.World) bool) {
	if s.Story != "" {
		return fmt.Sprintf("Your goal: %s. The bug: %s", s.aim(), s.Story), nil
	}
	servers, _ := s.processes()
	challenge := fmt.Sprintf(" Then try to %s. You should fail, because this protocol is correct.", s.aim())
	switch {
	case s.Service.Once != nil:
		return "Crash a process before it decides, and get all the others to decide." + challenge, func(w *sim.World) bool { return survivorsDecided(w, servers) }
	case held:
		return "Deliver messages until a client gets an answer." + challenge, answered
	case s.Name == "raft":
		return "Crash the leader, and get another server elected.", leaderReplaced
	}
	return "Crash servers until a client gets no answer for one second.", func(w *sim.World) bool {
		return slices.ContainsFunc(everyone(servers), func(id sim.ID) bool { return !w.Up(id) }) && stalled(w)
	}
}

// survivorsDecided reports whether a process has crashed without a decision, and all that are up have decided.
func survivorsDecided(w *sim.World, processes int) bool {
	up, undecided := 0, 0
	for id := range sim.ID(processes) {
		decided := slices.ContainsFunc(w.Outputs(), func(out sim.Out) bool { return out.Node == id })
		switch {
		case w.Up(id) && !decided:
			return false
		case w.Up(id):
			up++
		case !decided:
			undecided++
		}
	}
	return up > 0 && undecided > 0
}

func answered(w *sim.World) bool {
	return slices.ContainsFunc(w.Outputs(), func(out sim.Out) bool {
		_, ok := out.Value.(sim.Return)
		return ok
	})
}

// leaderReplaced reports whether a server has been elected after its predecessor crashed.
func leaderReplaced(w *sim.World) bool {
	var elections []sim.Out
	for _, out := range w.Outputs() {
		if _, ok := out.Value.(raft.Elected); ok {
			elections = append(elections, out)
		}
	}
	if len(elections) < 2 {
		return false
	}
	old, next := elections[len(elections)-2], elections[len(elections)-1]
	return old.Node != next.Node && slices.ContainsFunc(w.Schedule().Faults, func(f sim.Fault) bool {
		return f.Kind == sim.FaultCrash && f.Node == old.Node && old.At <= f.At && f.At <= next.At
	})
}

// stalled reports whether a client that is up has had no answer for patience.
func stalled(w *sim.World) bool {
	since := map[sim.ID]time.Duration{}
	outputs := w.Outputs()
	for _, out := range outputs {
		switch out.Value.(type) {
		case sim.Invoke:
			if _, waiting := since[out.Node]; !waiting {
				since[out.Node] = out.At
			}
		case sim.Return:
			delete(since, out.Node)
		}
	}
	return slices.ContainsFunc(outputs, func(out sim.Out) bool {
		at, waiting := since[out.Node]
		return waiting && w.Up(out.Node) && w.Now()-at >= patience
	})
}
