package experiment

import (
	"reflect"
	"slices"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/pbft"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/sim"
)

var pbftSteps = &Experiment{
	Name:  "pbft",
	About: "Clients send commands to PBFT, one after the other, while the first servers to lead are traitors.",
	Runs:  20,
	Params: traitorParams("How many of them are traitors; these lead the first views.",
		"What the traitors do: stay silent or lie; see pbft.Attack. The servers that they deceive are the last third.",
		"How long a server waits for a request to be executed before it asks for a new leader; this doubles after each leader that fails.", convert.All(pbft.Attacks(), pbft.Attack.String)),
	Metrics: slices.Concat(traitorMetrics, []Metric{
		{Name: "messages", Unit: "per command", About: "The mean number of messages between servers per command, not counting the first command to be ordered."},
		{Name: "first", Unit: "ms", About: "The time from the start to the first answer, including any leader changes before it."},
		{Name: "views", About: "How many leaders there were."},
	}),
	Perform: performPBFT,
}

func performPBFT(t *Trial) error {
	measurePBFT(t, amongTraitors(t, func(id sim.ID) sim.Node { return pbftServer(t, id) }))
	return nil
}

func pbftServer(t *Trial, id sim.ID) sim.Node {
	c := pbft.Config{Faults: t.Int("faults"), Quorum: t.Int("quorum"), Timeout: t.Time("timeout"), Archive: true}
	server := consensus.NewServer(&consensus.Store{}, false, func(app consensus.ReadApplication) consensus.Log { return pbft.New(c, app) })
	if int(id) >= t.Int("faulty") {
		return server
	}
	return pbft.Traitor(choiceOf(t, "attack", pbft.Attacks()), server, deceived(t))
}

func measurePBFT(t *Trial, w *sim.World) {
	for _, out := range w.Outputs() {
		if _, ok := out.Value.(sim.Return); ok {
			t.Measure("first", ms(out.At))
			break
		}
	}
	var archives [][]consensus.Statement
	views := uint64(0)
	for id := t.Int("faulty"); id < t.Int("nodes"); id++ {
		replica := w.Node(sim.ID(id)).(*consensus.Server).Log.(*pbft.Replica)
		views, archives = max(views, replica.View()+1), append(archives, replica.Archive())
	}
	t.Measure("views", float64(views))
	t.Measure("convicted", float64(len(pbft.Audit(archives...))))
	if m, ok := perCommand(w.Trace()); ok {
		t.Measure("messages", m)
	}
}

// perCommand counts what servers sent to each other about sequence numbers from
// the second on.
func perCommand(trace *sim.Trace) (float64, bool) {
	sent, last := 0, uint64(0)
	for _, e := range trace.Events {
		if e.Kind != sim.EventSend || int(e.Node) >= trace.Servers || int(e.Peer) >= trace.Servers {
			continue
		}
		var p pbft.Place
		switch m := e.Value.(type) {
		case pbft.PrePrepare:
			p = m.Place
		case pbft.Prepare:
			p = m.Place
		case pbft.Commit:
			p = m.Place
		}
		if p.Seq > 1 {
			sent, last = sent+1, max(last, p.Seq)
		}
	}
	return float64(sent) / float64(max(last, 2)-1), last > 1
}

// forked reports whether the honest servers disagree; their IDs start at honest.
func forked(w *sim.World, honest int) bool {
	decided := map[uint64]any{}
	for _, out := range w.Outputs() {
		d, ok := out.Value.(consensus.Delivered)
		if !ok || int(out.Node) < honest {
			continue
		}
		if before, known := decided[d.Entry.Index]; known && !reflect.DeepEqual(before, d.Entry.Command) {
			return true
		}
		decided[d.Entry.Index] = d.Entry.Command
	}
	return false
}
