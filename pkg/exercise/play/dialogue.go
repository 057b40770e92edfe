package play

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Dialogue is a run in which one process is the student's. A play makes the others
// tell it something, and says which reactions are due. The exercise's rules judge all others.
type Dialogue struct {
	*Stage
	Me     sim.ID
	Others []sim.ID // in random order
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
	talk(t.Alone(s.AnyServer(), role))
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

// Reacts gives the process 10 ms to react to what has happened, which the text
// names. It must tell all others each of these messages, or output it. Lists in a
// message may hold more than they must, and a struct in it that must be zero may be any.
func (d *Dialogue) Reacts(to string, with ...any) {
	began := d.Now()
	d.Run(10 * time.Millisecond)
	said := d.Said()
	for _, want := range with {
		if p := d.missing(want, said, to, began); p != nil {
			p.broken = d.ruleFor(want)
			d.Report(p)
		}
	}
}

// Deliver is Tell and Reacts for a long conversation: it takes only 2 ms if nothing is
// due. when is a phrase such as "in round 3".
func (d *Dialogue) Deliver(message any, from sim.ID, when string, due ...any) {
	if len(due) == 0 {
		d.Hears(message, from)
		return
	}
	d.Tell(message, from)
	d.Reacts(fmt.Sprintf("%s from %s %s", brief(message), d.name(from), when), due...)
}

// missing returns a problem unless the process has said a due message to all others, or has output it.
// The problem has the current time, so that a rule that a wrong reaction breaks comes first.
func (d *Dialogue) missing(message any, said []sim.Event, to string, since time.Duration) *Problem {
	var told []sim.ID
	var attempt *Problem // about what it said instead
	want := reflect.ValueOf(message)
	for _, e := range said {
		got, verb := reflect.ValueOf(e.Value), "sent"
		if e.Kind == sim.EventOutput {
			verb = "output"
		}
		switch kind := want.Type().Name(); {
		case got.Type() != want.Type():
		case wrongField(want, got) != "":
			attempt = Wrong(d.Now(), to+": "+kind+"."+wrongField(want, got), "%s %s the wrong %s after %s. %s",
				d.name(d.Me), verb, kind, to, d.difference("", want, got)).Blame(d.Me, e.Step)
		case e.Kind == sim.EventOutput:
			return nil
		default:
			told = append(told, e.Peer)
		}
	}
	missed := slices.IndexFunc(d.Others, func(id sim.ID) bool { return !slices.Contains(told, id) })
	if missed < 0 {
		return nil
	}
	shown := strings.ReplaceAll(brief(message), "[]", "[…]") // an empty list stands for any
	what := "did not react with " + shown
	if len(told) > 0 {
		what = fmt.Sprintf("left out %s when it sent %s", d.name(d.Others[missed]), shown)
	} else if attempt != nil {
		return attempt
	}
	return Wrong(d.Now(), to+": silence", "%s %s after %s.", d.name(d.Me), what, to).Blame(d.Me, d.lastReceived(d.Me, since))
}
