package exercise

import "github.com/faultline-go/faultline/pkg/sim"

// Idle is a node that does nothing. A type that embeds it is a sim.Node at
// once, and its own methods replace Idle's one by one.
type Idle struct{}

// Start does nothing.
func (Idle) Start(sim.Env) {}

// Receive does nothing. A check that then fails says that the method is missing.
func (Idle) Receive(env sim.Env, _ sim.ID, _ any) {
	if e, ok := env.(*limitedEnv); ok {
		e.NoReceive()
	}
}

// NoReceive notes that the node has left a message to Idle, or to the Idle of package lesson.
func (e *limitedEnv) NoReceive() { e.attempt.deaf.Store(&e.role) }

// Timer does nothing.
func (Idle) Timer(sim.Env, string) {}

// NotImplemented is what the stubs of an exercise panic with.
const NotImplemented = "not implemented"

// Forgiving is the node with every method that panics with NotImplemented
// taken as one that does nothing, so that the functions of an exercise can be
// written, and earn their points, one after the other.
func Forgiving(n sim.Node) sim.Node { return &forgiving{Node: n} }

type forgiving struct {
	sim.Node
	report func(calls []string) // nil unless a failed run is repeated
}

func (f *forgiving) OnPlaceholder(report func(calls []string)) { f.report = report }

func (f *forgiving) Start(env sim.Env) {
	defer f.forgive()
	f.Node.Start(env)
}

func (f *forgiving) Receive(env sim.Env, from sim.ID, message any) {
	defer f.forgive()
	f.Node.Receive(env, from, message)
}

func (f *forgiving) Timer(env sim.Env, name string) {
	defer f.forgive()
	f.Node.Timer(env, name)
}

func (f *forgiving) forgive() {
	r := recover()
	if r == NotImplemented && f.report != nil {
		f.report(panickingFunctions())
	}
	if failure, ok := r.(Failure); ok {
		panic(failure)
	}
	if r != nil && r != NotImplemented {
		panic(panicIn{r, panicking(), panickingCalls()})
	}
}
