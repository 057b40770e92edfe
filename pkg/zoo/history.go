package zoo

import (
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/sim"
)

// The settings that show mistakes reported in other implementations of Raft. Each
// adds faults and requests to a storm.

// askForMembers asks a server to change the members.
func askForMembers(c *sim.Config, at time.Duration, to sim.ID, members ...sim.ID) {
	c.Requests = append(c.Requests, sim.Request{When: sim.When{At: at}, To: to, Message: raft.Reconfigure{Servers: members}})
}

// restoreMembers asks for all five servers after the storm, so that each can be
// expected to catch up.
func restoreMembers(c *sim.Config) {
	for at := 4 * time.Second; at < 8*time.Second; at += 200 * time.Millisecond {
		for id := range sim.ID(5) {
			askForMembers(c, at, id, 0, 1, 2, 3, 4)
		}
	}
}

// competingChanges isolates one of four members and asks it to remove another.
// While the rest elect a leader, one of them changes sides, and the other two are
// asked to remove that one.
func competingChanges(c *sim.Config, seed uint64) {
	r := sim.NewRand(^seed)
	a := sim.ID(r.IntN(4))
	b, x, y := (a+1)%4, (a+2)%4, (a+3)%4
	first := 500 * time.Millisecond
	second := first + r.Duration(sim.Uniform(120*time.Millisecond, 250*time.Millisecond))
	c.Faults = append(c.Faults, sim.Partition(first, sim.Group{a}, sim.Group{b, x, y}),
		sim.Heal(second), sim.Partition(second, sim.Group{a, b}, sim.Group{x, y}))
	askForMembers(c, first+time.Millisecond, a, a, b, x)
	askForMembers(c, second+50*time.Millisecond, x, a, x, y)
	restoreMembers(c)
}

// abandonedChanges blocks one member's messages to the others, again and again, and
// each time asks it to remove them. A new leader usually overwrites that change.
func abandonedChanges(c *sim.Config, seed uint64) {
	r := sim.NewRand(^seed)
	a := sim.ID(r.IntN(3))
	for at := 300 * time.Millisecond; at < 3500*time.Millisecond; at += r.Duration(sim.Uniform(500*time.Millisecond, 700*time.Millisecond)) {
		c.Faults = append(c.Faults, sim.OneWay(at, sim.Group{a}, sim.Group{(a + 1) % 3, (a + 2) % 3}), sim.Heal(at+400*time.Millisecond))
		askForMembers(c, at+time.Millisecond, a, a)
	}
	restoreMembers(c)
}

// rivalCandidates partitions servers 0 and 1, so that they compete for the vote of
// server 2.
func rivalCandidates(c *sim.Config, _ uint64) {
	c.Faults = append(c.Faults, sim.Partition(0, sim.Group{0}, sim.Group{1}))
}

// lostServer is the one that never comes back in missedChange.
const lostServer sim.ID = 1

// missedChange replaces server 2 by server 3 while server 0 is isolated. After the
// storm, lostServer crashes, so that server 3 needs the vote of server 0.
func missedChange(c *sim.Config, _ uint64) {
	c.Faults = append(c.Faults, sim.Partition(0, sim.Group{0}, sim.Group{1, 2, 3}), sim.Crash(4*time.Second, lostServer))
	askForMembers(c, time.Second, 1, 0, 1, 3)
	restoreMembers(c)
}
