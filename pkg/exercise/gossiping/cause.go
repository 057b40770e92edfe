package gossiping

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// route is how one value has spread. An event that has not happened is zero.
type route struct {
	sim.Request
	value      int
	got, heard [sites]sim.Event // its first arrival at each site, and the site's output
	offered    [sites]sim.Event // when it was last sent to each site
	passedOn   [sites]bool
}

func follow(s *play.Stage, request sim.Request) *route {
	r := &route{Request: request, value: request.Message.(Broadcast).Value}
	for _, e := range s.Events() {
		news, _ := e.Value.(News)
		carries := e.Value == r.Message || slices.Contains(news.Values, r.value)
		switch {
		case e.Kind == sim.EventOutput && e.Value == Heard{r.value}:
			r.heard[e.Node] = e
		case carries && e.Kind == sim.EventDeliver && r.got[e.Node].At == 0:
			r.got[e.Node] = e
		case carries && e.Kind == sim.EventSend && e.Node >= 0 && e.Peer >= 0:
			r.offered[e.Peer], r.passedOn[e.Node] = e, true
		}
	}
	return r
}

// unheard reports a site that has not heard the value, and blames the event at which it stopped.
func (r *route) unheard(s *play.Stage) *play.Problem {
	var missing []sim.ID
	for id := range sim.ID(sites) {
		if r.heard[id].At == 0 {
			missing = append(missing, id)
		}
	}
	symptom := "missing"
	if len(missing) == sites {
		symptom = "silent"
	} else if len(missing) >= sites-5 && r.heard[r.To].At > 0 {
		symptom = "not passed on"
	}
	for _, id := range missing {
		if e := r.got[id]; e.At > 0 {
			return play.Wrong(e.At, symptom, "%s received the value %d, but did not output Heard for it.", names[id], r.value).Blame(id, e.Step)
		}
	}
	for _, id := range missing {
		if e := r.offered[id]; e.At > 0 {
			return play.Wrong(s.Now(), symptom, "%s did not hear the value %d, because %s's last News with it did not arrive and was not sent again in time.",
				names[id], r.value, names[e.Node]).Blame(e.Node, e.Step)
		}
	}
	keeper := r.heard[r.To] // the first site that kept the value to itself
	for id, e := range r.heard {
		if e.At > 0 && !r.passedOn[id] && (r.passedOn[keeper.Node] || e.At < keeper.At) {
			keeper = e
		}
	}
	return play.Wrong(s.Now(), symptom, "The value %d, which began at %s, reached only %d of the %d sites in time.",
		r.value, names[r.To], sites-len(missing), sites).Blame(keeper.Node, keeper.Step)
}

// late reports a site that heard the value after it was due, and blames the slowest hop.
func (r *route) late(id sim.ID, due time.Duration) *play.Problem {
	slowest, longest := r.heard[id], time.Duration(0)
	for e := r.got[id]; e.At > 0 && e.Peer >= 0 && r.got[e.Peer].At < e.At; e = r.got[e.Peer] {
		if before := r.got[e.Peer]; before.At > 0 && e.At-before.At > longest {
			slowest, longest = before, e.At-before.At
		}
	}
	return play.Wrong(r.heard[id].At, "late", "The value %d took too long from %s to %s. Allowed: %v. Yours: %v.",
		r.value, names[r.To], names[id], due-r.At, (r.heard[id].At-r.At).Round(ms)).Blame(slowest.Node, slowest.Step)
}

// busiest returns the first of the events in which a site sent the most messages.
func busiest(s *play.Stage) (id sim.ID, step uint64) {
	counts := map[uint64]int{}
	for _, e := range s.Events() {
		if e.Kind != sim.EventSend || e.Node < 0 {
			continue
		}
		counts[e.Step]++
		if counts[e.Step] > counts[step] {
			id, step = e.Node, e.Step
		}
	}
	return id, step
}

// restless returns the event that should have ended the traffic: the last acknowledgement that
// arrived, or the last message that got none.
func restless(s *play.Stage) (sim.ID, uint64) {
	answered := map[uint64]bool{}
	for _, e := range slices.Backward(s.Events()) {
		if e.Kind == sim.EventSend {
			answered[e.Step] = true
		} else if e.Kind == sim.EventDeliver && !answered[e.Step] {
			return e.Node, e.Step
		}
	}
	return busiest(s)
}
