package tour

import (
	"fmt"
	"sync"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	shareControl = "Alice's tenths of the hash rate"
	earlyLead    = 93 // a seed with which Alice extends her head start
	moreRaces    = 1000
	raceLimit    = 48 * time.Hour
)

var raceAnswers = []string{"Fewer than 5", "5 to 50", "More than 50"}

// secretRace is one attempt on Bob's shop, and the count of Alice's wins in many more.
type secretRace struct {
	percent int
	wins    func() int
}

func playConfirmations(newNode func(sim.ID) sim.Node) {
	r := secretRace{percent: 10 * nb.Slider(shareControl, 1, 6, 1)}
	seed := nb.Die(dieControl, earlyLead)
	nodes := raceNodes(newNode, r.percent)
	r.wins = sync.OnceValue(func() int { return countThefts(nodes, seed) })
	nb.Scene(raceConfig(seed), nodes, nb.SceneOptions{
		Title: "Alice pays Bob, and secretly mines a chain in which she pays herself instead.",
		Question: "Alice has a tenth of the hash rate, and Bob waits for six confirmations. " +
			"If she tries this 1,000 times, how often does she get her coin back?",
		Answers:  raceAnswers,
		Cast:     r.cast(),
		Backdrop: sea,
		Duration: raceLimit,
		Label:    func(any) string { return "" },
		View:     r.view,
		End:      r.judge,
	})
}

// countThefts runs further races off stage, with seeds that follow from the given one.
func countThefts(nodes func(sim.ID) sim.Node, seed uint64) (thefts int) {
	seeds := sim.NewRand(seed)
	for range moreRaces {
		w := rehearse(raceConfig(seeds.Uint64()), nodes, raceLimit, never)
		if isRobbed, _ := raceResult(w); isRobbed {
			thefts++
		}
	}
	return thefts
}

func (r secretRace) cast() []nb.Actor {
	cast := []nb.Actor{
		computer(raceTill, west, 1),
		{Kind: "miner", Name: fmt.Sprintf("honest: %d%%", 100-r.percent), In: east},
		{
			Kind: "miner", Key: "secret", Name: fmt.Sprintf("Alice's: %d%%", r.percent),
			Mood: "lying", In: middle, Column: 2, Control: shareControl, Drag: true,
		},
		{Kind: "person", Name: alice, In: middle, Column: 1},
		island(west, 1), island(east, 1), island(middle, 2), dieIn(east, 2),
	}
	return append(cast, shopRow(bob, west, 2)...)
}

func (r secretRace) view(w *sim.World, v *nb.View) {
	public, secret := chainOf(w, racePublic), chainOf(w, raceSecret)
	isRobbed, isOver := raceResult(w)
	v.Chains = []nb.Chain{
		{Name: "The public chain", Blocks: public.drawn(isRobbed)},
		{Name: "Alice's secret chain", Blocks: secret.drawn(isOver && !isRobbed)},
	}
	if len(public) > 0 && !isRobbed {
		actor(v, bob).Coins = 1
		v.Cast[raceTill].Says = wording.Count(len(public), "confirmation")
	}
	if len(public)+len(secret) > 1 {
		v.Caption = "The race is on. Bob counts confirmations."
	}
	if _, isSold := latestOutput[Accepted](w, raceTill); isSold {
		handOver(v, bob, alice)
		actor(v, bob).Mood = "happy"
		v.Caption = "Bob hands over the bike. Now Alice needs the longer chain."
	}
	if !isOver {
		return
	}
	v.Caption = "Alice gives up, and her secret blocks earn nothing."
	if isRobbed {
		v.Caption = "Alice publishes her chain, and everybody switches to it."
		actor(v, bob).Mood = "sad"
		actor(v, alice).Coins = 1
	}
}

// confirmationsAtSale returns the length of the public chain when the till accepted, or 0.
func confirmationsAtSale(w *sim.World) int {
	length := 0
	for _, out := range w.Outputs() {
		if chain, ok := out.Value.(Chain); ok && out.Node == racePublic {
			length = len(chain)
		} else if _, ok := out.Value.(Accepted); ok {
			return length
		}
	}
	return 0
}

func (r secretRace) judge(w *sim.World) nb.Outcome {
	isRobbed, _ := raceResult(w)
	waited, wins := confirmationsAtSale(w), r.wins()
	o := nb.Outcome{Answer: raceAnswers[0], Good: !isRobbed}
	if wins > 50 {
		o.Answer = raceAnswers[2]
	} else if wins >= 5 {
		o.Answer = raceAnswers[1]
	}
	tally := fmt.Sprintf("In %s more races, Alice wins %s.",
		withCommas(moreRaces), withCommas(wins))
	_, isSold := latestOutput[Accepted](w, raceTill)
	switch {
	case !isSold:
		o.Good = false
		o.Text = fmt.Sprintf("After %d blocks, Bob has still not sold the bike.", longestRace)
	case isRobbed:
		o.Text = "Alice has the bike, and her coin back. " + tally
	default:
		o.Text = "Bob keeps the coin. " + tally
	}
	switch {
	case r.percent >= 50:
		o.Why = "With half of the hash rate or more, she keeps pace however long Bob waits."
	case isRobbed:
		o.Why = "A minority can be lucky for a while. Each further confirmation takes more luck."
	case r.percent > 100/3:
		o.Why = "A third is no limit here. Below one half, she falls behind on average."
	default:
		o.Why = "She falls further behind while Bob waits, and every lost race wastes her work."
	}
	o.Goals = []nb.Goal{
		{
			Text:    "Drag her miner to 40%, more than a third. Can Bob still win most races?",
			Reached: isSold && r.percent == 40 && 2*wins < moreRaces,
		},
		{
			Text:    "Roll the die until she robs him with less than half.",
			Reached: isRobbed && r.percent < 50,
		},
		{
			Text:    "Make her win most races, although Bob waits for eight confirmations.",
			Reached: waited >= 8 && 2*wins > moreRaces,
		},
	}
	return o
}
