package game

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/move"
	"github.com/faultline-go/faultline/pkg/sim"
)

func TestEveryGameOpensInACluster(t *testing.T) {
	sample.Slow(t)
	for _, name := range append(Names(), "nakamoto") {
		spec, err := clusterSpec(name)
		if err != nil {
			t.Fatal(err)
		}
		answer := spec.Answer(cluster.Question{})
		r := answer.Recording
		if answer.Error != "" || r.Failure != nil {
			t.Errorf("%s does not open: %s %+v", name, answer.Error, r)
			continue
		}
		if r.Title == "" || r.Goal == "" || len(r.Flights) == 0 {
			t.Errorf("%s has the title %q, the goal %q and %d messages", name, r.Title, r.Goal, len(r.Flights))
		}
		if r.Reached == nil || *r.Reached >= 0 {
			t.Errorf("the goal of %s has no condition, or is reached without a move", name)
		}
		judged := false
		for _, f := range r.Frames {
			for _, v := range f.Verdicts {
				if judged = true; v.Outcome != "holds" && !strings.Contains(name, "/") {
					t.Errorf("%s without a move: %+v", name, v)
				}
			}
		}
		if !judged {
			t.Errorf("%s has no properties", name)
		}
		if !strings.HasPrefix(name, "ben-or") {
			if r.Pictures == nil || len(r.Pictures.SVGs) == 0 || r.Pictures.Error != "" {
				t.Errorf("%s has no picture: %+v", name, r.Pictures)
			}
		}
		if data, _ := json.Marshal(answer); len(data) > 400<<10 {
			t.Errorf("the first answer about %s has %d bytes", name, len(data))
		}
	}
}

// violations plays moves in a cluster, saves the run, and returns what its replay finds violated.
func violations(t *testing.T, name string, until time.Duration, moves ...move.Move) (properties []string) {
	t.Helper()
	spec, err := clusterSpec(name)
	if err != nil {
		t.Fatal(err)
	}
	q := cluster.Question{Want: "save", Until: until}
	for _, m := range moves {
		request, _ := m.Value.(int)
		q.Moves = append(q.Moves, cluster.Move{Move: m, Request: request})
	}
	answer := spec.Answer(q)
	saved, err := Decode([]byte(answer.File))
	if err != nil {
		t.Fatal(answer.Error, err)
	}
	run, err := saved.Replay()
	if err != nil || !run.Same {
		t.Fatalf("the replay is another run (%v)", err)
	}
	for _, v := range run.Verdicts {
		if !v.Passed() {
			properties = append(properties, v.Property)
		}
	}
	return properties
}

func TestAPaymentCanBeUndone(t *testing.T) {
	const ms = time.Millisecond
	moves := []move.Move{
		{Kind: move.Cut, At: 1, A: sim.Group{0}, B: sim.Group{1, 2, 3, 4}},
		{Kind: move.Request, At: 2, Process: 0, Value: 0}, {Kind: move.Request, At: 3, Process: 1, Value: 1},
		{Kind: move.Fire, At: 10 * ms, Process: 0, Timer: "found"}, {Kind: move.Fire, At: 20 * ms, Process: 0, Timer: "found"},
	}
	if got := violations(t, "nakamoto", 20*time.Second, moves...); got != nil {
		t.Errorf("while the partition lasts, %v is violated", got)
	}
	if got := violations(t, "nakamoto", 20*time.Second, append(moves, move.Move{Kind: move.Heal, At: 12 * time.Second})...); len(got) != 1 {
		t.Errorf("after the partition, %v is violated", got)
	}
	// The isolated miner n0 has the longer branch, and hears of the other one first.
	attack := slices.Clone(moves[:3])
	for i := range 8 {
		attack = append(attack, move.Move{Kind: move.Fire, At: time.Duration(10+i) * ms, Process: 0, Timer: "found"})
	}
	attack = append(attack, move.Move{Kind: move.Fire, At: 20 * ms, Process: 1, Timer: "found"}, move.Move{Kind: move.Fire, At: 21 * ms, Process: 1, Timer: "found"},
		move.Move{Kind: move.Heal, At: 300 * ms}, move.Move{Kind: move.Fire, At: 310 * ms, Process: 1, Timer: "found"})
	if got := violations(t, "nakamoto", 950*ms, attack...); got != nil {
		t.Errorf("before any miner has switched, %v is violated", got)
	}
	if got := violations(t, "nakamoto", 3*time.Second, append(attack, move.Move{Kind: move.Fire, At: time.Second, Process: 0, Timer: "found"})...); len(got) != 1 {
		t.Errorf("after the others have switched, %v is violated", got)
	}
	if got := violations(t, "nakamoto", 20*time.Second, moves[1]); got != nil {
		t.Errorf("with a single payment, %v is violated", got)
	}
}

