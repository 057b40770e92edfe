package experiment

import (
	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/sim"
)

// attackerParam is the attacker's share of the total hash power. With a half or
// more the attacker always wins, and a race may never end.
var attackerParam = Param{Name: "q", Default: .1, Min: 0, Max: .49, About: "The attacker's share of the total hash power."}

var whitePaper = &Experiment{
	Name:  "whitepaper",
	About: "An attacker mines for exactly the average time that the honest miners need for z blocks, and then tries to catch up, as in section 11 of the Bitcoin paper.",
	Runs:  20,
	Params: []Param{
		attackerParam,
		{Name: "z", Kind: Integer, Unit: "blocks", Default: 6, Max: 1000, About: "How deep the payment is in the chain when the goods are handed over."},
		{Name: "risk", Default: .001, Min: 1e-9, Max: 1, About: "The probability of a double spend that the seller is willing to accept."},
		{Name: "trials", Kind: Integer, Default: 10_000, Min: 1, Max: 10_000_000, About: "How many attacks are tried in one run."},
	},
	Metrics: []Metric{
		{Name: "formula", About: "The probability that the attacker catches up, according to the paper's formula."},
		{Name: "simulated", share: true, About: "The share of trials in which the attacker catches up."},
		{Name: "truth", About: "The true probability, when the time needed for z blocks is random too; see double-spend."},
		{Name: "depth", Unit: "blocks", About: "How deep a payment must be for the probability to fall below risk, according to the paper's formula."},
		{Name: "true_depth", Unit: "blocks", About: "How deep it must be according to the true probability."},
	},
	Perform: performWhitePaper,
}

func performWhitePaper(t *Trial) error {
	q, z, trials, risk := t.Number("q"), t.Int("z"), t.Int("trials"), t.Number("risk")
	random, race, caught := t.Rand(), nakamoto.Race{Q: q}, 0
	for range trials {
		if race.Pursue(random, z-arrivals(random, float64(z)*q/(1-q))) {
			caught++
		}
	}
	t.Measure("formula", nakamoto.WhitePaper(q, z))
	t.Measure("simulated", float64(caught)/float64(trials))
	t.Measure("truth", nakamoto.DoubleSpend(q, z, nakamoto.Tie))
	depth := Must(nakamoto.WhitePaperDepth(q, risk))
	t.Measure("depth", float64(depth))
	t.Measure("true_depth", float64(Must(nakamoto.Confirmations(q, risk, nakamoto.Tie))))
	return nil
}

// arrivals draws the number of blocks found in a period, given the mean number.
func arrivals(random *sim.Rand, mean float64) int {
	n := 0
	for at := random.Exponential(); at < mean; at += random.Exponential() {
		n++
	}
	return n
}

var winnings = map[string]nakamoto.Winning{"tie": nakamoto.Tie, "ahead": nakamoto.Ahead, "premined": nakamoto.Premined}

var doubleSpend = &Experiment{
	Name:  "double-spend",
	About: "An attacker pays, secretly mines a branch without the payment, and publishes it once the goods have been handed over: how often does the attack succeed?",
	Runs:  100,
	Params: []Param{
		attackerParam,
		{Name: "z", Kind: Integer, Unit: "blocks", Default: 6, Max: 1000, About: "How deep the payment is in the chain when the goods are handed over."},
		{Name: "rule", Kind: Choice, Choices: []string{"tie", "ahead", "premined"},
			About: "What the attacker must do to win. tie: catch up, having started mining at the time of the payment (Rosenfeld 2014); ahead: get one block ahead; premined: catch up, with one block mined before the payment."},
		{Name: "trials", Kind: Integer, Default: 10_000, Min: 1, Max: 10_000_000, About: "How many attacks are tried in one run."},
	},
	Metrics: []Metric{
		{Name: "succeeds", share: true, About: "The share of the trials in which the money is spent twice."},
		{Name: "computed", About: "The same probability in closed form: a negative binomial number of blocks, followed by a gambler's ruin."},
		{Name: "poisson", About: "The probability according to the Bitcoin paper; see whitepaper."},
	},
	Perform: performDoubleSpend,
}

func performDoubleSpend(t *Trial) error {
	race := nakamoto.Race{Q: t.Number("q"), Z: t.Int("z"), Rule: winnings[t.Choice("rule")]}
	random, trials, won := t.Rand(), t.Int("trials"), 0
	for range trials {
		if race.Play(random) {
			won++
		}
	}
	t.Measure("succeeds", float64(won)/float64(trials))
	t.Measure("computed", nakamoto.DoubleSpend(race.Q, race.Z, race.Rule))
	t.Measure("poisson", nakamoto.WhitePaper(race.Q, race.Z))
	return nil
}

var ruin = &Experiment{
	Name:  "ruin",
	About: "An attacker is some blocks behind and keeps mining: does it ever catch up (the gambler's ruin, Feller 1950)?",
	Runs:  100,
	Params: []Param{
		{Name: "q", Default: .3, Max: .49, About: "The attacker's share of the total hash power."},
		{Name: "z", Kind: Integer, Unit: "blocks", Default: 1, Max: 1000, About: "How far behind the attacker starts."},
		{Name: "trials", Kind: Integer, Default: 10_000, Min: 1, Max: 10_000_000, About: "How many attacks are tried in one run."},
	},
	Metrics: []Metric{
		{Name: "catches", share: true, About: "The share of trials in which the attacker catches up."},
		{Name: "computed", About: "The same probability in closed form: (q/p)^z, where p = 1 − q."},
	},
	Perform: func(t *Trial) error {
		race, random, caught := nakamoto.Race{Q: t.Number("q")}, t.Rand(), 0
		for range t.Int("trials") {
			if race.Pursue(random, t.Int("z")) {
				caught++
			}
		}
		t.Measure("catches", float64(caught)/t.Number("trials"))
		t.Measure("computed", nakamoto.Catch(race.Q, t.Int("z")))
		return nil
	},
}
