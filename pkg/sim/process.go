package sim

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
)

// process is one node's place in the world, and the Env that the node sees.
// There may be a million: what few of them need is behind one pointer. It is
// two cache lines, of which a message touches only the first.
type process struct {
	w      *World
	node   Node  // nil while crashed
	cursor int64 // where the node's effects happen; busy until then
	rand   Rand
	clock  *clock // nil: perfect
	id     ID
	boot   uint32
	sent   uint32 // messages so far, in worlds where numbers are per sender
	state  state

	first  timer    // which often is all
	others *[]timer // nil: there are none
	more   *rare    // nil: none of it is needed yet
}

// state is a set of facts about a process, in one word so that an event can
// ask for all of them at once.
type state uint16

const (
	seeded   state = 1 << iota // rand is seeded
	severed                    // the crash has come: nothing of this event happens any more
	counted                    // a crash is planned after some effects
	lined                      // an event has to wait even if the cursor is past
	starting                   // Start is pending
	paused
	slowed // more.slow says how
	waking // a wake-up is scheduled

	// uncommon is what keeps an event from being handled at once and its
	// effects from happening at once.
	uncommon = severed | counted | lined | slowed
)

func (p *process) is(s state) bool { return p.state&s != 0 }

func (p *process) set(s state, on bool) {
	p.state &^= s
	if on {
		p.state |= s
	}
}

// rare is the part of a process that most never use.
type rare struct {
	disk     disk
	diskRand Rand
	choices  *Rand
	waiting  []int32 // slots of events that came while the node could not
	before   Node    // while crashed: the one that was
	later    int     // effects still to happen at the cursor
	cutAfter int     // effects left until a crash in mid-event
	cutKept  *int    // the Fault.Kept of that crash

	law       *DiskLaw // of this disk; nil: the Config's
	writeRand Rand
	lieRand   Rand
	orderRand Rand // with Config.AnyOrder
	slow      slowness
}

// rarely is the rare part, made when first needed.
func (p *process) rarely() *rare {
	if p.more == nil {
		p.more = &rare{}
		p.more.disk.signed = p.w.signed
		p.more.seed(p)
	}
	return p.more
}

func (r *rare) seed(p *process) {
	boot := uint64(p.id)<<32 | uint64(p.boot)
	r.diskRand = *NewRand(derive(p.w.config.Seed, streamDisk, boot))
	r.writeRand = *NewRand(derive(p.w.config.Seed, streamWrite, boot))
	r.lieRand = *NewRand(derive(p.w.config.Seed, streamLie, boot))
	r.orderRand = *NewRand(derive(p.w.config.Seed, streamOrder, boot))
}

// hold notes whether events have to wait in line.
func (p *process) hold() {
	p.set(lined, p.is(paused|starting) || p.more != nil && (p.more.later > 0 || len(p.more.waiting) > 0))
}

// ticking is the process's clock, to be changed.
func (p *process) ticking() *clock {
	if p.clock == nil {
		p.clock = &clock{}
	}
	return p.clock
}

// legal reports the use of an Env outside its event.
func (p *process) legal(method string) bool {
	return p.w.acting == p.id && p.w.failure == nil || p.illegal(method)
}

func (p *process) illegal(method string) bool {
	p.w.fail("%s used its Env (%s) outside its own event: use it only during the call that it was given to", p.w.name(p.id), method)
	return false
}

// effect says whether the next effect may happen, and counts it.
func (p *process) effect(method string) bool {
	if !p.legal(method) {
		return false
	}
	if p.is(severed) {
		if p.w.log != nil {
			p.w.log.Act(lines.Action{Method: method, Prevented: true})
		}
		return false
	}
	if p.is(counted) {
		p.more.cutAfter--
		p.set(severed, p.more.cutAfter == 0)
	}
	return true
}

// work moves the cursor on: the effects that follow are later.
func (p *process) work(d time.Duration) {
	p.cursor += p.worked(d)
	p.w.swift = nobody
}

func (p *process) ID() ID { return p.id }

func (p *process) Peers() []ID { return p.w.peers(p.id) }

func (p *process) Now() time.Duration {
	if p.legal("Now"); p.w.config.Timing.Stepwise {
		return 0
	}
	return time.Duration(p.clock.now(p.w.now))
}

func (p *process) Elapsed() time.Duration {
	if p.legal("Elapsed"); p.w.config.Timing.Stepwise {
		return 0
	}
	return time.Duration(p.clock.elapsed(p.w.now))
}

func (p *process) Adjust(by, over time.Duration) {
	if over < 0 {
		p.w.fail("%s called Adjust over %v: use 0 for a step, or a positive time", p.w.name(p.id), over)
	}
	if !within(by, longest) || over > longest {
		p.w.fail("%s called Adjust by %v over %v: at most %v", p.w.name(p.id), by, over, longest)
	}
	if p.effect("Adjust") {
		do(p, adjusting{by, over})
	}
}

