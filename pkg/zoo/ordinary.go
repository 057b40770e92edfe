package zoo

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/trial"
)

// Ordinary returns the mutant without its tailor-made setting. It has the clients,
// faults and timeouts of a test whose author does not know the mistake. Whatever the
// protocol needs (snapshots, leases, membership changes, a liar, no crashes) is
// kept.
func (m Mutant) Ordinary() trial.Service {
	s := m.Service
	if s.Once != nil || m.Protocol == "nakamoto" {
		return s // the setting is the protocol's
	}
	i := slices.IndexFunc(raftTable, func(r raftMutant) bool { return m.Protocol == "raft" && r.name == m.Name })
	k := slices.IndexFunc(paxosTable, func(p paxosMutant) bool { return m.Protocol == "paxos" && p.name == m.Name })
	switch {
	case i >= 0:
		c := raftTable[i].config
		c.Mutant, c.ElectionMin, c.ElectionMax, c.Batch, c.Lease = raftTable[i].mutant, 0, 0, 0, min(c.Lease, 120*time.Millisecond)
		s = raftService(s.Servers, c)
		if c.Members != nil {
			s.Adjust = changeMembers
		}
		return s
	case k >= 0:
		p := paxosTable[k]
		p.weather, p.config.Timeout = nil, 0
		return p.service(p.mutant)
	}
	upright := s.Weather != trial.Weather{} && s.Weather.Crashes == 0
	s.Clients, s.Operations, s.Adjust, s.Weather = 0, 0, nil, trial.Storm
	if upright {
		s.Weather.Crashes = 0
	}
	return s
}
