package totalorder

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// said is a text that was said, and with what time it was sent, if it was in a
// Letter.
type said struct {
	sim.Request
	time uint64
}

// saidTexts returns all texts that were planned so far.
func saidTexts(s *play.Stage) map[string]said {
	texts := map[string]said{}
	for _, r := range s.Config.Requests {
		texts[r.Message.(Say).Text] = said{Request: r}
	}
	for _, e := range s.Events() {
		l, _ := e.Value.(Letter)
		if text, ok := texts[l.Text]; ok && e.Kind == sim.EventSend && e.Node == text.To {
			texts[l.Text] = said{text.Request, l.Time}
		}
	}
	return texts
}

// deliveryOf returns the output of a text at one process. Its Value is nil if there is none.
func deliveryOf(s *play.Stage, id sim.ID, text string) sim.Out {
	for _, out := range s.Outputs() {
		if out.Node == id && out.Value == (Deliver{text}) {
			return out
		}
	}
	return sim.Out{}
}

// lamportOrder compares texts by the times of their letters, and then by their senders.
func lamportOrder(a, b said) int {
	return cmp.Or(cmp.Compare(a.time, b.time), cmp.Compare(a.To, b.To))
}

// arrival returns the step in which a process got a text, or backtrack.None.
func arrival(s *play.Stage, id sim.ID, text said) uint64 {
	for _, e := range s.Events() {
		l, _ := e.Value.(Letter)
		if e.Kind == sim.EventDeliver && e.Node == id && (e.Value == text.Message || text.Message == Say{l.Text}) {
			return e.Step
		}
	}
	return backtrack.None
}

// misordered reports different texts at the same position. It blames the process that delivered
// the one that is later by Lamport's rule: for that delivery, or for how it queued its own text.
func misordered(s *play.Stage, a, b sim.Out) *play.Problem {
	texts, names := saidTexts(s), s.Config.Names
	text := func(out sim.Out) string { return out.Value.(Deliver).Text }
	if lamportOrder(texts[text(a)], texts[text(b)]) < 0 {
		a, b = b, a
	}
	id, first, second := a.Node, texts[text(a)], texts[text(b)]
	p := play.Wrong(max(a.At, b.At), "order", "%s delivered %q before %q, but %s delivered them in the opposite order.",
		names[id], text(a), text(b), names[b.Node]).Blame(id, a.Step)
	if first.time == 0 { // this design sends no times
		return p
	}
	p.Message += fmt.Sprintf(" Their letters had time %d from %s and time %d from %s.", first.time, names[first.To], second.time, names[second.To])
	for _, own := range []said{first, second} {
		if own.To == id && arrival(s, id, second) <= a.Step && sortsOthersTexts(s, texts) {
			p.Message += fmt.Sprintf(" %s misplaces only its own texts.", names[id])
			return p.Blame(id, arrival(s, id, own))
		}
	}
	return p
}

// sortsOthersTexts reports whether every process delivered the others' texts by Lamport's rule.
func sortsOthersTexts(s *play.Stage, texts map[string]said) bool {
	var lists [processes][]said
	for out, d := range play.Outputs[Deliver](s) {
		if text := texts[d.Text]; text.To != out.Node {
			lists[out.Node] = append(lists[out.Node], text)
		}
	}
	return !slices.ContainsFunc(lists[:], func(list []said) bool { return !slices.IsSortedFunc(list, lamportOrder) })
}

// undelivered reports a text for which a process still waits. The text was not sent, or not
// acknowledged, or not queued by its own sender, or else the process has ignored a letter.
func undelivered(s *play.Stage, text said, waiting sim.ID) *play.Problem {
	names := s.Config.Names
	origin := fmt.Sprintf("which %s was told to broadcast", names[text.To])
	arrived := arrival(s, waiting, text) != backtrack.None
	if arrived && waiting != text.To {
		origin = "although it had arrived from " + names[text.To]
	}
	p := play.Wrong(s.Now(), "missing", "%s never delivered %q, %s.", names[waiting], text.Message.(Say).Text, origin)
	p.Blame(text.To, arrival(s, text.To, text))
	if s.Stats().Sent == 0 {
		p.Message += " No process has sent anything."
	}
	var receivers []sim.ID
	for id := range sim.ID(processes) {
		if id != text.To && arrival(s, id, text) != backtrack.None {
			receivers = append(receivers, id)
		}
	}
	if !arrived || len(receivers) == 0 {
		return p
	}
	for _, id := range receivers {
		if id != waiting && latestTime(s, id, waiting) <= text.time {
			if !blameGap(s, p, id) {
				p.Message += fmt.Sprintf(" %s got this text with time %d, but sent %s no Letter with a later time.", names[id], text.time, names[waiting])
				p.Blame(id, arrival(s, id, text))
			}
			return p
		}
	}
	if !blameGap(s, p, waiting) && waiting != text.To {
		p.Blame(waiting, play.LastStep)
	}
	return p
}

// latestTime returns the highest time in the letters that one process has sent to another.
func latestTime(s *play.Stage, from, to sim.ID) (latest uint64) {
	for _, e := range s.Events() {
		if l, ok := e.Value.(Letter); ok && e.Kind == sim.EventSend && e.Node == from && e.Peer == to {
			latest = max(latest, l.Time)
		}
	}
	return latest
}

// blameGap finds the first letter after which a process had acknowledged fewer texts than it could
// have heard in order. If other texts had waited for that letter, it blames it and returns true.
func blameGap(s *play.Stage, p *play.Problem, id sim.ID) bool {
	var arrivals []sim.Event
	acknowledged := map[uint64]int{} // by step, as one of the peers sees it
	for _, e := range s.Events() {
		switch l, ok := e.Value.(Letter); {
		case !ok || e.Node != id:
		case e.Kind == sim.EventDeliver && e.Peer != id:
			arrivals = append(arrivals, e)
		case e.Kind == sim.EventSend && e.Peer == (id+1)%processes && l.Text == "":
			acknowledged[e.Step]++
		}
	}
	type place struct {
		from sim.ID
		n    uint64
	}
	letters, owed := map[place]*Letter{}, 0
	var heard [processes]uint64
	for _, e := range arrivals {
		l, waited := e.Value.(Letter), false
		letters[place{e.Peer, l.N}] = &l
		for letters[place{e.Peer, heard[e.Peer] + 1}] != nil {
			heard[e.Peer]++
			if next := letters[place{e.Peer, heard[e.Peer]}]; next.Text != "" {
				owed, waited = owed+1, next.N > l.N
			}
		}
		if owed -= acknowledged[e.Step]; owed <= 0 {
			continue
		}
		if waited {
			p.Message += fmt.Sprintf(" When letter %d from %s filled a gap, %s did not acknowledge every text that had waited for it.",
				l.N, s.Config.Names[e.Peer], s.Config.Names[id])
			p.Blame(id, e.Step)
		}
		return waited
	}
	return false
}
