package sim

import "github.com/faultline-go/faultline/pkg/internal/viewer/lines"

// A world with a log tells the debugger which line caused each event. It takes the general
// path for every event, which gives the same run as the fast one, unless the log spares writes.

func init() {
	lines.Attach = func(world any, log *lines.Log) { world.(*World).log = log }
}

// count returns how many events have been recorded, including those that are no longer kept.
func (r *recorder) count() int {
	if r.full {
		return r.limit + int(r.dropped)
	}
	return r.next
}

// logged is an effect that remembers its line until it happens.
type logged struct {
	effect
	line lines.Place
}

func (e logged) happen(p *process) {
	first := p.w.recorder.count()
	e.effect.happen(p)
	p.w.log.Caused(e.line, first, p.w.recorder.count())
}

// doLogged is do in a world with a log.
func doLogged(p *process, e effect) {
	log := p.w.log
	switch e := e.(type) {
	case arming:
		log.Act(lines.Action{Method: "SetTimer", Name: e.name, After: e.after})
	case disarming:
		log.Act(lines.Action{Method: "CancelTimer", Name: e.name})
	case writing:
		log.Wrote(int(p.id), e.what, false)
	}
	if e = (logged{e, log.Here()}); p.cursor <= p.w.now {
		e.happen(p)
	} else {
		p.postpone(e)
	}
}

// mayWrite is effect for a change of a key or a log.
func (p *process) mayWrite(method, name string) bool {
	may := p.effect(method) || p.is(severed) && p.w.log.Spares(int(p.id))
	if !may && p.w.log != nil {
		p.w.log.Wrote(int(p.id), name, true)
	}
	return may
}
