package synod

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// The bounds of the wait between two attempts.
const shortest, longest = 100 * ms, time.Second

// referee reads a proposer's events, and notes the first that breaks its demand.
type referee struct {
	*play.Stage
	demand  demand
	problem *play.Problem
	e       *sim.Event // the proposer's latest

	owners   map[uint64]sim.ID // of the numbers that either proposer has used
	wishes   []string
	latest   sim.Event           // the Prepare of its latest attempt
	values   map[uint64]string   // that it has proposed, by number
	votes    map[Accept][]sim.ID // the acceptors that it knows to have accepted a proposal
	informed bool                // a message of the student's own type may have told it the result
	boot
}

// boot is what the referee knows of a proposer since it last started.
type boot struct {
	due      time.Duration // when the next attempt must have begun; 0: it need not try
	chosenIn uint64
	current  attempt
}

type attempt struct {
	n        uint64
	promises []Promise
	promised []sim.ID
	refusal  sim.Event // the one that reports the highest promise
	floor    uint64    // that promise
	owes     string    // the type of the reaction that a third reply has made due
	third    sim.Event
}

func watchProposers(s *play.Stage, d demand) *play.Problem {
	owners, events := map[uint64]sim.ID{}, s.Events()
	var both [2]referee
	for i := range both {
		both[i] = referee{Stage: s, demand: d, owners: owners, values: map[uint64]string{}, votes: map[Accept][]sim.ID{}}
	}
	for i := range events {
		if e := &events[i]; e.Node >= ann {
			both[e.Node-ann].read(e)
		}
	}
	for i := range both {
		both[i].advance(s.Now())
	}
	return cmp.Or(both[0].problem, both[1].problem)
}

func (r *referee) fail(d demand, step uint64, symptom, format string, args ...any) {
	if d == r.demand && r.problem == nil {
		r.problem = play.Wrong(r.e.At, symptom, "%s %s.", r.Config.Names[r.e.Node], fmt.Sprintf(format, args...)).Blame(r.e.Node, step)
	}
}

// advance moves on to a moment, and looks for what is overdue.
func (r *referee) advance(to time.Duration) {
	if a := &r.current; a.owes != "" && to > a.third.At+ms && a.refusal.Value == nil {
		r.fail(counting, a.third.Step, "waits", "did not react with %s, although %s was the third such reply", a.owes, sim.Show(a.third.Value))
	}
	if r.due > 0 && to > r.due {
		r.e = &sim.Event{At: r.due, Node: r.e.Node}
		r.fail(trying, cmp.Or(r.latest.Step, play.LastStep), "idle", "has a value, but began no attempt for more than a second, although nothing is chosen yet")
	}
}

func (r *referee) read(e *sim.Event) {
	r.advance(e.At)
	r.e = e
	switch {
	case e.Kind == sim.EventCrash:
		r.boot = boot{}
	case e.Kind == sim.EventDeliver:
		r.received(e.Value)
	case e.Kind != sim.EventSend && e.Kind != sim.EventOutput, len(r.wishes) == 0:
	case r.chosenIn > 0 && (e.Step > r.chosenIn && !r.informed || numberOf(e.Value) > 0 || e.Kind == sim.EventOutput):
		r.fail(trying, e.Step, "restless", "went on with %s after it had output Chosen", sim.Show(e.Value))
	default:
		r.said(e.Value)
	}
}

func (r *referee) received(message any) {
	a := &r.current
	if r.due > 0 { // a reply may restart its wait
		r.due = r.e.At + longest
	}
	switch m := message.(type) {
	case Propose:
		r.wishes = append(r.wishes, m.Value)
		if r.chosenIn == 0 {
			r.due = r.e.At + longest
		}
	case Promise:
		r.count(Accept{m.Before, m.Value})
		if m.N == a.n && !slices.Contains(a.promised, r.e.Peer) {
			a.promised, a.promises = append(a.promised, r.e.Peer), append(a.promises, m)
			if len(a.promised) == Majority {
				a.owes, a.third = "Accept", *r.e
			}
		}
	case Accepted:
		if r.count(Accept{m.N, r.values[m.N]}) == Majority && m.N == a.n {
			a.owes, a.third = "Chosen", *r.e
		}
	case Refuse:
		if m.N == a.n && m.Promised >= a.floor {
			a.refusal, a.floor = *r.e, m.Promised
		}
	default:
		r.informed = r.informed || r.e.Peer != r.e.Node && r.e.Peer != sim.Outside
	}
}

// count notes that the sender has accepted a proposal, and returns how many have.
func (r *referee) count(m Accept) int {
	if m.Value != "" && !slices.Contains(r.votes[m], r.e.Peer) {
		r.votes[m] = append(r.votes[m], r.e.Peer)
	}
	return len(r.votes[m])
}

