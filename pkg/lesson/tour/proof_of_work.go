package tour

import (
	"fmt"
	"maps"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	namesControl    = "Alice's names"
	machinesControl = "Alice's machines"
	honestMiners    = 3
	lotteryBlocks   = 8
	typicalLottery  = 227 // a seed with which Alice gets the share that she can expect
	mostNames       = 1_000_000
	// firstAlias is the ID of Alice's first invented name. No process has such an ID.
	firstAlias sim.ID = 1000
)

var lotteryAnswers = []string{"None", "About 2", "About 5", "All 8"}

// lottery is a contest between the honest miners and Alice's machines, which have the last IDs.
type lottery struct{ names, machines int }

func playProofOfWork(newNode func(sim.ID) sim.Node) {
	l := lottery{
		names:    nb.Choice(namesControl, 100, mostNames),
		machines: nb.Choice(machinesControl, 1, 2, 3, 4),
	}
	c := sim.Config{Nodes: honestMiners + l.machines, Seed: nb.Die(dieControl, typicalLottery)}
	c.Link.Latency = sim.Constant(time.Nanosecond)
	for id := range sim.ID(c.Nodes) { // no two machines finish a try at the same instant
		drift := sim.Drift(sim.Rate(id) * sim.PPM)
		c.Clocks = append(c.Clocks, sim.ClockRule{Node: id, Clock: drift})
	}
	nodes := func(id sim.ID) sim.Node {
		if id < honestMiners {
			return newNode(id)
		}
		return throughEnv{newNode(id), l.disguise}
	}
	isOver := func(w *sim.World) bool { return len(minedBlocks(w)) >= lotteryBlocks }
	nb.Scene(c, nodes, nb.SceneOptions{
		Title: "A block counts only if its hash begins with 0. One try in 16 does.",
		Question: "Alice has 100 of the 103 names, and one of the four machines. " +
			"How many of the next 8 blocks will be hers?",
		Answers:  lotteryAnswers,
		Cast:     l.cast(),
		Backdrop: sea,
		Duration: rehearse(c, nodes, 2*time.Minute, isOver).Now() + 1,
		Label:    func(any) string { return "" },
		View:     l.view,
		End:      l.judge,
	})
}

// aliasEnv lets a node act under an invented name.
type aliasEnv struct {
	sim.Env
	alias sim.ID
}

func (e aliasEnv) ID() sim.ID { return e.alias }

func (e aliasEnv) Send(to sim.ID, message any) {
	if to == e.alias {
		to = e.Env.ID()
	}
	e.Env.Send(to, message)
}

// disguise gives Alice's machine another of her names for every event.
func (l lottery) disguise(env sim.Env) sim.Env {
	return aliasEnv{env, firstAlias + sim.ID(env.Rand().IntN(l.names))}
}

// minedBlocks returns the blocks that Tokyo has output, which are those that count.
func minedBlocks(w *sim.World) (chain Chain) {
	for _, out := range w.Outputs() {
		if block, ok := out.Value.(Block); ok && out.Node == 0 {
			chain = append(chain, block)
		}
	}
	return chain
}

func (l lottery) cast() []nb.Actor {
	var cast []nb.Actor
	for id := range sim.ID(honestMiners + l.machines) {
		machine := computer(id, west, 1)
		if id >= honestMiners {
			machine.In, machine.Mood, machine.Control = east, "lying", machinesControl
		}
		cast = append(cast, machine)
	}
	cast = append(cast, island(west, 1), island(east, 1), person(alice, east, 1))
	cast = append(cast, shopRow(bob, west, 2)...)
	for _, number := range []string{"1", "2", withCommas(l.names)} {
		alias := person(alice+" "+number, east, 2)
		alias.Small, alias.Control = true, namesControl
		cast = append(cast, alias)
	}
	return append(cast, dieIn(east, 2))
}

// withCommas writes a number such as 1,000.
func withCommas(n int) string {
	if n < 1000 {
		return fmt.Sprint(n)
	}
	return fmt.Sprintf("%s,%03d", withCommas(n/1000), n%1000)
}

// shownTries returns each machine's status. The search for the first block is shown try by
// try. After that, the picture keeps the tries of the moment in which a block was found.
func shownTries(w *sim.World) map[sim.ID]string {
	latest := map[sim.ID]string{}
	shown := latest
	for _, e := range w.EventsFrom(0) {
		if _, isBlock := e.Value.(Block); isBlock && e.Kind == sim.EventOutput && e.Node == 0 {
			shown = maps.Clone(latest)
		} else if e.Kind == sim.EventStatus {
			latest[e.Node] = e.Text
		}
	}
	return shown
}

func (l lottery) view(w *sim.World, v *nb.View) {
	chain, tries := minedBlocks(w), shownTries(w)
	row := nb.Chain{Name: "The chain, with each block's hash"}
	if len(tries) > 0 {
		v.Caption = "Each machine changes a number in its block, and looks at the new hash."
	}
	winningTry := ""
	for _, b := range chain {
		winningTry = b.Hash()[:3]
		block := nb.Block{Text: winningTry}
		finder := "Somebody"
		if b.Miner >= firstAlias {
			block.Text += "\n" + alice
			finder = alice + " " + withCommas(int(b.Miner-firstAlias)+1)
		} else if b.Miner >= 0 && b.Miner < honestMiners {
			finder = cities[b.Miner]
		}
		row.Blocks = append(row.Blocks, block)
		v.Caption = fmt.Sprintf("%s is lucky: the hash is %s…", finder, winningTry)
	}
	for id := range sim.ID(honestMiners + l.machines) {
		v.Cast[id].Says = tries[id]
		v.Cast[id].Highlight = winningTry != "" && tries[id] == winningTry
	}
	v.Chains = []nb.Chain{row}
}

func (l lottery) judge(w *sim.World) nb.Outcome {
	chain, hers := minedBlocks(w), 0
	for _, block := range chain {
		if block.Miner >= firstAlias {
			hers++
		}
	}
	o := nb.Outcome{
		Answer: lotteryAnswers[0],
		Good:   2*hers <= len(chain),
		Text: fmt.Sprintf("With %s names, Alice has mined %d of %s.",
			withCommas(l.names), hers, wording.Count(len(chain), "block")),
		Why: fmt.Sprintf("She makes %d of every %d tries, and luck does the rest.",
			l.machines, honestMiners+l.machines),
	}
	if l.names == mostNames {
		o.Why = "A name cannot compute a hash. " + o.Why
	}
	if hers > 6 {
		o.Answer = lotteryAnswers[3]
	} else if hers > 3 {
		o.Answer = lotteryAnswers[2]
	} else if hers > 0 {
		o.Answer = lotteryAnswers[1]
	}
	o.Goals = []nb.Goal{
		{
			Text:    "Click her machine to buy more, until she mines most blocks.",
			Reached: !o.Good && l.machines > 1,
		},
		{
			Text:    "Machines are expensive. Click a name to try a million names instead.",
			Reached: l.names == mostNames,
		},
	}
	return o
}
