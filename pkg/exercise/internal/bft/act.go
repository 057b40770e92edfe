package bft

import (
	"fmt"
	"iter"
	"reflect"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Act is a message or an output of one of the student's processes, with what that process has
// heard and said before. A message to several processes is one act.
type Act struct {
	*sim.Event
	Cause  *sim.Event // the start, timer or delivery that began the step
	Booted uint64     // the step in which the process last started

	name        string
	heard, said []*sim.Event
	rest        []sim.Event // the run from this act on
}

// Watch turns a judge of the acts of type T into the Watch of a rule. The judge must not change an act.
func Watch[T any](judge func(*Act, T) *play.Problem) func(*play.Stage) *play.Problem {
	return func(s *play.Stage) *play.Problem {
		acts := play.Once(s, readActs)
		for i := range acts {
			if value, ok := acts[i].Value.(T); ok {
				if p := judge(&acts[i], value); p != nil {
					return p
				}
			}
		}
		return nil
	}
}

// readActs returns the acts of the run so far.
func readActs(s *play.Stage) (acts []Act) {
	events, latest := s.Events(), make([]Act, s.Config.Nodes)
	for i := range events {
		if e := &events[i]; e.Node != sim.Outside && latest[e.Node].advance(e) {
			a := latest[e.Node]
			a.name, a.rest = s.Config.Names[e.Node], events[i:]
			acts = append(acts, a)
		}
	}
	return acts
}

// advance notes the process's next event, and reports whether that is a new act.
func (a *Act) advance(e *sim.Event) bool {
	switch e.Kind {
	case sim.EventStart:
		a.Cause, a.Booted = e, e.Step
	case sim.EventTimer:
		a.Cause = e
	case sim.EventDeliver:
		a.Cause, a.heard = e, append(a.heard, e)
	case sim.EventSend, sim.EventOutput:
		if scripted(a.Cause) || a.includes(e) {
			return false
		}
		if a.Event != nil {
			a.said = append(a.said, a.Event)
		}
		a.Event = e
		return true
	}
	return false
}

// scripted reports whether an event makes an actor say a line.
func scripted(cause *sim.Event) bool {
	_, cued := cause.Value.(play.Cue)
	return cued || cause.Kind == sim.EventTimer && strings.HasPrefix(cause.Text, cluster.ScriptTimer)
}

// includes reports whether an event sends the act's message to one more process.
func (a *Act) includes(e *sim.Event) bool {
	return a.Event != nil && e.Step == a.Step && e.Peer != a.Peer && reflect.DeepEqual(e.Value, a.Value)
}

// Wrong blames the act. The sentence begins with the name of its process.
func (a *Act) Wrong(kind, format string, args ...any) *play.Problem {
	return play.Wrong(a.At, kind, "%s %s", a.name, fmt.Sprintf(format, args...)).Blame(a.Node, a.Step)
}

// Heard yields the messages of type T that the process has received, each after its event.
func Heard[T any](a *Act) iter.Seq2[*sim.Event, T] { return ofType[T](a.heard) }

// Said yields the process's earlier acts of type T, each after its event.
func Said[T any](a *Act) iter.Seq2[*sim.Event, T] { return ofType[T](a.said) }

func ofType[T any](events []*sim.Event) iter.Seq2[*sim.Event, T] {
	return func(yield func(*sim.Event, T) bool) {
		for _, e := range events {
			if value, ok := e.Value.(T); ok && !yield(e, value) {
				return
			}
		}
	}
}

// Last returns the process's latest earlier act of type T, or else the zero value.
func Last[T any](a *Act) (last T) {
	for _, last = range Said[T](a) {
	}
	return last
}

// Repeats reports whether the act, which must be a vote, is one that the process has cast before.
func (a *Act) Repeats() bool {
	return slices.ContainsFunc(a.said, func(e *sim.Event) bool { return e.Value == a.Value })
}

// Voters returns the processes of which this one knows that they have cast a vote. Its own
// vote counts from the step that sends it, in whichever order that step counts and sends.
func (a *Act) Voters(vote any) (voters []sim.ID) {
	for _, e := range a.heard {
		if e.Value == vote {
			voters = append(voters, e.Peer)
		}
	}
	own := slices.ContainsFunc(a.said, func(e *sim.Event) bool { return e.Value == vote })
	for i := 0; i < len(a.rest) && a.rest[i].Step == a.Step; i++ {
		own = own || a.rest[i].Kind == sim.EventSend && a.rest[i].Value == vote
	}
	if own {
		voters = append(voters, a.Node)
	}
	return Distinct(voters)
}

// MostVoters returns the largest number of [Act.Voters] that one vote has. It considers the
// vote that the process may have cast itself, and each vote that it has received and that matches.
func MostVoters[V comparable](a *Act, own V, matches func(V) bool) int {
	most := len(a.Voters(own))
	for _, vote := range Heard[V](a) {
		if matches(vote) {
			most = max(most, len(a.Voters(vote)))
		}
	}
	return most
}

// Distinct sorts a list of processes, and removes its repetitions.
func Distinct(ids []sim.ID) []sim.ID {
	slices.Sort(ids)
	return slices.Compact(ids)
}
