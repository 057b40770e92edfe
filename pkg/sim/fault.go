package sim

import (
	"fmt"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/show"
)

// When is a point in a run. If Step is 0, it is before the first event at time At.
// Otherwise it is just before event number Step. Replays use Step, because several events
// may have the same time.
type When struct {
	At   time.Duration
	Step uint64
}

// FaultKind is a kind of fault, or of recovery from one.
type FaultKind uint8

// The kinds of faults. The constructors say what each one does.
const (
	FaultCrash FaultKind = iota + 1
	FaultRestart
	FaultPartition
	FaultOneWay
	FaultHeal
	FaultPause
	FaultResume
	FaultLink
	FaultClockStep
	FaultClockRate
	FaultSlow
	FaultDisk
	FaultOmitSend
	FaultOmitReceive
	FaultFire
)

// Group is a set of processes on one side of a partition.
type Group []ID

// Fault is one entry in a schedule of faults. Functions such as [Crash] and [Partition]
// create them, and each kind uses only some of the fields.
type Fault struct {
	When
	Kind    FaultKind
	Node    ID            // the affected node, for faults that are not about links
	Effects int           // for a crash, the number of further effects before it; 0 crashes immediately
	Kept    *int          // for a crash, the number of unsynced writes that survive; nil means a random number
	Timer   string        // for Fire, the timer's name
	A, B    Group         // the two sides, for faults of links; a heal without them applies to every link
	Link    *Link         // for SetLink, the new configuration
	By      time.Duration // for StepClock, the jump; for SlowDown, the extra time per event
	Rate    Rate          // for SetClockRate, the new drift
	Factor  float64       // for SlowDown, the factor on Busy and on the disk's times
	Chance  float64       // for omissions, their probability
	Disk    *DiskLaw      // for SetDisk, the new configuration
}

// Crash returns a fault that stops a node. The node loses its memory, its timers and the
// messages waiting for it, but keeps what it has synced to disk.
func Crash(at time.Duration, node ID) Fault {
	return Fault{When: When{At: at}, Kind: FaultCrash, Node: node}
}

// CrashAfter returns a fault that crashes a node in the middle of an event, right after
// its k-th effect from the given time on. An effect is a send, output, timer, disk write
// or sync, and k must be at least 1. The rest of the event has no effect.
func CrashAfter(at time.Duration, node ID, k int) Fault {
	return Fault{When: When{At: at}, Kind: FaultCrash, Node: node, Effects: k}
}

// Restart returns a fault that boots a crashed node again, with a fresh Node and whatever
// survived on its disk.
func Restart(at time.Duration, node ID) Fault {
	return Fault{When: When{At: at}, Kind: FaultRestart, Node: node}
}

// Partition returns a fault that cuts all links between groups a and b, in both
// directions, until they are healed. A message is lost if its link is cut when it is sent
// or when it would arrive. Other links keep working, so a process in neither group can
// reach both sides.
func Partition(at time.Duration, a, b Group) Fault {
	return Fault{When: When{At: at}, Kind: FaultPartition, A: a, B: b}
}

// OneWay returns a fault that cuts the links from a to b. Messages from b to a still
// arrive.
func OneWay(at time.Duration, a, b Group) Fault {
	return Fault{When: When{At: at}, Kind: FaultOneWay, A: a, B: b}
}

// Heal returns a fault that restores all cut links and ends all omissions.
func Heal(at time.Duration) Fault {
	return Fault{When: When{At: at}, Kind: FaultHeal}
}

// Pause returns a fault that stops a node from handling events. The events wait, and the
// node's clock keeps running.
func Pause(at time.Duration, node ID) Fault {
	return Fault{When: When{At: at}, Kind: FaultPause, Node: node}
}

// Resume returns a fault that lets a paused node continue. It handles the waiting events
// in order of arrival, unless Config.AnyOrder is set.
func Resume(at time.Duration, node ID) Fault {
	return Fault{When: When{At: at}, Kind: FaultResume, Node: node}
}

