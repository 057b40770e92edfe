package zoo

import (
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/sim"
)

// sessionMutant is a mistake of a state machine's server with its clients'
// sessions; the log below it makes none.
type sessionMutant struct {
	name   string
	seed   uint64
	mutant consensus.Mutant
	story  string
}

var sessionTable = []sessionMutant{
	{"applies-twice", 31, consensus.AppliesTwice,
		"A server checks for duplicates when a request arrives, but not when it is delivered. If a client asks two servers, its command is in the log twice and takes effect twice (Ongaro 2014, §6.3)."},
	{"snapshot-without-sessions", 344, consensus.SnapshotWithoutSessions,
		"A snapshot holds the machine's state, but does not record which operations have been applied. A server that starts from it applies a duplicate operation that all other servers ignore (Ongaro 2014, §6.3)."},
	{"sessions-not-replicated", 20, consensus.SessionsNotReplicated,
		"Only the server that received a request remembers the operation. If the client retries, the other servers apply it again. The replicas then differ, which shows in the next leader's answers."},
}

func sessionMutants() []Mutant {
	return convert.All(sessionTable, func(m sessionMutant) Mutant {
		return Mutant{m.name, "sessions", m.story, "linearizability", m.seed, sessionService(m.mutant), sessionService(consensus.Right)}
	})
}

// sessionService is a key-value store over Raft whose clients are many, and
// repeat a lot: much is lost.
func sessionService(m consensus.Mutant) trial.Service {
	s := trial.Service{Servers: 3, Weather: trial.Storm, New: func(sim.ID) sim.Node {
		return consensus.NewServer(&consensus.Store{}, true, func(app consensus.ReadApplication) consensus.Log {
			return raft.New(raft.Config{SnapshotEvery: 3}, app)
		}).With(m)
	}}
	s.Clients, s.Operations = 8, 12
	s.Weather.Loss, s.Weather.Duplicate = 0.4, 0.3
	return s
}
