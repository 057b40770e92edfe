package tour

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// expect checks how a run ends, and that it reaches exactly these goals.
func (p played) expect(t *testing.T, good bool, text string, goals ...int) {
	t.Helper()
	if p.Good != good || !strings.Contains(p.Text, text) || !slices.Equal(p.reached(), goals) {
		t.Errorf("the run ends with %q (good: %v) and the goals %v; want %q (%v) and %v\n%s",
			p.Text, p.Good, p.reached(), text, good, goals, strings.Join(p.Captions, "\n"))
	}
}

func TestTheBetsOfTheFirstChapters(t *testing.T) {
	for _, c := range []struct {
		cell         cell
		answer, text string
		good         bool
	}{
		{doubleSpendCell, "Both do", "two bikes for one coin", false},
		{timestampsCell, "8.6 s", "two bikes for one coin", false},
		{oneComputerCell, "Only Bob", "one bike", true},
		{retriesCell, "201", "3 coins for 2 bikes", false}, // 200 in theory
		{twoGeneralsCell, "Only Bob", "keeps her coin", false},
		{backupCell, "Only Carol's", "Alice has a bike", false},
		{raftCell, "They pause", "With 4 nodes", true},
		{capCell, "Only Bob's", "one bike", true},
	} {
		p := c.cell.play(t, nil)
		p.expect(t, c.good, c.text)
		if answer := p.Answer + p.Guess; answer != c.answer {
			t.Errorf("%s The answer is %q, want %q", p.Question, answer, c.answer)
		}
	}
}

func TestTheReaderSpendsACoinTwice(t *testing.T) {
	first := requestAt(time.Second, "Pay Dave")
	doubleSpendCell.play(t, nil, first).expect(t, true, "one bike with one coin")
	quickly := requestAt(1100*time.Millisecond, "Pay Bob")
	doubleSpendCell.play(t, nil, first, quickly).expect(t, false, "two bikes", 1)
	slowly := requestAt(2*time.Second, "Pay Bob")
	doubleSpendCell.play(t, nil, first, slowly).expect(t, true, "Only Dave", 2)
}

func TestTimestampsFailOnceTheDriftExceedsThePause(t *testing.T) {
	timestampsCell.play(t, controls{sunLabel: "17"}).expect(t, false, "two bikes")
	timestampsCell.play(t, controls{sunLabel: "16"}).expect(t, true, "one bike", 1)
	tampered := controls{sunLabel: "0", tamperLabel: "is turned back"}
	timestampsCell.play(t, tampered).expect(t, false, "two bikes", 2)
}

func TestBobCannotTellThreeFailuresApart(t *testing.T) {
	for i, state := range []tokyoState{tokyoCrashed, tokyoSlow, tokyoCutOff} {
		p := oneComputerCell.play(t, controls{"Tokyo": string(state)})
		p.expect(t, false, "Bob hears nothing", i+1)
		if moved := strings.Contains(p.Why, "did move the coin"); moved != (state == tokyoSlow) {
			t.Errorf("if Tokyo %s, the explanation is %q", state, p.Why)
		}
	}
}

func TestOnlyNumbersMakeRetriesHarmless(t *testing.T) {
	lookalikes := controls{"Tokyo ignores": "lookalikes"}
	retriesCell.play(t, lookalikes).expect(t, false, "1 coin for 2 bikes", 1)
	numbers := controls{"Tokyo ignores": "known numbers"}
	p := retriesCell.play(t, numbers)
	p.expect(t, true, "2 coins for 2 bikes", 2)
	if p.Guess != "100" {
		t.Errorf("with numbers, 100 customers pay %s coins", p.Guess)
	}
	for _, f := range p.Run.Flights {
		if f.Fate == "" {
			retriesCell.play(t, numbers, catch(f)).expect(t, true, "2 coins for 2 bikes", 2, 3)
		}
	}
}

func TestNoPlanSurvivesTheLossOfItsLastMessage(t *testing.T) {
	const plan = "messages in the plan"
	twoGeneralsCell.play(t, controls{plan: "4"}).expect(t, false, "gets no bike", 1)
	twoGeneralsCell.play(t, controls{plan: "5"}).expect(t, false, "keeps her coin")
	twoGeneralsCell.play(t, controls{plan: "6"}).expect(t, false, "gets no bike", 1, 2)
	asleep := controls{sharkLabel: "sleeps"}
	p := twoGeneralsCell.play(t, asleep)
	p.expect(t, true, "Bob has the coin")
	twoGeneralsCell.play(t, asleep, catch(p.Run.Flights[0])).expect(t, true, "no sale", 3)
}

