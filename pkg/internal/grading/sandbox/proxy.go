package sandbox

import (
	"bytes"
	"context"
	"fmt"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/library/quota"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/lab/linked/guest"
	"github.com/faultline-go/faultline/pkg/sim"
)

// proxy is a submission's node in the grader's world: every event is handled
// by the guest, whose actions are then done here. When the guest fails, the
// proxy panics with an exercise.Failure.
type proxy struct {
	program *Program
	role    string
	inst    *instance
	dead    bool
	disk    *written
	packed  []byte
	report  func(calls []string) // nil unless a failed run is repeated
	name    func(sim.ID) string  // nil unless a failed run is repeated
}

// UseNames makes the proxy call processes what the diagram calls them when it reports a failure.
func (p *proxy) UseNames(name func(sim.ID) string) { p.name = name }

// names returns the function that names processes as the diagram does, if that is known.
func (p *proxy) names() func(sim.ID) string {
	if p.name == nil {
		return numbered
	}
	return p.name
}

// numbered names a process whose name in the diagram is unknown.
func numbered(id sim.ID) string { return fmt.Sprintf("node %d", id) }

// OnPlaceholder makes the proxy report the calls that lead to each placeholder that the guest reaches.
func (p *proxy) OnPlaceholder(report func(calls []string)) { p.report = report }

// happening is an event in words, for what is said when it ends badly.
type happening struct {
	kind uint32
	from sim.ID
	what string // the timer's name or the message's type
}

// describe returns the words that follow "while".
func (h happening) describe(name func(sim.ID) string) string {
	switch h.kind {
	case guest.EventStart:
		return "handling Start"
	case guest.EventCall:
		return "computing"
	case guest.EventTimer:
		return fmt.Sprintf("handling timer %q", h.what)
	case guest.EventReceive:
		if h.from == sim.Outside {
			return fmt.Sprintf("handling a request (%s)", h.what)
		}
		return fmt.Sprintf("handling a message (%s) from %s", h.what, name(h.from))
	}
	return "being set up"
}

func (p *proxy) Start(env sim.Env) {
	ctx := context.Background()
	p.program.box.enter(env.ID(), p.role, happening{}, env.Elapsed())
	defer p.program.box.leave()
	run := p.program.run
	p.disk = run.disk(env.ID())
	p.boot(ctx, env, run)
	booted := happening{kind: guest.EventStart}
	p.program.box.now(booted)
	p.event(ctx, env, booted, nil)
}

func (p *proxy) boot(ctx context.Context, env sim.Env, run *run) {
	inst, err := p.program.take()
	p.inst = inst
	p.program.booted(ctx, env.ID(), inst)
	if err != nil {
		p.left(env, happening{}, err)
	}
	rand, choices := sim.Streams(env)
	boot := guest.Boot{Role: p.role, ID: env.ID(), Peers: env.Peers(), Rand: rand, Choices: choices, Disk: p.disk.image(env.Disk())}
	packed, err := inst.boot(ctx, boot)
	if err != nil {
		p.left(env, happening{}, err)
	}
	p.do(env, happening{}, packed, nil)
}

func (p *proxy) Receive(env sim.Env, from sim.ID, message any) {
	o, err := sim.Pack(message)
	if err != nil {
		panic(fmt.Errorf("a message for the submission cannot be encoded: %w", err))
	}
	h := happening{kind: guest.EventReceive, from: from, what: text([]byte(o.Type))}
	p.program.box.enter(env.ID(), p.role, h, env.Elapsed())
	defer p.program.box.leave()
	p.packed = guest.AppendText(guest.AppendText(p.packed[:0], o.Type), o.Data)
	p.event(context.Background(), env, h, p.packed)
}

func (p *proxy) Timer(env sim.Env, name string) {
	h := happening{kind: guest.EventTimer, what: name}
	p.program.box.enter(env.ID(), p.role, h, env.Elapsed())
	defer p.program.box.leave()
	p.event(context.Background(), env, h, []byte(unescapeName(name)))
}

