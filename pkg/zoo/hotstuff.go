package zoo

import (
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/hotstuff"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/sim"
)

// hotstuffMutant is a mistake in HotStuff, and the liar that exploits it: the
// last of four replicas.
type hotstuffMutant struct {
	name, property string
	seed           uint64
	config         hotstuff.Config
	liar           func(hotstuff.Config) sim.Node
	clients        int
	story          string
}

var hotstuffTable = []hotstuffMutant{
	{"lock-forgotten", "agreement", 1, hotstuff.Config{Mutant: hotstuff.ForgetsLock}, newForker, 3,
		"A replica ignores its lock and votes for every proposal that comes with a certificate. A lying leader extends an old node, and gets a quorum for a decision that conflicts with an earlier one (Yin et al. 2019, Algorithm 1, safeNode)."},
	{"quorum-of-2f", "agreement", 11, hotstuff.Config{Quorum: 2}, newEquivocator, 3,
		"Two of four votes make a certificate. A leader that sends two conflicting proposals needs only one other replica's vote for each."},
	{"votes-twice", "agreement", 18, hotstuff.Config{Mutant: hotstuff.VotesTwice}, newEquivocator, 3,
		"A replica votes for every proposal in a view, not just the first. It can then be part of two quorums for conflicting proposals (Algorithm 1, voteMsg; Algorithm 4, vheight)."},
	{"certificate-not-verified", "agreement", 3, hotstuff.Config{Mutant: hotstuff.TrustsCertificates}, newForger, 3,
		"A replica believes a certificate without checking its signatures. A lying leader tells some replicas that its proposal is decided."},
	{"signer-counted-twice", "agreement", 3, hotstuff.Config{Mutant: hotstuff.CountsTwice}, newForger, 3,
		"Replicas check that a certificate has enough valid signatures, but not that they come from different signers. A lying leader supplies all of them itself."},
	{"decides-when-prepared", "agreement", 4, hotstuff.Config{Mutant: hotstuff.DecidesEarly}, newForker, 3,
		"A replica executes a node as soon as a quorum has voted for it once. No replica is locked on it yet, and the next leader may never hear of it (§4.4)."},
	{"views-skipped", "agreement", 15, hotstuff.Config{Chained: true, Mutant: hotstuff.SkipsViews}, newForker, 8,
		"In chained HotStuff, three certified nodes in a row decide the first of them, even if views in between have failed. During those views another branch may have got just as far (Algorithm 3: the parents must be direct)."},
	{"leaders-change-too-often", "termination", 1, hotstuff.Config{Chained: true, Term: 1}, newMute, 3,
		"In chained HotStuff, each replica leads for one view, as in the paper. A decision needs four successful views in a row, but if one of four replicas is silent there are never more than three."},
	{"vote-not-persisted", "agreement", 86, hotstuff.Config{Mutant: hotstuff.ForgetsVote}, newEquivocator, 3,
		"A replica keeps its votes and its lock only in memory. After a crash it casts votes that contradict them."},
	{"command-invented", "validity", 1, hotstuff.Config{Mutant: hotstuff.VotesForUnknown}, newInventor, 3,
		"A replica votes for commands that no client has sent it. The leader has made them up."},
}

// hotstuffServer is a key-value store over HotStuff.
func hotstuffServer(c hotstuff.Config) sim.Node {
	return consensus.NewServer(&consensus.Store{}, false, func(app consensus.ReadApplication) consensus.Log { return hotstuff.New(c, app) })
}

func newForker(c hotstuff.Config) sim.Node { return hotstuff.Forker(hotstuffServer(c)) }
func newForger(c hotstuff.Config) sim.Node { return hotstuff.Forger(hotstuffServer(c)) }
func newMute(c hotstuff.Config) sim.Node   { return sim.SilenceAll(hotstuffServer(c)) }
func newEquivocator(c hotstuff.Config) sim.Node {
	return hotstuff.Equivocator(hotstuffServer(c), hotstuffServer(c), 3, 4, 3)
}

// newInventor proposes that the first client wants something else.
func newInventor(c hotstuff.Config) sim.Node {
	return sim.Mutate(hotstuffServer(c), func(_ sim.Env, _ sim.ID, message any) any {
		if m, ok := message.(hotstuff.Msg); ok && m.Type == hotstuff.Prepare {
			m.Node.Commands = []any{consensus.Proposal{Client: 4, Op: 1, Command: consensus.Put{Key: "x", Value: -1}}}
			return m
		}
		return message
	})
}

func hotstuffMutants() []Mutant {
	return convert.All(hotstuffTable, func(m hotstuffMutant) Mutant {
		right := hotstuff.Config{Chained: m.config.Chained}
		return Mutant{m.name, "hotstuff", m.story, m.property, m.seed, m.service(m.config), m.service(right)}
	})
}

func (m hotstuffMutant) service(c hotstuff.Config) trial.Service {
	return trial.Service{Servers: 4, Faulty: sim.Group{3}, Clients: m.clients, Replies: 2, New: func(id sim.ID) sim.Node {
		if id == 3 {
			return m.liar(c)
		}
		return hotstuffServer(c)
	}}
}
