package nakamoto

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

// The properties that Verdicts judges.
const (
	// BetterBranch: a replica leaves a branch only for one that took more work.
	BetterBranch = "better branch"
	// ValidBranch: the blocks of a replica's best branch keep the rules, can be
	// applied in order, and give the replica's balances.
	ValidBranch = "valid branch"
)

// Verdicts judges the replicas that are up at the end of a run, honest or with
// a Mutant; replicaOf finds them in their nodes, and is nil for others.
func Verdicts(w *sim.World, replicaOf func(sim.ID) *Replica, nodes int) []check.Verdict {
	better := check.Verdict{Property: BetterBranch, Outcome: check.Holds, Offending: -1}
	valid := check.Verdict{Property: ValidBranch, Outcome: check.Holds, Offending: -1}
	for _, out := range w.Outputs() {
		r, ok := out.Value.(Reorganised)
		if !ok || r.Gain > 0 || better.Outcome == check.Violated {
			continue
		}
		if replica := replicaOf(out.Node); replica != nil && replica.rule == MostWork {
			better.Outcome = check.Violated
			better.Reason = fmt.Sprintf("At %v node %d gave up %d blocks for %d that took no more work.", out.At, out.Node, r.Undone, r.Redone)
		}
	}
	for id := range sim.ID(nodes) {
		if r := replicaOf(id); r != nil && w.Up(id) && valid.Outcome == check.Holds {
			if err := r.audit(w.Now()); err != nil {
				valid.Outcome, valid.Reason = check.Violated, fmt.Sprintf("At %v, node %d: %v.", w.Now(), id, err)
			}
		}
	}
	return []check.Verdict{better, valid}
}

// audit applies the best branch again, with the right rules.
func (r *Replica) audit(now time.Duration) error {
	c := r.config
	c.Mutant = 0
	books := newLedger(c)
	for _, place := range r.path(0, r.best) {
		b := r.at(place)
		switch parent := r.blocks[place].parent; {
		case b.Difficulty != r.difficulty(parent):
			return fmt.Errorf("block %v has difficulty %d, but the rules require %d", b.ID, b.Difficulty, r.difficulty(parent))
		case c.Adjust > 0 && b.Time > now+mostAhead:
			return fmt.Errorf("block %v has the timestamp %v, which is in the future", b.ID, b.Time)
		}
		if err := books.apply(b); err != nil {
			return fmt.Errorf("block %v cannot be applied: %w", b.ID, err)
		}
	}
	for _, account := range slices.Sorted(maps.Keys(r.ledger.balances)) {
		if held := r.ledger.balances[account]; books.balances[account] != held {
			return fmt.Errorf("account %d holds %d according to the node, but %d according to its blocks", account, held, books.balances[account])
		}
	}
	return nil
}
