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
// it that must be zero may be any.
func (d *Dialogue) Reacts(to string, with ...any) { d.reactsWithin(10*time.Millisecond, to, with) }

// Deliver is Tell and Reacts for a long conversation: it takes only 2 ms if nothing is
// due. when is a phrase such as "in round 3".
func (d *Dialogue) Deliver(message any, from sim.ID, when string, due ...any) {
	d.Tell(message, from)
	if what := fmt.Sprintf("%s from n%d %s", sim.Show(message), from, when); len(due) > 0 {
		d.Reacts(what, due...)
	} else {
		d.reactsWithin(2*time.Millisecond, what, nil)
	}
}

func (d *Dialogue) reactsWithin(limit time.Duration, to string, with []any) {
	d.Run(limit)
	told := make([][]sim.ID, len(with))
	for _, e := range d.Said() {
		said := reflect.ValueOf(e.Value)
		kind := said.Type().Name()
		i := slices.IndexFunc(with, func(want any) bool { return reflect.TypeOf(want) == said.Type() })
		if i >= 0 {
			field := wrongField(reflect.ValueOf(with[i]), said)
			if told[i] = append(told[i], e.Peer); e.Kind == sim.EventOutput {
				told[i] = d.Others
			}
			if field == "" {
				continue
			}
			kind += "." + field
		}
		d.Fail(e.At, to+": "+kind, "after %s, %s reacted with %s, which is wrong at that point.", to, d.Trace().Name(d.Me), sim.Show(e.Value))
		return // only the first problem counts, and each would copy the trace
	}
	for i, want := range with {
		if slices.ContainsFunc(d.Others, func(id sim.ID) bool { return !slices.Contains(told[i], id) }) {
			d.Fail(d.Now(), to+": silence", "after %s, %s should have sent %s to all other processes, but it has not.", to, d.Trace().Name(d.Me), sim.Show(want))
		}
	}
}

// wrongField names the first field of a message that is not as it must be; "":
// there is none.
func wrongField(want, got reflect.Value) string {
	for i := range want.NumField() {
		if !fits(want.Field(i), got.Field(i)) {
			return want.Type().Field(i).Name
		}
	}
	return ""
}

func fits(want, got reflect.Value) bool {
	switch want.Kind() {
	case reflect.Struct:
		return want.IsZero() || wrongField(want, got) == ""
	case reflect.Slice:
		for i := range want.Len() {
			found := false
			for j := range got.Len() {
				found = found || fits(want.Index(i), got.Index(j))
			}
			if !found {
				return false
			}
		}
		return true
	}
	return want.Equal(got)
}

// Decided waits until so many processes have output something. Everything that is
// output must be right.
func (s *Stage) Decided(right any, processes int, limit time.Duration) *Problem {
	decided := map[sim.ID]bool{}
	s.Within(limit, func() bool {
		for _, out := range s.Outputs() {
			decided[out.Node] = true
		}
		return len(decided) >= processes
	})
	for _, out := range s.Outputs() {
		if out.Value != right {
			return Wrong(out.At, "other", "%s has output %s, but should output %s.", s.Trace().Name(out.Node), sim.Show(out.Value), sim.Show(right))
		}
	}
	if len(decided) < processes {
		return Wrong(s.Now(), "undecided", "only %d of %d processes have decided within %v.", len(decided), processes, limit)
	}
	return nil
}
