package stake

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/casper"
	"github.com/faultline-go/faultline/pkg/sim"
)

func run(coalition casper.Coalition, faults ...sim.Fault) *sim.World {
	c := casper.Config{Slot: Slot}
	return Run(Network(faults...), 8*Epoch, func(id sim.ID) sim.Node {
		if int(id) >= 10-len(coalition.Members) {
			return coalition.NewMember(c)
		}
		return casper.New(c, nil)
	})
}

func TestAPartitionShowsTwoBranchesAndNoConflict(t *testing.T) {
	w := run(casper.Coalition{}, sim.Partition(0, IDs(0, 6), IDs(7, 9)), sim.Crash(7*Epoch, 8))
	text := describeTree(w)
	for _, want := range []string{"2 heads; 0 abandoned", "finalised checkpoints", "justified checkpoints", "n0–n6: in a current block"} {
		if !strings.Contains(text, want) {
			t.Errorf("the tree's description lacks %q: %s", want, text)
		}
	}
	if Conflict(w) != nil || evidence(w) != nil {
		t.Errorf("honest validators give the conflict %v and the evidence %v", Conflict(w), evidence(w))
	}
}

func TestACoalitionIsConvicted(t *testing.T) {
	k := casper.Coalition{Left: IDs(0, 2), Right: IDs(3, 5), Members: IDs(6, 9)}
	w := run(k, sim.Partition(0, k.Left, k.Right), sim.Heal(6*Epoch))
	var culprits sim.Group
	for _, e := range evidence(w) {
		culprits = append(culprits, e.Culprit)
	}
	if Conflict(w) == nil || fmt.Sprint(culprits) != fmt.Sprint(k.Members) {
		t.Errorf("the conflict is %v, and the culprits are %v", Conflict(w), culprits)
	}
}

func TestTheClusterRedrawsOnlyAfterAChange(t *testing.T) {
	w, picture := run(casper.Coalition{}), ClusterOptions("").Picture
	first := picture(w)
	if first.Err() != nil || picture(w) != first {
		t.Errorf("an unchanged tree is drawn again, or fails: %v", first.Err())
	}
	if w.Run(Slot); picture(w) == first {
		t.Error("a new block does not change the picture")
	}
}

func TestNothingAtStake(t *testing.T) {
	longest := func(v *casper.Replica) []casper.Branch { return []casper.Branch{v.Head()} }
	for lottery := range uint64(5) {
		_, againstLoyal := Theft{Percent: 25, BuildOn: longest, Lottery: lottery, Slots: 120}.Run()
		w, againstGreedy := Theft{Percent: 25, BuildOn: (*casper.Replica).Tips, Lottery: lottery, Slots: 120}.Run()
		if text := describeTree(w); againstLoyal || !againstGreedy || !strings.Contains(text, "pays the shop: in an abandoned block") {
			t.Errorf("lottery %d: stolen from loyal validators: %v; from greedy ones: %v. %s", lottery, againstLoyal, againstGreedy, text)
		}
	}
}

// evidence returns the first evidence that an honest validator has found against each
// culprit, in the order of the culprits.
func evidence(w *sim.World) (found []consensus.Evidence) {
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

func describeTree(w *sim.World) string {
	return chart.ForkTree(chart.Spec{}, forks(validators(w))).Text()
}