func (p *proxy) event(ctx context.Context, env sim.Env, h happening, payload []byte) {
	if p.dead || p.inst == nil {
		p.fail(env, h, "was used after it had failed", "")
	}
	tracker := lines.Current
	if tracker != nil {
		p.program.askLines(p.inst, lines.AskStart)
	}
	before := p.inst.memory()
	packed, err := p.inst.event(ctx, h.kind, h.from, payload, env.Now(), env.Elapsed())
	if err != nil {
		p.left(env, h, err)
	}
	run := p.program.run
	if run.memory += p.inst.memory() - before; run.memory > runMemory {
		p.fail(env, h, fmt.Sprintf("pushed the total memory of this run's nodes over %d MB", runMemory>>20), quota.MemoryHint)
	}
	var places []lines.Place
	if tracker != nil {
		packed = bytes.Clone(packed) // the next call may move the guest's memory
		tracker.Enter(lines.Place{})
		defer tracker.Leave()
		places = p.followLines(tracker)
	}
	p.do(env, h, packed, places)
}

// do lets the actions happen in the world, in order. If the event is tracked, places has their lines.
func (p *proxy) do(env sim.Env, h happening, packed []byte, places []lines.Place) {
	actions, err := decode(packed)
	if err != nil {
		p.fail(env, h, "handed out actions that cannot be read: "+err.Error(), "")
	}
	for i, a := range actions {
		if i < len(places) {
			lines.Current.Reach(places[i])
		}
		switch a.op {
		case guest.OpPanic:
			p.panicked(env, h, a)
		case guest.OpMisuse, guest.OpRefused:
			p.misused(env, h, text(clip(a.texts[0])))
		}
		if excess := p.program.run.used.Add(a.size()); excess != "" {
			p.flooded(env, h, excess)
		}
		if err := a.apply(env, p.disk); err != nil {
			p.fail(env, h, text(clip([]byte(err.Error()))), "")
		}
	}
}

// panicked ends the run, unless the panic is that of a stub, which counts as
// having done nothing.
func (p *proxy) panicked(env sim.Env, h happening, a action) {
	if string(a.texts[0]) == exercise.NotImplemented {
		if p.report != nil {
			p.report(functionsIn(a.texts[1]))
		}
		return
	}
	p.dead = true
	what := sentence(p.names(), env.ID(), p.role, h, wording.Panicked)
	panic(exercise.Failure{Message: what + ": " + text(clip(a.texts[0])) + callsIn(a.texts[1]) + "."})
}

// fail ends the run: what says what the node did.
func (p *proxy) fail(env sim.Env, h happening, what, hint string) {
	p.dead = true
	panic(exercise.Failure{Message: sentence(p.names(), env.ID(), p.role, h, what) + ".", Hint: hint})
}

// flooded is fail for a run that has exceeded its quota.
func (p *proxy) flooded(env sim.Env, h happening, what string) {
	p.dead = true
	message := sentence(p.names(), env.ID(), p.role, h, what) + "."
	panic(exercise.Failure{Message: message, Hint: quota.RunHint, Symptom: wording.Flood})
}

// misused is fail for a text that ends with advice, and must therefore end the sentence.
func (p *proxy) misused(env sim.Env, h happening, what string) {
	p.dead = true
	name := p.names()
	panic(exercise.Failure{Message: fmt.Sprintf("while %s, %s (%s) %s.", h.describe(name), name(env.ID()), p.role, what)})
}

// left ends the run after the guest has gone.
func (p *proxy) left(env sim.Env, h happening, err error) {
	p.program.departed = true
	what, hint := departure(err, p.inst)
	p.fail(env, h, what, hint)
}

func sentence(name func(sim.ID) string, id sim.ID, role string, h happening, what string) string {
	if h.kind == guest.EventCall {
		return role + " " + what
	}
	return fmt.Sprintf("%s (%s) %s while %s", name(id), role, what, h.describe(name))
}

// maxShown is how many bytes of a guest's words are shown.
const maxShown = 300

func clip(b []byte) []byte {
	if len(b) > maxShown {
		return append(b[:maxShown:maxShown], "…"...)
	}
	return b
}