// SetLink returns a fault that reconfigures the links from a to b.
func SetLink(at time.Duration, a, b Group, link Link) Fault {
	return Fault{When: When{At: at}, Kind: FaultLink, A: a, B: b, Link: &link}
}

// StepClock returns a fault that makes a node's clock jump. Its timers are not affected.
func StepClock(at time.Duration, node ID, by time.Duration) Fault {
	return Fault{When: When{At: at}, Kind: FaultClockStep, Node: node, By: by}
}

// SetClockRate returns a fault that changes a node's clock drift. It also affects timers
// that are already set.
func SetClockRate(at time.Duration, node ID, rate Rate) Fault {
	return Fault{When: When{At: at}, Kind: FaultClockRate, Node: node, Rate: rate}
}

// SlowDown returns a fault that slows a node down, starting with its next event. Each
// event takes extra time before its first effect, and Busy and the disk take factor times
// as long. The slowdown survives a restart; end it with a factor of 1 and no extra time.
func SlowDown(at time.Duration, node ID, factor float64, extra time.Duration) Fault {
	return Fault{When: When{At: at}, Kind: FaultSlow, Node: node, Factor: factor, By: extra}
}

// SetDisk returns a fault that reconfigures a node's disk. The stored data is kept.
func SetDisk(at time.Duration, node ID, law DiskLaw) Fault {
	return Fault{When: When{At: at}, Kind: FaultDisk, Node: node, Disk: &law}
}

// Fire returns a fault that makes a node's timer fire early, as it would with a fast
// clock. It does nothing if the timer is not set.
func Fire(at time.Duration, node ID, timer string) Fault {
	return Fault{When: When{At: at}, Kind: FaultFire, Node: node, Timer: timer}
}

// String describes the fault, without its time.
func (f Fault) String() string {
	switch f.Kind {
	case FaultCrash:
		if f.Effects > 0 {
			return fmt.Sprintf("crash %d after %d effects", f.Node, f.Effects)
		}
		return fmt.Sprintf("crash %d", f.Node)
	case FaultRestart:
		return fmt.Sprintf("restart %d", f.Node)
	case FaultPartition:
		return fmt.Sprintf("partition %v | %v", f.A, f.B)
	case FaultOneWay:
		return fmt.Sprintf("cut %v > %v", f.A, f.B)
	case FaultHeal:
		if len(f.A) > 0 {
			return fmt.Sprintf("heal %v | %v", f.A, f.B)
		}
		return "heal"
	case FaultPause:
		return fmt.Sprintf("pause %d", f.Node)
	case FaultResume:
		return fmt.Sprintf("resume %d", f.Node)
	case FaultLink:
		return fmt.Sprintf("change link %v > %v", f.A, f.B)
	case FaultClockStep:
		return fmt.Sprintf(show.ClockStepped, f.Node, f.By)
	case FaultClockRate:
		return fmt.Sprintf(show.ClockRate, f.Node, int64(f.Rate))
	case FaultOmitSend:
		return fmt.Sprintf("node %d omits to send with chance %g", f.Node, f.Chance)
	case FaultOmitReceive:
		return fmt.Sprintf("node %d omits to receive with chance %g", f.Node, f.Chance)
	case FaultSlow:
		return fmt.Sprintf("node %d at 1/%g speed, %v more an event", f.Node, f.Factor, f.By)
	case FaultDisk:
		return fmt.Sprintf("change disk %d", f.Node)
	case FaultFire:
		return fmt.Sprintf("fire timer %q of %d", f.Timer, f.Node)
	}
	return fmt.Sprintf("unknown fault %d", f.Kind)
}

// String writes a group as {0 1 2}.
func (g Group) String() string {
	return "{" + strings.Trim(fmt.Sprint([]ID(g)), "[]") + "}"
}
