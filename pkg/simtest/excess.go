package simtest

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// excess says how a run goes beyond the Spec, or returns "" if it does not. It goes by what has
// happened in the run, so a saved failure outlives a change to a setting that it does not need.
func (s *Spec) excess(r *run) string {
	return cmp.Or(s.excessOfInput(r.schedule), s.excessOfFaults(r), s.excessOfNetwork(r), s.excessOfTime(r))
}

// excessOfInput covers the requests, the clients and the Byzantine nodes.
func (s *Spec) excessOfInput(c sim.Config) string {
	if c.Clients > s.clients() {
		return fmt.Sprintf("it has %d clients", c.Clients)
	}
	unused := slices.Clone(s.Requests)
	for _, r := range c.Requests {
		if directsTwins(r) {
			if !s.isByzantine(r.To) {
				return fmt.Sprintf("node %d is Byzantine in it", r.To)
			}
			continue
		}
		i := slices.IndexFunc(unused, func(o sim.Request) bool { return o.To == r.To && sameData(o.Message, r.Message) })
		if i < 0 {
			return fmt.Sprintf("it has the request %s", sim.Show(r.Message))
		}
		unused = slices.Delete(unused, i, i+1)
	}
	if len(unused) > 0 && c.Budget.Time == 0 { // progress may depend on it
		return fmt.Sprintf("it lacks the request %s", sim.Show(unused[0].Message))
	}
	return ""
}

func (s *Spec) excessOfFaults(r *run) string {
	f, faults := s.Faults, r.faults
	partitions, pauses := countFaults(faults, sim.FaultPartition, sim.FaultOneWay), countFaults(faults, sim.FaultPause)
	switch jumps := countFaults(faults, sim.FaultClockStep); {
	case len(r.crashed) > f.Crashes:
		return fmt.Sprintf("it has %d crashes", len(r.crashed))
	case slices.ContainsFunc(r.crashed, s.rules().Spares):
		return "it crashes a node that is exempt"
	case f.MaxDown > 0 && r.mostDown > f.MaxDown:
		return fmt.Sprintf("it has %d nodes down at the same time", r.mostDown)
	case f.Permanent && countFaults(faults, sim.FaultRestart) > 0:
		return "it restarts a node"
	case !f.Permanent && r.lacksProgress() && !s.allUp(r.world):
		return "it never restarts a crashed node"
	case partitions > f.Partitions:
		return fmt.Sprintf("it has %d partitions", partitions)
	case pauses > f.Pauses:
		return fmt.Sprintf("it has %d pauses", pauses)
	case jumps > f.ClockJumps:
		return fmt.Sprintf("it has %d clock jumps", jumps)
	case r.schedule.Clock.RateUpTo > f.Drift:
		return "it lets clocks drift too much"
	}
	return ""
}

func (s *Spec) excessOfNetwork(r *run) string {
	f, stats := s.Faults, r.world.Stats()
	// An exhaustive search imitates a partition by losing messages.
	mayLose := f.Loss > 0 || s.Exhaustive != nil && f.Partitions > 0
	switch {
	case stats.Lost > 0 && !mayLose:
		return "it loses a message"
	case stats.Duplicated > 0 && f.Duplication == 0:
		return "it duplicates a message"
	case s.FIFO && !r.schedule.Link.FIFO && r.overtakes():
		return "it delivers a link's messages out of order"
	case r.isUntimed():
		return ""
	case stats.Reordered > 0 && f.Reordering == 0:
		return "it holds a message back"
	}
	least, most := s.latencies()
	if f.Reordering > 0 {
		most += s.longestDuration()
	}
	if low, high := s.delaysOf(r.schedule); low < least || high > most {
		return fmt.Sprintf("its messages take between %v and %v", round(low), round(high))
	}
	return ""
}

func (s *Spec) excessOfTime(r *run) string {
	if r.isUntimed() {
		if s.Timed || s.Exhaustive == nil && s.Faults.Loss+s.Faults.Reordering == 0 {
			return "it lets messages and timers take any time"
		}
		if b := s.Exhaustive; b != nil && b.Timers > 0 && s.Eventually == nil && r.timersFired() > b.Timers {
			return fmt.Sprintf("it fires %d timers", r.timersFired())
		}
		return ""
	}
	last, faults := r.lastLoss, r.faults
	for _, o := range outages(faults) {
		if last = max(last, o.At); int(o.Node) < s.Nodes && (o.Kind != sim.FaultCrash || !s.Faults.Permanent) {
			last = max(last, cmp.Or(o.until, r.end))
		}
	}
	for _, f := range faults {
		if f.Kind == sim.FaultClockStep {
			last = max(last, f.At, f.By.Abs())
		}
	}
	if last > s.longestDuration() {
		return fmt.Sprintf("its faults go on until %v", round(last))
	}
	return ""
}

// timersFired counts the nodes' timers that an untimed run fires. It leaves out a Stepwise run,
// which also lists the timers of zero length, although the bounds do not count them.
func (r *run) timersFired() (n int) {
	for _, f := range r.faults {
		if f.Kind == sim.FaultFire && int(f.Node) < r.schedule.Nodes && !r.schedule.Timing.Stepwise {
			n++
		}
	}
	return n
}

func (s *Spec) longestDuration() time.Duration {
	return cmp.Or(s.Duration, max(s.duration(), s.slow.duration()))
}

// latencies returns bounds on the delay of a message that is not held back.
func (s *Spec) latencies() (least, most time.Duration) {
	if !s.hasLatency() {
		return 0, 250 * time.Millisecond // about twenty times the largest mean
	}
	if k := s.Latency.Kind; k == sim.LawConstant || k == sim.LawUniform {
		most, _ = longestDelay(s.Latency)
		return s.Latency.Least(), most
	}
	return s.Latency.Least(), 4 * largestSample(s.Latency)
}

// delaysOf returns the range of the delays in a schedule.
func (s *Spec) delaysOf(c sim.Config) (low, high time.Duration) {
	low = c.Link.Latency.Least()
	if high = low; !reflect.DeepEqual(c.Link.Latency, s.Latency) {
		high = largestSample(c.Link.Latency)
	}
	for _, d := range c.Decisions {
		for _, delay := range d.Delays {
			low, high = min(low, delay), max(high, delay)
		}
	}
	for _, f := range c.Faults {
		if f.Link != nil && !reflect.DeepEqual(f.Link.Latency, s.Latency) {
			high = max(high, largestSample(f.Link.Latency))
		}
	}
	return low, high
}

func largestSample(law sim.Law) (most time.Duration) {
	r := sim.NewRand(1)
	for range 256 {
		most = max(most, r.Duration(law))
	}
	return most
}

// overtakes reports whether a recorded run delivers a message while an earlier one on its link is in flight.
func (r *run) overtakes() bool {
	var inFlight []sim.MessageName
	for _, e := range r.trace().Events {
		m := e.Message
		earlier := func(o sim.MessageName) bool { return o.From == m.From && o.To == m.To && o.N < m.N }
		switch {
		case m.From == sim.Outside:
		case e.Kind == sim.EventSend:
			inFlight = append(inFlight, m)
		case e.Kind == sim.EventDeliver && slices.ContainsFunc(inFlight, earlier):
			return true
		case e.Kind == sim.EventDeliver || e.Kind == sim.EventDrop:
			inFlight = slices.DeleteFunc(inFlight, func(o sim.MessageName) bool { return o == m })
		}
	}
	return false
}
