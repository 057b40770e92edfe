package trial

import (
	"math"
	"time"

	"github.com/faultline-go/faultline/pkg/explore"
)

// portfolio is the variants that an aimed search takes in turn, cheap ones first. Each
// portfolio has a storm, to find what aiming misses. The order and the numbers in this
// file were fitted to the zoo: measure a change with its BenchmarkAim.
func (s *Service) portfolio(seed uint64) []variant {
	switch {
	case s.scripted(seed): // the script needs its time, and further faults can spoil it
		return []variant{prolonged, faultless, prolonged, prolonged, lossy, lossy, belated, sparse, belated, storm}
	case len(s.Faulty) > 0: // liars are not steered, so storms get half of the time
		return []variant{solo, storm, outage, outage, storm, storm, blackout, blackout, blackout}
	}
	return []variant{failover, amnesia, amnesia, amnesia, stale, stalled, stalled, stale, stale, storm}
}

// commonRuns is how many runs a search makes before the rare variants join its portfolio.
// They were tuned on the Viewstamped Replication of the tests, and not on the zoo: measure a
// change with BenchmarkRareShapes.
const commonRuns = 200

var rare = []variant{relapse, lingering, relapse, lingering}

// orFurther returns v, or the further variant that replaces it in the n-th run of package simtest.
// In the usual portfolio they take turns from stale, whose runs are long, so that a search costs
// about the same. Measure a change with TestReportedBugsAreFound in that package.
func (v variant) orFurther(n uint64, mayLengthen, hasCuts bool) variant {
	switch {
	case n < commonRuns:
	case n%14 == 4 && hasCuts:
		v = insistent
	case n%28 == 8 && mayLengthen:
		v = busy
		if !hasCuts { // no insistent runs make up for the cost of its retries
			v.retry = patience
		}
	}
	return v
}

// scripted says whether Adjust adds faults or requests.
func (s *Service) scripted(seed uint64) bool {
	if s.Adjust == nil {
		return false
	}
	c := Fair.Config(seed, s.nodes(), s.Clients)
	before := len(c.Faults)
	s.Adjust(&c, seed)
	return len(c.Faults)+len(c.Requests) > before
}

const (
	ms = time.Millisecond

	rebootAll = explore.Reboot | explore.RebootOthers
	// depose cuts the victim off, while the others lose all that is not on their disks.
	depose = explore.Isolate | explore.RebootOthers
)

type strikes = []explore.Strike