func (p *process) Rand() *Rand {
	p.legal("Rand")
	if !p.is(seeded) {
		p.seedRand()
	}
	return &p.rand
}

func (p *process) seedRand() {
	p.state |= seeded
	p.rand = *NewRand(deriveSecret(p.w.config.Seed, streamNode, uint64(p.id)<<32|uint64(p.boot)))
}

func (p *process) Choose(n int) int {
	if !p.legal("Choose") {
		return 0
	}
	if n < 1 {
		p.w.fail("%s called Choose(%d): there must be something to choose from", p.w.name(p.id), n)
		return 0
	}
	if i := slices.IndexFunc(p.w.choices, func(c Choice) bool { return c.Node == p.id }); i >= 0 {
		pick := p.w.choices[i].Pick
		p.w.choices = slices.Delete(p.w.choices, i, i+1)
		if pick < 0 || pick >= n {
			p.w.fail("Config.Choices lets %s pick %d in Choose(%d): it must be from 0 to %d", p.w.name(p.id), pick, n, n-1)
			return 0
		}
		return pick
	}
	return p.choice().IntN(n)
}

func (p *process) choice() *Rand {
	more := p.rarely()
	if more.choices == nil {
		more.choices = NewRand(deriveSecret(p.w.config.Seed, streamChoice, uint64(p.id)<<32|uint64(p.boot)))
	}
	return more.choices
}

func (p *process) Send(to ID, message any) {
	w := p.w
	if w.swift == p.id && w.network.simple && uint32(to) < uint32(len(w.processes)) && to != p.id && w.sendable.knows(message) {
		w.post(p, to, message)
		return
	}
	p.sendWithCare(to, message)
}

// sendWithCare is Send where something is uncommon or wrong.
func (p *process) sendWithCare(to ID, message any) {
	if to == Outside {
		p.Output(message)
		return
	}
	if !p.w.known(to) {
		p.w.fail("%s sent to %d, which does not exist: IDs go from 0 to %d", p.w.name(p.id), to, len(p.w.processes)-1)
		return
	}
	if g := p.w.network.graph; g != nil && !g.linked(p.id, to) && !p.w.config.Forgeable {
		p.w.fail("%s sent to %s, to which Config.Graph gives it no link: send to Env.Peers only", p.w.name(p.id), p.w.name(to))
		return
	}
	if err := p.w.sendable.check(message); err != nil {
		p.w.fail("%s sent to %s: %v", p.w.name(p.id), p.w.name(to), err)
		return
	}
	switch {
	case !p.effect("Send"):
	case p.cursor <= p.w.now && p.w.log == nil:
		p.w.send(p, to, message)
	default:
		do(p, sending{to, message, p.w.forged})
	}
}

func (p *process) SetTimer(name string, after time.Duration) {
	if p.w.swift == p.id && uint64(after) <= uint64(longest) {
		p.arm(name, p.elapsed()+int64(after))
		return
	}
	p.setTimerWithCare(name, after)
}

// setTimerWithCare is SetTimer where something is uncommon or wrong.
func (p *process) setTimerWithCare(name string, after time.Duration) {
	if after < 0 {
		p.w.fail("%s set timer %q to %v: a timer cannot fire in the past, and a duration that overflows can become negative", p.w.name(p.id), name, after)
	}
	if p.w.config.Timing.Stepwise {
		after = longest
	}
	switch {
	case !p.effect("SetTimer"):
	case p.cursor <= p.w.now && p.w.log == nil:
		p.arm(name, p.elapsed()+int64(min(after, longest)))
	default:
		do(p, arming{name, min(after, longest)})
	}
}

func (p *process) CancelTimer(name string) {
	if p.effect("CancelTimer") {
		do(p, disarming{name})
	}
}

func (p *process) Busy(d time.Duration) {
	if d < 0 {
		p.w.fail("%s called Busy(%v): work cannot take less than no time", p.w.name(p.id), d)
	}
	if p.legal("Busy") && !p.is(severed) {
		p.work(min(d, longest))
	}
}

func (p *process) Disk() Disk {
	p.legal("Disk")
	return (*nodeDisk)(p)
}

func (p *process) Sign(content any) Signature {
	p.legal("Sign")
	s, err := sign(p.id, content)
	if err != nil {
		p.w.fail("%s signed %T: %v", p.w.name(p.id), content, err)
		return Signature{}
	}
	p.w.signed[s] = struct{}{}
	return s
}

func (p *process) Output(value any) {
	if p.effect("Output") {
		if do(p, outputting{value}); p.w.config.Timing.Stepwise {
			p.work(1)
		}
	}
}

func (p *process) Status(state string) {
	if p.legal("Status") && !p.is(severed) {
		do(p, entering{state})
	}
}

func (p *process) Note(format string, args ...any) {
	if !p.legal("Note") || p.is(severed) {
		return
	}
	text := ""
	if p.w.recorder.limit > 0 {
		text = fmt.Sprintf(format, args...)
	}
	do(p, noting{text}) // recorded or not, so that recording changes nothing
}
