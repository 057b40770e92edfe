package exactlyonce

import (
	"cmp"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// traceBack replaces a problem with the event that explains it, if it finds one, and keeps
// the symptom. It understands only Request and Reply, and not a student's own messages.
func (b *books) traceBack(p *play.Problem) *play.Problem {
	var cause *play.Problem
	switch client := p.Cause.Process; p.Kind {
	case twice:
	case unreadable, renumbered:
		cause = b.extraRequest()
	case dropped, abandoned, unanswered, unreported:
		cause = cmp.Or(b.wrongReply(), b.unsaved(client), b.wrongReport(), b.stalled(client))
	default:
		cause = cmp.Or(b.wrongReply(), b.reusedNumber(), b.wrongReport())
	}
	if cause == nil {
		return p
	}
	cause.Kind = p.Kind
	return cause
}

// extraRequest finds a new request for which the client has no deposit.
func (b *books) extraRequest() *play.Problem {
	given, numbers := map[account]int{}, map[account][]uint64{}
	for _, e := range b.Events() {
		if d, ok := e.Value.(Deposit); ok && e.Kind == sim.EventDeliver {
			given[account{e.Node, d.Amount}]++
		}
		r, ok := sent[Request](e)
		if a := (account{e.Node, r.Amount}); ok && !slices.Contains(numbers[a], r.Number) {
			if numbers[a] = append(numbers[a], r.Number); len(numbers[a]) > given[a] {
				return wrongAt(e, "", "%s sent a request with the new number %d, but had no new deposit of %d.", b.name(a), r.Number, r.Amount)
			}
		}
	}
	return nil
}

// numbered identifies a request.
type numbered struct {
	client sim.ID
	number uint64
}

func (b *books) reusedNumber() *play.Problem {
	amounts := map[numbered]int64{}
	for _, e := range b.Events() {
		if r, ok := sent[Request](e); ok {
			key := numbered{e.Node, r.Number}
			if before, used := amounts[key]; used && before != r.Amount {
				return wrongAt(e, "", "%s gave the number %d to two deposits, one of %d and one of %d.", nameOf(b.Stage, e.Node), r.Number, before, r.Amount)
			}
			amounts[key] = r.Amount
		}
	}
	return nil
}

// wrongReply finds a reply that the final ledger contradicts.
func (b *books) wrongReply() *play.Problem {
	for _, e := range b.Events() {
		r, ok := sent[Reply](e)
		if !ok || e.Node != Bank {
			continue
		}
		name := nameOf(b.Stage, e.Peer)
		if request, ok := b.during(e, sim.EventDeliver).Value.(Request); ok && request.Number != r.Number {
			return wrongAt(e, "", "the bank answered %s with the wrong Number. Expected: %d. Yours: %d.", name, request.Number, r.Number)
		}
		matches := func(entry Entry) bool { return entry.Client == e.Peer && entry.Number == r.Number }
		if r.Receipt >= 0 && r.Receipt < len(b.ledger) && matches(b.ledger[r.Receipt]) {
			continue
		}
		if crash := b.crashBeforeSync(e); crash.Kind != 0 && b.during(e, sim.EventWrite).Kind != 0 {
			return play.Wrong(crash.At, "", "the bank confirmed %s's request %d before its entry was safely on disk.", name, r.Number).Blame(Bank, e.Step)
		}
		if i := slices.IndexFunc(b.ledger, matches); i >= 0 {
			return wrongAt(e, "", "the bank gave the wrong receipt for %s's request %d. Expected: %d. Yours: %d.", name, r.Number, i, r.Receipt)
		}
		return wrongAt(e, "", "the bank confirmed %s's request %d, but the ledger has no entry with that client and number.", name, r.Number)
	}
	return nil
}

// wrongReport finds a Done that has the wrong amount, or that repeats an earlier one.
func (b *books) wrongReport() *play.Problem {
	earlier := map[numbered]sim.Event{}
	for _, e := range b.Events() {
		done, ok := e.Value.(Done)
		if !ok || e.Kind != sim.EventOutput {
			continue
		}
		r, ok := b.during(e, sim.EventDeliver).Value.(Reply)
		if !ok || r.Receipt < 0 || r.Receipt >= len(b.ledger) {
			continue
		}
		name, key := nameOf(b.Stage, e.Node), numbered{e.Node, r.Number}
		if first, again := earlier[key]; again {
			if crash := b.crashBeforeSync(first); crash.Kind != 0 && crash.At <= e.At {
				return play.Wrong(e.At, "", "%s output Done for request %d, crashed, and output it again.", name, r.Number).Blame(e.Node, first.Step)
			}
			return wrongAt(e, "", "%s output Done again when a second reply to request %d arrived.", name, r.Number)
		}
		if amount := b.ledger[r.Receipt].Amount; amount != done.Amount {
			return wrongAt(e, "", "%s output the wrong Done after the reply to request %d. Expected Amount: %d. Yours: %d.", name, r.Number, amount, done.Amount)
		}
		earlier[key] = e
	}
	return nil
}

// unsaved finds a deposit that a client had not synced when it crashed.
func (b *books) unsaved(client sim.ID) *play.Problem {
	for _, e := range b.Events() {
		if d, ok := e.Value.(Deposit); ok && e.Kind == sim.EventDeliver && e.Node == client {
			if crash := b.crashBeforeSync(e); crash.Kind != 0 {
				return play.Wrong(crash.At, "", "%s accepted a deposit of %d, and crashed without having synced it.", nameOf(b.Stage, client), d.Amount).Blame(client, e.Step)
			}
		}
	}
	return nil
}

// stalled finds where a client's deposits stopped making progress.
func (b *books) stalled(client sim.ID) *play.Problem {
	name, given, done, reported := nameOf(b.Stage, client), 0, 0, map[uint64]bool{}
	var last sim.Event // the client's latest send or output
	for _, e := range b.Events() {
		request, isRequest := e.Value.(Request)
		reply, isReply := e.Value.(Reply)
		switch arrives := e.Kind == sim.EventDeliver; {
		case arrives && isRequest && e.Node == Bank && e.Peer == client && !reported[request.Number]:
			if b.during(e, sim.EventSend).Kind == 0 && b.during(e, sim.EventCrash).Kind == 0 && !b.answered(Entry{Client: client, Number: request.Number}, e.Step) {
				return wrongAt(e, "", "the bank did not answer %s's request %d, although %[1]s was still waiting for a reply.", name, request.Number)
			}
		case e.Node != client:
		case arrives && e.Peer == sim.Outside:
			given++
		case arrives && isReply && !reported[reply.Number]:
			if b.during(e, sim.EventOutput).Kind == 0 {
				return wrongAt(e, "", "%s received the reply to request %d, but did not output Done.", name, reply.Number)
			}
			reported[reply.Number] = true
		case e.Kind == sim.EventStart && done < given && b.during(e, sim.EventSend).Kind == 0:
			return wrongAt(e, "", "%s restarted with an unfinished deposit, but did not send its request.", name)
		case e.Kind == sim.EventOutput:
			done, last = done+1, e
		case e.Kind == sim.EventSend:
			last = e
		}
	}
	if r, ok := sent[Request](last); ok && !reported[r.Number] && last.At < b.late {
		timer := firstEvent(b.Stage, func(e sim.Event) bool { return e.Kind == sim.EventTimer && e.Node == client && e.Step > last.Step })
		p := play.Wrong(max(last.At, timer.At), "", "%s got no reply to request %d, but stopped sending it.", name, r.Number)
		return p.Blame(client, max(last.Step, timer.Step))
	}
	if last.Kind == sim.EventOutput && done < given {
		return wrongAt(last, "", "%s was given %d deposits, but finished only %d, and then never sent another request.", name, given, done)
	}
	return nil
}

// crashBeforeSync returns the crash that follows an event, or a zero event if the process
// syncs first. A sync counts if no write follows it in the event's step.
func (b *books) crashBeforeSync(from sim.Event) sim.Event {
	synced := false
	for _, e := range b.Events() {
		switch {
		case e.Node != from.Node || e.Step < from.Step:
		case e.Kind == sim.EventSync:
			synced = true
		case e.Kind == sim.EventWrite && e.Step == from.Step:
			synced = false
		case e.Kind == sim.EventCrash && !synced && e.At >= from.At:
			return e
		}
	}
	return sim.Event{}
}

// during returns the first event of a kind in the same step as another, or a zero event.
func (b *books) during(other sim.Event, kind sim.EventKind) sim.Event {
	events := b.Events()
	i, _ := slices.BinarySearchFunc(events, other.Step, func(e sim.Event, step uint64) int { return cmp.Compare(e.Step, step) })
	for ; i < len(events) && events[i].Step == other.Step; i++ {
		if e := events[i]; e.Kind == kind && e.Node == other.Node {
			return e
		}
	}
	return sim.Event{}
}

// firstEvent returns the first event that matches, or a zero event.
func firstEvent(s *play.Stage, matches func(sim.Event) bool) sim.Event {
	if i := slices.IndexFunc(s.Events(), matches); i >= 0 {
		return s.Events()[i]
	}
	return sim.Event{}
}

func sent[T any](e sim.Event) (T, bool) {
	message, ok := e.Value.(T)
	return message, ok && e.Kind == sim.EventSend
}

// wrongAt returns a problem that blames an event.
func wrongAt(e sim.Event, kind, format string, args ...any) *play.Problem {
	return play.Wrong(e.At, kind, format, args...).Blame(e.Node, e.Step)
}

func nameOf(s *play.Stage, id sim.ID) string {
	if id == Bank {
		return "the bank"
	}
	return s.Trace().Name(id)
}
