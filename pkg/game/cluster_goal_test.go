package game

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/move"
	"github.com/faultline-go/faultline/pkg/sim"
)

func crashes(at time.Duration, ids ...sim.ID) (moves []move.Move) {
	for _, id := range ids {
		moves = append(moves, move.Move{Kind: move.Crash, At: at, Process: id})
	}
	return moves
}

func TestGoalsNoticeWhenTheyAreReached(t *testing.T) {
	const ms = time.Millisecond
	type attempt struct {
		name      string
		options   ClusterOptions
		until     time.Duration
		near, win []move.Move // near is not quite enough
	}
	doubleSpend := []move.Move{
		{Kind: move.Cut, At: 1, A: sim.Group{0}, B: sim.Group{1, 2, 3, 4}},
		{Kind: move.Request, At: 2, Process: 0, Value: 0}, {Kind: move.Request, At: 3, Process: 1, Value: 1},
		{Kind: move.Fire, At: 10 * ms, Process: 0, Timer: "found"}, {Kind: move.Fire, At: 20 * ms, Process: 0, Timer: "found"},
		{Kind: move.Heal, At: 12 * time.Second},
	}
	staleRead := []move.Move{
		{Kind: move.Cut, At: 1100 * ms, A: sim.Group{2, 3}, B: sim.Group{0, 1, 4}}, {Kind: move.Fire, At: 1100*ms + 1, Process: 0, Timer: "election"},
		{Kind: move.Request, At: 1150 * ms, Process: 0}, {Kind: move.Request, At: 1230 * ms, Process: 2, Value: 1},
	}
	isolate := []move.Move{{Kind: move.Cut, At: 450 * ms, A: sim.Group{2}, B: sim.Group{0, 1, 3, 4}}}
	attempts := []attempt{
		{"raft", ClusterOptions{}, time.Second, append(isolate, crashes(451*ms, 0)...), crashes(450*ms, 2)},
		{"paxos", ClusterOptions{}, 1600 * ms, crashes(250*ms, 3, 4), crashes(250*ms, 2, 3, 4)},
		{"pbft", ClusterOptions{}, 1600 * ms, crashes(290*ms, 3), crashes(290*ms, 2, 3)},
		{"tendermint", ClusterOptions{}, 1600 * ms, crashes(290*ms, 3), crashes(290*ms, 2, 3)},
		{"paxos", ClusterOptions{Hold: true}, 1600 * ms, crashes(ms, 0), []move.Move{{Kind: move.Network, At: ms, Scale: 1}}},
		{"ben-or", ClusterOptions{}, time.Second, crashes(900*ms, 0), crashes(ms, 0)},
		{"nakamoto", ClusterOptions{}, 20 * time.Second, doubleSpend[:5], doubleSpend},
		{"casper", ClusterOptions{}, 30 * time.Second, crashes(time.Second, 0, 1, 2), crashes(time.Second, 0, 1, 2, 3)},
		{"raft/read-without-round", ClusterOptions{}, 1300 * ms, staleRead[:3], staleRead},
	}
	for _, name := range Protocols() {
		if !slices.ContainsFunc(attempts, func(a attempt) bool { return a.name == name }) {
			attempts = append(attempts, attempt{name: name, until: 1600 * ms, win: crashes(290*ms, 0, 1, 2)})
		}
	}
	for _, a := range attempts {
		reached := func(moves []move.Move) bool {
			spec, err := clusterSpec(a.name, a.options)
			if err != nil {
				t.Fatal(err)
			}
			spec.Picture, spec.State = nil, func(sim.ID) any { return nil }
			spec.NeedsMove = len(moves) > 0 // the condition itself must be false at first
			q := cluster.Question{Until: a.until}
			for _, m := range moves {
				request, _ := m.Value.(int)
				q.Moves = append(q.Moves, cluster.Move{Move: m, Request: request})
			}
			answer := spec.Answer(q)
			if answer.Error != "" || strings.Contains(strings.Join(answer.Recording.Notes, " "), "panicked") {
				t.Fatalf("%s: %+v", a.name, answer)
			}
			return *answer.Recording.Reached >= 0
		}
		if first, near, win := reached(nil), a.near != nil && reached(a.near), reached(a.win); first || near || !win {
			t.Errorf("%s %+v: reached without a move: %v, by too little: %v, by the winning moves: %v", a.name, a.options, first, near, win)
		}
	}
}
