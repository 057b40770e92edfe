package trial

import (
	"cmp"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

// stride is how often a monitor looks at its run.
const stride = 5 * time.Millisecond

// length says when a run whose servers are up to date may end: at an answer after that
// many events, or when the working clients have all answers; but not before least.
type length struct {
	events uint64
	least  time.Duration
	limit  uint64 // events after which it ends even if it is stuck, judged as by Now; zero: none
}

// monitor judges a run while it goes on, so that it can end early.
type monitor struct {
	*judge
	length
	invariant func(*sim.World) error // if not nil, it is checked after every event

	checked uint64 // the step of the last full check
	doubted bool   // some verdict is no pass yet, so the run must be finished
	ended   bool   // before the end that Run would give it
	failure error
}

// run says what goes wrong. Unless it ends early, it is the same run as that of finish.
func (m *monitor) run() error {
	w, calm := m.world, m.service.scale.calm()
	m.advance(calm)
	stop := w.RunUntil(func(*sim.World) bool { return m.broken() || m.look() || m.waited(calm) })
	if stop.Err == nil {
		stop = m.settle(m.advance)
	}
	if m.ended || stop.Why == sim.Failed {
		return cmp.Or(stop.Err, m.failure)
	}
	return unmet(append(m.verdicts(calm), m.also()...))
}

// advance lets that much time pass, unless the run ends first.
func (m *monitor) advance(d time.Duration) (stop sim.Stop) {
	step := max(stride, d/(Calm/stride))
	for ; d > 0 && stop.Err == nil && !m.look(); d -= step {
		if m.invariant == nil { // a run without a condition is faster
			stop = m.world.Run(min(step, d))
		} else {
			stop = m.world.RunWithin(min(step, d), func(*sim.World) bool { return m.broken() })
		}
	}
	return stop
}

// broken ends the run if the invariant is violated, and reports whether the run has ended.
func (m *monitor) broken() bool {
	if m.invariant != nil && !m.ended {
		m.failure = m.invariant(m.world)
		m.ended = m.failure != nil
	}
	return m.ended
}

// look says whether the run can end. It follows the logs entry by entry. The other
// checks start from the beginning, so they wait until the run has doubled.
func (m *monitor) look() bool {
	w, before := m.world, m.returned
	m.answered()
	mayEnd := w.Now() >= m.least && !m.doubted
	done := mayEnd && m.returned >= m.service.pace.working(m.service.Clients)*m.service.Operations
	waited := w.Now() > m.service.scale.calm()+m.service.scale.deadline(settling) && !m.service.awaits()
	spent := m.limit > 0 && w.Steps() >= m.limit || waited
	if m.ended || !done && !spent && m.followed == len(w.Outputs()) {
		return m.ended
	}
	m.follow()
	answer := m.returned > before
	over := (done || mayEnd && answer && w.Steps() > m.events) && m.settled()
	verdicts := m.logVerdicts()
	due := answer && w.Steps() >= max(2*m.checked, 200) || m.service.Also != nil && w.Steps() >= max(2*m.checked, 32)
	if violation(verdicts, "") == nil && (over || due || spent) {
		verdicts, m.checked = m.now(), w.Steps()
	}
	if v := violation(verdicts, ""); v != nil {
		m.failure, m.ended = m.violations(v), true
	} else if waited {
		m.failure, m.ended = unmet(verdicts), true
	} else if spent {
		m.ended = true
	} else if over {
		m.doubted = unmet(verdicts) != nil || done && unmet(m.also()) != nil
		m.ended = !m.doubted
	}
	return m.ended
}

// violations returns the failure of a run that ends at a verdict. It also holds the
// other violations so far, since this run may be the only one with them.
func (m *monitor) violations(v *check.Verdict) error {
	return &failure{text: v.String(), verdicts: slices.DeleteFunc(m.now(), func(v check.Verdict) bool { return v.Outcome != check.Violated })}
}

// settled says whether all servers are up and up to date.
func (j *judge) settled() bool {
	for id := range sim.ID(j.service.Servers) {
		if _, behind := j.progress(id); behind || !j.world.Up(id) {
			return false
		}
	}
	return true
}
