package explore

import "time"

// Tactic is how one run of a Search places its faults. The zero Tactic places none.
type Tactic struct {
	// After is what a server must just have done to become the victim, and Chance
	// how often a strike then follows, after a Delay of up to that long.
	After  Trigger
	Chance float64
	Delay  time.Duration
	// Strikes are taken in turn. One that the System has no faults left for gives
	// way to a partition, a crash or a pause.
	Strikes []Strike
	// Length is about how long a strike lasts, and Rest how long after its beginning
	// the next may come; after mere reboots, an eighth of that. Partitions, pauses
	// and the Rest end early once the servers make progress in spite of them.
	Length, Rest time.Duration
}

// Trigger is a set of things that a server does.
type Trigger uint8

// The triggers.
const (
	OnAnswer Trigger = 1 << iota // it writes to a client
	OnOutput                     // it has output more since its boot than any server before it
	OnStatus                     // its status changes
	OnSend                       // it writes to a server
)

// Strike is a set of faults that come at the same moment.
type Strike uint8

// The parts of a strike. A reboot is a crash so short that messages from before it
// are still under way at the restart.
const (
	Isolate      Strike = 1 << iota // a partition leaves the victim in a minority
	Sever                           // the victim loses half of its links, or one direction of all
	Crash                           // the victim is down
	Pause                           // the victim handles no events
	Reboot                          // the victim reboots
	RebootOthers                    // as many others reboot as may
	MidEvent                        // crashes and reboots come in the middle of an event
)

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