func (r *referee) said(message any) {
	switch m := message.(type) {
	case Prepare:
		if r.e.Step != r.latest.Step || message != r.latest.Value {
			r.began(m.N)
		}
	case Accept:
		r.proposed(m)
	case Chosen:
		if r.e.Kind == sim.EventOutput {
			r.learned(m)
		}
	}
}

func (r *referee) began(n uint64) {
	a, last, wait := r.current, numberOf(r.latest.Value), r.e.At-r.latest.At
	switch owner, used := r.owners[n]; {
	case n <= last && a.n == 0:
		r.fail(numbering, r.latest.Step, "reused", "used the number %d after a restart, although it had already reached %d", n, last)
	case n <= last:
		r.fail(trying, r.e.Step, "stuck", "used the number %d for a new attempt, after already reaching %d", n, last)
	case a.n > 0 && wait < shortest && a.refusal.Value == nil:
		r.fail(trying, r.latest.Step, "hasty", "began a new attempt too soon, although its last one was not refused. Expected wait: at least 100 ms. Yours: %v", wait.Truncate(time.Microsecond))
	case n <= a.floor:
		r.fail(learning, a.refusal.Step, "below", "was refused because %d had been promised, but its next number, %d, is not higher", a.floor, n)
	case used && owner != r.e.Node:
		r.fail(numbering, r.e.Step, "shared", "used the number %d, which %s had used, too", n, r.Config.Names[owner])
	}
	r.owners[n] = r.e.Node
	r.latest, r.current, r.due = *r.e, attempt{n: n}, r.e.At+longest
}

func (r *referee) proposed(m Accept) {
	a := &r.current
	switch earlier, repeats := r.values[m.N]; {
	case repeats && earlier == m.Value:
		return
	case repeats && a.n == 0:
		r.fail(numbering, r.e.Step, "revived", "sent %s after a restart, although it had proposed %s under that number", sim.Show(m), earlier)
	case repeats:
		r.fail(counting, r.e.Step, "second value", "sent %s, although it had proposed %s under that number", sim.Show(m), earlier)
	case m.N != a.n || len(a.promised) < Majority:
		r.fail(counting, r.e.Step, "half", "sent %s after %s, although only %d of five acceptors have promised its current number", sim.Show(m), r.cause(), len(a.promised))
	default:
		r.chose(m, a.promises)
	}
	r.values[m.N], a.owes = m.Value, ""
}

// chose checks the value of a proposal against the first three promises, or against all.
func (r *referee) chose(m Accept, promises []Promise) {
	var best Promise
	var reports []string
	for i, p := range promises {
		if reports = append(reports, proposal(Accept{p.Before, p.Value})); p.Before > best.Before {
			best = p
		}
		if i+1 >= Majority && (best.Before > 0 && m.Value == best.Value || best.Before == 0 && slices.Contains(r.wishes, m.Value)) {
			return
		}
	}
	if best.Before == 0 {
		r.fail(counting, r.e.Step, "not its own", "proposed %q, although no promise reports a value, and its own is %q", m.Value, r.wishes[0])
		return
	}
	r.fail(learning, r.e.Step, "not the highest", "proposed %q, although its promises report %s. Expected value: %q", m.Value, strings.Join(reports, ", "), best.Value)
}

func (r *referee) learned(m Chosen) {
	proven := r.informed
	for proposal, acceptors := range r.votes {
		proven = proven || proposal.Value == m.Value && len(acceptors) >= Majority
	}
	if !proven {
		r.fail(counting, r.e.Step, "unproven", "output %s after %s, although no three acceptors have accepted that value under one number", sim.Show(m), r.cause())
	}
	r.boot = boot{chosenIn: r.e.Step}
}

// cause describes the message that the proposer is handling.
func (r *referee) cause() string {
	e := backtrack.Last(r.Events(), func(e sim.Event) bool { return e.Step == r.e.Step && e.Kind == sim.EventDeliver })
	if e.Value == nil {
		return "a timer"
	}
	return sim.Show(e.Value) + " from " + r.Trace().Name(e.Peer)
}

// split finds two proposers that have learned different values.
func split(s *play.Stage) *play.Problem {
	var first sim.Out
	for out := range play.Outputs[Chosen](s) {
		if first.Value == nil {
			first = out
		} else if out.Value != first.Value {
			return play.Wrong(out.At, "split", "%s has output %s, and %s %s.",
				s.Config.Names[first.Node], sim.Show(first.Value), s.Config.Names[out.Node], sim.Show(out.Value)).Blame(out.Node, out.Step)
		}
	}
	return nil
}
