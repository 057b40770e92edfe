package play

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Line is a message that an actor sends some time after its start, or after the
// message that it answers.
type Line struct {
	From, To sim.ID
	After    time.Duration
	Message  any
}

// Backlog holds messages for one process that come in any order, twice or never.
type Backlog []Line

// Post adds the message once for each sender.
func (b *Backlog) Post(message any, from ...sim.ID) {
	for _, id := range from {
		*b = append(*b, Line{From: id, Message: message})
	}
}

// Draw takes a random message out; there must be one. One in eight stays, to come again.
func (b *Backlog) Draw(r *sim.Rand) (message any, from sim.ID) {
	i := r.IntN(len(*b))
	l := (*b)[i]
	if r.IntN(8) > 0 {
		*b = slices.Delete(*b, i, i+1)
	}
	return l.Message, l.From
}

// Cast is what the actors of a run say: their lines, and their answers to the
// messages of other processes.
type Cast struct {
	Lines   []Line
	Answers func(me, from sim.ID, message any) []Line // nil: none
	// Understudy makes a student's node that answers in an actor's place where Knows
	// says that the script does not know a message. It starts with the first such
	// message, and its timers never fire. Nil: the script gets all messages.
	Understudy func() sim.Node
	Knows      func(message any) bool

	cued []Line
}

// Tell adds a line to each of the receivers, so long after the start.
func (c *Cast) Tell(from sim.ID, after time.Duration, message any, to ...sim.ID) {
	for _, id := range to {
		c.Lines = append(c.Lines, Line{From: from, To: id, After: after, Message: message})
	}
}

// Cue is a request that makes an actor say the line of that number: see Stage.Say.
type Cue int

// actor says those lines that are its own.
type actor struct {
	exercise.Idle
	cast       *Cast
	due        map[string]Line // by the name of its timer
	understudy sim.Node
}

// newActor makes a process that says those lines of the cast that are its own.
func newActor(cast *Cast) sim.Node { return &actor{cast: cast, due: map[string]Line{}} }

func (a *actor) Start(env sim.Env) { a.say(env, a.cast.Lines) }

func (a *actor) say(env sim.Env, lines []Line) {
	for _, l := range lines {
		if l.From == env.ID() {
			name := sim.Numbered(cluster.ScriptTimer, uint64(len(a.due)))
			env.SetTimer(name, l.After)
			a.due[name] = l
		}
	}
}

func (a *actor) Timer(env sim.Env, name string) {
	if l, ok := a.due[name]; ok {
		env.Send(l.To, l.Message)
	}
}

func (a *actor) Receive(env sim.Env, from sim.ID, message any) {
	if cue, ok := message.(Cue); ok && from == sim.Outside {
		l := a.cast.cued[cue]
		env.Send(l.To, l.Message)
	} else if a.cast.Understudy != nil && !a.cast.Knows(message) {
		if a.understudy == nil {
			a.understudy = a.cast.Understudy()
			a.understudy.Start(env)
		}
		a.understudy.Receive(env, from, message)
	} else if a.cast.Answers != nil {
		a.say(env, a.cast.Answers(env.ID(), from, message))
	}
}