var (
	fast       = network{latency: 300 * time.Microsecond}
	disorderly = network{latency: slowest, loss: 0.3, duplicate: 1, holdBack: 400 * ms}
	impatient  = pace{clients: 5, think: 2 * ms, retry: 5 * ms}
	short      = length{events: 500, least: 1500 * ms}

	// storm is the run of Run.
	storm = variant{length: length{events: math.MaxUint64, least: Calm}}

	// failover asks whether an answer outlives the server that gave it.
	failover = variant{
		explore.Tactic{After: explore.OnAnswer, Chance: 1, Delay: 5 * ms, Length: 700 * ms, Rest: 1300 * ms,
			Strikes: strikes{explore.Isolate, explore.Isolate | rebootAll, rebootAll}},
		network{latency: fastest, holdBack: 80 * ms}, pace{clients: 3, think: 20 * ms, retry: 125 * ms}, short,
	}
	// amnesia asks whether a decision that only one server knows is safe on the others' disks.
	amnesia = variant{
		explore.Tactic{After: explore.OnOutput, Chance: 1, Length: 1200 * ms, Rest: 1300 * ms,
			Strikes: strikes{depose, explore.Isolate, rebootAll | explore.MidEvent}},
		network{latency: fast.latency, holdBack: 80 * ms}, pace{clients: 5, think: 70 * ms, retry: 125 * ms}, length{events: 60, least: short.least},
	}
	// stale has old messages and repeated requests arrive after the leader has changed.
	stale = variant{
		explore.Tactic{After: explore.OnAnswer, Chance: 1, Length: 1200 * ms, Rest: 1300 * ms, Strikes: amnesia.Strikes},
		disorderly, impatient, length{events: 500, least: Calm},
	}
	// stalled wakes a leader that has been replaced.
	stalled = variant{
		explore.Tactic{After: explore.OnAnswer, Chance: 0.6, Length: 1200 * ms, Rest: 1300 * ms,
			Strikes: strikes{explore.Pause, explore.Isolate, rebootAll | explore.MidEvent, explore.Sever}},
		disorderly, impatient, short,
	}

	// relapse strikes again while a server catches up.
	relapse = variant{
		explore.Tactic{After: explore.OnAnswer, Chance: 0.7, Length: 900 * ms, Rest: 1300 * ms,
			Strikes: strikes{explore.Isolate, explore.Isolate, explore.Crash}, Then: strikes{explore.Isolate, explore.Isolate, explore.Crash}},
		network{latency: fastest, loss: 1, holdBack: 80 * ms}, pace{clients: 2, think: 200 * ms, retry: 50 * ms}, length{events: 500, least: 2500 * ms},
	}
	// lingering restarts one server after another while their old messages are still in flight.
	lingering = variant{
		explore.Tactic{After: explore.OnAnswer | explore.OnSend, Chance: 0.5, Length: 450 * ms, Rest: 400 * ms, Strikes: strikes{explore.Hold | explore.Reboot}},
		network{latency: fastest, loss: 0.5}, pace{clients: 3, think: 500 * ms, retry: 125 * ms}, length{events: 500, least: Calm},
	}

	// insistent isolates a leader while the clients retry without backing off. They reach its
	// successor as soon as there is one, which may be before the old leader has stepped down.
	insistent = variant{
		explore.Tactic{After: explore.OnAnswer, Chance: 1, Length: 700 * ms, Rest: 700 * ms, Strikes: strikes{explore.Isolate}},
		network{latency: fastest, punctual: true}, pace{clients: 5, think: 2 * ms, retry: 30 * ms, steady: 32}, short,
	}
	// busy has a long workload, so that logs are compacted while many requests are in flight.
	// It seldom strikes, so that its faults may come late.
	busy = variant{
		explore.Tactic{After: explore.OnAnswer, Chance: 0.003, Length: 700 * ms, Rest: 350 * ms,
			Strikes: strikes{explore.Isolate | rebootAll, explore.Crash}},
		network{latency: slowest, punctual: true}, pace{clients: 5, think: 2 * ms, retry: 5 * ms, operations: 16}, short,
	}

	// solo has one client and few faults, since many lies need no help. It has a limit,
	// since a livelock costs as much as a hundred runs that may show a violation.
	solo = variant{
		explore.Tactic{After: explore.OnAnswer, Chance: 0.25, Delay: 40 * ms, Length: 150 * ms, Rest: 1300 * ms,
			Strikes: strikes{explore.Isolate | rebootAll, explore.Pause, explore.Isolate}},
		fast, pace{clients: 1, think: 200 * ms, retry: 125 * ms}, length{events: 500, least: short.least, limit: 2500},
	}
	// outage removes the first server to decide, so that the others decide with the liar.
	outage = variant{
		explore.Tactic{After: explore.OnOutput, Chance: 1, Length: 1200 * ms, Rest: 700 * ms,
			Strikes: strikes{explore.Crash | explore.RebootOthers, depose | explore.MidEvent, explore.Isolate | rebootAll}},
		network{latency: fastest, duplicate: 1, holdBack: 80 * ms}, pace{clients: 5, think: 2 * ms, retry: 15 * ms}, short,
	}
	// blackout reboots all servers at the first decision.
	blackout = variant{
		explore.Tactic{After: explore.OnOutput, Chance: 1, Length: 1200 * ms, Rest: 1300 * ms,
			Strikes: strikes{rebootAll, depose | explore.MidEvent, explore.Crash | explore.RebootOthers}},
		network{latency: fastest, loss: 0.3, holdBack: 80 * ms}, pace{clients: 5, think: 2 * ms, retry: 50 * ms}, length{events: 500},
	}

	// prolonged strikes early, and lasts to the end of a script.
	prolonged = variant{
		explore.Tactic{After: explore.OnAnswer, Chance: 1, Delay: 5 * ms, Length: 700 * ms, Rest: 350 * ms,
			Strikes: strikes{depose, explore.Crash, rebootAll}},
		network{latency: fast.latency, duplicate: 1}, pace{clients: 5, think: 20 * ms, retry: 125 * ms}, length{events: 1000, least: Calm},
	}
	// faultless leaves all faults to the script.
	faultless = variant{
		explore.Tactic{},
		network{latency: slowest, duplicate: 1, holdBack: 400 * ms}, pace{clients: 3, think: 200 * ms, retry: patience}, length{events: 500, least: Calm},
	}
	// belated lets the script act, and then asks what it has left on the disks.
	belated = variant{
		explore.Tactic{After: explore.OnAnswer, Chance: 1, Delay: 1500 * ms, Length: 400 * ms, Rest: 700 * ms, Strikes: strikes{rebootAll}},
		network{latency: slowest, loss: 0.3, duplicate: 1, holdBack: 80 * ms}, faultless.pace, length{events: 500, least: 2500 * ms},
	}
	// lossy has the worst network, and seldom a strike.
	lossy = variant{
		explore.Tactic{After: explore.OnAnswer, Chance: 0.06, Delay: 5 * ms, Length: 1200 * ms, Rest: 1300 * ms,
			Strikes: strikes{depose | explore.MidEvent}},
		network{latency: slowest, loss: 1, duplicate: 1, holdBack: 400 * ms}, pace{clients: 5, think: 70 * ms, retry: 5 * ms}, short,
	}
	// sparse has so little work that its strikes follow the script's own entries.
	sparse = variant{
		explore.Tactic{After: explore.OnOutput, Chance: 1, Length: 700 * ms, Rest: 1300 * ms,
			Strikes: strikes{depose, explore.Crash | explore.RebootOthers, explore.Crash}},
		network{latency: slowest}, pace{clients: 1, think: 2 * ms, retry: patience}, length{events: 120, least: short.least},
	}
)
