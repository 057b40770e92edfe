package experiment

import (
	"time"

	"github.com/faultline-go/faultline/pkg/broadcast/atomic"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/hotstuff"
	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/consensus/paxos"
	"github.com/faultline-go/faultline/pkg/consensus/pbft"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/consensus/tendermint"
	"github.com/faultline-go/faultline/pkg/sim"
)

// algorithm is one that consensus-latency can run. To add one, add a line to
// algorithms:
//
//   - its log is any consensus.Log. What it delivers counts as committed: a
//     chain therefore delivers a block once it is z deep. crash=leader hits the
//     server that names itself as the Leader, or as the Decider.
//   - it reads the parameters that it needs from its setting; a parameter
//     that only it uses goes at the end of the experiment's Params.
//   - where one answer is not enough, since servers lie, client wraps the
//     closed-loop client in one that waits for enough matching answers.
//   - if a faulty server can do worse than stay silent, faulty creates it.
//   - if a command must be sent to all servers, the log makes the batches
//     itself, and batches is true: see setting.batch.
type algorithm struct {
	name    string
	log     func(s setting, app consensus.ReadApplication) consensus.Log
	client  func(s setting, c *sim.Client) sim.Node // nil: it accepts the first answer, and sends its next request to that server
	faulty  func(s setting) sim.Node                // nil: it is down from the beginning
	batches bool
}

// setting holds what is needed to create one process.
type setting struct {
	trial   *Trial // for the parameters
	id      sim.ID
	nodes   int           // servers, including the faulty ones
	faulty  int           // how many are faulty: those with the highest IDs
	timeout time.Duration // after which a leader is suspected, or a message sent again
}

var algorithms = []algorithm{
	{name: "raft", log: raftLog},
	{name: "paxos", log: func(s setting, app consensus.ReadApplication) consensus.Log {
		return paxos.New(paxos.Config{Timeout: s.timeout}, app)
	}},
	{name: "sequencer", log: func(s setting, app consensus.ReadApplication) consensus.Log {
		return atomic.NewSequencer(s.resend(), app)
	}},
	{name: "token", log: func(s setting, app consensus.ReadApplication) consensus.Log { return atomic.NewToken(s.resend(), app) }},
	{name: "lamport", log: func(s setting, app consensus.ReadApplication) consensus.Log {
		return atomic.NewLamport(s.resend(), app)
	}},
	{name: "by-consensus", log: func(s setting, app consensus.ReadApplication) consensus.Log {
		return atomic.NewByConsensus(s.resend(), app, func(app consensus.ReadApplication) consensus.Log { return raftLog(s, app) })
	}},
	{name: "nakamoto", faulty: censor, log: func(s setting, app consensus.ReadApplication) consensus.Log { return nakamoto.New(s.miner(1), app) }},
	{name: "pbft", client: believing, batches: true, log: func(s setting, app consensus.ReadApplication) consensus.Log {
		return pbft.New(pbft.Config{Timeout: s.timeout, Batch: s.batch(), Linger: s.trial.Time("linger")}, app)
	}},
	{name: "tendermint", client: believing, batches: true, log: func(s setting, app consensus.ReadApplication) consensus.Log {
		return tendermint.New(tendermint.Config{Timeout: s.timeout, Batch: s.batch(), Linger: s.trial.Time("linger")}, app)
	}},
	{name: "hotstuff", client: believing, batches: true, log: func(s setting, app consensus.ReadApplication) consensus.Log {
		return hotstuff.New(hotstuff.Config{Chained: true, Timeout: s.timeout, Batch: s.batch()}, app)
	}},
}

// chainParams are nakamoto's. A block takes 60 delays by default. Bitcoin's took
// nearly 50 in 2013, ten minutes against 12.6 seconds (Decker and Wattenhofer),
// and takes more since blocks spread faster.
var chainParams = []Param{
	{Name: "interval", Unit: "ms", Default: 300, Min: .001, Max: 100 * hour, About: "With nakamoto: the mean time between blocks, for all servers together."},
	{Name: "depth", Kind: Integer, Unit: "blocks", Default: 6, Min: 1, Max: 1000,
		About: "With nakamoto: how deep a command must be to count as committed. At 6, an attacker with a tenth of the hash power succeeds with a probability below 0.1 %; see double-spend."},
}

// miner configures a miner with the given multiple of one server's hash power.
func (s setting) miner(times int) nakamoto.Config {
	return nakamoto.Config{
		Power: uint64(power * times), Difficulty: max(1, uint64(s.trial.Time("interval").Seconds()*float64(power*s.nodes))),
		Depth: uint32(s.trial.Int("depth")), Quiet: true,
	}
}

// censor is nakamoto's faulty server. The first faulty server has the hash power
// of all of them, and tries to prevent any commit. With half of the total power
// or more, it never needs to give up.
func censor(s setting) sim.Node {
	times, patience := 0, uint32(0)
	if int(s.id) == s.nodes-s.faulty {
		times = s.faulty
	}
	if 2*s.faulty < s.nodes {
		patience = uint32(s.trial.Int("depth"))
	}
	return nakamoto.NewCensor(s.miner(times), patience)
}

func raftLog(s setting, app consensus.ReadApplication) consensus.Log {
	return raft.New(raft.Config{ElectionMin: s.timeout}, app)
}

// believing makes a client that asks all servers and accepts an answer once
// f + 1 of them have given it.
func believing(s setting, c *sim.Client) sim.Node {
	return &consensus.QuorumClient{Client: c, Need: consensus.Tolerable(s.nodes) + 1}
}

// batch is how many commands make one entry.
func (s setting) batch() int { return s.trial.Int("batch") }

// resend is the broadcasts' Config.
func (s setting) resend() atomic.Config { return atomic.Config{Resend: s.timeout} }

func (a algorithm) String() string { return a.name }
