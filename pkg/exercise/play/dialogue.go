package play

import (
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Dialogue is a run in which one process is the student's. A play makes the others
// tell it something, and says how it must react; another reaction is a Problem of
// the stage.
type Dialogue struct {
	*Stage
	Me     sim.ID
	Others []sim.ID // in random order
	// Lenient makes Reacts demand only what is due. The exercise's rules judge all other reactions.
	Lenient bool
}

// Alone opens the stage with one process in the role. A message takes 1 ms.
func (s *Stage) Alone(me sim.ID, role string) *Dialogue {
	d := &Dialogue{Stage: s, Me: me}
	for _, id := range s.Rand.Perm(s.Config.Nodes) {
		if sim.ID(id) != me {
			d.Others = append(d.Others, sim.ID(id))
		}
	}
	s.Config.Link.Latency = sim.Constant(time.Millisecond)
	s.Open(&Cast{}, As(role, me))
	return d
}

// ThenAlone follows a run that went well with a dialogue with any one server, unless
// skip holds for an event of that run. The stage keeps the first run, unless the
// dialogue fails.
func (s *Stage) ThenAlone(role string, skip func(sim.Event) bool, talk func(*Dialogue)) *Problem {
	if s.Failed() || slices.ContainsFunc(s.Events(), skip) {
		return s.Problem
	}
	t := *s
	t.Config.Requests, t.Config.Faults = nil, nil
	talk(t.Alone(sim.ID(s.Rand.IntN(s.Config.Nodes)), role))
	if t.Failed() {
		*s = t
	}
	return s.Problem
}

// Tell makes others send the process a message.
func (d *Dialogue) Tell(message any, from ...sim.ID) {
	for _, id := range from {
		d.Say(id, d.Me, message)
	}
}

// Hears makes others tell the process a message, and gives it 2 ms to react. Only rules judge the reaction.
func (d *Dialogue) Hears(message any, from ...sim.ID) {
	d.Tell(message, from...)
	d.Run(2 * time.Millisecond)
	d.Said()
}

// Said is what the process has told others or output since the last call.
func (d *Dialogue) Said() []sim.Event {
	return slices.DeleteFunc(d.News(), func(e sim.Event) bool {
		return e.Node != d.Me || e.Kind != sim.EventOutput && (e.Kind != sim.EventSend || e.Peer == d.Me)
	})
}

// Ignores makes others tell the process a message to which it must not react. The
// text names the message, or what it amounts to together with earlier ones.
func (d *Dialogue) Ignores(what string, message any, from ...sim.ID) {
	d.Tell(message, from...)
	d.Reacts(what)
}

// Reacts gives the process 10 ms to react to what has happened, which the text
// names. It must tell all others each of these messages, or output it, and
// nothing else. Lists in a message may hold more than they must, and a struct in
// it that must be zero may be any. A func(any) bool among them allows, but does not
// require, the further messages and outputs that it accepts.
func (d *Dialogue) Reacts(to string, with ...any) { d.reactsWithin(10*time.Millisecond, to, with) }

// Deliver is Tell and Reacts for a long conversation: it takes only 2 ms if nothing is
// due. when is a phrase such as "in round 3".
func (d *Dialogue) Deliver(message any, from sim.ID, when string, due ...any) {
	d.Tell(message, from)
	what := fmt.Sprintf("%s from %s %s", brief(message), d.name(from), when)
	if required, _ := split(due); len(required) > 0 {
		d.Reacts(what, due...)
	} else {
		d.reactsWithin(2*time.Millisecond, what, due)
	}
}

// split separates the required reactions from the function that allows others.
func split(reactions []any) (required []any, allowed func(any) bool) {
	allowed = func(any) bool { return false }
	for _, r := range reactions {
		if f, ok := r.(func(any) bool); ok {
			allowed = f
		} else {
			required = append(required, r)
		}
	}
	return required, allowed
}

func (d *Dialogue) reactsWithin(limit time.Duration, to string, reactions []any) {
	with, allowed := split(reactions)
	began := d.Now()
	d.Run(limit)
	told := make([][]sim.ID, len(with))
	attempts := make([]*Problem, len(with)) // in a lenient dialogue, what it said instead
	for _, e := range d.Said() {
		said := reflect.ValueOf(e.Value)
		kind, verb := said.Type().Name(), "sent"
		if e.Kind == sim.EventOutput {
			verb = "output"
		}
		i := slices.IndexFunc(with, func(want any) bool { return reflect.TypeOf(want) == said.Type() })
		if due := i >= 0 && wrongField(reflect.ValueOf(with[i]), said) == ""; !due && allowed(e.Value) || i < 0 && d.Lenient {
			continue
		}
		if i < 0 {
			p := Wrong(e.At, to+": "+kind, "%s should not have %s %s after %s.", d.name(d.Me), verb, brief(e.Value), to)
			d.Report(p.Blame(d.Me, e.Step))
			return
		}
		if want := reflect.ValueOf(with[i]); wrongField(want, said) != "" {
			p := Wrong(e.At, to+": "+kind+"."+wrongField(want, said), "%s %s the wrong %s after %s. %s",
				d.name(d.Me), verb, kind, to, d.difference("", want, said))
			attempts[i] = p.Blame(d.Me, e.Step)
			if d.Lenient {
				continue
			}
			d.Report(p)
			return
		}
		told[i] = append(told[i], e.Peer)
		if e.Kind == sim.EventOutput {
			told[i] = d.Others
		}
	}
	for i, want := range with {
		missed := slices.IndexFunc(d.Others, func(id sim.ID) bool { return !slices.Contains(told[i], id) })
		if missed < 0 || d.Problem != nil {
			continue
		}
		if p := attempts[i]; p != nil && len(told[i]) == 0 {
			p.At = d.Now() // so that a rule that the attempt breaks comes first
			d.Report(p)
			return
		}
		what := "did not react with " + brief(want)
		if len(told[i]) > 0 {
			what = fmt.Sprintf("left out %s when it sent %s", d.name(d.Others[missed]), brief(want))
		}
		p := Wrong(d.Now(), to+": silence", "%s %s after %s.", d.name(d.Me), what, to)
		d.Report(p.Blame(d.Me, d.lastReceived(d.Me, began)))
	}
}