// The Go that a cluster offers compiles, and fails because of the mutant's bug.
func TestTheGeneratedTestFails(t *testing.T) {
	sample.Slow(t)
	const ms = time.Millisecond
	spec, _ := clusterSpec("raft/read-without-round")
	answer := spec.Answer(cluster.Question{Want: "save", Until: 1300 * ms, Moves: []cluster.Move{
		{Move: move.Move{Kind: move.Hold, At: 2 * time.Microsecond, Messages: []move.Message{{Name: sim.MessageName{From: 3, To: 1, N: 99}, Copy: 1, Delays: []time.Duration{1}}}}},
		{Move: move.Move{Kind: move.Network, At: 1000 * ms, Scale: 1}},
		{Move: move.Move{Kind: move.Cut, At: 1100 * ms, A: sim.Group{2, 3}, B: sim.Group{0, 1, 4}}},
		{Move: move.Move{Kind: move.Fire, At: 1100*ms + 1, Process: 0, Timer: "election"}},
		{Move: move.Move{Kind: move.Request, At: 1150 * ms, Process: 0}},
		{Move: move.Move{Kind: move.Request, At: 1230 * ms, Process: 2}, Request: 1},
	}})
	source := "package saved\n\nimport (\"testing\"; \"time\")\n"
	for _, name := range []string{"consensus", "game", "sim"} {
		source += "import \"github.com/faultline-go/faultline/pkg/" + name + "\"\n"
	}
	path := filepath.Join(t.TempDir(), "saved_test.go")
	if err := os.WriteFile(path, []byte(source+answer.Test), 0o644); err != nil {
		t.Fatal(err)
	}
	if out, _ := exec.Command("go", "test", "-vet=off", path).CombinedOutput(); !strings.Contains(string(out), "linearizability: violated") {
		t.Errorf("%s%s\ngives\n%s", answer.Error, answer.Test, out)
	}
}

// The cluster has moves that play lacks, and its clients may abandon an operation.
// None of that may make a correct protocol look wrong.
func TestCorrectProtocolsSurviveRandomMoves(t *testing.T) {
	seeds := uint64(2)
	if sample.All() {
		seeds = 25
	}
	for _, name := range Protocols() {
		for seed := range seeds {
			spec, _ := clusterSpec(name)
			r, n, at := sim.NewRand(seed), spec.Config.Nodes+spec.Config.Clients, time.Duration(0)
			kinds := []move.Kind{move.Pause, move.Resume, move.Resume, move.Cut, move.Heal, move.Network}
			if spec.NoRestart == "" {
				kinds = append(kinds, move.Crash, move.Restart, move.Restart, move.Restart)
			}
			if spec.Requests != nil {
				kinds = append(kinds, slices.Repeat([]move.Kind{move.Request}, 8)...)
			}
			var moves []move.Move
			for range 40 {
				at += r.Duration(sim.Exponential(40 * time.Millisecond))
				id := sim.ID(r.IntN(n))
				m := move.Move{Kind: kinds[r.IntN(len(kinds))], At: at, Process: id, Value: r.IntN(2), Loss: 0.1, Scale: 0.5 + 3*r.Float64()}
				if m.Kind == move.Cut {
					m.A, m.B = sim.Group{id}, sim.Group{(id + 1) % sim.ID(n)}
				} else if m.Kind == move.Request {
					m.Process = spec.Requests[0].On[r.IntN(len(spec.Requests[0].On))]
				}
				moves = append(moves, m)
			}
			if got := violations(t, name, at+300*time.Millisecond, moves...); got != nil {
				t.Errorf("%s, seed %d: %v is violated", name, seed, got)
			}
		}
	}
}

func TestClusterRefusesWhatItCannotShow(t *testing.T) {
	for _, c := range []struct {
		name    string
		servers int
		want    string
	}{{"rafts", 0, "there is no protocol"}, {"pbft", 7, "always runs on 4 servers"}, {"raft", 99, "from 1 to 15"}} {
		if _, err := clusterSpec(c.name, ClusterOptions{Servers: c.servers}); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s with %d servers gives %v", c.name, c.servers, err)
		}
	}
}

// BenchmarkClusterAnswer measures the answer to a click, without the start of the program.
func BenchmarkClusterAnswer(b *testing.B) {
	for b.Loop() {
		spec, err := clusterSpec("raft")
		if err != nil {
			b.Fatal(err)
		}
		if _, err := json.Marshal(spec.Answer(cluster.Question{})); err != nil {
			b.Fatal(err)
		}
	}
}
