package experiment

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/consensus/generals"
	"github.com/faultline-go/faultline/pkg/sim"
)

var signedGenerals = &Experiment{
	Name:  "signed",
	About: "Generals sign their orders, and the commander and some lieutenants are traitors who try the most harmful attacks: revealing an order too late, or signing too many orders (Dolev and Strong 1983).",
	Runs:  100,
	Params: []Param{
		{Name: "algorithm", Kind: Choice, Choices: []string{"sm", "dolev-strong"}, About: "SM(m) of Lamport, Shostak and Pease, or the algorithm of Dolev and Strong."},
		{Name: "nodes", Kind: Integer, Unit: "generals", Default: 4, Min: 3, Max: 100, About: "How many generals there are, including the commander and the traitors."},
		{Name: "traitors", Kind: Integer, Unit: "generals", Default: 2, Min: 1, Max: 98, About: "How many of them are traitors, including the commander."},
		{Name: "rounds", Kind: Integer, Default: 0, Max: 99, About: "How many rounds of messages there are. 0: one more than the number of traitors."},
		{Name: "treason", Kind: Choice, Choices: []string{"late", "many", "chance", "every"},
			About: "What the traitors do. late: sign an order in turn and show it to one loyal lieutenant in the last possible round; many: sign many orders at once; chance: act at random; every: try every strategy until one breaks IC1 or IC2."},
		{Name: "orders", Kind: Integer, Default: 10, Min: 1, Max: 1000, About: "With treason=many: how many orders the commander signs."},
	},
	Metrics: []Metric{
		{Name: "broken", Chance: true, About: "Whether IC1 or IC2 is broken."},
		{Name: "disagree", Chance: true, About: "Whether two loyal lieutenants obey different orders (IC1)."},
		{Name: "disobey", Chance: true, About: "Whether a loyal lieutenant disobeys a loyal commander (IC2); in this experiment the commander is never loyal."},
		{Name: "messages", About: "How many messages the loyal lieutenants send."},
	},
	Perform: performSigned,
}

func performSigned(t *Trial) error {
	rounds, f := t.Int("rounds"), t.Int("traitors")
	if rounds == 0 {
		rounds = f + 1
	}
	b := generals.Battle{Protocol: protocolFor(t, rounds-1), Generals: t.Int("nodes"), Traitors: group(0, f)}
	if f > b.Generals-2 {
		return fmt.Errorf("%d of %d generals are traitors: leave two loyal ones, since it takes two to disagree", f, b.Generals)
	}
	switch t.Choice("treason") {
	case "late":
		last := min(f, rounds)
		b.Treason = generals.Leaks{{Order: generals.Attack, Signers: b.Traitors[:last], To: sim.ID(f)}}
	case "many":
		b.Treason = manyOrders(t, b)
	case "chance":
		b = b.Scheming(t.Rand())
	case "every":
		b = anyBroken(b.Protocol, b.Generals, []sim.Group{b.Traitors})
	}
	fightSigned(t, b)
	return nil
}

// manyOrders has the commander sign every order for every loyal lieutenant.
func manyOrders(t *Trial, b generals.Battle) (leaks generals.Leaks) {
	for i := range t.Int("orders") {
		for to := range sim.ID(b.Generals) {
			if b.Loyal(to) {
				order := generals.Order(fmt.Sprint("order ", i+1))
				leaks = append(leaks, generals.Leak{Order: order, Signers: sim.Group{generals.Commander}, To: to})
			}
		}
	}
	return leaks
}

// fightSigned also counts what the loyal lieutenants send.
func fightSigned(t *Trial, b generals.Battle) {
	sent := 0
	general := b.Protocol.General
	b.Protocol.General = func(order generals.Order) sim.RoundNode { return &counted{general(order), &sent} }
	fight(t, b)
	t.Measure("messages", float64(sent))
}

// counted is a general whose messages are counted.
type counted struct {
	sim.RoundNode
	sent *int
}

func (c *counted) Round(env sim.Env, r int, in []sim.Received) {
	c.RoundNode.Round(countedEnv{env, c.sent}, r, in)
}

type countedEnv struct {
	sim.Env
	sent *int
}

func (e countedEnv) Send(to sim.ID, message any) {
	*e.sent++
	e.Env.Send(to, message)
}
