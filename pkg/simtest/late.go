package simtest

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// This file finds the messages on whose delay a failure depends, although no fault has delayed them.
// Their receiver may still accept them, so a story tells only how long they take.

const manyMessages = 6

// mostInspected is the number of events in which a story looks into values or causes, which is slow.
const mostInspected = 20_000

// tellLateMessages adds a line for the slowest message on whose lateness the failure depends. If a long
// run depends on many, then any change of its timing would prevent the failure, and none of them is the cause.
// In a run without times, most messages are late, so a breach explains it better than one of several.
func (n *narrator) tellLateMessages() {
	const longRun = 100 // events
	late := n.decisiveMessages()
	if len(late) == 0 || len(late) == manyMessages && n.events() > longRun {
		return
	}
	if len(late) > 1 && n.isUntimed() && slices.ContainsFunc(n.lines, func(l line) bool { return l.broken != "" }) {
		return
	}
	events, m := n.recorded.Events, late[0]
	isTold := func(l line) bool {
		return l.index == m.Send && l.node == sim.Outside || l.index == m.End && l.broken != ""
	}
	if slices.ContainsFunc(n.lines, isTold) { // it is held back, or the breach says when it was sent
		return
	}
	text := fmt.Sprintf("%s sends %s to %s, but it ", n.recorded.Name(m.From), quote(events[m.Send].Value), n.recorded.Name(m.To))
	if m.End >= 0 {
		text += fmt.Sprintf("takes %v to arrive", round(events[m.End].At-events[m.Send].At))
	} else {
		text += "is still on its way at the end"
	}
	if len(late) > 1 {
		text += ". It is not the only slow message"
	}
	n.lines = append(n.lines, line{index: m.Send, node: sim.Outside, weight: essential, deed: text})
}

// decisiveMessages returns the slowest late messages whose prompt delivery would prevent the failure, up to manyMessages.
func (n *narrator) decisiveMessages() (decisive []sim.Message) {
	const mostTried, mostEvents = 50, 200_000 // each try repeats the run
	events := n.recorded.Events
	least, _ := n.spec.latencies()
	wait := func(m sim.Message) time.Duration {
		if m.End < 0 {
			return n.end - events[m.Send].At
		}
		return events[m.End].At - events[m.Send].At
	}
	late, others := n.lateMessages()
	for _, list := range [][]sim.Message{late, others} {
		slices.SortStableFunc(list, func(a, b sim.Message) int { return cmp.Compare(wait(b), wait(a)) })
	}
	candidates := slices.DeleteFunc(slices.Concat(late, others), func(m sim.Message) bool { return wait(m) <= least })
	for _, m := range candidates[:min(len(candidates), mostTried, 1+mostEvents/int(n.events()+1))] {
		if len(decisive) > 0 && slices.Contains(late, decisive[0]) && !slices.Contains(late, m) {
			break
		}
		deliverAtOnce := func(c *sim.Config) {
			c.Decisions = slices.DeleteFunc(slices.Clone(c.Decisions), func(d sim.Decision) bool { return d.Message == m.MessageName })
			c.Decisions = append(c.Decisions, sim.Decision{Message: m.MessageName, Delays: []time.Duration{least}})
		}
		if len(decisive) < manyMessages && n.isPreventedBy(deliverAtOnce) {
			decisive = append(decisive, m)
		}
	}
	return decisive
}

// lateMessages returns the messages to honest nodes that something has overtaken, or that are in flight
// when safety is violated. A breach explains a failure better, so then only the culprit's overtaken messages
// count. If safety is violated with neither a fault nor a breach, any delay may be the cause, so the
// second result has the other messages.
func (n *narrator) lateMessages() (late, others []sim.Message) {
	events, last := n.recorded.Events, min(n.last, mostInspected)
	isOvertaken := n.overtakers(last)
	breach := slices.IndexFunc(n.lines, func(l line) bool { return l.broken != "" })
	hasFault := slices.ContainsFunc(n.lines, func(l line) bool { return l.node == sim.Outside })
	isUnexplained := breach < 0 && !n.lacksProgress()
	copies := map[sim.MessageName]int{}
	for _, m := range n.messages {
		copies[m.MessageName]++
	}
	for _, m := range n.messages {
		if m.Send < 0 || m.Send > last || m.From == sim.Outside || m.From == m.To || !Honest(n.world, m.To) {
			continue
		}
		isDelivered := m.End >= 0 && events[m.End].Kind == sim.EventDeliver
		switch {
		case copies[m.MessageName] > 1: // one of two copies may be in time
		case breach >= 0 && m.From != n.lines[breach].node && m.To != n.lines[breach].node:
		case isOvertaken(m), m.End < 0 && isUnexplained:
			late = append(late, m)
		case isDelivered && isUnexplained && !hasFault && !n.isUntimed():
			others = append(others, m)
		}
	}
	return late, others
}

// overtakers returns a function that reports whether the receiver of a message has acted without it, on
// a timer or on news of what its sender did later. A story without times says that in the line of the arrival.
func (n *narrator) overtakers(last int) func(sim.Message) bool {
	events, stamps := n.recorded.Events, n.stamps(last)
	weights := map[int]weight{}
	for _, l := range n.lines {
		weights[l.index] = l.weight
	}
	return func(m sim.Message) bool {
		end := m.End
		if end < 0 {
			end = last + 1
		} else if end > last || events[end].Kind != sim.EventDeliver || n.isUntimed() {
			return false
		}
		for i := m.Send + 1; i < end; i++ {
			switch e := events[i]; {
			case e.Node != m.To:
			case e.Kind == sim.EventTimer && weights[i] >= notable:
				return true
			case e.Kind == sim.EventDeliver && weights[i] >= routine && stamps[m.Send].Before(stamps[i]):
				return true
			}
		}
		return false
	}
}

// stamps returns the logical times of the events up to an index.
func (n *narrator) stamps(last int) []sim.Stamp {
	stamps := make([]sim.Stamp, last+1)
	all, err := n.recorded.Stamps()
	if err != nil {
		return stamps // only a trace from a file can be refused
	}
	for i, stamp := range all {
		if i > last {
			break
		}
		stamps[i] = stamp
	}
	return stamps
}

// isPreventedBy reports whether a change to the schedule makes the run pass, even if it goes on for
// twice as long. The change renumbers the steps, so the faults are tried both at their steps and at their times.
func (r *run) isPreventedBy(change func(*sim.Config)) bool {
	bySteps, byTimes := r.schedule, r.schedule
	bySteps.Faults = slices.Clone(r.schedule.Faults)
	byTimes.Faults = slices.Clone(r.schedule.Faults)
	byTimes.Requests = slices.Clone(r.schedule.Requests)
	for i := range byTimes.Faults {
		byTimes.Faults[i].Step = 0
	}
	for i := range byTimes.Requests {
		byTimes.Requests[i].Step = 0
	}
	for _, c := range []sim.Config{byTimes, bySteps} {
		c.Budget.Time *= 2
		change(&c)
		if other, err := r.spec.perform(c, 0); err != nil || other.property == r.property {
			return false
		}
	}
	return true
}