func TestABackupLosesWhatItHasNotCopied(t *testing.T) {
	backupCell.play(t, controls{stormLabel: "2.4s"}).expect(t, true, "every payment", 1)
	backupCell.play(t, controls{stormLabel: "200ms"}).expect(t, true, "sells nothing")
	careful := controls{"Tokyo says “paid”": "after the copy"}
	backupCell.play(t, careful).expect(t, true, "kept that bike", 2)
	for _, at := range []string{"200ms", "1.8s", "2.6s"} {
		cut := controls{damageLabel: "the cable", stormLabel: at}
		backupCell.play(t, cut).expect(t, false, "Both computers", 3)
	}
}

func TestRaftNeedsAMajority(t *testing.T) {
	p := raftCell.play(t, nil)
	leader := func(p played) sim.ID {
		name, _, _ := strings.Cut(p.Captions[len(p.Captions)-1], " leads")
		return sim.ID(slices.Index(cities, name))
	}
	second := leader(p)
	moves := []readerMove{crashAt(p.Run.End, second)}
	p = raftCell.play(t, nil, moves...)
	p.expect(t, true, "With 3 nodes", 1)
	moves = append(moves, crashAt(p.Run.End+1, leader(p)))
	p = raftCell.play(t, nil, moves...)
	p.expect(t, false, "With 2 of 5", 2)
	moves = append(moves, restartAt(p.Run.End+1, second))
	raftCell.play(t, nil, moves...).expect(t, true, "With 3 nodes", 1, 2, 3)
}

func TestAPartitionForcesAChoice(t *testing.T) {
	const rule = "without a majority, a shop"
	buy := requestAt(2*time.Second, carolBuys)
	capCell.play(t, nil, buy).expect(t, false, "turned away", 1)
	capCell.play(t, controls{rule: "keeps selling"}, buy).expect(t, false, "two bikes", 2)
	for _, option := range []string{"refuses", "keeps selling"} {
		whole := controls{rule: option, sharkLabel: "sleeps"}
		capCell.play(t, whole, buy).expect(t, true, "each get the bike", 3)
	}
}

// carelessNode stands for a reader's edit. It outputs and answers whatever its rule returns.
type carelessNode struct {
	lesson.Idle
	rule string
}

func (n carelessNode) Receive(env sim.Env, from sim.ID, message any) {
	payment, ok := message.(Payment)
	if !ok || n.rule == "silence" {
		return
	}
	answer := map[string]any{
		"accept":   Accepted{payment},
		"refuse":   Refused{payment},
		"stranger": Accepted{Payment{From: "Eve", To: "Frank"}},
		"payment":  payment,
		"list":     []int{1},
	}[n.rule]
	env.Output(answer)
	if from != sim.Outside && n.rule != "payment" && n.rule != "list" {
		env.Send(from, answer)
	}
}

var (
	firstScenes = strings.Fields(
		"double-spend timestamps one-computer retries two-generals backup raft cap")
	carelessRules = strings.Fields("silence accept refuse stranger payment list")
	carelessCell  = newCell(func() {
		node := carelessNode{rule: nb.Choice("rule", carelessRules...)}
		Play(nb.Choice("scene", firstScenes...), func(sim.ID) sim.Node { return node })
	})
)

func TestTheFirstScenesJudgeAnyRule(t *testing.T) {
	usual := []cell{
		doubleSpendCell, timestampsCell, oneComputerCell, retriesCell, twoGeneralsCell,
		backupCell, raftCell, capCell,
	}
	for i, name := range firstScenes {
		before := usual[i].play(t, nil).Text
		for _, rule := range carelessRules {
			p := carelessCell.play(t, controls{"scene": name, "rule": rule})
			if p.Text == "" || p.Why == "" || rule == "silence" && p.Text == before {
				t.Errorf("with the rule %s, %s ends with %q %q", rule, name, p.Text, p.Why)
			}
		}
	}
}
