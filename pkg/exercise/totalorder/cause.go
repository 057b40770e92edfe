package totalorder

import (
	"cmp"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// delivery is the output of a text at one process.
type delivery struct {
	out  sim.Out
	text string
	said said
}

func deliveryOf(s *play.Stage, id sim.ID, text said) delivery {
	for out, d := range play.Outputs[Deliver](s) {
		if out.Node == id && text.Message == Say(d) {
			return delivery{out, d.Text, text}
		}
	}
	return delivery{}
}

// misordered reports different texts at the same position. It blames the process that delivered
// the one that is later by Lamport's rule.
func misordered(s *play.Stage, symptom string, a, b delivery) *play.Problem {
	if cmp.Or(cmp.Compare(a.said.time, b.said.time), cmp.Compare(a.said.To, b.said.To)) < 0 {
		a, b = b, a
	}
	return play.Wrong(max(a.out.At, b.out.At), symptom, "%s delivered %q before %q, but %s delivered them in the opposite order.",
		s.Config.Names[a.out.Node], a.text, b.text, s.Config.Names[b.out.Node]).Blame(a.out.Node, a.out.Step)
}

// heldUp returns the event that keeps a process waiting for a text: the text was not sent, or not
// queued by its own sender, or not acknowledged, or else the process has ignored its last letter.
func heldUp(s *play.Stage, r sim.Request, waiting sim.ID, own bool) (sim.ID, uint64) {
	var got, told [processes]uint64 // the step in which each got the text, and its latest time for the waiting one
	var letter Letter
	for _, e := range s.Events() {
		l, isLetter := e.Value.(Letter)
		switch {
		case e.Kind == sim.EventDeliver && e.Value == r.Message:
			got[e.Node] = e.Step
		case e.Kind == sim.EventDeliver && r.Message == Say{l.Text} && e.Node != r.To:
			got[e.Node], letter = e.Step, l
		case e.Kind == sim.EventSend && isLetter && e.Peer == waiting:
			told[e.Node] = max(told[e.Node], l.Time)
		}
	}
	if got[waiting] == 0 || letter.Text == "" {
		return r.To, got[r.To]
	}
	for id := range sim.ID(processes) {
		if id != waiting && id != r.To && got[id] > 0 && told[id] <= letter.Time {
			return id, got[id]
		}
	}
	if own {
		return r.To, got[r.To]
	}
	return waiting, play.LastStep
}
