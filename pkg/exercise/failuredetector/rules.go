package failuredetector

import (
	"cmp"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	notice   = 2 * second // time allowed to suspect a peer that falls silent
	patience = 9 * second // the same, for one that has been silent before
	forgive  = 1 * second // time allowed to trust a peer that is back

	streak      = 5           // how many lost messages in a row must not cause a suspicion
	longestFlap = 2400 * ms   // the longest failure of a link that keeps failing
	learning    = 17 * second // after that much flapping, only one more mistake is allowed
	mostSent    = 12          // messages per second to each peer
	leeway      = 0.6         // messages in a whole run, which may end between two heartbeats
)

var rules = []play.Rule{
	{From: "crash", Watch: outputsChanges, Says: "A detector starts by trusting its peers, and outputs only when its opinion of one changes."},
	{From: "crash", Watch: meets(suspect), Says: "Every server suspects a peer within 2 seconds when that peer first falls silent."},
	{From: "crash", Until: "loss", Watch: meets(trust), Says: "No server suspects a peer that is running normally."},
	{From: "loss", Watch: meets(trust), Says: "No server suspects a peer that is running normally, even if five heartbeats in a row are lost."},
	{From: "slow", Watch: meets(trustAgain), Says: "A peer is trusted again within 1 second of its return."},
	{From: "slow", Watch: meets(suspectAgain), Says: "Once a peer has been silent, it is suspected within 9 seconds each further time."},
	{From: "adapt", Watch: learns, Says: "After 17 seconds of repeated link failures, a server wrongly suspects a peer at most once more."},
	{From: "budget", Watch: keepsBudget, Says: "On average, a server sends each peer at most 12 messages per second."},
}

// opinions says which server suspects which.
type opinions [processes][processes]bool

// opinionIn reads an output. ok is false unless it is a Suspect or a Trust.
func opinionIn(value any) (who sim.ID, suspects, ok bool) {
	if v, ok := value.(Suspect); ok {
		return v.Who, true, true
	}
	v, ok := value.(Trust)
	return v.Who, false, ok
}

func isPeer(by, who sim.ID) bool { return who != by && who >= 0 && who < processes }

// restarted is the value of a moment at which a server trusts everybody again.
type restarted struct{}

// moments returns the restarts, outputs and deadlines of the run in order. Between them, no
// opinion changes and no demand begins.
func moments(s *play.Stage) []sim.Out {
	var restarts, deadlines []sim.Out
	for _, f := range s.Schedule().Faults {
		if f.Kind == sim.FaultRestart {
			restarts = append(restarts, sim.Out{At: f.At, Node: f.Node, Value: restarted{}})
		}
		for _, wait := range [...]time.Duration{forgive, notice, patience} {
			if f.At+wait <= s.Now() {
				deadlines = append(deadlines, sim.Out{At: f.At + wait})
			}
		}
	}
	list := slices.Concat(restarts, s.Outputs(), deadlines)
	slices.SortStableFunc(list, func(a, b sim.Out) int { return cmp.Compare(a.At, b.At) })
	return list
}

// note updates the opinions after a moment.
func (o *opinions) note(m sim.Out) {
	if who, suspects, ok := opinionIn(m.Value); ok && isPeer(m.Node, who) {
		o[m.Node][who] = suspects
	} else if m.Value == (restarted{}) {
		o[m.Node] = [processes]bool{}
	}
}

func outputsChanges(s *play.Stage) *play.Problem {
	var suspected opinions
	for _, m := range moments(s) {
		who, suspects, ok := opinionIn(m.Value)
		name, opinion := s.Config.Names[m.Node], map[bool]string{true: "Suspect", false: "Trust"}[suspects]
		switch {
		case ok && !isPeer(m.Node, who):
			return play.Wrong(m.At, "itself", "%s output %s for a server that is not one of its peers.", name, opinion).Blame(m.Node, m.Step)
		case ok && suspected[m.Node][who] == suspects:
			return play.Wrong(m.At, "repeated", "%s output %s for %s, although that was already its opinion.",
				name, opinion, s.Config.Names[who]).Blame(m.Node, m.Step)
		}
		suspected.note(m)
	}
	return nil
}

// meets returns a rule's Watch that finds the first opinion that is contrary to a demand. The
// text promises nothing once too many lost messages have caused a suspicion.
func meets(d demand) func(*play.Stage) *play.Problem {
	return func(s *play.Stage) *play.Problem {
		h, due := historyOf(s), d == suspect || d == suspectAgain
		var suspected opinions
		for _, m := range moments(s) {
			if v, ok := m.Value.(Suspect); ok && s.Config.Link.Loss > 0 && h.lostInARow(m.Node, v.Who, m.At) > streak {
				return nil
			}
			suspected.note(m)
			for pair := range sim.ID(processes * processes) {
				by, peer := pair/processes, pair%processes
				concerned := m.Value == nil || by == m.Node // a deadline concerns all servers
				if concerned && by != peer && suspected[by][peer] != due && h.demandOn(by, peer, m.At) == d {
					return h.explain(d, by, peer, m.At)
				}
			}
		}
		return nil
	}
}

func learns(s *play.Stage) *play.Problem {
	h := historyOf(s)
	var relapses [processes][processes]int
	for out, v := range play.Outputs[Suspect](s) {
		if !isPeer(out.Node, v.Who) {
			continue
		}
		flaps := cmp.Or(h.flapping[out.Node], h.flapping[v.Who])
		if !flaps.has(out.At) || out.At < flaps.from+learning {
			continue
		}
		if relapses[out.Node][v.Who]++; relapses[out.Node][v.Who] > 1 {
			forgiven := h.latest(out.Node, out.At, outputOf(Trust(v)))
			return play.Wrong(out.At, "unlearned", "%s wrongly suspects %s again, although their link has been failing in the same way since %v.",
				h.name(out.Node), h.name(v.Who), flaps.from).Blame(out.Node, forgiven.Step)
		}
	}
	return nil
}

func keepsBudget(s *play.Stage) *play.Problem {
	h := historyOf(s)
	var sent [processes][processes]int
	var starts [processes]int // a heartbeat at each start is free
	for _, e := range s.Events() {
		if e.Kind == sim.EventStart {
			starts[e.Node]++
		} else if e.Kind == sim.EventSend && e.Peer != e.Node {
			sent[e.Node][e.Peer]++
		}
	}
	for from := range sim.ID(processes) {
		up := s.Now()
		for _, o := range h.outages[from] {
			if o.kind != sim.FaultPartition {
				up -= min(o.to, s.Now()) - o.from
			}
		}
		for to := range sim.ID(processes) {
			if count := float64(sent[from][to] - starts[from]); count > mostSent*up.Seconds()+leeway {
				last := h.latest(from, s.Now(), sendTo(to))
				return play.Wrong(last.At, "chatty", "%s sent %s too many messages. Allowed per second: %d. Yours: %.2f.",
					h.name(from), h.name(to), mostSent, count/up.Seconds()).Blame(from, last.Step)
			}
		}
	}
	return nil
}
