package experiment

import (
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/tendermint"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/sim"
)

var tendermintSteps = &Experiment{
	Name:  "tendermint",
	About: "Clients send commands to Tendermint, one after the other, while some servers lie or stay silent, even when it is their turn to propose.",
	Runs:  20,
	Params: traitorParams("How many of them are faulty; these are the first to propose.",
		"What the faulty servers do. mute: send nothing; silent-proposer: vote but never propose; equivocates: propose one value to the last third of the servers and another to the rest, and vote for both; withholds: send a vote for a value to only some servers.",
		"How long a server waits for a proposal, or for missing votes, in round 0; each further round adds half of this time.", convert.All(lies, lie.String)),
	Metrics: append([]Metric{
		{Name: "messages", Unit: "per height", About: "The mean number of proposals and votes sent between servers per decision, not counting the first height."},
		{Name: "rounds", Unit: "per height", About: "How many rounds a decision took, counting the rounds in which some server voted."},
	}, traitorMetrics...),
	Perform: performTendermint,
}

// lie is an attack by faulty servers that know each other. They deceive the last
// third of the servers.
type lie struct {
	name string
	tell func(server *consensus.Server, liars, deceived sim.Group) sim.Node
}

func (l lie) String() string { return l.name }

var lies = []lie{
	{"mute", func(server *consensus.Server, _, _ sim.Group) sim.Node { return sim.SilenceAll(server) }},
	{"silent-proposer", func(server *consensus.Server, _, _ sim.Group) sim.Node {
		return tendermint.Attack{Silent: true}.On(server)
	}},
	{"equivocates", func(server *consensus.Server, liars, deceived sim.Group) sim.Node {
		return tendermint.Attack{Split: deceived, Friends: liars, Greedy: true}.On(server)
	}},
	{"withholds", func(server *consensus.Server, _, _ sim.Group) sim.Node {
		return tendermint.Attack{Withhold: true}.On(server)
	}},
}

func performTendermint(t *Trial) error {
	w := amongTraitors(t, func(id sim.ID) sim.Node { return tendermintServer(t, id) })
	t.Measure("convicted", float64(convicted(t, w)))
	measureHeights(t, w.Trace())
	return nil
}

func tendermintServer(t *Trial, id sim.ID) sim.Node {
	c := tendermint.Config{Faulty: t.Int("faults"), Quorum: t.Int("quorum"), Timeout: t.Time("timeout"), Archive: t.Int("faulty") > 0}
	server := consensus.NewServer(&consensus.Store{}, false, func(app consensus.ReadApplication) consensus.Log { return tendermint.New(c, app) })
	if int(id) >= t.Int("faulty") {
		return server
	}
	return choiceOf(t, "attack", lies).tell(server, liars(t), deceived(t))
}

// convicted counts the servers that the honest servers' archives prove to be
// faulty.
func convicted(t *Trial, w *sim.World) int {
	n, quorum := t.Int("nodes"), t.Int("quorum")
	if quorum == 0 {
		quorum = consensus.ByzantineQuorum(n, faults(t))
	}
	var archives [][]consensus.Statement
	for id := t.Int("faulty"); id < n; id++ {
		archives = append(archives, w.Node(sim.ID(id)).(*consensus.Server).Log.(*tendermint.Replica).Archive())
	}
	return len(tendermint.Audit(quorum, archives...))
}

// measureHeights counts what servers sent to each other about the heights from
// the second on, to the last that was voted on.
func measureHeights(t *Trial, trace *sim.Trace) {
	sent, last, rounds := 0, uint64(0), map[[2]uint64]bool{}
	for _, e := range trace.Events {
		if e.Kind != sim.EventSend || int(e.Node) >= trace.Servers || int(e.Peer) >= trace.Servers {
			continue
		}
		height := uint64(0)
		switch m := e.Value.(type) {
		case tendermint.Proposal:
			height = m.Height
		case tendermint.Prevote:
			height = m.Height
			if height > 0 {
				rounds[[2]uint64{height, uint64(m.Round)}] = true
			}
		case tendermint.Precommit:
			height = m.Height
		}
		if height > 0 {
			sent, last = sent+1, max(last, height)
		}
	}
	if last > 0 {
		t.Measure("messages", float64(sent)/float64(last))
		t.Measure("rounds", float64(len(rounds))/float64(last))
	}
}
