package oral

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/oral/witness"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/sim"
)

// run is one run of one of the exercise's checks.
type run struct {
	check  exercise.Check
	seed   uint64
	events int  // of the student's nodes
	passed bool // it came to its end, and the check held
}

// event is one call of a handler, as the witness has reported it.
type event struct {
	run   *run
	index int // among the run's events
	role  string
	node  sim.ID
	peers []sim.ID

	handler string // Start, Receive or Timer
	from    sim.ID
	trigger string // the message, or the timer's name

	before, after, entries []value
	givens                 []value // by the number of the call
	sent, outputs          []value // the name of a message is its receiver
	ran                    []int   // lines
	steps                  int
	done, unclear          bool
}

// value is one report of the witness, and the student's line that was running.
type value struct {
	name, text string
	line       int
}

func lookUp(values []value, name string) string {
	for _, v := range values {
		if v.name == name {
			return v.text
		}
	}
	return ""
}

// recorder runs checks on a guest that has the witness.
type recorder struct {
	exercise *exercise.Exercise
	program  *sandbox.Program
	work     int // the events of all runs so far
}

// plan says what to do in a run.
type plan struct {
	first, end int // the events to report
	change     int // is switched on in these
	steps      int // that an event may take, if not endless
	// seen gets each reported event, and ends the run by returning false. That event then has
	// the note stopped in the trace.
	seen func(*event) bool
}

const (
	longestRun = 2500      // events; a longer run is cut off
	endless    = 1_000_000 // steps of one event
	bootWork   = 60        // starting a node takes about as long as so many events
	stopped    = "stopped by the recorder"
)

// play performs a run, and returns its outcome and its number of events. The outcome's
// Symptom is stopped if the run was cut off.
func (r *recorder) play(of *run, p plan) (outcome exercise.Outcome, events int) {
	session := &session{recorder: r, run: of, plan: p}
	submission := exercise.Submission{Nodes: exercise.Nodes{}, Codes: r.program.Codes(r.exercise.Functions)}
	for _, role := range r.exercise.Roles {
		fresh := r.program.Nodes([]string{prefix + "Role" + role})[prefix+"Role"+role]
		submission.Nodes[role] = func() sim.Node { return &recorded{fresh(), role, session} }
	}
	defer r.program.EndRun(context.Background())
	defer func() {
		lines.Current, events = nil, session.count
		if panicked := recover(); panicked != nil {
			failure, ok := panicked.(exercise.Failure)
			if !ok {
				panic(panicked)
			}
			outcome = exercise.Outcome{Message: failure.Message, Symptom: "broken"}
		}
		if session.over {
			outcome.Passed, outcome.Symptom = false, stopped
		}
	}()
	return of.check.Run(submission, of.seed, true), 0
}

// session is a run in progress.
type session struct {
	*recorder
	plan
	run   *run
	count int
	over  bool
}

// recorded is a node of the student's in a session.
type recorded struct {
	proxy   sim.Node
	role    string
	session *session
}

func order(kind byte, number int) string { return witness.Mark + string(kind) + strconv.Itoa(number) }

func (n *recorded) Start(env sim.Env) {
	n.session.work += bootWork
	n.proxy.Start(env)
	n.handle(env, event{handler: "Start"}, func(env sim.Env) { n.proxy.Timer(env, order(witness.OrderStart, cmp.Or(n.session.steps, endless))) })
}

func (n *recorded) Receive(env sim.Env, from sim.ID, message any) {
	n.handle(env, event{handler: "Receive", from: from}, func(env sim.Env) { n.proxy.Receive(env, from, message) })
}

func (n *recorded) Timer(env sim.Env, name string) {
	if strings.HasPrefix(name, witness.Mark) {
		n.session.over = true // the witness would take the student's timer for an order
	}
	n.handle(env, event{handler: "Timer", trigger: witness.Show(name)}, func(env sim.Env) { n.proxy.Timer(env, name) })
}

func (n *recorded) handle(env sim.Env, e event, handler func(sim.Env)) {
	s := n.session
	e.run, e.index, e.role, e.node, e.peers = s.run, s.count, n.role, env.ID(), env.Peers()
	s.count++
	s.work++
	switch {
	case s.over || s.count > longestRun:
		s.over = true
	case e.index < s.first || e.index >= s.end:
		handler(env)
	default:
		n.proxy.Timer(env, order(witness.OrderReport, s.change))
		tracker := &lines.Tracker{}
		lines.Current = tracker
		handler(listener{env, &e})
		lines.Current = nil
		for _, place := range tracker.Ran() {
			e.ran = append(e.ran, place.Line)
		}
		if s.over = !s.seen(&e); s.over {
			env.Note(stopped)
		}
	}
	if s.over {
		panic(exercise.Failure{Message: stopped}) // this is how a node ends a check's run
	}
}

// listener is an Env that keeps the witness's reports out of the run.
type listener struct {
	sim.Env
	event *event
}

func (l listener) Note(format string, args ...any) {
	report, ours := strings.CutPrefix(fmt.Sprintf(format, args...), witness.Mark)
	if !ours || report == "" {
		l.Env.Note(format, args...)
		return
	}
	name, text, _ := strings.Cut(report[1:], "=")
	switch e, v := l.event, (value{name, text, lines.Current.Here().Line}); report[0] {
	case witness.Trigger:
		e.trigger = text
	case witness.Before:
		e.before = append(e.before, v)
	case witness.After:
		e.after = append(e.after, v)
	case witness.Entries:
		e.entries = append(e.entries, v)
	case witness.Sent:
		e.sent = append(e.sent, v)
	case witness.Emitted:
		e.outputs = append(e.outputs, v)
	case witness.Given:
		e.givens = append(e.givens, v)
	case witness.Done:
		e.done = true
		e.steps, _ = strconv.Atoi(text)
	default:
		e.unclear = true
	}
}
