package finale

import (
	"math"
	"slices"
	"strings"
	"testing"
)

func scoreOf(t *testing.T, strategy func(Situation) Move) int {
	t.Helper()
	e, err := evaluate(strategy)
	if err != nil {
		t.Fatal(err)
	}
	return e.score()
}

// headStart pays only when Eve already has a secret block, and holds out longer once she has paid.
func headStart(s Situation) Move {
	switch {
	case !s.Paid && s.Secret > s.Public:
		return Pay
	case !s.Paid && s.Public > 0, s.Public-s.Secret >= 3:
		return GiveUp
	case s.Confirmations >= deliveryAt && s.Secret > s.Public:
		return Publish
	}
	return Mine
}

func TestABetterStrategyBeatsThePar(t *testing.T) {
	honest, par, better := scoreOf(t, honestStrategy), scoreOf(t, parStrategy), scoreOf(t, headStart)
	t.Log("honest", honest, "par", par, "with a head start", better)
	if math.Abs(float64(honest)-30*50) > 25 {
		t.Errorf("honest mining scores %d, but 30 of 100 blocks pay 50 each", honest)
	}
	if par < honest*5/4 || better < par*5/4 {
		t.Errorf("the scores %d, %d and %d should each be well above the one before", honest, par, better)
	}
}

// The expected income and length of a race follow from the rules, without drawing lots.
func TestTheParIsNearItsExpectation(t *testing.T) {
	known := map[[2]int][2]float64{}
	var expect func(secret, public int) (income, blocks float64)
	expect = func(secret, public int) (income, blocks float64) {
		if v, ok := known[[2]int{secret, public}]; ok {
			return v[0], v[1]
		}
		switch {
		case public >= 3 && secret > public:
			return float64(2000 + 50*secret), 0
		case public >= secret+3 || secret+public == 50:
			return -100, 0
		}
		income1, blocks1 := expect(secret+1, public)
		income2, blocks2 := expect(secret, public+1)
		income, blocks = 0.3*income1+0.7*income2, 1+0.3*blocks1+0.7*blocks2
		known[[2]int{secret, public}] = [2]float64{income, blocks}
		return income, blocks
	}
	income, blocks := expect(0, 0)
	if par, want := float64(scoreOf(t, parStrategy)), 100*income/blocks; math.Abs(par-want) > 0.06*want {
		t.Errorf("the par is %v, but its expectation is %.0f", par, want)
	}
}

// The notebook says that no strategy can expect more than about 6,160. A rate of income can be
// reached if the best play still breaks even when every block costs that much.
func TestTheBestPossibleScore(t *testing.T) {
	profit := func(score float64) float64 {
		known := map[Situation]float64{}
		var best func(s Situation) float64
		best = func(s Situation) float64 {
			s.Confirmations = min(s.Confirmations, deliveryAt)
			value, ok := known[s]
			if ok {
				return value
			}
			value = math.Inf(-1)
			for _, last := range []Move{Publish, GiveUp} {
				if s.objection(last) == "" {
					var e earnings
					e.settle(s, last)
					value = max(value, float64(e.income()))
				}
			}
			if s.Secret+s.Public < longestRace {
				value = max(value, 0.3*best(s.after(true))+0.7*best(s.after(false))-score/100)
				if !s.Paid {
					value = max(value, best(Situation{Secret: s.Secret, Public: s.Public, Paid: true}))
				}
			}
			known[s] = value
			return value
		}
		return best(Situation{})
	}
	if profit(6150) < 0 || profit(6170) > 0 {
		t.Errorf("the best score is not about 6,160: the profits are %v and %v", profit(6150), profit(6170))
	}
}

func TestCheatingGetsNoScore(t *testing.T) {
	always := func(m Move) func(Situation) Move { return func(Situation) Move { return m } }
	for want, strategy := range map[string]func(Situation) Move{
		"pays again":       always(Pay),
		"would ignore":     always(Publish),
		"no public block":  always(GiveUp),
		"is not a move":    always(7),
		"panics: a divide": func(Situation) Move { panic("a divide") },
		"{Secret:3 Public:3 Paid:true Confirmations:3}, your strategy publishes": func(s Situation) Move {
			if s.Confirmations >= deliveryAt && s.Secret == s.Public {
				return Publish // a tie
			}
			return parStrategy(s)
		},
	} {
		if e, err := evaluate(strategy); err == nil || !strings.Contains(err.Error(), want) || e.score() != 0 {
			t.Errorf("the score is %d and the error is %v, want none and %q", e.score(), err, want)
		}
	}
}

func TestNoBikeWithoutConfirmations(t *testing.T) {
	early, err := evaluate(func(s Situation) Move {
		if s.Public == deliveryAt-1 && s.Secret <= s.Public {
			return GiveUp
		} else if s.Paid && s.Secret > s.Public {
			return Publish
		}
		return parStrategy(s)
	})
	if err != nil || early.stolen != 0 || early.published == 0 {
		t.Errorf("a strategy that never waits for the bike gives %+v and %v", early, err)
	}
}

// The seeds are fixed, so a strategy that was asked during the races could learn the next lot.
func TestAStrategyLearnsNothingAboutTheLots(t *testing.T) {
	var asked, tabulated []Situation
	spy := func(log *[]Situation) func(Situation) Move {
		return func(s Situation) Move {
			*log = append(*log, s)
			return parStrategy(s)
		}
	}
	score := scoreOf(t, spy(&asked))
	if _, err := tabulate(spy(&tabulated)); err != nil || !slices.Equal(asked, tabulated) {
		t.Errorf("the strategy is asked %d times, but only %d times before the races (%v)", len(asked), len(tabulated), err)
	}
	if score != scoreOf(t, parStrategy) {
		t.Error("the par's own strategy does not match the par")
	}
}

func TestARaceEndsByItself(t *testing.T) {
	if e, err := evaluate(func(Situation) Move { return Mine }); err != nil || e.stolen+e.bought != 0 || e.score() > 50 {
		t.Errorf("mining in secret forever gives %+v and %v", e, err)
	}
}
