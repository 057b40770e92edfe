package explore

import (
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// recovery is how many new outputs show that the servers have got over a strike.
const recovery = 3

// aimer watches one run, and decides when its strikes begin and end.
type aimer struct {
	*observer
	*striker
	Tactic
	novelty bool // a strike also follows each abstract state that no run has reached before

	first    time.Duration     // no strike begins before then
	strikes  int               // so far
	struck   time.Duration     // when the last began
	rest     time.Duration     // none begins before then
	outputs  int               // the most that a server has had
	progress int               // new outputs since the last strike took effect
	opening  bool              // no strike of Then has followed the last one of Strikes yet
	sent     map[kindSent]bool // since the last strike, if the Tactic has Then
}

// see is the world's watcher.
func (a *aimer) see(e sim.Event) (faults []sim.Fault) {
	known := len(a.states)
	did := a.trigger(&e)
	if e.At+a.Delay+2 >= a.calm {
		return nil
	}
	if did == OnOutput && e.At > max(a.struck+a.calm/100, a.heldUntil) { // earlier ones were under way already
		if a.progress++; a.progress == recovery && !a.long {
			faults, a.rest = a.endAll(e.At+1), e.At
		}
	}
	if did == OnSend && len(a.Then) > 0 {
		faults = append(faults, a.followUp(&e)...)
	}
	if booting := e.Step <= uint64(len(a.servers)); booting || e.At < max(a.first, a.rest, a.heldUntil) {
		return faults
	}
	if a.novelty && len(a.states) > known || did&a.After != 0 && a.rand.Bool(a.Chance) {
		faults = append(faults, a.react(e.Node, e.At)...)
	}
	return faults
}

// trigger notes an event, and says which trigger it is, if any.
func (a *aimer) trigger(e *sim.Event) Trigger {
	servers := sim.ID(len(a.servers))
	switch changed := e.Kind != sim.EventSend && a.note(e); {
	case e.Node < 0 || e.Node >= servers:
	case e.Kind == sim.EventSend && e.Peer >= servers:
		return OnAnswer
	case e.Kind == sim.EventSend:
		return OnSend
	case e.Kind == sim.EventStatus && changed:
		return OnStatus
	case a.servers[e.Node].outputs > a.outputs:
		a.outputs++
		return OnOutput
	}
	return 0
}

// react places the next strike, if it is allowed now.
func (a *aimer) react(victim sim.ID, now time.Duration) []sim.Fault {
	s := a.affordable(a.Strikes[a.strikes%len(a.Strikes)])
	a.opening = true
	return a.begin(s, victim, now+1+a.upTo(a.Delay))
}

// begin returns the faults of an affordable strike, and starts the rest after it.
func (a *aimer) begin(s Strike, victim sim.ID, from time.Duration) []sim.Fault {
	faults := a.strike(s, victim, from, a.Length*3/4+a.upTo(a.Length/2))
	if faults == nil {
		return nil
	}
	a.strikes++
	clear(a.sent)
	a.struck, a.rest, a.progress = from, from+a.Rest, 0
	if s&lasting == 0 {
		a.rest = from + a.Rest/8
	}
	return faults
}
