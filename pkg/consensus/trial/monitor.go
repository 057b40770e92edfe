package trial

import (
	"cmp"
	"errors"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

// stride is how often a monitor looks at its run.
const stride = 5 * time.Millisecond

// monitor judges a run while it goes on, so that it can end early.
type monitor struct {
	*judge
	// A run whose servers are up to date ends at an answer after the horizon,
	// or when all is answered; but not before least.
	least, horizon time.Duration

	checked uint64 // the step of the last full check
	doubted bool   // some verdict is no pass yet, so the run must be finished
	ended   bool   // before the end that Run would give it
	failure error
}

// run says what goes wrong. Unless it ends early, it is the same run as that of finish.
func (m *monitor) run() error {
	w := m.world
	m.advance(Calm)
	stop := w.RunUntil(func(*sim.World) bool { return m.look() || m.waited(Calm) })
	if stop.Err == nil {
		stop = m.advance(settling)
	}
	if m.ended || stop.Why == sim.Failed {
		return cmp.Or(stop.Err, m.failure)
	}
	return unmet(append(m.verdicts(Calm), m.also()...))
}

// advance lets that much time pass, unless the run ends first.
func (m *monitor) advance(d time.Duration) (stop sim.Stop) {
	for ; d > 0 && stop.Err == nil && !m.look(); d -= stride {
		stop = m.world.Run(stride)
	}
	return stop
}

// look says whether the run can end. It follows the logs entry by entry. The other
// checks start from the beginning, so they wait until the run has doubled.
func (m *monitor) look() bool {
	w, before := m.world, m.returned
	done := m.answered() && w.Now() >= m.least && !m.doubted
	if m.ended || !done && m.followed == len(w.Outputs()) {
		return m.ended
	}
	m.follow()
	answer := m.returned > before
	over := (done || answer && w.Now() > m.horizon && !m.doubted) && m.settled()
	verdicts := []check.Verdict{m.agreement, m.validity, m.integrity}
	if violation(verdicts, "") == nil && (over || w.Steps() >= max(2*m.checked, 32) && (answer || m.service.Also != nil)) {
		verdicts, m.checked = m.now(), w.Steps()
	}
	if v := violation(verdicts, ""); v != nil {
		m.failure, m.ended = errors.New(v.String()), true
	} else if over {
		m.doubted = unmet(verdicts) != nil || done && unmet(m.also()) != nil
		m.ended = !m.doubted
	}
	return m.ended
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
