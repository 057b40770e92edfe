package synod

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// belief is a state that an acceptor may be in, with the steps that have led to it.
type belief struct {
	promised               uint64
	accepted               Accept
	promisedIn, acceptedIn uint64
}

// outcome is a reply that the text allows, and the state after it. A nil reply is silence.
type outcome struct {
	reply any
	next  belief
}

// outcomes returns the right reactions to a request. The first is the usual one.
func (b belief) outcomes(request sim.Event) (list []outcome) {
	next, n := b, numberOf(request.Value)
	next.promised, next.promisedIn = n, request.Step
	var reply any = Promise{n, b.accepted.N, b.accepted.Value}
	mayRefuse := n <= b.promised
	if m, ok := request.Value.(Accept); ok {
		next.accepted, next.acceptedIn = m, request.Step
		reply, mayRefuse = Accepted{n}, n != b.promised
	}
	if n >= b.promised {
		list = append(list, outcome{reply, next})
	}
	if mayRefuse {
		list = append(list, outcome{Refuse{n, b.promised}, b}, outcome{Refuse{N: n}, b}, outcome{nil, b})
	}
	return list
}

// after returns the states in which a reply leaves the acceptor, or none if the reply is wrong.
// If it has crashed before it replied, it may have saved its promise, its value, both or neither.
func (b belief) after(request sim.Event, reply any, crashed bool) (list []belief) {
	outcomes := b.outcomes(request)
	if next := outcomes[0].next; crashed && reply == nil {
		promiseOnly, valueOnly := b, next
		promiseOnly.promised, valueOnly.promised = next.promised, b.promised
		return []belief{b, promiseOnly, valueOnly, next}
	}
	if i := slices.IndexFunc(outcomes, func(o outcome) bool { return o.reply == reply }); i >= 0 {
		return []belief{outcomes[i].next}
	}
	return nil
}

// numberOf returns the number of a request, and 0 for any other message.
func numberOf(message any) uint64 {
	switch m := message.(type) {
	case Prepare:
		return m.N
	case Accept:
		return m.N
	}
	return 0
}

// replyTo returns the reply to the request that begins the events, and whether a crash has interrupted it.
func replyTo(events []sim.Event) (reply any, crashed bool) {
	request := events[0]
	for _, e := range events[1:] {
		switch {
		case e.At > request.At:
			return reply, crashed
		case e.Node != request.Node:
		case e.Kind == sim.EventCrash:
			crashed = true
		case e.Kind == sim.EventSend && e.Step == request.Step && e.Peer == request.Peer && reply == nil:
			reply = e.Value
		}
	}
	return reply, crashed
}

// watchAcceptors returns the first wrong reply of an acceptor, if that breaks the demand.
// If Student is a proposer, the acceptors are actors.
func watchAcceptors(s *play.Stage, d demand) *play.Problem {
	if s.Student >= Acceptors {
		return nil
	}
	events, beliefs := s.Events(), slices.Repeat([][]belief{{{}}}, Acceptors)
	for i, e := range events {
		if e.Node >= Acceptors || e.Kind != sim.EventDeliver || numberOf(e.Value) == 0 {
			continue
		}
		reply, crashed := replyTo(events[i:])
		var next []belief
		for _, b := range beliefs[e.Node] {
			next = append(next, b.after(e, reply, crashed)...)
		}
		if len(next) > 0 {
			beliefs[e.Node] = slices.Compact(next)
		} else if broken, p := wrongReply(s, events[:i+1], reply, beliefs[e.Node]); broken == d {
			return p
		} else {
			break
		}
	}
	return nil
}

// wrongReply explains the reply to the last of the events. It blames the step whose effect the
// acceptor has lost, or else the request.
func wrongReply(s *play.Stage, events []sim.Event, reply any, beliefs []belief) (demand, *play.Problem) {
	request, b, unsure := events[len(events)-1], beliefs[0], beliefs[len(beliefs)-1]
	want := b.outcomes(request)[0].reply
	_, promises := reply.(Promise)
	_, refuses := want.(Refuse)
	d, step, reason := accepting, request.Step, fmt.Sprintf("it had promised %d, and no higher number", b.promised)
	if _, ok := request.Value.(Prepare); ok && b.accepted.N == 0 {
		d = promising
	}
	switch {
	case promises && !refuses && unsure.accepted != b.accepted:
		step, reason = unsure.acceptedIn, fmt.Sprintf("it had accepted %s, and was saving %s", proposal(b.accepted), proposal(unsure.accepted))
	case promises && !refuses && b.accepted.N > 0, refuses && b.promisedIn == b.acceptedIn:
		step, reason = b.acceptedIn, "it had accepted "+proposal(b.accepted)
	case refuses:
		step = b.promisedIn
	case b.promised == 0:
		reason = "it had promised nothing yet"
	}
	if slices.ContainsFunc(events, func(e sim.Event) bool { return e.Kind == sim.EventCrash && e.Node == request.Node && e.Step >= step }) {
		d, reason = remembering, "before its crash "+reason
	}
	name, what := s.Config.Names[request.Node], sim.Show(request.Value)+" from "+s.Config.Names[request.Peer]
	if reply == nil {
		return d, play.Wrong(request.At, "mute", "%s did not answer %s.", name, what).Blame(request.Node, request.Step)
	}
	p := play.Wrong(request.At, fmt.Sprintf("%T for %T", reply, want), "%s answered %s with %s, although %s. Expected reply: %s.",
		name, what, sim.Show(reply), reason, sim.Show(want))
	return d, p.Blame(request.Node, step)
}

func proposal(m Accept) string {
	if m.N == 0 {
		return "nothing"
	}
	return fmt.Sprintf("%s with number %d", m.Value, m.N)
}
