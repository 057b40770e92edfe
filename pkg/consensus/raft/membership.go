package raft

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// has says whether a server is a member, of either configuration if it is joint.
func (c Configuration) has(id sim.ID) bool {
	return slices.Contains(c.Old, id) || slices.Contains(c.New, id)
}

// isJoint says whether decisions need two majorities.
func (c Configuration) isJoint() bool { return len(c.New) > 0 }

// agreed is the highest number that all servers of a quorum have reached.
func (c Configuration) agreed(reached func(sim.ID) uint64) uint64 {
	n := median(c.Old, reached)
	if c.isJoint() {
		n = min(n, median(c.New, reached))
	}
	return n
}

// median is the highest number that all servers of a majority have reached.
func median(members []sim.ID, reached func(sim.ID) uint64) uint64 {
	numbers := make([]uint64, 0, 16)
	for _, id := range members {
		numbers = append(numbers, reached(id))
	}
	if len(numbers) == 0 {
		return 0
	}
	slices.Sort(numbers)
	return numbers[(len(numbers)-1)/2]
}

// configurationAt returns the latest configuration up to an index, committed or not
// (§6), and the index of its entry. That index is 0 if the configuration is the
// snapshot's or the initial one.
func (r *Replica) configurationAt(index uint64) (Configuration, uint64) {
	for ; index > r.log.base; index-- {
		if c, ok := r.log.at(index).Command.(Configuration); ok {
			return c, index
		}
	}
	if r.log.base > 0 {
		return r.snapshot.Configuration, 0
	}
	return Configuration{Old: r.config.Members}, 0
}

func (r *Replica) updateConfiguration() {
	r.configuration, r.configurationIndex = r.configurationAt(r.log.last())
	r.updatePeers()
}

func (r *Replica) updatePeers() {
	r.peers = nil
	for id := range sim.ID(r.servers) {
		if id != r.id && (r.configuration.has(id) || slices.Contains(r.learners, id)) {
			r.peers = append(r.peers, id)
		}
	}
}

// reconfigure prepares a change of the members, unless one is under way. New
// servers first catch up, without a vote (§6).
func (r *Replica) reconfigure(env sim.Env, from sim.ID, m Reconfigure) {
	if r.state != Leader {
		if outside := from == sim.Outside || int(from) >= r.servers; outside && r.leader != nobody {
			env.Send(r.leader, m)
		}
		return
	}
	wanted := slices.Compact(slices.Sorted(slices.Values(m.Servers)))
	unknown := func(id sim.ID) bool { return id < 0 || int(id) >= r.servers }
	if len(wanted) == 0 || slices.ContainsFunc(wanted, unknown) || r.wanted != nil || r.configuration.isJoint() ||
		r.configurationIndex > r.commitIndex || !r.rules.mayReconfigure(r.log.term(r.commitIndex), r.currentTerm) || slices.Equal(wanted, slices.Sorted(slices.Values(r.configuration.Old))) {
		return
	}
	if r.config.SingleServer {
		wanted = changeOne(r.configuration.Old, wanted)
	}
	r.wanted, r.learners = wanted, nil
	for _, id := range wanted {
		if !r.configuration.has(id) {
			r.learners = append(r.learners, id)
			r.progress[id] = progress{nextIndex: r.log.last() + 1}
		}
	}
	r.updatePeers()
	r.sendHeartbeats(env)
	r.beginReconfiguration(env)
}

// mayReconfigure says whether a leader may change the members: only once it has
// committed an entry of its own term. Until then, a server that has an earlier
// leader's uncommitted change can still be elected, and majorities of the two new
// configurations need not overlap.
func mayReconfigure(term, currentTerm uint64) bool { return term == currentTerm }

// changeOne adds the first wanted server that is missing, or else removes the
// first that is not wanted.
func changeOne(old, wanted []sim.ID) []sim.ID {
	for _, id := range wanted {
		if !slices.Contains(old, id) {
			return append(slices.Clone(old), id)
		}
	}
	for i, id := range old {
		if !slices.Contains(wanted, id) {
			return slices.Concat(old[:i], old[i+1:])
		}
	}
	return wanted
}

// beginReconfiguration appends the next configuration, once the new servers have
// caught up.
func (r *Replica) beginReconfiguration(env sim.Env) {
	if r.wanted == nil || r.state != Leader {
		return
	}
	for _, id := range r.learners {
		if r.progress[id].matchIndex < r.commitIndex {
			return
		}
	}
	next := r.rules.joint(r.configuration.Old, r.wanted)
	if r.config.SingleServer {
		next = Configuration{Old: r.wanted}
	}
	r.wanted, r.learners = nil, nil
	r.replicate(env, next)
}

// joint is the configuration between the old and the new one: both must agree,
// so that neither can decide alone (§6).
func joint(old, wanted []sim.ID) Configuration { return Configuration{Old: old, New: wanted} }

// advanceReconfiguration takes the next step once a configuration is committed. The
// joint configuration is followed by the new one. After that, a leader that is not a
// member steps down (§6).
func (r *Replica) advanceReconfiguration(env sim.Env) {
	switch {
	case r.configurationIndex > r.commitIndex:
	case r.configuration.isJoint():
		r.replicate(env, Configuration{Old: r.configuration.New})
	case !r.configuration.has(r.id):
		r.stepDown(env)
	}
}
