// Package protocols is the one place where a protocol is registered. The
// experiments consensus-latency and lying-servers and the game read [All].
// docs/internals/recipes.md has the recipe for adding a protocol.
package protocols

import (
	"cmp"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/broadcast/atomic"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/casper"
	"github.com/faultline-go/faultline/pkg/consensus/hotstuff"
	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/consensus/paxos"
	"github.com/faultline-go/faultline/pkg/consensus/pbft"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/consensus/tendermint"
)

// Protocol describes a protocol to the experiments and the game.
type Protocol struct {
	// Name is what users type, and the Protocol of its mutants in pkg/zoo.
	Name string
	// Title is the protocol's name in a sentence.
	Title string
	// Family decides which experiments offer the protocol, and with which clients.
	Family Family
	// NewLog returns one replica's log. Whatever the log delivers counts as
	// committed. It is nil if Family is NoLog.
	NewLog func(Settings, consensus.ReadApplication) consensus.Log
	// Batches is true if the log forms batches itself, from Settings.Batch.
	// Otherwise consensus-latency forms them for it.
	Batches bool
	// Unplayable explains why the game cannot offer the protocol. It is empty if it can.
	Unplayable string
}

// Family is a kind of protocol.
type Family int

// The families. consensus-latency offers all but NoLog, and lying-servers offers
// Crash and Byzantine.
const (
	NoLog        Family = iota // only its mutants run it
	Broadcast                  // atomic broadcast
	Crash                      // consensus that tolerates crashes
	ProofOfWork                // consensus with probabilistic finality
	Byzantine                  // its clients wait for f + 1 matching answers
	ProofOfStake               // a chain with finality; its clients also wait for f + 1 matching answers
)

// Settings configure a log. A zero field selects the protocol's default.
type Settings struct {
	Timeout   time.Duration   // until a leader is suspected or a message is resent
	Batch     int             // commands per entry
	Linger    time.Duration   // the longest wait for a batch to fill
	Pipelined bool            // selects the variant that overlaps phases, if there is one
	Miner     nakamoto.Config // for ProofOfWork only, which has no default
	Validator casper.Config   // for ProofOfStake only; the default slot is a third of Timeout
}

// All lists the protocols in the order in which experiments offer them. The first
// is their default, so add a new one at the end.
var All = []Protocol{
	{Name: "raft", Title: "Raft", Family: Crash, NewLog: newRaft},
	{Name: "paxos", Title: "Multi-Paxos", Family: Crash, NewLog: func(s Settings, app consensus.ReadApplication) consensus.Log {
		return paxos.New(paxos.Config{Timeout: s.Timeout}, app)
	}},
	{Name: "sequencer", Title: "a sequencer", Family: Broadcast, NewLog: func(s Settings, app consensus.ReadApplication) consensus.Log {
		return atomic.NewSequencer(atomic.Config{Resend: s.Timeout}, app)
	}},
	{Name: "token", Title: "a token ring", Family: Broadcast, NewLog: func(s Settings, app consensus.ReadApplication) consensus.Log {
		return atomic.NewToken(atomic.Config{Resend: s.Timeout}, app)
	}},
	{Name: "lamport", Title: "Lamport clocks", Family: Broadcast, NewLog: func(s Settings, app consensus.ReadApplication) consensus.Log {
		return atomic.NewLamport(atomic.Config{Resend: s.Timeout}, app)
	}},
	{Name: "by-consensus", Title: "atomic broadcast over Raft", Family: Broadcast, NewLog: func(s Settings, app consensus.ReadApplication) consensus.Log {
		return atomic.NewByConsensus(atomic.Config{Resend: s.Timeout}, app, func(app consensus.ReadApplication) consensus.Log { return newRaft(s, app) })
	}},
	{Name: "nakamoto", Title: "Nakamoto consensus", Family: ProofOfWork,
		NewLog:     func(s Settings, app consensus.ReadApplication) consensus.Log { return nakamoto.New(s.Miner, app) },
		Unplayable: "its guarantees are probabilistic, and do not hold if you control every event"},
	{Name: "pbft", Title: "PBFT", Family: Byzantine, Batches: true, NewLog: func(s Settings, app consensus.ReadApplication) consensus.Log {
		return pbft.New(pbft.Config{Timeout: s.Timeout, Batch: s.Batch, Linger: s.Linger}, app)
	}},
	{Name: "tendermint", Title: "Tendermint", Family: Byzantine, Batches: true, NewLog: func(s Settings, app consensus.ReadApplication) consensus.Log {
		return tendermint.New(tendermint.Config{Timeout: s.Timeout, Batch: s.Batch, Linger: s.Linger}, app)
	}},
	{Name: "hotstuff", Title: "HotStuff", Family: Byzantine, Batches: true, NewLog: func(s Settings, app consensus.ReadApplication) consensus.Log {
		return hotstuff.New(hotstuff.Config{Chained: s.Pipelined, Timeout: s.Timeout, Batch: s.Batch}, app)
	}},
	{Name: "sessions", Title: "Raft with client sessions"},
	{Name: "broadcast", Title: "atomic broadcast"},
	{Name: "chain", Title: "chain replication"},
	{Name: "primary-backup", Title: "primary-backup replication"},
	{Name: "ben-or", Title: "Ben-Or's protocol"},
	{Name: "flood", Title: "FloodSet", Unplayable: "it assumes that messages arrive on time, and you could delay them"},
	{Name: "casper", Title: "Casper FFG", Family: ProofOfStake, Batches: true, NewLog: func(s Settings, app consensus.ReadApplication) consensus.Log {
		s.Validator.Slot = cmp.Or(s.Validator.Slot, s.Timeout/3)
		return casper.New(s.Validator, app)
	}},
}

func newRaft(s Settings, app consensus.ReadApplication) consensus.Log {
	return raft.New(raft.Config{ElectionMin: s.Timeout}, app)
}

// Find returns the protocol with that name, or the zero Protocol if there is none.
func Find(name string) Protocol {
	if i := slices.IndexFunc(All, func(p Protocol) bool { return p.Name == name }); i >= 0 {
		return All[i]
	}
	return Protocol{}
}

// Names returns the names of the protocols in the given families, in the order of All.
func Names(families ...Family) (names []string) {
	for _, p := range All {
		if slices.Contains(families, p.Family) {
			names = append(names, p.Name)
		}
	}
	return names
}
