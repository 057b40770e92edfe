package byzantine

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file explains a lost battle. Only decisions are judged, but the cause is usually the first
// departure from the usual rules.

// knowledge is what a loyal general has learnt by the usual rules.
type knowledge struct {
	votes  map[sim.ID]bool // of a Lieutenant, by sender
	orders []bool          // of a Scribe
	trick  *sim.Event      // the first Order or Claim that must not count
}

// hear notes a delivered message. It returns whether that is valid, and whether it must be passed on.
func (k *knowledge) hear(e sim.Event) (valid, relay bool) {
	if l, ok := e.Value.(Letter); ok {
		signers := len(slices.Compact(slices.Sorted(slices.Values(l.Signers))))
		valid = signers > int(e.At/Round) && l.Signers[0] == Commander
		if relay = valid && signers == len(l.Signers) && !slices.Contains(k.orders, l.Attack); relay {
			k.orders = append(k.orders, l.Attack)
		}
		return valid, relay
	}
	order, isOrder := e.Value.(Order)
	claim, _ := e.Value.(Claim)
	if _, again := k.votes[e.Peer]; again || isOrder != (e.Peer == Commander) {
		if k.trick == nil {
			k.trick = &e
		}
		return false, false
	}
	k.votes[e.Peer] = order.Attack || claim.Attack
	return true, isOrder
}

func (k *knowledge) attacks(lieutenants int) bool {
	votes := 0
	for _, attack := range k.votes {
		votes += bit(attack)
	}
	return 2*votes > lieutenants || slices.Equal(k.orders, []bool{true})
}

// explain adds the likely cause to a problem with the decisions.
func (b *battle) explain(p *play.Problem, events []sim.Event, loyal []sim.ID) *play.Problem {
	known := map[sim.ID]*knowledge{}
	for _, id := range loyal {
		known[id] = &knowledge{votes: map[sim.ID]bool{}}
	}
	blame := func(e sim.Event, format string, args ...any) *play.Problem {
		p.Message += fmt.Sprintf(" In round %d, L%d %s.", 1+e.At/Round, e.Node, fmt.Sprintf(format, args...))
		return p.Blame(e.Node, e.Step)
	}
	for i, e := range events {
		k := known[e.Node]
		if k == nil || e.Kind == sim.EventDeliver && e.Peer == e.Node {
			continue
		}
		if o, ok := e.Value.(Obey); ok && o.Attack != k.attacks(b.generals-1) {
			if k.trick != nil {
				return blame(*k.trick, "received %s, which must not count", describeTrick(*k.trick))
			}
			return p.Blame(e.Node, e.Step)
		}
		if e.Kind != sim.EventDeliver {
			continue
		}
		valid, relay := k.hear(e)
		answers := func(x sim.Event) bool { return x.Kind == sim.EventSend && x.Step == e.Step }
		if !valid && slices.ContainsFunc(events[i:], answers) {
			return blame(e, "passed on %s", describeTrick(e))
		}
		if relay && slices.ContainsFunc(events[i:], func(x sim.Event) bool { return answers(x) && unsigned(x) }) {
			return blame(e, "passed on %s without his own signature", describe(e.Value))
		}
		for _, to := range loyal {
			if relay && to != e.Node && !passedOn(e, to, events[i:]) {
				return blame(e, "received %s, but sent L%d no %s by the end of that round", describe(e.Value), to,
					map[string]string{"Lieutenant": "Claim of it", "Scribe": "copy with his own signature"}[b.role])
			}
		}
	}
	return p
}

// unsigned reports whether a general sends a letter that he has not signed.
func unsigned(sent sim.Event) bool {
	l, ok := sent.Value.(Letter)
	return ok && !l.SignedBy(sent.Node)
}

// passedOn reports whether the receiver of a message has told another general of it by the end
// of that round, or need not.
func passedOn(heard sim.Event, to sim.ID, later []sim.Event) bool {
	letter, _ := heard.Value.(Letter)
	return letter.SignedBy(to) || len(letter.Signers) > Traitors || slices.ContainsFunc(later, func(e sim.Event) bool {
		if e.Kind != sim.EventSend || e.Node != heard.Node || e.Peer != to || e.At > heard.At.Truncate(Round)+Round {
			return false
		}
		if order, ok := heard.Value.(Order); ok {
			return e.Value == Claim(order)
		}
		sent, _ := e.Value.(Letter)
		return sent.Attack == letter.Attack && sent.SignedBy(e.Node)
	})
}

// describe names an Order or a Letter in words.
func describe(message any) string {
	if l, ok := message.(Letter); ok {
		return fmt.Sprintf("a letter to %s with the signers %v", Label(Obey{l.Attack}), l.Signers)
	}
	return "the order to " + Label(message)
}

// describeTrick names a delivered message that is not valid.
func describeTrick(e sim.Event) string {
	_, isLetter := e.Value.(Letter)
	_, isOrder := e.Value.(Order)
	switch {
	case isLetter:
		return describe(e.Value) + ", which is not valid"
	case isOrder && e.Peer == Commander:
		return "a second Order"
	case isOrder:
		return fmt.Sprintf("an Order from L%d", e.Peer)
	case e.Peer == Commander:
		return "a Claim from the commander"
	}
	return fmt.Sprintf("a second Claim from L%d", e.Peer)
}
