package experiment

import (
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/casper"
	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/internal/library/protocols"
	"github.com/faultline-go/faultline/pkg/sim"
)

// setting holds what is needed to create one process.
type setting struct {
	trial   *Trial // for the parameters
	id      sim.ID
	nodes   int           // servers, including the faulty ones
	faulty  int           // how many are faulty: those with the highest IDs
	timeout time.Duration // after which a leader is suspected, or a message sent again
	casper  casper.Config
}

// newLog returns the protocol's log, configured by the parameters of consensus-latency.
func (s setting) newLog(p protocols.Protocol, app consensus.ReadApplication) consensus.Log {
	settings := protocols.Settings{Timeout: s.timeout, Pipelined: true, Validator: s.casper}
	if p.Batches {
		settings.Batch, settings.Linger = s.trial.Int("batch"), s.trial.Time("linger")
	}
	if p.Family == protocols.ProofOfWork {
		settings.Miner = s.miner(1)
	}
	return p.NewLog(settings, app)
}

// chainParams are nakamoto's. A block takes 60 delays by default. Bitcoin's took
// nearly 50 in 2013, ten minutes against 12.6 seconds (Decker and Wattenhofer),
// and takes more since blocks spread faster.
var chainParams = []Param{
	{Name: "interval", Unit: "ms", Min: .001, Max: 100 * hour, rule: "300, or 60 mean delays with regions", follow: blockInterval,
		About: "With nakamoto: the mean time between blocks, for all servers together."},
	{Name: "depth", Kind: Integer, Unit: "blocks", Default: 6, Min: 1, Max: 1000,
		About: "With nakamoto: how deep a command must be to count as committed. At 6, an attacker with a tenth of the hash rate succeeds with a probability of 0.06 % in the attack of double-spend, and of 0.11 to 0.35 % in the best attack on Bitcoin (Guo and Ren, 2022)."},
}

// blockInterval returns the default time between blocks. It stays fixed when the delay is swept, since
// that shows how forks arise. With regions, it is the one of a [Consensus].
func blockInterval(t *Trial) time.Duration {
	if regionsOf(t) != nil {
		return 60 * networkOf(t).meanDelay()
	}
	return 300 * time.Millisecond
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

// quorumClient returns a client that asks all servers and accepts an answer once
// f + 1 of them have given it.
func quorumClient(nodes int, c *sim.Client) sim.Node {
	return &consensus.QuorumClient{Client: c, Need: consensus.Tolerable(nodes) + 1}
}
