package experiment

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/consensus/generals"
	"github.com/faultline-go/faultline/pkg/sim"
)

var byzantineGenerals = &Experiment{
	Name:  "generals",
	About: "A commander gives an order to his lieutenants, and any of these generals may be a traitor (Lamport, Shostak and Pease 1982; Dolev and Strong 1983).",
	Runs:  1000,
	Params: []Param{
		{Name: "algorithm", Kind: Choice, Choices: []string{"om", "sm", "dolev-strong"}, About: "The algorithm: OM(m) with oral messages, SM(m) with signed messages, or Dolev and Strong's, also with signed messages."},
		{Name: "nodes", Kind: Integer, Unit: "generals", Default: 4, Min: 2, Max: 100, About: "How many generals there are, including the commander and the traitors."},
		{Name: "traitors", Kind: Integer, Unit: "generals", Default: 1, Max: 99, About: "How many of them are traitors."},
		{Name: "m", Kind: Integer, Default: -1, Min: -1, Max: 20, About: "How many traitors the algorithm is set up to tolerate; it takes m + 1 rounds. -1: the actual number of traitors."},
		{Name: "commander", Kind: Choice, Choices: []string{"either", "loyal", "traitor"}, About: "Whether the commander is loyal or a traitor. either: chosen at random, or both in turn with treason=every."},
		{Name: "treason", Kind: Choice, Choices: []string{"chance", "every"},
			About: "What the traitors do. chance: act at random; every: try every strategy until one breaks IC1 or IC2, and report that battle, or the last one if none does."},
	},
	Metrics: []Metric{
		{Name: "broken", Chance: true, About: "Whether IC1 or IC2 is broken."},
		{Name: "disagree", Chance: true, About: "Whether two loyal lieutenants obey different orders (IC1)."},
		{Name: "disobey", Chance: true, About: "Whether a loyal lieutenant does not obey a loyal commander (IC2)."},
		{Name: "rounds", About: "How many rounds of messages there are."},
		{Name: "messages", About: "How many messages are sent."},
	},
	Perform: performGenerals,
}

// mostMessages bounds the number of messages in a battle with oral messages.
const mostMessages = 2e6

func performGenerals(t *Trial) error {
	n, m := t.Int("nodes"), t.Int("m")
	if m < 0 {
		m = t.Int("traitors")
	}
	if sent := generals.OralMessages(n, m); t.Choice("algorithm") == "om" && sent > mostMessages {
		return fmt.Errorf("OM(%d) among %d generals takes %.2g messages: choose a smaller m or fewer nodes", m, n, sent)
	}
	b := treachery(t, protocolFor(t, m))
	w := fight(t, b)
	t.Measure("rounds", float64(b.Protocol.Rounds))
	t.Measure("messages", float64(w.Stats().Sent))
	return nil
}

func protocolFor(t *Trial, m int) generals.Protocol {
	switch t.Choice("algorithm") {
	case "om":
		return generals.Oral(m)
	case "sm":
		return generals.Signed(m)
	}
	return generals.DolevStrong(m)
}

// treachery is the battle that the parameters nodes, traitors, commander and
// treason ask for.
func treachery(t *Trial, p generals.Protocol) generals.Battle {
	groups := betrayers(t)
	if t.Choice("treason") == "every" {
		return anyBroken(p, t.Int("nodes"), groups)
	}
	r := t.Rand()
	b := generals.Battle{Protocol: p, Generals: t.Int("nodes"), Order: generals.Attack, Traitors: groups[r.IntN(len(groups))]}
	if r.Bool(0.5) {
		b.Order = generals.Retreat
	}
	must(b.Check())
	return b.Scheming(r)
}

// betrayers returns the possible groups of traitors: the commander and the first
// lieutenants, or lieutenants only. Lieutenants differ only in their names, so
// no other groups are needed.
func betrayers(t *Trial) (groups []sim.Group) {
	for first, kind := range []string{"traitor", "loyal"} {
		if asked := t.Choice("commander"); asked != kind && asked != "either" {
			continue
		}
		groups = append(groups, group(first, first+t.Int("traitors")))
	}
	return groups
}

// anyBroken is the first battle that breaks a condition; if none does, the last.
func anyBroken(p generals.Protocol, n int, groups []sim.Group) (last generals.Battle) {
	for _, traitors := range groups {
		o, _, err := generals.Search(p, n, traitors)
		must(err)
		if last = o.Battle; o.Broken() != generals.Whole {
			break
		}
	}
	return last
}

// fight runs the battle in the trial's world and measures which conditions it
// breaks.
func fight(t *Trial, b generals.Battle) *sim.World {
	w := Must(t.World(b.Config(), b.Node))
	must(w.Run(b.Length()).Err)
	o := b.Judge(w)
	t.MeasureIf("broken", o.Broken() != generals.Whole)
	t.MeasureIf("disagree", !o.Agreement().Passed())
	t.MeasureIf("disobey", !o.Obedience().Passed())
	return w
}
