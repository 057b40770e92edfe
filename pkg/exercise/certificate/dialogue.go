package certificate

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// dialogue leaves a replica the choices that affect neither safety nor liveness. It may repeat
// a vote. It must decide only in a view in which it commits, since the views never end.
type dialogue struct {
	*play.Dialogue
	cast      []any  // its Prepares and Commits
	committed string // the value for which it has three Commits, if any
	decided   bool
	latest    Commit // the last one that was due
	entering  uint64 // the later view into which a NewView is taking it, or 0
}

// newDialogue starts a new run.
func newDialogue(s *play.Stage, me sim.ID) *dialogue {
	s.Config.Requests = nil
	wish(s, me)
	d := &dialogue{Dialogue: s.Alone(me, "Replica")}
	d.Run(ms)
	return d
}

// reactions notes what is due, and adds what is allowed.
func (d *dialogue) reactions(due []any) []any {
	for _, value := range due {
		switch vote := value.(type) {
		case Prepare:
			d.cast = append(d.cast, vote)
		case Commit:
			d.cast = append(d.cast, vote)
			d.latest = vote
		case Decided:
			d.decided = true
		}
	}
	return append(due, func(value any) bool {
		if d.committed != "" && !d.decided && value == (Decided{d.committed}) {
			d.decided = true
			return true
		}
		if change, ok := value.(ViewChange); ok {
			return d.mayReport(change)
		}
		return slices.Contains(d.cast, value)
	})
}

// mayReport reports whether a replica may send this on its way to a later view, as the lesson's does.
func (d *dialogue) mayReport(change ViewChange) bool {
	shown := Commit{change.Prepared.View, change.Prepared.Value}
	return 0 < change.View && change.View <= d.entering && shown == d.latest
}

func (d *dialogue) Reacts(to string, due ...any) { d.Dialogue.Reacts(to, d.reactions(due)...) }

func (d *dialogue) Ignores(what string, message any, from ...sim.ID) {
	d.Tell(message, from...)
	d.Reacts(what)
}

// mayDecide completes a quorum of Commits on which the replica need not act.
func (d *dialogue) mayDecide(what string, commit Commit, from ...sim.ID) {
	d.committed = commit.Value
	d.Ignores(what, commit, from...)
}

// overtake sends a valid NewView for a view beyond the current one. A replica that does not react
// may catch up by the lesson's rule instead: it gets the ViewChanges of two others, and the NewView again.
func (d *dialogue) overtake(current uint64, m NewView) {
	d.Tell(m, Leader(m.View))
	began := len(d.Events())
	d.Run(2 * ms)
	if !slices.ContainsFunc(d.EventsFrom(began), func(e sim.Event) bool { return e.Node == d.Me && e.Kind == sim.EventSend }) {
		for view := current + 1; view <= m.View; view++ {
			for _, c := range m.Changes[1:] {
				d.Tell(ViewChange{view, c.Prepared}, c.From)
			}
			d.Run(5 * ms)
		}
		d.Said()
		d.Tell(m, Leader(m.View))
	}
	d.entering = m.View
	d.Reacts("a valid NewView for a later view", Prepare{m.View, m.Value})
	d.entering = 0
}
