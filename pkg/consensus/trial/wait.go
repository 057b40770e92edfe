package trial

import (
	"cmp"
	"reflect"
	"slices"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/sim"
)

// shrinkWait shrinks a run in which something never happens. The calm stays as it
// is: any protocol waits in vain once a restart or the last heal is left out.
func (s Service) shrinkWait(c sim.Config, property string) sim.Config {
	c.Budget.Time, c.Record = 0, 0
	c.Faults, c.Requests = slices.Clone(c.Faults), slices.Clone(c.Requests)
	end := s.scale.calm()
	var calm []sim.Fault
	var late []sim.Request
	for i := range c.Faults {
		if c.Faults[i].Step = 0; c.Faults[i].At >= end {
			calm = append(calm, c.Faults[i])
		}
	}
	for i := range c.Requests {
		if c.Requests[i].Step = 0; c.Requests[i].At >= end {
			late = append(late, c.Requests[i])
		}
	}
	c.Faults = slices.DeleteFunc(c.Faults, func(f sim.Fault) bool { return f.At >= end })
	c.Requests = slices.DeleteFunc(c.Requests, func(r sim.Request) bool { return r.At >= end })
	whole := func(c sim.Config) sim.Config {
		gone := func(id sim.ID) bool { return int(id) >= c.Nodes+c.Clients }
		c.Faults, c.Requests = slices.Clone(c.Faults), slices.Concat(c.Requests, late)
		for _, f := range calm {
			f.A, f.B = slices.DeleteFunc(slices.Clone(f.A), gone), slices.DeleteFunc(slices.Clone(f.B), gone)
			c.Faults = append(c.Faults, f)
		}
		return c
	}
	allowed := lasting(whole(c))
	run := func(c sim.Config) error {
		for trouble, lasts := range lasting(whole(c)) {
			if lasts && !allowed[trouble] {
				return nil
			}
		}
		if r, err := Replay(s, whole(c)); err != nil || violation(r.Verdicts, property) == nil {
			return nil
		}
		return errViolated
	}
	c = explore.Shrink(c, run)
	if pinned, err := sim.Pin(c, s.Node, end-1); err == nil && run(pinned) != nil {
		c = explore.Shrink(pinned, run)
	}
	return whole(c)
}

// trouble is a kind of fault at a process.
type trouble struct {
	kind sim.FaultKind
	node sim.ID
}

// lasting says which processes are left down, paused or slow by the faults.
func lasting(c sim.Config) map[trouble]bool {
	left := map[trouble]bool{}
	for _, f := range slices.SortedStableFunc(slices.Values(c.Faults), func(a, b sim.Fault) int { return cmp.Compare(a.At, b.At) }) {
		switch t := (trouble{f.Kind, f.Node}); f.Kind {
		case sim.FaultCrash:
			left[t], left[trouble{node: f.Node}] = true, f.Effects > 0 // such a crash may come after the restart
		case sim.FaultRestart:
			left[trouble{sim.FaultCrash, f.Node}] = false
		case sim.FaultPause, sim.FaultResume:
			left[trouble{sim.FaultPause, f.Node}] = f.Kind == sim.FaultPause
		case sim.FaultSlow:
			left[t] = f.Factor > 1 || f.By > 0
		case sim.FaultDisk:
			left[t] = !reflect.DeepEqual(*f.Disk, c.Disk)
		}
	}
	return left
}
