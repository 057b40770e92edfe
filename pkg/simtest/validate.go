package simtest

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

// validate returns an error for the first setting that is invalid or would have no effect.
func (s *Spec) validate() error {
	switch {
	case s.Nodes < 1:
		return fmt.Errorf("Spec.Nodes is %d: use at least 1", s.Nodes)
	case s.New == nil:
		return errors.New("Spec.New is nil: give a function that returns a fresh node")
	case s.Invariant == nil && s.Eventually == nil && s.Clients == nil:
		return errors.New("the Spec has nothing to check: set Invariant, Eventually or Clients")
	case s.Names != nil && len(s.Names) != s.Nodes:
		return fmt.Errorf("Spec.Names has %d names for %d nodes: give one for each, or none", len(s.Names), s.Nodes)
	case s.FIFO && s.Faults.Reordering > 0:
		return errors.New("Faults.Reordering has no effect on links that are FIFO: leave out that or Spec.FIFO")
	case s.Runs < 0 || s.Duration < 0:
		return errors.New("Spec.Runs or Spec.Duration is negative: use 0 for the default")
	case s.Duration > maxDuration || s.Duration > 0 && s.Duration < time.Microsecond:
		return fmt.Errorf("Spec.Duration is %v: use up to a year, and give the unit, as in 30 * time.Second", s.Duration)
	}
	for _, name := range slices.Sorted(maps.Keys(s.Sometimes)) {
		if s.Sometimes[name] == nil {
			return fmt.Errorf("Spec.Sometimes[%q] is nil: give a function that recognises the state", name)
		}
	}
	for i, r := range s.Requests {
		if r.At >= s.duration() {
			return fmt.Errorf("Spec.Requests[%d] comes at %v, after the faults have ended at %v: send it earlier, or raise Spec.Duration", i, r.At, s.duration())
		}
	}
	return cmp.Or(s.Faults.validate(s.Nodes), s.validateByzantine(), s.validateClients(), s.validateBounds())
}

func (f *Faults) validate(nodes int) error {
	for _, p := range []float64{f.Loss, f.Duplication, f.Reordering} {
		if !(p >= 0 && p <= 1) {
			return fmt.Errorf("one of Faults.Loss, Duplication and Reordering is %v: use a probability from 0 to 1", p)
		}
	}
	for _, id := range f.Exempt {
		if id < 0 || int(id) >= nodes {
			return fmt.Errorf("Faults.Exempt contains %d: use IDs from 0 to %d", id, nodes-1)
		}
	}
	switch {
	case min(f.Crashes, f.Partitions, f.Pauses, f.ClockJumps, f.MaxDown) < 0 || f.Drift < 0:
		return errors.New("one of Faults.Crashes, Partitions, Pauses, ClockJumps, MaxDown and Drift is negative: use 0 or more")
	case f.Crashes == 0 && (len(f.Exempt) > 0 || f.Permanent || f.MaxDown > 0):
		return errors.New("Faults.Exempt, Permanent and MaxDown have no effect without crashes: set Faults.Crashes")
	case f.Crashes > 0 && len(slices.Compact(slices.Sorted(slices.Values(f.Exempt)))) == nodes:
		return errors.New("Faults.Crashes has no effect, because all nodes are exempt: remove one from Faults.Exempt")
	case f.Partitions > 0 && nodes == 1:
		return errors.New("Faults.Partitions has no effect on a single node: use Faults.Loss for its clients' messages")
	}
	return nil
}

func (s *Spec) validateByzantine() error {
	byzantine := s.Faults.Byzantine
	for i, id := range byzantine {
		if id < 0 || int(id) >= s.Nodes || slices.Contains(byzantine[:i], id) {
			return fmt.Errorf("Faults.Byzantine is %v: use IDs from 0 to %d, each at most once", byzantine, s.Nodes-1)
		}
	}
	switch {
	case len(byzantine) == 0: // Spec.Twin may stay, so that a control experiment changes only one line
	case len(byzantine) == s.Nodes:
		return errors.New("Faults.Byzantine contains every node, so there is nothing to check: leave one honest")
	case s.Exhaustive != nil:
		return errExhaustiveTwins
	}
	return nil
}

func (s *Spec) validateClients() error {
	switch c := s.Clients; {
	case c == nil:
	case c.Servers < 0 || c.Servers > s.Nodes:
		return fmt.Errorf("Clients.Servers is %d: use 1 to %d, or 0 for all nodes", c.Servers, s.Nodes)
	case c.Count < 0 || c.Operations < 0:
		return errors.New("Clients.Count or Clients.Operations is negative: use 0 for the default")
	case c.Model.Apply != nil && c.Command == nil:
		return errors.New("Clients.Model is set without Clients.Command: give the commands that the model understands")
	case s.Eventually != nil && len(c.Properties) > 0 && !slices.Contains(c.Properties, check.Termination):
		return errors.New(`Spec.Eventually is checked with "termination": add that to Clients.Properties`)
	}
	return nil
}

func (s *Spec) validateBounds() error {
	b := s.Exhaustive
	switch {
	case b == nil:
		return nil
	case b.Timers < 0 || b.Timers > 63 || b.Duplicates < 0 || b.Duplicates > 63 || b.States < 0:
		return errors.New("the Bounds are out of range: use 0 to 63 for Timers and Duplicates, and 0 or more for States")
	case b.Duplicates > 0 && s.Faults.Duplication == 0:
		return errors.New("Bounds.Duplicates has no effect without Faults.Duplication: set both, or neither")
	case s.Timed:
		return errors.New("Spec.Timed is set, but an exhaustive search lets timers fire at any moment: leave out Spec.Exhaustive")
	case s.Clients != nil && b.Symmetric != nil:
		return errors.New("Bounds.Symmetric does not work with Clients, which ask the servers in turn: leave it out")
	}
	exempt := func(id sim.ID) bool { return slices.Contains(s.Faults.Exempt, id) }
	for _, group := range b.Symmetric {
		if slices.ContainsFunc(group, func(id sim.ID) bool { return exempt(id) != exempt(group[0]) }) {
			return fmt.Errorf("the nodes %v are not interchangeable, because only some are in Faults.Exempt: split that group of Bounds.Symmetric", group)
		}
	}
	return nil
}

func (s *Spec) hasLatency() bool { return !reflect.ValueOf(s.Latency).IsZero() }
