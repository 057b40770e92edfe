package finale

import (
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/internal/viewer/explorer"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file says what the scene shows, and judges the race.

const (
	die        = "the die"
	shopHasIt  = "The shop"
	eveHasIt   = "Eve"
	bike       = int(shop) + 1 // its place in the cast
	standInTag = " The stand-in ledger is running in place of that of 20a."
)

func (r *race) staging() nb.SceneOptions {
	title := fmt.Sprintf("Eve has %d %% of the hash rate. The shop hands over its bike after %s.", r.percent, wording.Count(r.confirmations, "confirmation"))
	if r.standIn {
		title += standInTag
	}
	var cast []nb.Actor
	for _, name := range names[:miners] {
		cast = append(cast, nb.Actor{Name: name, Kind: "miner", Row: 1})
	}
	cast = append(cast,
		nb.Actor{Name: "Eve", Kind: "person", Mood: "lying", Row: 2, Column: 3},
		nb.Actor{Name: "Ann", Kind: "person", Row: 2, Column: 1},
		nb.Actor{Name: "shop", Kind: "shop", Row: 2, Column: 2},
		nb.Actor{Key: "bike", Kind: "bike", By: "shop", Beside: "shop"},
	)
	return nb.SceneOptions{
		Title:    title,
		Question: fmt.Sprintf("Eve pays %d coins for the bike, and tries to take them back. Who ends up with them?", price),
		Answers:  []string{shopHasIt, eveHasIt},
		Cast:     cast,
		Backdrop: "town",
		Colors:   map[string]string{"Eve": "ochre", "shop": "blue", "Ann": "magenta"},
		Duration: r.duration(),
		Label: func(message any) string {
			s, _ := message.(shown)
			return s.Label
		},
		View: r.view,
		End:  r.outcome,
	}
}

// moment is what has happened so far.
type moment struct {
	miner     *miner // the first; they all run the same code on the same messages
	eve       *thief
	ann, shop *customer
	public    []mined // the honest blocks that do not build on Eve's
	branch    []mined // Eve's blocks, and the honest ones on top of them
}

func momentOf(w *sim.World) (m moment, started bool) {
	for id := range shop + 1 {
		if w.Node(id) == nil {
			return m, false
		}
	}
	m = moment{miner: w.Node(0).(*miner), eve: w.Node(eve).(*thief), ann: w.Node(ann).(*customer), shop: w.Node(shop).(*customer)}
	for i, b := range m.eve.secret() {
		m.branch = append(m.branch, mined{b, i + 1})
	}
	for _, out := range w.Outputs() {
		b, ok := out.Value.(mined)
		switch {
		case !ok:
		case len(m.branch) > 0 && b.Block.Previous == m.branch[len(m.branch)-1].Block.Hash():
			m.branch = append(m.branch, b)
		default:
			m.public = append(m.public, b)
		}
	}
	return m, true
}

func (m moment) inChain(b mined) bool { return slices.Contains(m.miner.chain, b.Block.Hash()) }

// overtaken reports whether the miners have adopted Eve's branch.
func (m moment) overtaken() bool { return len(m.branch) > 0 && m.inChain(m.branch[0]) }

func (r *race) view(w *sim.World, v *nb.View) {
	m, started := momentOf(w)
	if !started {
		return
	}
	for id := range sim.ID(miners) {
		v.Cast[id].Says = wording.Count(w.Node(id).(*miner).state[addresses()[id]].Balance, "coin")
	}
	switch lead := m.eve.found - len(m.public); {
	case m.overtaken():
		v.Cast[eve].Says, v.Cast[eve].Mood = wording.Count(m.miner.state[coin.Eve].Balance, "coin"), "happy"
	case lead > 0:
		v.Cast[eve].Says = fmt.Sprint(lead, " ahead")
	case lead < 0:
		v.Cast[eve].Says = fmt.Sprint(-lead, " behind")
	case m.eve.found > 0:
		v.Cast[eve].Says = "level"
	}
	for id, c := range []*customer{m.ann, m.shop} {
		if c.confirmations > 0 || c.undone {
			v.Cast[int(ann)+id].Says = wording.Count(c.confirmations, "confirmation")
		}
	}
	if m.shop.delivered {
		v.Cast[bike].Beside = "Eve"
		if m.shop.confirmations == 0 {
			v.Cast[shop].Says, v.Cast[shop].Mood = fmt.Sprintf("lost %d coins", price), "sad"
		}
	}

	public := nb.Chain{Name: "the public chain", Blocks: []nb.Block{{Text: "0", Control: explorer.Control, Option: string(coin.Genesis)}}}
	branch := nb.Chain{Name: "Eve's secret branch", After: 1}
	for _, b := range m.public {
		drawn := draw(b)
		if m.overtaken() {
			drawn.State = "dropped"
		}
		public.Blocks = append(public.Blocks, drawn)
	}
	for _, b := range m.branch {
		branch.Blocks = append(branch.Blocks, draw(b))
	}
	if m.overtaken() {
		public.Name, branch.Name = "the abandoned chain", "Eve's branch is now the chain"
	}
	v.Chains = []nb.Chain{public, branch}
}

func draw(b mined) nb.Block {
	drawn := nb.Block{Text: fmt.Sprint(b.Height), Control: explorer.Control, Option: string(b.Block.Hash())}
	if b.Block.Miner == coin.Eve {
		drawn.By = "Eve"
	}
	switch purchase, refund := payments(); {
	case slices.Contains(b.Block.Payments, purchase):
		drawn.Text, drawn.By = drawn.Text+"\nto shop", "shop"
	case slices.Contains(b.Block.Payments, refund):
		drawn.Text += "\nto Eve"
	}
	return drawn
}

func (r *race) outcome(w *sim.World) nb.Outcome {
	m, _ := momentOf(w)
	paid := m.miner.state[coin.Shop].Balance >= price
	robbed := m.shop.delivered && !paid
	score := fmt.Sprintf("%s against %d", wording.Count(m.eve.found, "block"), len(m.public))
	o := nb.Outcome{Answer: eveHasIt, Good: !robbed}
	if paid {
		o.Answer = shopHasIt
	}
	switch {
	case robbed:
		o.Text = fmt.Sprintf("The shop has lost its bike and the %d coins. Eve has both.", price)
		o.Why = fmt.Sprintf("Eve's branch won with %s, and broke no rule. %s", score, m.otherLosses())
	case !m.shop.delivered:
		o.Text = "The shop still has its bike."
		o.Why = fmt.Sprintf("The race was stopped after %d blocks, before the payment had enough confirmations.", longest)
	default:
		o.Text = fmt.Sprintf("The shop keeps the %d coins. Eve has paid for her bike.", price)
		o.Why = fmt.Sprintf("The race was stopped when Eve had %s. Her branch stays secret, so she also loses %d coins in rewards.",
			score, rewards(m.branch, coin.Eve))
	}
	if r.standIn {
		o.Why += standInTag
	}
	waitsLonger := r.seed == usual.seed && r.percent == usual.percent && r.confirmations > usual.confirmations
	o.Goals = []nb.Goal{
		{Text: "Protect the shop by changing only how long it waits.", Reached: waitsLonger && paid && m.shop.delivered},
		{Text: "Roll the die until Eve robs the shop with at most 25 % of the hash rate.", Reached: robbed && r.percent <= 25},
		{Text: "Rob a shop that waits for six confirmations.", Reached: robbed && r.confirmations == 6},
	}
	return o
}

// otherLosses says what the reorganisation has cost the bystanders.
func (m moment) otherLosses() string {
	var losses []string
	for id, name := range names[:miners] {
		if lost := rewards(m.public, addresses()[id]); lost > 0 {
			losses = append(losses, fmt.Sprint(name, " ", lost))
		}
	}
	text := "The miners lost their rewards: " + strings.Join(losses, ", ") + "."
	if m.ann.undone && m.ann.confirmations > 0 {
		text += " Ann's payment was undone, but it returned to the pool and was mined again."
	} else if m.ann.undone {
		text += " Ann's payment was also undone."
	}
	return text
}

func rewards(blocks []mined, miner coin.Address) (sum int) {
	for _, b := range blocks {
		if b.Block.Miner == miner {
			sum += b.Block.Reward
		}
	}
	return sum
}
