// Package stake shows runs of package casper: their fork trees, what the validators have
// finalised, and whom they have convicted.
//
// Its functions look at the validators that are running and are a *casper.Replica. They
// therefore leave out the members of a casper.Coalition.
package stake

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/casper"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Slot and Epoch are the lengths that the lesson uses.
const (
	Slot  = time.Second
	Epoch = 4 * Slot
)

// Network returns a world of ten validators whose messages take a tenth to a third of a Slot.
func Network(faults ...sim.Fault) sim.Config {
	return sim.Config{Nodes: 10, Seed: 1, Link: sim.Link{Latency: sim.Uniform(Slot/10, Slot/3)}, Faults: faults}
}

// Run runs a new world for a duration and half a Slot more, so that the last block has
// arrived everywhere. It panics if the network is invalid or a validator panics.
func Run(network sim.Config, d time.Duration, newValidator func(sim.ID) sim.Node) *sim.World {
	w, err := sim.New(network, newValidator)
	if err != nil {
		panic(err)
	}
	advance(w, d+Slot/2)
	return w
}

func advance(w *sim.World, d time.Duration) {
	if stop := w.Run(d); stop.Err != nil {
		panic(stop.Err)
	}
}

// IDs returns the validators from first to last, both included.
func IDs(first, last int) (group sim.Group) {
	for id := first; id <= last; id++ {
		group = append(group, sim.ID(id))
	}
	return group
}

type validator struct {
	id sim.ID
	*casper.Replica
}

func validators(w *sim.World) (all []validator) {
	for id := range sim.ID(w.Schedule().Nodes) {
		if r, ok := w.Node(id).(*casper.Replica); ok {
			all = append(all, validator{id, r})
		}
	}
	return all
}

// Conflict returns an error if two validators have finalised different branches.
func Conflict(w *sim.World) error {
	all := validators(w)
	for i, a := range all {
		for _, b := range all[:i] {
			if casper.Conflicting(a.Replica, b.Replica) {
				return fmt.Errorf("n%d has finalised checkpoint %v, but n%d has finalised %v on another branch", b.id, b.Finalised(), a.id, a.Finalised())
			}
		}
	}
	return nil
}

// Evidence returns the first evidence that an honest validator has found against each
// culprit, in the order of the culprits.
//
// Deprecated: Notebook 13.3 compares the votes of its own validators.
func Evidence(w *sim.World) (found []consensus.Evidence) {
	for _, out := range w.Outputs() {
		e, ok := out.Value.(consensus.Evidence)
		_, honest := w.Node(out.Node).(*casper.Replica)
		if ok && honest && !slices.ContainsFunc(found, func(old consensus.Evidence) bool { return old.Culprit == e.Culprit }) {
			found = append(found, e)
		}
	}
	slices.SortFunc(found, func(a, b consensus.Evidence) int { return int(a.Culprit - b.Culprit) })
	return found
}

// ShowViews shows a table of the validators' chains. Validators that agree share a row.
//
// Deprecated: Notebook 13.3 draws the chains of its own validators.
func ShowViews(w *sim.World) {
	nb.Table([]string{"validators", "height", "justified epoch", "finalised epoch", "most blocks reverted"}, views(w)...)
}

func views(w *sim.World) (rows []nb.Row) {
	reverted := map[sim.ID]int{}
	for _, out := range w.Outputs() {
		if r, ok := out.Value.(casper.Reorganised); ok {
			reverted[out.Node] = max(reverted[out.Node], r.Reverted)
		}
	}
	type view struct {
		head     consensus.Digest
		final    casper.Checkpoint
		reverted int
	}
	viewOf := func(v validator) view { return view{v.Head().Tip.ID, v.Finalised(), reverted[v.id]} }
	all := validators(w)
	for _, v := range all {
		var same sim.Group
		for _, other := range all {
			if viewOf(other) == viewOf(v) {
				same = append(same, other.id)
			}
		}
		if same[0] == v.id {
			rows = append(rows, nb.Row{names(same), v.Head().Height, v.Head().Justified.Epoch, v.Finalised().Epoch, reverted[v.id]})
		}
	}
	return rows
}

// names writes an ascending group with ranges, such as "n0–n4, n7".
func names(group sim.Group) string {
	var parts []string
	for first := 0; first < len(group); {
		last := first
		for last+1 < len(group) && group[last+1] == group[last]+1 {
			last++
		}
		part := fmt.Sprint("n", group[first])
		if last > first {
			part += fmt.Sprint("–n", group[last])
		}
		parts, first = append(parts, part), last+1
	}
	return strings.Join(parts, ", ")
}
