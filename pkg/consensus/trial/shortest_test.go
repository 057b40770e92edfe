package trial_test

import (
	"errors"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/paxos"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// agreed is the agreement of a log, or of a single decision.
func agreed(s explore.State) error {
	first := map[uint64]any{}
	for _, o := range s.Outputs() {
		var e consensus.Entry
		switch v := o.Value.(type) {
		case consensus.Delivered:
			e = v.Entry
		case paxos.Chosen:
			e.Command = v.Value
		default:
			continue
		}
		if other, known := first[e.Index]; known && other != e.Command {
			return errors.New("two values are decided")
		}
		first[e.Index] = e.Command
	}
	return nil
}

func synod(m paxos.Mutant) trial.Service {
	proposed := []any{paxos.Chosen{Value: 0}, paxos.Chosen{Value: 1}, paxos.Chosen{Value: 2}}
	return trial.Service{
		Properties: []string{"agreement"},
		Once:       &trial.Once{Config: func(seed uint64) sim.Config { return trial.Storm.Config(seed, 3, 0) }, Proposed: proposed, Length: trial.Calm},
		New: func(id sim.ID) sim.Node {
			return paxos.NewSingle(paxos.SingleConfig{Mutant: m, Value: int(id), First: time.Millisecond})
		},
	}
}

// asker is a client that sends one request to one server, without a history.
type asker struct{ to sim.ID }

func (a asker) Start(env sim.Env)          { env.Send(a.to, consensus.Request{Op: 1, Command: consensus.Get{}}) }
func (asker) Receive(sim.Env, sim.ID, any) {}
func (asker) Timer(sim.Env, string)        {}

// TestStoriesAreNearlyShortest compares the events of stories, without the first boots,
// with those of the shortest run that a search of all runs finds. That search has clients
// that ask the right servers immediately, and no heartbeats while a node waits for a timeout,
// so its run is a lower bound.
func TestStoriesAreNearlyShortest(t *testing.T) {
	for _, c := range sample.Of(t, []struct {
		name    string
		service trial.Service
		asks    []sim.ID
		space   explore.Space
		factor  int // by which a story may be longer
	}{
		{"paxos/forgets-reproposal", synod(paxos.ForgetsReproposal), nil, explore.Space{Timers: 2}, 3},
		{"paxos/accepts-below-promise", synod(paxos.AcceptsBelowPromise), nil, explore.Space{Timers: 2}, 3},
		{shapes[0].name, shapes[0].service, []sim.ID{0, 2}, explore.Space{Timers: 3}, 4},
		{shapes[2].name, shapes[2].service, []sim.ID{0, 2}, explore.Space{Timers: 3}, 7},
	}) {
		c.space.Holds, c.space.Reduce, c.space.States = agreed, true, 3_000_000
		shortest, err := explore.States(t.Context(), sim.Config{Nodes: 3, Clients: len(c.asks)}, func(id sim.ID) sim.Node {
			if id < 3 {
				return c.service.New(id)
			}
			return asker{c.asks[id-3]}
		}, c.space)
		if err != nil || shortest.Outcome != explore.Broken {
			t.Error(c.name, shortest, err)
			continue
		}
		for first := uint64(1e6); first == 1e6 || sample.All() && first <= 3e6; first += 1e6 {
			found, err := trial.Search(t.Context(), explore.Options{First: first, Runs: 20_000, Aim: true}, c.service)
			if err != nil || len(found.Failures) == 0 {
				t.Fatal(c.name, found, err)
			}
			story, err := trial.Story(c.service, found.Schedule, "")
			if err != nil || story.Violated() == nil {
				t.Fatal(c.name, story.Err(), err)
			}
			events := int(story.World.Stats().Events) - 3
			for id := range sim.ID(story.World.Schedule().Clients) {
				if story.World.Up(3 + id) {
					events--
				}
			}
			if t.Logf("%s: the story has %d events, and the shortest run %d (%d states)", c.name, events, shortest.Depth, shortest.States); events > c.factor*shortest.Depth {
				t.Errorf("that is more than %d times as many", c.factor)
			}
		}
	}
}
