package exercise

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/show"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Trial is one run of a submission in a world. It notices what a node does
// wrong by itself, so that a check looks only at what the nodes achieve.
type Trial struct {
	World *sim.World
	// Accepted are the requests from Outside whose Receive has returned.
	Accepted []Accepted

	failure  *Failure
	culprit  *culprit // nil unless a node has caused the failure
	roles    map[sim.ID]string
	follower *cluster.Follower // nil unless the trial is recorded for the debugger

	budget      uint64 // of events; 0 if the Config sets none
	maxInFlight int
	surge       *surge         // nil while the traffic is ordinary
	floodAt     *time.Duration // in the replay of a flood, when it begins
}

// culprit is the process that has panicked or begun a flood, and when it did.
type culprit struct {
	id sim.ID
	at time.Duration
}

// Accepted is a request that a node has taken over: its event has ended, so
// that a crash later on is no excuse for having forgotten it.
type Accepted struct {
	At      time.Duration
	Node    sim.ID
	Message any
}

// NewTrial makes the world; role says which role plays at an ID. A mistake in
// the Config is the exercise's own, and panics.
func NewTrial(c sim.Config, nodes Nodes, role func(sim.ID) string) *Trial {
	t := &Trial{roles: map[sim.ID]string{}, budget: c.Budget.Events, maxInFlight: maxInFlight(c)}
	world, err := sim.New(c, func(id sim.ID) sim.Node {
		w := &watched{Idle{}, t, role(id), id}
		t.roles[id] = w.role
		t.guard(w, "its constructor", func() { w.make(nodes[w.role]) })
		return w
	})
	if err != nil {
		panic(fmt.Sprintf("exercise: a world of its own: %v", err))
	}
	t.World = world
	if find := nodes[cluster.ReplayRole]; find != nil {
		find().(*replay).join(t)
	}
	return t
}

// Role returns the name of the role that a process plays.
func (t *Trial) Role(id sim.ID) string { return t.roles[id] }

// follow shows the latest event to the debugger. As a condition, it never holds.
func (t *Trial) follow(*sim.World) bool {
	if t.follower != nil {
		t.follower.Step()
	}
	return false
}

// Until runs until met holds and says whether it does: false means that the
// run ended before, or went wrong; see Broken.
func (t *Trial) Until(met func(*sim.World) bool) bool {
	holds := false
	stop := t.World.RunUntil(func(w *sim.World) bool {
		t.follow(w)
		holds = t.failure == nil && met(w)
		return holds || t.failure != nil
	})
	t.follow(t.World)
	if stop.Err != nil && t.failure == nil {
		t.failure = t.explain(stop)
	}
	return holds
}

// Run lets virtual time go on for d; false means that the run went wrong.
func (t *Trial) Run(d time.Duration) bool {
	if t.failure != nil {
		return false
	}
	var follow func(*sim.World) bool // a run without a condition is faster
	if t.follower != nil {
		follow = t.follow
		defer t.follow(t.World)
	}
	if stop := t.World.RunWithin(d, follow); stop.Err != nil && t.failure == nil {
		t.failure = t.explain(stop)
	}
	return t.failure == nil
}

// Broken is the outcome of a run in which a node panicked, misused its Env or
// did not come to rest; nil if nothing of the kind has happened.
func (t *Trial) Broken() *Outcome {
	if t.failure == nil {
		return nil
	}
	at := t.World.Now()
	if t.culprit != nil {
		at = t.culprit.at
	}
	return &Outcome{Message: t.failure.Message, Hint: t.failure.Hint, Symptom: cmp.Or(t.failure.Symptom, "broken"), At: at, Trace: Before(t.World.Trace(), at)}
}

func (t *Trial) explain(stop sim.Stop) *Failure {
	if stop.Why == sim.BudgetSpent {
		return &Failure{
			Message: "The run does not end: " + stop.Err.Error() + "." + repeatedEvent(t.World.Trace()),
			Hint:    "The nodes keep producing events. Is a timer set to a time near zero, or does every message cause another one?",
		}
	}
	text, _, _ := strings.Cut(show.WithoutRun(stop.Err), "\n")
	return &Failure{Message: strings.ToUpper(text[:1]) + text[1:] + "."}
}

// watched is a submission's node in a trial.
type watched struct {
	sim.Node
	trial *Trial
	role  string
	id    sim.ID
}

func (w *watched) make(fresh func() sim.Node) {
	if fresh == nil {
		panic(Failure{Message: fmt.Sprintf("There is no node for the role %s.", w.role)})
	}
	node := fresh()
	if node == nil {
		panic(Failure{Message: fmt.Sprintf("The node for the role %s is nil.", w.role)})
	}
	w.Node = node
}

func (w *watched) Start(env sim.Env) {
	w.trial.guard(w, "Start", func() { w.Node.Start(env) })
}

func (w *watched) Receive(env sim.Env, from sim.ID, message any) {
	w.trial.guard(w, "Receive", func() { w.Node.Receive(env, from, message) })
	if from == sim.Outside {
		w.trial.Accepted = append(w.trial.Accepted, Accepted{w.trial.World.Now(), env.ID(), message})
	}
}

func (w *watched) Timer(env sim.Env, name string) {
	w.trial.guard(w, "Timer", func() { w.Node.Timer(env, name) })
}

// guard calls a node's method; after the first failure it calls none.
func (t *Trial) guard(w *watched, method string, call func()) {
	if t.failure != nil {
		return
	}
	defer func() {
		if r := recover(); r != nil {
			t.failure, t.culprit = panicked(w.role, method, r), &culprit{id: w.id}
			if t.World != nil {
				t.culprit.at = t.World.Now()
			}
			if t.failure.Symptom == wording.Flood && t.surge != nil { // the sandbox's limit came first
				t.failFlooded()
			}
		}
	}()
	call()
	if t.World != nil {
		t.watchTraffic(w.id)
	}
}
