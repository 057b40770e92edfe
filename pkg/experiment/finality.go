package experiment

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/casper"
	"github.com/faultline-go/faultline/pkg/sim"
)

var casperFinality = &Experiment{
	Name:  "finality",
	About: "Validators of equal stake run Casper FFG while some are offline, or cheat on both sides of a partition: what is finalised, how soon, and who is convicted?",
	Runs:  10,
	Params: []Param{
		{Name: "nodes", Kind: Integer, Default: 10, Min: 1, Max: 100, About: "How many validators there are."},
		{Name: "offline", Kind: Integer, Max: 99, About: "How many of them are down from the start."},
		{Name: "cheaters", Kind: Integer, Max: 98, About: "How many of them are Byzantine. If there are any, the honest validators are partitioned into two halves until the last two epochs."},
		{Name: "attack", Kind: Choice, Choices: []string{"double-vote", "surround-vote"}, About: "Whether the cheaters vote on both sides in every epoch, or change sides halfway through the run."},
		{Name: "slot", Unit: "s", Default: 12, Min: 0.001, Max: 3600, About: "The length of a slot. Messages take up to a third of this."},
		{Name: "slots", Kind: Integer, Default: 32, Min: 2, Max: 128, About: "How many slots an epoch has."},
		{Name: "epochs", Kind: Integer, Default: 10, Min: 4, Max: 100, About: "How many epochs the run lasts."},
	},
	Metrics: []Metric{
		{Name: "finalises", Chance: true, About: "Whether an honest validator finalised any checkpoint after the genesis block."},
		{Name: "finality", Unit: "s", About: "The mean time from the start of an epoch until an honest validator first finalises its checkpoint."},
		{Name: "conflict", Chance: true, About: "Whether two honest validators finalised conflicting checkpoints."},
		{Name: "convicted", share: true, About: "The share of the stake that the honest validators have evidence against."},
		{Name: "innocent", About: "How many honest validators they have evidence against."},
	},
	Perform: performFinality,
}

func performFinality(t *Trial) error {
	nodes, cheaters, epochs := t.Int("nodes"), t.Int("cheaters"), t.Int("epochs")
	honest := nodes - cheaters - t.Int("offline")
	if honest < 1 {
		return fmt.Errorf("none of the %d validators is honest and online: lower offline or cheaters", nodes)
	}
	var all sim.Group
	for id := range sim.ID(nodes) {
		all = append(all, id)
	}
	c := casper.Config{Slot: t.Time("slot"), SlotsPerEpoch: t.Int("slots"), Lottery: t.Rand().Uint64()}
	epoch := c.Slot * time.Duration(c.SlotsPerEpoch)
	coalition := casper.Coalition{Left: all[:honest/2], Right: all[honest/2 : honest], Members: all[honest : honest+cheaters]}
	if t.Choice("attack") == "surround-vote" {
		coalition.SwitchAfter = epochs/2 - 1
	}
	network := sim.Config{Nodes: nodes, Link: sim.Link{Latency: sim.Uniform(c.Slot/10, c.Slot/3)}}
	for _, id := range all[honest+cheaters:] {
		network.Faults = append(network.Faults, sim.Crash(0, id))
	}
	if cheaters > 0 && honest > 1 {
		network.Faults = append(network.Faults, sim.Partition(0, coalition.Left, coalition.Right), sim.Heal(time.Duration(epochs-2)*epoch))
	}
	w := Must(t.World(network, func(id sim.ID) sim.Node {
		if slices.Contains(coalition.Members, id) {
			return coalition.NewMember(c)
		}
		return casper.New(c, nil)
	}))
	if stop := w.Run(time.Duration(epochs) * epoch); stop.Err != nil {
		return stop.Err
	}
	measureFinality(t, w, honest, epoch)
	return nil
}

// measureFinality reads the outputs of the honest validators, which have the lowest IDs.
func measureFinality(t *Trial, w *sim.World, honest int, epoch time.Duration) {
	finalised, convicted := map[casper.Checkpoint]bool{}, map[sim.ID]bool{}
	waited, innocent, conflict := time.Duration(0), 0, false
	for _, out := range w.Outputs() {
		if f, ok := out.Value.(casper.Finalised); ok && int(out.Node) < honest && !finalised[f.Checkpoint] {
			finalised[f.Checkpoint] = true
			waited += out.At - time.Duration(f.Checkpoint.Epoch)*epoch
		}
		if e, ok := out.Value.(consensus.Evidence); ok && int(out.Node) < honest && e.Genuine() && !convicted[e.Culprit] {
			if convicted[e.Culprit] = true; int(e.Culprit) < honest {
				innocent++
			}
		}
	}
	for a := range sim.ID(honest) {
		for b := range a {
			conflict = conflict || casper.Conflicting(w.Node(a).(*casper.Replica), w.Node(b).(*casper.Replica))
		}
	}
	t.MeasureIf("finalises", len(finalised) > 0)
	if len(finalised) > 0 {
		t.Measure("finality", waited.Seconds()/float64(len(finalised)))
	}
	t.MeasureIf("conflict", conflict)
	t.Measure("convicted", float64(len(convicted))/float64(t.Int("nodes")))
	t.Measure("innocent", float64(innocent))
}

var inactivityLeak = &Experiment{
	Name:  "inactivity-leak",
	About: "Validators with 32 ETH each stay offline while Ethereum cannot finalise. The inactivity leak, without the other penalties or an exit queue, drains their stake.",
	Runs:  1,
	Params: []Param{
		{Name: "offline", Default: 0.5, Min: 0.34, Max: 0.99, About: "The share of the stake that is offline."},
	},
	Metrics: []Metric{
		{Name: "recovery", Unit: "epochs", About: "How long the leak lasts until the online validators have two thirds of the remaining stake."},
		{Name: "ejection", Unit: "epochs", About: "How long it would have to last for an offline validator to be ejected."},
	},
	Perform: performInactivityLeak,
}

// performInactivityLeak follows the order of the specification's epoch processing: the
// inactivity score, the penalty, ejections, and then the effective balance.
func performInactivityLeak(t *Trial) error {
	const eth, scoreBias, penaltyQuotient = int64(1e9), 4, 1 << 24 // amounts are in Gwei
	offline, balance, effective := t.Number("offline"), 32*eth, 32*eth
	recovery := int64(0)
	for epoch := int64(1); ; epoch++ {
		score := scoreBias * epoch
		balance -= effective * score / (scoreBias * penaltyQuotient)
		ejected := effective <= 16*eth
		if balance+eth/4 < effective {
			effective = balance - balance%eth
		}
		if recovery == 0 && (ejected || (1-offline)*float64(32*eth) >= 2*offline*float64(effective)) {
			recovery = epoch
		}
		if ejected {
			t.Measure("recovery", float64(recovery))
			t.Measure("ejection", float64(epoch))
			return nil
		}
	}
}
