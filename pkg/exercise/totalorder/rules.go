package totalorder

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

var rules = []play.Rule{
	{From: "everybody", Watch: surplus, Says: "Every process delivers every text exactly once."},
	{From: "everybody", Watch: missing, Says: "Every process, including the sender, delivers every text, without waiting for later ones."},
	{From: "everybody", Watch: disagreement, Says: "All processes deliver the texts in the same order."},
	{From: "overtake", Watch: overtaken, Says: "No text is delivered before one that its sender had already broadcast, or heard in a Letter."},
}

// deliveries returns each process's texts in the order in which it has delivered them.
func deliveries(s *play.Stage) (lists [processes][]string) {
	for out, d := range play.Outputs[Deliver](s) {
		lists[out.Node] = append(lists[out.Node], d.Text)
	}
	return lists
}

// surplus finds an output that is not the first delivery of a text.
func surplus(s *play.Stage) *play.Problem {
	delivered := map[string]*[processes]bool{}
	for _, r := range s.Config.Requests {
		delivered[r.Message.(Say).Text] = new([processes]bool)
	}
	for _, out := range s.Outputs() {
		d, _ := out.Value.(Deliver)
		by, name := delivered[d.Text], s.Config.Names[out.Node]
		if by == nil {
			return play.Wrong(out.At, "invented", "%s output %s, which no process had broadcast.", name, sim.Show(out.Value)).Blame(out.Node, out.Step)
		}
		if by[out.Node] {
			return play.Wrong(out.At, "twice", "%s delivered %q twice.", name, d.Text).Blame(out.Node, out.Step)
		}
		by[out.Node] = true
	}
	return nil
}

// missing finds a text that is still not delivered when the run ends, a second or more after it was said.
func missing(s *play.Stage) *play.Problem {
	if isDelivered(s) {
		return nil
	}
	lists := deliveries(s)
	for _, r := range s.Config.Requests {
		text := r.Message.(Say).Text
		id := slices.IndexFunc(lists[:], func(list []string) bool { return !slices.Contains(list, text) })
		if id >= 0 && s.Now() >= r.At+time.Second {
			return undelivered(s, saidTexts(s)[text], sim.ID(id))
		}
	}
	return nil
}

// disagreement finds two texts that a process has delivered in another order than S1.
func disagreement(s *play.Stage) *play.Problem {
	lists := deliveries(s)
	for id, list := range lists {
		i := play.CommonPrefix(lists[0], list)
		if i < min(len(lists[0]), len(list)) && slices.Contains(list[i:], lists[0][i]) && slices.Contains(lists[0][i:], list[i]) {
			return misordered(s, deliveryOf(s, 0, lists[0][i]), deliveryOf(s, sim.ID(id), list[i]))
		}
	}
	return nil
}

// overtaken finds a text that S1 has delivered before one that its sender knew. A letter counts
// as heard only when everything sent to that process before it has arrived, too.
func overtaken(s *play.Stage) *play.Problem {
	place := map[string]int{}
	for i, text := range deliveries(s)[0] {
		place[text] = i + 1
	}
	var inboxes [processes][]envelope // in the order of sending
	var known [processes]string       // the one that S1 has delivered last
	learn := func(id sim.ID, text string) {
		if place[text] > place[known[id]] {
			known[id] = text
		}
	}
	for _, e := range s.Events() {
		switch m, says := e.Value.(Say); {
		case e.Kind == sim.EventDeliver && says:
			if cause := known[e.Node]; place[m.Text] > 0 && place[m.Text] < place[cause] {
				return play.Wrong(deliveryOf(s, 0, cause).At, "overtaken", "S1 delivered %q before %q, which %s already knew when it spoke.",
					m.Text, cause, s.Config.Names[e.Node]).Blame(0, deliveryOf(s, 0, m.Text).Step)
			}
			learn(e.Node, m.Text)
		case e.Kind == sim.EventSend && e.Node >= 0 && e.Peer >= 0 && e.Peer < processes:
			l, _ := e.Value.(Letter)
			inboxes[e.Peer] = append(inboxes[e.Peer], envelope{name: e.Message, text: l.Text})
		case e.Kind == sim.EventDeliver:
			inbox := inboxes[e.Node]
			if i := slices.IndexFunc(inbox, func(l envelope) bool { return l.name == e.Message }); i >= 0 {
				inbox[i].arrived = true
			}
			for ; len(inbox) > 0 && inbox[0].arrived; inbox = inbox[1:] {
				learn(e.Node, inbox[0].text)
			}
			inboxes[e.Node] = inbox
		}
	}
	return nil
}

// envelope is a message that its receiver has not heard yet.
type envelope struct {
	name    sim.MessageName
	text    string
	arrived bool
}
