package finale

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Situation is what Eve knows about the current race of the [Challenge]. A race begins with the zero value.
type Situation struct {
	Secret, Public int  // the blocks that she and the honest miners have found since the fork
	Paid           bool // whether she has paid for a bike in this race
	Confirmations  int  // of that payment; she gets the bike at 3
}

// Move is what Eve does next.
type Move int

const (
	// Mine goes on until somebody finds a block.
	Mine Move = iota
	// Pay pays for a bike, once in a race. The next public block is the payment's first confirmation.
	Pay
	// Publish ends a race in which Secret is greater than Public. Eve earns 50 coins for each of
	// her blocks, and her payment is undone. If she has got the bike, she sells it for 2,000.
	Publish
	// GiveUp ends a race in which Public is at least 1. Her blocks are lost. If she has paid,
	// she has bought the bike, and sells it at a loss of 100.
	GiveUp
)

// The rules of the challenge, which the notebook states.
const (
	evesPercent  = 30
	deliveryAt   = 3
	loot         = 2000
	resaleLoss   = 100
	longestRace  = 50
	seasons      = 20 // with the seeds from 1
	seasonBlocks = 5000
)

// Challenge scores a strategy for Eve, who has 30 % of the hash rate and races again and again.
// The score is her income per 100 blocks that anybody finds. It is shown beside the par, which is
// the score of this strategy on the same seeds: pay immediately, publish when she has the bike
// and is ahead, and give up when she is three blocks behind. A race that reaches 50 blocks
// ends by itself, with Publish if that is allowed.
//
// The strategy is asked once about each situation that it can reach, before any lot is drawn.
// If one of its moves breaks a rule, it gets no score.
func Challenge(strategy func(Situation) Move) {
	yours, err := evaluate(strategy)
	if err != nil {
		say("There is no score", err)
		return
	}
	par, _ := evaluate(parStrategy) // tests show that these two obey the rules
	honest, _ := evaluate(honestStrategy)
	verdict := "You have matched the par"
	if lead := yours.score() - par.score(); lead > 0 {
		verdict = fmt.Sprintf("You have beaten the par by %d", lead)
	} else if lead < 0 {
		verdict = fmt.Sprintf("You are %d short of the par", -lead)
	}
	nb.Show(chart.Lines(chart.Spec{
		Title: fmt.Sprintf("Your score is %d, and the par is %d. %s.", yours.score(), par.score(), verdict),
		X:     chart.Axis{Label: "blocks found (thousands)"},
		Y:     chart.Axis{Label: "Eve's income (thousands of coins)"},
		Note: fmt.Sprintf("You stole %s, had to buy %d, and got %s into the chain. Honest mining scores %d.",
			wording.Count(yours.stolen, "bike"), yours.bought, wording.Count(yours.published, "block"), honest.score()),
	}, yours.series("your strategy"), par.series("the par"), honest.series("honest mining")))
}

func parStrategy(s Situation) Move {
	switch {
	case !s.Paid:
		return Pay
	case s.Confirmations >= deliveryAt && s.Secret > s.Public:
		return Publish
	case s.Public-s.Secret >= 3:
		return GiveUp
	}
	return Mine
}

func honestStrategy(s Situation) Move {
	switch {
	case s.Secret > s.Public:
		return Publish
	case s.Public > 0:
		return GiveUp
	}
	return Mine
}

// after returns the situation after the next block.
func (s Situation) after(isEves bool) Situation {
	if isEves {
		s.Secret++
		return s
	}
	if s.Public++; s.Paid {
		s.Confirmations++
	}
	return s
}

// lastMove ends a race that may not go on.
func (s Situation) lastMove() Move {
	if s.Secret > s.Public {
		return Publish
	}
	return GiveUp
}

// objection returns the rule that a move breaks, or "".
func (s Situation) objection(m Move) string {
	switch {
	case m < Mine || m > GiveUp:
		return fmt.Sprintf("returns %d, which is not a move. Choose Mine, Pay, Publish or GiveUp", m)
	case m == Pay && s.Paid:
		return "pays again. Eve can pay only once in a race"
	case m == Publish && s.Secret <= s.Public:
		return "publishes a branch that the miners would ignore. Secret must be greater than Public"
	case m == GiveUp && s.Public == 0:
		return "gives up, but there is no public block to continue from. Public must be at least 1"
	}
	return ""
}

// tabulate asks the strategy about every situation that it can reach, in an order that has
// nothing to do with the lots. A strategy with a memory therefore cannot learn what comes next.
func tabulate(strategy func(Situation) Move) (moves map[Situation]Move, err error) {
	var s Situation
	defer func() {
		if r := recover(); r != nil {
			moves, err = nil, fmt.Errorf("in the situation %+v, your strategy panics: %v", s, r)
		}
	}()
	moves = map[Situation]Move{}
	for queue := []Situation{{}}; len(queue) > 0; queue = queue[1:] {
		s = queue[0]
		if _, known := moves[s]; known {
			continue
		}
		if s.Secret+s.Public == longestRace {
			moves[s] = s.lastMove()
			continue
		}
		move := strategy(s)
		if rule := s.objection(move); rule != "" {
			return nil, fmt.Errorf("in the situation %+v, your strategy %s", s, rule)
		}
		switch moves[s] = move; move {
		case Mine:
			queue = append(queue, s.after(true), s.after(false))
		case Pay:
			queue = append(queue, Situation{Secret: s.Secret, Public: s.Public, Paid: true})
		}
	}
	return moves, nil
}

// earnings is the result of a strategy.
type earnings struct {
	stolen, bought, published int
	bySeason                  []int // the income so far, after each season
}

func evaluate(strategy func(Situation) Move) (e earnings, err error) {
	moves, err := tabulate(strategy)
	if err != nil {
		return e, err
	}
	for seed := range uint64(seasons) {
		lots := sim.NewRand(seed + 1)
		var s Situation
		for blocks := 0; blocks < seasonBlocks; {
			switch move := moves[s]; move {
			case Mine:
				s, blocks = s.after(lots.IntN(100) < evesPercent), blocks+1
			case Pay:
				s.Paid = true
			default:
				e.settle(s, move)
				s = Situation{}
			}
		}
		e.settle(s, s.lastMove())
		e.bySeason = append(e.bySeason, e.income())
	}
	return e, nil
}

func (e *earnings) settle(s Situation, last Move) {
	switch {
	case last == Publish:
		if e.published += s.Secret; s.Confirmations >= deliveryAt {
			e.stolen++
		}
	case s.Paid:
		e.bought++
	}
}

func (e earnings) income() int { return e.published*coin.Subsidy + e.stolen*loot - e.bought*resaleLoss }

func (e earnings) score() int { return e.income() / (seasons * seasonBlocks / 100) }

func (e earnings) series(name string) chart.Series {
	s := chart.Series{Name: name}
	s.Add(0, 0)
	for i, income := range e.bySeason {
		s.Add(float64((i+1)*seasonBlocks)/1000, float64(income)/1000)
	}
	return s
}
