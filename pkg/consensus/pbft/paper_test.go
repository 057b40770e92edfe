package pbft

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/internal/testkit/converse"
	_ "github.com/faultline-go/faultline/pkg/internal/testkit/updateflag"
	"github.com/faultline-go/faultline/pkg/sim"
)

const ms = time.Millisecond

// world has scripted replicas, whom clients ask for so many things, one each
// millisecond.
func world(t *testing.T, c Config, under sim.Config, wishes int) *sim.World {
	t.Helper()
	under.Link = sim.Link{Latency: sim.Constant(10 * ms)}
	for i := range wishes {
		for id := range sim.ID(under.Nodes) {
			when := sim.When{At: time.Duration(i) * ms}
			under.Requests = append(under.Requests, sim.Request{When: when, To: id, Message: wish{fmt.Sprint("w", i)}})
		}
	}
	w, err := sim.New(under, func(sim.ID) sim.Node { return scripted{New(c, &converse.Diary{})} })
	if err != nil {
		t.Fatal(err)
	}
	return w
}

func replica(w *sim.World, id sim.ID) *Replica { return w.Node(id).(scripted).Replica }

// TestWaterMarks: what is kept does not grow with the number of requests, and
// nothing above the high water mark is accepted (§4.2, §4.3).
func TestWaterMarks(t *testing.T) {
	const k, wishes = 10, 500
	w := world(t, Config{Checkpoint: k}, sim.Config{Nodes: 4}, wishes)
	for range 250 {
		w.Run(5 * ms)
		for id := range sim.ID(4) {
			if kept := len(replica(w, id).slots); kept > 2*k {
				t.Fatalf("at %v replica %d keeps %d sequence numbers", w.Now(), id, kept)
			}
		}
	}
	for id := range sim.ID(4) {
		if r := replica(w, id); r.executed != wishes || r.stable != wishes || r.view != 0 {
			t.Errorf("replica %d: executed %d, stable %d, view %d", id, r.executed, r.stable, r.view)
		}
	}
}

// TestOneCannotForceAViewChange: the others go along with f + 1, not with one
// (§4.5.2); and one that is back from behind a cut has what they have.
func TestOneCannotForceAViewChange(t *testing.T) {
	under := sim.Config{Nodes: 4, Faults: []sim.Fault{sim.Partition(0, sim.Group{3}, sim.Group{0, 1, 2}), sim.Heal(2 * time.Second)}}
	w := world(t, Config{Timeout: 100 * ms}, under, 20)
	w.Run(4 * time.Second)
	for id := range sim.ID(4) {
		r := replica(w, id)
		if _, known := r.Leader(); r.executed != 20 || id < 3 && (r.view != 0 || !known) || id == 3 && known {
			t.Errorf("replica %d: executed %d, view %d, in it: %v", id, r.executed, r.view, known)
		}
	}
}

// TestTimeoutsDouble: with the first f primaries down, each view in vain gives
// the next one twice the time (§4.5.2), and there is a view that works.
func TestTimeoutsDouble(t *testing.T) {
	under := sim.Config{Nodes: 10, Faults: []sim.Fault{sim.Crash(0, 0), sim.Crash(0, 1), sim.Crash(0, 2)}, Record: sim.Everything}
	w := world(t, Config{Timeout: 100 * ms}, under, 1)
	w.Run(3 * time.Second)
	var changes []time.Duration
	trace := w.Trace()
	for _, e := range trace.Events {
		if e.Node == 9 && strings.Contains(trace.Line(e), "status view change") {
			changes = append(changes, e.At)
		}
	}
	// 100 ms for the request; then, from when the others ask too, 100 and 200.
	if got := fmt.Sprint(changes); got != "[100ms 210ms 420ms]" || replica(w, 9).executed != 1 {
		t.Errorf("view changes at %s, %d executed", got, replica(w, 9).executed)
	}
}

// signer signs what it is told to, and outputs the statement.
type signer struct{}

func (signer) Start(sim.Env)         {}
func (signer) Timer(sim.Env, string) {}
func (signer) Receive(env sim.Env, _ sim.ID, message any) {
	env.Output(consensus.Statement{Content: message, Signature: env.Sign(message)})
}

// TestAuditAcrossViews: who has committed a batch and asks for a later view must
// say so, unless a stable checkpoint covers it (§4.4).
func TestAuditAcrossViews(t *testing.T) {
	p := Place{View: 1, Seq: 7, Digest: 5}
	for _, c := range []struct {
		claim  Claim
		guilty bool
	}{
		{Claim{View: 2}, true}, {Claim{View: 2, Prepared: []Place{{View: 0, Seq: 7}}}, true}, {Claim{View: 2, Prepared: []Place{{View: 1, Seq: 6}}}, true},
		{Claim{View: 2, Prepared: []Place{p}}, false}, {Claim{View: 2, Stable: 7}, false}, {Claim{View: 1}, false},
	} {
		w, err := sim.New(sim.Config{Nodes: 1}, func(sim.ID) sim.Node { return signer{} })
		if err != nil {
			t.Fatal(err)
		}
		for _, content := range []any{Commit{Place: p}, c.claim} {
			if err := w.Request(0, content); err != nil {
				t.Fatal(err)
			}
		}
		w.Run(0)
		var archive []consensus.Statement
		for _, out := range w.Outputs() {
			archive = append(archive, out.Value.(consensus.Statement))
		}
		if found := Audit(archive); (len(found) == 1) != c.guilty || c.guilty && !found[0].Genuine() {
			t.Errorf("%+v: %v", c.claim, found)
		}
	}
}
