package explore

import "time"

// Tactic describes how one run of a Search injects faults. The zero Tactic injects none.
type Tactic struct {
	// After lists the actions that make a server the victim of a strike. Chance is the
	// probability that a strike follows such an action, and Delay is the longest time between
	// the two.
	After  Trigger
	Chance float64
	Delay  time.Duration
	// Strikes are used in rotation. If the System's limit for a strike's faults is used up, a
	// partition, a crash or a pause takes its place.
	Strikes []Strike
	// Length is roughly how long a strike lasts. After a strike begins, the next one waits for
	// at least Rest, or for Rest/8 if the strike only reboots servers. If the servers make
	// progress despite a partition or a pause, that fault and the wait end early.
	Length, Rest time.Duration
	// Then lists follow-up strikes, which hit while the servers recover from an earlier
	// strike, regardless of Rest. One is chosen at random for each of Strikes. It is triggered
	// when a server sends a rare type of message, such as a request for a state transfer. It
	// ends all current partitions and pauses, and usually hits the receiver of that message.
	Then []Strike
}

// Trigger is a set of actions of a server that can set off a strike.
type Trigger uint8

// The triggers.
const (
	OnAnswer Trigger = 1 << iota // the server sends a message to a client
	OnOutput                     // the server has made more outputs since booting than any server before it
	OnStatus                     // the server's status changes
	OnSend                       // the server sends a message to a server
)

// Strike is a set of faults that are injected at the same time.
type Strike uint8

// The parts of a strike. A reboot is a crash so short that messages sent before it are
// still in flight at the restart.
//
// Hold delays the victim's messages for about Length, and then the other parts of the
// strike follow. The held messages for one server arrive soon afterwards, and that server
// becomes the next victim, up to four times in a row. The first victim is often not the
// server that triggered the strike. Combined with Reboot, this lets the effects of old
// messages outlive several restarts.
const (
	Isolate      Strike = 1 << iota // a partition leaves the victim in a minority
	Sever                           // the victim loses half of its links, or one direction of all
	Crash                           // the victim is down
	Pause                           // the victim handles no events
	Reboot                          // the victim reboots
	RebootOthers                    // as many other servers reboot as the limits allow
	MidEvent                        // crashes and reboots come in the middle of an event
	Hold                            // the victim's messages stay in flight
)

// usualRuns is how many runs a search with the usual tactics makes before it follows new states.
const usualRuns = 5

// commonRuns is how many runs a search makes before it adds the tactics for rare failures.
const commonRuns = 200

// These periods apply to the runs that vary.
const (
	// One run in outputsEvery strikes only after outputs. Statuses change much more often, so they
	// would otherwise use up the faults before a server has decided anything.
	outputsEvery = 4
	// Only one run in halvesEvery may isolate half of the servers, which leaves no quorum on either side.
	halvesEvery = 4
)

// varies reports whether the n-th run may be of the kinds that only package simtest asks for.
func (s *searcher) varies(n int) bool { return s.rules.MoreKinds && n >= commonRuns }

// rareTactics aim at a second fault during a recovery, and at old messages that outlive restarts.
func rareTactics(calm time.Duration) []Tactic {
	return []Tactic{
		{After: OnAnswer | OnOutput | OnStatus, Chance: 0.6, Strikes: []Strike{Isolate, Crash}, Then: []Strike{Isolate, Crash}, Length: calm / 5, Rest: calm / 3},
		{After: OnAnswer | OnSend, Chance: 0.5, Strikes: []Strike{Hold | Reboot}, Length: calm / 9, Rest: calm / 10},
	}
}

// usualTactics suit servers with or without clients.
func usualTactics(calm time.Duration) []Tactic {
	const progress = OnAnswer | OnOutput | OnStatus
	long, short := calm/4, calm/16
	return []Tactic{
		{After: progress | OnSend, Chance: 0.6, Strikes: []Strike{Reboot}, Length: short, Rest: short},
		{After: progress, Chance: 0.6, Strikes: []Strike{Reboot | RebootOthers, Isolate}, Length: long, Rest: long},
		{After: progress, Chance: 0.9, Strikes: []Strike{Isolate | RebootOthers}, Length: long, Rest: short},
		{After: progress, Chance: 0.6, Strikes: []Strike{Pause, Crash | MidEvent}, Length: long, Rest: short},
		{After: OnSend, Chance: 0.06, Strikes: []Strike{Sever, Reboot | RebootOthers | MidEvent, Crash}, Length: short, Rest: short},
	}
}
