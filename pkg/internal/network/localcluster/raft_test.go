package localcluster

import (
	"fmt"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/pbft"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/internal/network/realnode"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// nodeVariable tells the children, which are copies of the test program, what to run.
const nodeVariable = "TEST_NODE"

// pidVariable names a folder into which the children write their process IDs.
const pidVariable = "TEST_PIDS"

func newNode(id sim.ID) sim.Node {
	if dir := os.Getenv(pidVariable); dir != "" && os.Getenv(childVariable) != "" {
		os.WriteFile(fmt.Sprintf("%s/%d.pid", dir, id), fmt.Append(nil, os.Getpid()), 0o600)
	}
	kind := os.Getenv(nodeVariable)
	server := consensus.NewServer(&consensus.Store{}, true, func(app consensus.ReadApplication) consensus.Log {
		if kind == "pbft" {
			return pbft.New(pbft.Config{Timeout: 5 * time.Second}, app)
		}
		return raft.New(raft.Config{ElectionMin: 300 * time.Millisecond, Heartbeat: 50 * time.Millisecond, SnapshotEvery: 25}, app)
	})
	if kind == "no-sync" {
		return neverSyncs{server}
	}
	return server
}

func TestMain(m *testing.M) {
	ServeIfChild(newNode)
	os.Exit(m.Run())
}

// neverSyncs is a mutant whose calls of Sync do nothing.
type (
	neverSyncs struct{ sim.Node }
	lazyEnv    struct{ sim.Env }
	lazyDisk   struct{ sim.Disk }
)

func (n neverSyncs) Receive(env sim.Env, from sim.ID, m any) { n.Node.Receive(lazyEnv{env}, from, m) }
func (n neverSyncs) Timer(env sim.Env, name string)          { n.Node.Timer(lazyEnv{env}, name) }
func (e lazyEnv) Disk() sim.Disk                             { return lazyDisk{e.Env.Disk()} }
func (lazyDisk) Sync()                                       {}

var servers, clients = []sim.ID{0, 1, 2}, []sim.ID{3, 4, 5}

// experiment is three servers in their own processes, and three clients in this one.
type experiment struct {
	*Cluster
	t *testing.T

	mu      sync.Mutex
	outputs []sim.Out
	leader  sim.ID // of the highest term
	term    uint64
}

func begin(t *testing.T, kind string) *experiment {
	t.Setenv(nodeVariable, kind)
	x := &experiment{t: t}
	var err error
	x.Cluster, err = Open(t.Context(), Settings{Nodes: 3, Clients: 3}, x.record)
	x.must(err)
	t.Cleanup(x.Close)
	x.must(x.Start(servers...))
	for i, id := range clients {
		x.must(x.Embed(id, &sim.Client{
			Operations: 1 << 30, To: servers[i], Next: true, Timeout: 200 * time.Millisecond, Think: sim.Uniform(0, 20*time.Millisecond),
			Request: func(op uint64) any {
				if op%4 == 0 { // a counter reveals every lost or repeated update
					return consensus.Request{Op: op, Command: consensus.Add{Key: "counter", Amount: 1}}
				}
				return consensus.Request{Op: op, Command: trial.Registers(i, op)}
			},
			Answer: consensus.Answered,
		}))
	}
	return x
}

func (x *experiment) must(err error) {
	x.t.Helper()
	if err != nil {
		x.t.Fatal(err)
	}
}

func (x *experiment) record(e realnode.Event) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if e.Kind == realnode.Problem {
		x.t.Error(describe(e))
	}
	if elected, ok := e.Value.(raft.Elected); ok && elected.Term > x.term {
		x.leader, x.term = e.Node, elected.Term
	}
	x.outputs = append(x.outputs, sim.Out{At: e.At, Node: e.Node, Value: e.Value})
}

func (x *experiment) history() []sim.Operation {
	x.mu.Lock()
	defer x.mu.Unlock()
	return sim.Operations(x.outputs)
}

// completed counts the answered operations that a client has begun after a given time.
func (x *experiment) completed(client sim.ID, after time.Duration) (n int) {
	for _, o := range x.history() {
		if o.Client == client && o.Invoked > after && !o.Pending {
			n++
		}
	}
	return n
}

// progress waits until each of these clients has begun and completed eight more operations,
// and returns the latest leader.
func (x *experiment) progress(phase string, clients ...sim.ID) sim.ID {
	x.t.Helper()
	start := time.Since(x.Epoch)
	for _, client := range clients {
		for x.completed(client, start) < 8 {
			if time.Sleep(20 * time.Millisecond); time.Since(x.Epoch) > start+2*time.Minute {
				x.t.Fatalf("%s: client %d makes no progress", phase, client)
			}
		}
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.leader
}

func (x *experiment) verdict() check.Verdict {
	x.Kill(clients...)
	command := func(input any) any { return input.(consensus.Request).Command }
	model := check.Model{
		Initial: consensus.Pairs{},
		Apply: func(state, input any) (next, output any) {
			var store consensus.Store
			store.Restore(state)
			output = store.Apply(command(input))
			return store.Snapshot(), output
		},
	}
	history := x.history()
	verdict := check.Linearizable(model, history)
	x.t.Logf("%d operations: %v", len(history), verdict)
	return verdict
}

func TestRaftIsLinearizableInRealProcesses(t *testing.T) {
	sample.Slow(t)
	x := begin(t, "raft")
	leader := x.progress("at first", clients...)

	x.Kill(leader)
	killed := leader
	leader = x.progress("after kill -9 of the leader", clients...)

	// The restarted server must catch up, because the majority now needs it.
	x.must(x.Start(killed))
	x.Partition([]sim.ID{leader, clients[0]})
	cut := time.Since(x.Epoch)
	x.progress("with the leader cut off", clients[1:]...)
	if n := x.completed(clients[0], cut); n > 0 {
		t.Errorf("the minority has completed %d operations", n)
	}
	x.Partition()
	x.progress("after the partition", clients...)

	x.Kill(servers...)
	x.must(x.Start(servers...))
	x.progress("after all servers have restarted from their disks", clients...)
	if v := x.verdict(); v.Outcome != check.Holds {
		t.Error(v)
	}
	if x.Close(); slices.ContainsFunc(x.All(), x.Up) {
		t.Error("a process is still running")
	}
}

func TestARaftThatNeverSyncsIsCaught(t *testing.T) {
	sample.Slow(t)
	x := begin(t, "no-sync")
	x.progress("at first", clients...)
	x.Kill(servers...)
	x.must(x.Start(servers...))
	x.progress("after the restart", clients...)
	if v := x.verdict(); v.Outcome != check.Violated {
		t.Error(v)
	}
}
