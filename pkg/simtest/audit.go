package simtest

import (
	"errors"
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// auditor tests whether the nodes keep the simulator's rules, without which neither a pass nor
// a failure means anything.
type auditor struct {
	timers timers // that the audited runs have set
	// harmless is the first complaint of Config.Check about a run that copied messages do not change.
	harmless error
}

// isAudited reports whether the n-th run, counted from 0, is in the sample. An audit costs
// about a dozen runs. The period is a prime, so that the sample meets every kind of run.
func isAudited(n int) bool { return n%97 == 0 || n == 1 }

// audit repeats a run up to a time, under sim.Deterministic and Config.Check, and beside a copy of itself.
func (a *auditor) audit(s *Spec, c sim.Config, end time.Duration) error {
	c.Record, c.Budget.Time = 0, 0
	nodes := s.nodes(c)
	var plain sim.Stop
	err := sim.Deterministic(c, s.watchTimers(nodes, a.timers), func(w *sim.World) { plain = w.Run(end) })
	if _, differs := errors.AsType[*sim.NotDeterministic](err); differs {
		return fmt.Errorf("the nodes are not deterministic: %w", err)
	}
	c.Check = true
	w, err := sim.New(c, nodes)
	if err != nil {
		return err
	}
	checked := w.Run(end)
	if checked.Why != sim.Failed {
		c.Check = false
		c.Names = s.Names
		return disturbance(c, nodes, end, w.Steps()/2)
	}
	complaint := withoutSeed(checked.Err)
	if changesWith(c, nodes, end, tap{copies: true}) {
		if changesWith(c, nodes, end, tap{}) {
			return fmt.Errorf("the nodes are not deterministic: %w", complaint)
		}
		return fmt.Errorf("the nodes share memory, which a real network does not allow: %w", complaint)
	}
	if a.harmless == nil && plain.Why != sim.Failed {
		a.harmless = complaint
	}
	return nil
}

// changesWith reports whether a run changes if it is repeated with a tap, which may copy each message.
// A node that changes a message which nobody else still uses is correct, although Config.Check objects.
func changesWith(c sim.Config, nodes func(sim.ID) sim.Node, end time.Duration, t tap) bool {
	const looks = 32
	c.Check = false
	shared, err := sim.New(c, nodes)
	if err != nil {
		return false
	}
	copied, err := sim.New(c, func(id sim.ID) sim.Node { return &tapped{nodes(id), t} })
	if err != nil {
		return false
	}
	for range looks {
		a, b := shared.Run(end/looks+1), copied.Run(end/looks+1)
		if a.Why != b.Why || shared.Checksum() != copied.Checksum() {
			return true
		}
		for id := range sim.ID(c.Nodes) {
			if shared.Up(id) && !sameData(shared.Node(id), copied.Node(id).(*tapped).node) {
				return true
			}
		}
	}
	return !sameData(shared.Outputs(), copied.Outputs())
}

var errRemembers = errors.New("a run passed, but failed when it was repeated, so a property remembers earlier runs: " +
	"to compare with the past, let the nodes output their changes, and read State.Outputs")
