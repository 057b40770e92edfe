package zoo

import (
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/pbft"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/sim"
)

// pbftMutant is a mistake in PBFT, and the traitor among four replicas that
// exploits it.
type pbftMutant struct {
	name, property string
	seed           uint64
	mutant         pbft.Mutant
	traitor        sim.ID // 0 leads first
	attack         pbft.Attack
	config         pbft.Config
	weather        func(*trial.Weather) // nil: a storm
	story          string
}

var pbftTable = []pbftMutant{
	{"quorum-of-2f", "agreement", 1, pbft.SmallQuorum, 0, pbft.Equivocates, pbft.Config{}, nil,
		"Two of four replicas count as a quorum. Two such quorums may have only the traitor in common, and it agrees to a different batch in each (Castro and Liskov 1999, §3)."},
	{"prepared-not-carried", "agreement", 2, pbft.ForgetsPrepared, 0, pbft.Conceals, pbft.Config{}, nil,
		"A replica that asks for the next view does not report the batch that it has prepared. The new primary puts another batch in its place, although some replicas have executed the first (§4.4, the set P)."},
	{"certificate-not-verified", "agreement", 24, pbft.TrustsCertificates, 0, pbft.Forges, pbft.Config{}, nil,
		"A traitor claims that a batch was prepared in the latest view, with no signature but its own. No replica checks that, and the batch replaces a committed one (§4.4)."},
	{"new-view-not-verified", "agreement", 1, pbft.TrustsNewView, 1, pbft.Forges, pbft.Config{}, nil,
		"A new primary presents valid view changes, but ignores the prepared batches in them. The backups do not check its proposals against the view changes (§4.4)."},
	{"checkpoint-from-one", "linearizability", 1, pbft.TrustsCheckpoint, 0, pbft.Blanks, pbft.Config{}, nil,
		"A replica that has fallen behind adopts a state that only one replica vouches for. That replica is the traitor, and has invented the state (§4.3: a proof has 2f + 1 signatures)."},
	{"digests-mixed", "agreement", 1, pbft.MixesDigests, 0, pbft.Equivocates, pbft.Config{}, nil,
		"A replica counts all votes for a sequence number together, whichever batch they are for. But the primary has sent different batches to different replicas (§4.2, the predicate prepared)."},
	{"commit-skipped", "agreement", 101, pbft.SkipsCommit, 0, pbft.Withholds, pbft.Config{}, nil,
		"A replica executes a batch as soon as it is prepared. It does not know whether others have prepared the batch too, so the next view may never hear of it (§4.2, committed-local)."},
	{"request-made-up", "validity", 1, pbft.BelievesPrimary, 0, pbft.Invents, pbft.Config{}, nil,
		"The backups do not check that a request comes from a client, so the primary can invent requests (§4.2: the request must be authentic)."},
	{"primary-never-replaced", "termination", 1, pbft.StaysLoyal, 0, pbft.Mute, pbft.Config{}, nil,
		"The backups never ask for a view change, so they wait for ever for a silent primary (§4.4)."},
	{"timeouts-do-not-grow", "termination", 5, pbft.HurriesOn, 0, pbft.Mute, pbft.Config{Timeout: 5 * time.Millisecond, Resend: 100 * time.Millisecond}, nil,
		"Every view has the same timeout, although messages take longer than expected. Each primary is replaced before it can begin (§4.5.2)."},
}

func pbftMutants() []Mutant {
	return convert.All(pbftTable, func(m pbftMutant) Mutant {
		return Mutant{m.name, "pbft", m.story, m.property, m.seed, m.service(m.mutant), m.service(pbft.Right)}
	})
}

// service is a key-value store over the mutant's log. No replica crashes, since
// it would forget what it has signed.
func (m pbftMutant) service(mutant pbft.Mutant) trial.Service {
	c := m.config
	c.Mutant = mutant
	s := trial.Service{Servers: 4, Faulty: sim.Group{m.traitor}, Replies: 2, Weather: trial.Storm, New: func(id sim.ID) sim.Node {
		server := consensus.NewServer(&consensus.Store{}, false, func(app consensus.ReadApplication) consensus.Log { return pbft.New(c, app) })
		if id == m.traitor {
			return pbft.Traitor(m.attack, server, sim.Group{2, 3})
		}
		return server
	}}
	if m.weather != nil {
		m.weather(&s.Weather)
		s.Clients, s.Operations = 6, 6
	}
	s.Weather.Crashes = 0
	return s
}
