package raftrecovery

import (
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	servers = 5
	ms      = time.Millisecond
)

// A crash loses at least the last write that has not been synced, unless it sets Kept.
var repertoire = play.Repertoire{
	Config: sim.Config{
		Nodes:  servers,
		Names:  []string{"S1", "S2", "S3", "S4", "S5"},
		Link:   sim.Link{Latency: sim.Uniform(2*ms, 10*ms)},
		Disk:   sim.DiskLaw{Torn: 1},
		Budget: sim.Budget{Events: 100_000},
	},
	Runs:  12,
	Rules: rules,
	Scenarios: []play.Scenario{
		{Name: "promise", Points: 20, Play: promise, Expect: "After a crash, a server still remembers what it has told others: its vote, its term, and the entries that it has confirmed."},
		{Name: "own", Points: 10, Play: own, Expect: "A leader that crashes still has the entries that it has applied, and remembers the term in which it was the leader."},
		{Name: "power", Points: 15, Play: power, Expect: "When all five servers lose power repeatedly, no entry that any of them has applied is lost or changed."},
		{Name: "compact", Points: 15, Play: compact, Expect: "After a crash, a server reapplies at most the latest 16 entries, and its balance is correct."},
		{Name: "install", Points: 15, Play: install, Expect: "A follower installs a snapshot, keeps the matching entries that follow it, and is not rolled back by an old snapshot."},
		{Name: "lagging", Points: 15, Play: lagging, Expect: "A server that has missed 40 commands catches up when it returns: the leader keeps sending its snapshot until the server confirms it."},
		{Name: "storm", Points: 10, Play: storm, Expect: "Five servers agree on every balance despite lost messages, partitions and crashes, and make progress once the faults have stopped."},
	},
}

// crashKeepingWrites crashes the student's server after so many effects, with a disk that loses nothing.
func crashKeepingWrites(s *play.Stage, effects int) {
	s.Apply(sim.Fault{Kind: sim.FaultCrash, Node: s.Student, Effects: effects, Kept: new(effects)})
}

// promise has the server vote and confirm entries, crashes it afterwards or at each point on
// the way, and tests what it remembers.
func promise(s *play.Stage) *play.Problem {
	h := startFollower(s)
	for effects := range 7 {
		crash := func(scene string, during func()) {
			if h.scene = scene; effects > 0 {
				h.scene += ", interrupted"
				s.Apply(sim.CrashAfter(0, s.Student, effects))
			}
			during()
			h.reboot()
		}
		h.elect(h.log[:effects])
		crash("vote", func() { h.solicit(h.actor(h.term), 0) })
		h.solicit(h.actor(h.term+1), 0)
		h.pay(2 + 3*Most*(effects/6))
		crash("entries", func() { h.replicate(len(h.log)) })
		h.replicate(len(h.log))
	}
	for effects := 1; effects <= 6; effects++ { // a crash between two writes must not mix two terms
		h.elect(h.log)
		h.solicit(h.actor(h.term+1), 0)
		old := RequestVote{Term: h.term, LastIndex: 99, LastTerm: h.term - 1}
		h.elect(h.log)
		crashKeepingWrites(s, effects)
		s.Ask(h.actor(h.term+1), RequestVote{Term: h.term, LastIndex: 99, LastTerm: old.LastTerm})
		h.reboot()
		s.Ask(h.actor(h.term+1), old)
	}
	h.elect(h.log[:3])
	h.improvise(false)
	if largecase.In(s.Config.Seed, 12) {
		longLog(s)
	}
	return s.Problem
}

// longLog is a new run in which the server confirms many entries that are not committed, and crashes.
func longLog(s *play.Stage) {
	if !s.Passed() {
		return
	}
	h := startFollower(s)
	h.scene = "long log"
	h.pay(largecase.Size)
	h.replicate(len(h.log))
	h.reboot()
	h.replicate(len(h.log))
}

// compact has the server apply exactly Most entries, with more in its log, and crash: first
// after its next write, then at each point of that write.
func compact(s *play.Stage) *play.Problem {
	s.Config.Disk.Torn = 0 // so that one of two writes may be there, and the other not
	h := startFollower(s)
	for effects := range 7 {
		h.scene = "compacted"
		h.pay(Most)
		h.committed = Most * (effects + 1)
		h.elect(h.log)
		h.pay(2)
		h.replicate(len(h.log) - 1)
		if effects > 0 {
			h.scene = "interrupted"
			s.Apply(sim.CrashAfter(0, s.Student, effects))
		}
		h.replicate(len(h.log))
		h.replicate(h.committed)
		h.scene += ", restarted"
		h.reboot()
		h.committed++
		h.replicate(len(h.log))
	}
	return h.improvise(false)
}

// install brings the server snapshots that end beyond its log, before it, within it, and at
// an entry of an earlier or a later term. Then it crashes at each point of installing one.
func install(s *play.Stage) *play.Problem {
	s.Config.Disk.Torn = 0
	h := startFollower(s)
	offer := func(scene string, end int) {
		h.solicit(h.actor(h.term+2*s.Rand.Uint64N(2)), 0) // the leader, or a loser
		h.scene = scene
		h.offer(end)
		h.scene = "after " + scene
		h.solicit(h.actor(h.term+1), 0)
		h.elect(h.log)
		h.solicit(h.actor(h.term), 0)
		h.replicate(play.CommonPrefix(h.log, h.has))
	}
	h.pay(30)
	h.scene = "first"
	h.offer(20)
	offer("older", 10)
	h.scene, h.committed = "continued", 22
	h.replicate(30)
	offer("applied", 21)
	h.reboot()
	offer("restarted", 10)
	offer("within", 24)
	h.elect(h.log[:24])
	h.pay(6)
	offer("differing", 25)
	older := h.log
	h.elect(older[:25])
	h.pay(4)
	h.replicate(29)
	h.elect(older)
	h.pay(1)
	offer("differing", 27)
	h.stale(true)
	for effects := 1; effects <= 6; effects++ {
		h.pay(3)
		log := h.log
		if s.Config.Seed%2 == 0 { // it gets entries that conflict with the snapshot
			h.elect(log[:len(log)-3])
			h.pay(4)
		}
		h.replicate(len(h.log))
		h.elect(log)
		h.scene, h.committed, h.reached = "interrupted", len(log)-1, len(log)-1
		crashKeepingWrites(s, effects)
		s.Ask(h.actor(h.term), InstallSnapshot{h.term, summary(log[:h.committed])})
		h.readOutputs()
		h.reboot()
		h.replicate(len(log) - 3) // it has these entries, or the snapshot
		offer("interrupted", h.committed)
	}
	return h.improvise(true)
}
