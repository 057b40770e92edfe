package locking

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/bft"
	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	ms   = time.Millisecond
	wish = "blue" // of the client of a validator that is alone among actors
)

// A crash keeps the first few writes that have not been synced, but never all of them.
var repertoire = play.Repertoire{
	Config: sim.Config{Nodes: Validators, Names: []string{"V0", "V1", "V2", "V3"}, Link: sim.Link{Latency: sim.Constant(ms)}, Disk: sim.DiskLaw{Torn: 1}, Budget: sim.Budget{Events: 50_000}},
	Runs:   12,
	Rules:  rules,
	Scenarios: []play.Scenario{
		{Name: "prevote", Points: 10, Play: prevotes, Expect: "A validator immediately prevotes the proposal from the round's proposer, and prevotes only once per round."},
		{Name: "lock", Points: 20, Play: locks, Expect: "If three validators prevote a value in a round, a validator locks and precommits it. After that, it prevotes another value only if that value has a quorum from a later round."},
		{Name: "decide", Points: 10, Play: decides, Expect: "A validator decides once, when there are three precommits for a value in one round, even if that round is over."},
		{Name: "propose", Points: 15, Play: proposes, Expect: "When it is the proposer, a validator proposes the value that it is locked on, with the proof, or its client's value if it is not locked."},
		{Name: "memory", Points: 15, Play: remembers, Expect: "A validator that crashes and restarts remembers its lock, and that it has voted in this round."},
		{Name: "together", Points: 10, Play: together, Expect: "Three validators decide the same value although the fourth lies, even if one of them is cut off for some rounds."},
	},
}

// scene is a dialogue with a validator, in rounds.
type scene struct {
	*play.Dialogue
	first int // the round in which the scene begins, which follows one of its own
}

// enter makes a scene at the start of a new run.
func enter(s *play.Stage) *scene {
	s.Config.Requests = nil
	s.RequestAt(0, s.Student, Wish{wish})
	return &scene{s.Alone(s.Student, "Validator"), int(s.Student) + 2}
}

// newScene makes a scene that begins after the validator's first or second turn to propose.
func newScene(s *play.Stage) *scene {
	c := enter(s)
	c.first += Validators * s.Rand.IntN(2)
	c.begin(c.first)
	c.Said()
	return c
}

// begin lets time pass until a round has begun, if it has not.
func (c *scene) begin(round int) { c.Run(max(0, time.Duration(round)*Length+5*ms-c.Now())) }

// offer has the proposer of a round propose. Only the rules judge the reaction.
func (c *scene) offer(p Propose) { c.Hears(p, Proposer(p.Round)) }

// persuade has the proposer of a round make a proposal that the validator must prevote.
func (c *scene) persuade(what string, p Propose) {
	c.Said()
	c.Tell(p, Proposer(p.Round))
	c.Reacts(what, Prevote{p.Round, p.Value})
}

// lock leads the validator to a lock on pink. Two votes of one validator count
// once, and those for another value or round do not count.
func (c *scene) lock(round int) {
	c.begin(round)
	c.persuade("the proposal of a new value", Propose{Round: round, Value: "pink"})
	c.Hears(Prevote{round, "pink"}, c.Others[0], c.Others[0])
	c.Hears(Prevote{round, "grey"}, c.Others[2])
	c.Hears(Prevote{round - 1, "pink"}, c.Others[2])
	c.Tell(Prevote{round, "pink"}, c.Others[1])
	c.Reacts("prevotes from three validators", Precommit{round, "pink"})
	c.Hears(Prevote{round, "pink"}, c.Others[2])
}

// prevotes surrounds two valid proposals with ones that are early, late, second or from the wrong sender.
func prevotes(s *play.Stage) *play.Problem {
	c := newScene(s)
	round := c.first
	c.offer(Propose{Round: round + Validators, Value: "grey"})
	c.persuade("the proposal of a new value", Propose{Round: round, Value: "pink"})
	c.offer(Propose{Round: round, Value: "grey"})
	round += 2
	c.begin(round)
	c.offer(Propose{Round: round - Validators, Value: "grey"})
	c.offer(Propose{Round: round - 1, Value: "grey"})
	impostors := slices.DeleteFunc(slices.Clone(c.Others), func(id sim.ID) bool { return id == Proposer(round) })
	c.Hears(Propose{Round: round, Value: "grey"}, impostors...)
	c.persuade("the proposal of a new value", Propose{Round: round, Value: "teal"})
	return s.Problem
}

// locks releases the lock with a quorum that the validator hears itself, or with
// one that a proposer shows. Later a prevote comes after its round, and one before.
// The last lock must hold for many rounds.
func locks(s *play.Stage) *play.Problem {
	c := newScene(s)
	round, locked := c.first, "pink"
	c.lock(round)
	c.begin(round + 1)
	c.offer(Propose{Round: round + 1, Value: "grey"})
	if s.Config.Seed%3 == 0 {
		c.begin(round + 2)
		c.persuade("a proposal with prevotes that are newer than its lock", Propose{round + 2, "grey", round + 1, quorum(s.Rand, round+1, "grey")})
	} else {
		locked = []string{"grey", "pink"}[s.Config.Seed%3-1]
		c.Tell(Prevote{round + 1, locked}, c.Others...)
		c.Reacts("three prevotes in a later round than its lock", Precommit{round + 1, locked})
		c.begin(round + 2)
		c.offer(Propose{round + 2, "pink", round, quorum(s.Rand, round, "pink")})
	}
	round += 4
	c.begin(round)
	c.persuade("a new proposal of its locked value", Propose{Round: round, Value: locked})
	c.Tell(Prevote{round, "teal"}, c.Others...)
	c.Reacts("three prevotes for a value other than its locked one", Precommit{round, "teal"})
	c.begin(round + 1)
	c.Hears(Prevote{round + 1, "grey"}, c.Others[:2]...)
	c.Hears(Prevote{round + 2, "pink"}, c.Others[0])
	c.begin(round + 2)
	c.Hears(Prevote{round + 1, "grey"}, c.Others[2])
	c.Tell(Prevote{round + 2, "pink"}, c.Others...)
	c.Reacts("three prevotes, one of which had also arrived early", Precommit{round + 2, "pink"})
	round += 2 + Validators*(1+s.Rand.IntN(6))
	c.begin(round)
	c.offer(Propose{Round: round, Value: "grey"})
	c.persuade("a proposal of its locked value, which followed one that it had to refuse", Propose{Round: round, Value: "pink"})
	large(s, (*scene).manyPrevotes)
	return s.Problem
}

func decides(s *play.Stage) *play.Problem {
	bft.Play(s, func(lies *bft.Liar) { thirdPrecommit(s, lies) })
	large(s, (*scene).manyPrecommits)
	return s.Problem
}

// thirdPrecommit has the third precommit come in its round, after a later lock, or when
// the validator is still locked on another value.
func thirdPrecommit(s *play.Stage, lies *bft.Liar) {
	c := newScene(s)
	round, value := c.first, "pink"
	if s.Config.Seed%3 == 0 {
		c.lock(round)
		round, value = round+1, "teal"
		c.begin(round)
	}
	casts(lies, Precommit{round, value}) // a consistent liar keeps to this one
	equivocate := func() {
		if grey := (Precommit{round, "grey"}); casts(lies, grey) {
			c.Tell(grey, c.Others[0])
		}
	}
	equivocate()
	c.Tell(Precommit{round, value}, c.Others[0], c.Others[0], c.Others[1])
	equivocate()
	c.Hears(Precommit{round - 1, value}, c.Others[2])
	what := "precommits from three validators"
	if s.Config.Seed%3 == 1 {
		c.lock(round + 2)
		c.begin(round + 2 + int(s.Config.Seed%2))
		what += ", the last of which arrived when its round was over"
	}
	c.Tell(Precommit{round, value}, c.Others[2])
	lies.Relies(s, func() []any {
		c.Reacts(what, Decided{value})
		return []any{Precommit{Round: round}}
	})
	c.Tell(Precommit{round, value}, c.Others[2])
	c.Hears(Precommit{round, "grey"}, c.Others[0])
}

// large plays a scene with many votes as a new run, for one seed in twelve.
func large(s *play.Stage, perform func(*scene)) {
	if !largecase.In(s.Config.Seed, 12) || !s.Passed() {
		return
	}
	s.Student = s.Other(s.Rand.IntN(Validators))
	if perform(newScene(s)); s.Problem != nil {
		s.Problem.Kind = "many votes"
	}
}

// manyPrevotes has a Byzantine validator send many prevotes before the one that completes a quorum.
func (c *scene) manyPrevotes() {
	round := c.first
	c.persuade("the proposal of a new value", Propose{Round: round, Value: "pink"})
	c.Hears(Prevote{round, "pink"}, c.Others[1])
	for i := range largecase.Size {
		c.Tell(Prevote{round, fmt.Sprint("grey ", i)}, c.Others[0])
	}
	c.Tell(Prevote{round, "pink"}, c.Others[2])
	c.Reacts(fmt.Sprintf("prevotes from three validators, with %d for other values before the third", largecase.Size), Precommit{round, "pink"})
}

// manyPrecommits lets many other precommits arrive before the one that completes a quorum.
func (c *scene) manyPrecommits() {
	round := c.first
	c.Hears(Precommit{round, "pink"}, c.Others[1:]...)
	for i := range largecase.Size {
		c.Tell(Precommit{round + 1 + i, "grey"}, c.Others[0])
	}
	c.Tell(Precommit{round, "pink"}, c.Others[0])
	c.Reacts(fmt.Sprintf("precommits from three validators, with %d others before the third", largecase.Size), Decided{"pink"})
}

// proposes locks the validator after its first turn to propose or, with some seeds, in round 1.
func proposes(s *play.Stage) *play.Problem {
	c := enter(s)
	turn, locked := int(c.Me)+1, 1
	if turn == 1 || s.Config.Seed%3 > 0 {
		if turn > 1 {
			c.begin(1)
			c.persuade("the proposal of a new value", Propose{Round: 1, Value: "teal"})
		}
		c.begin(turn)
		c.Reacts("its turn to propose began", Propose{Round: turn, Value: wish}, Prevote{turn, wish})
		locked = turn + 1 + s.Rand.IntN(3)
		turn += Validators
	}
	c.lock(locked)
	c.begin(turn)
	c.Reacts("its turn to propose began, while it was locked on pink", Propose{turn, "pink", locked, nil}, Prevote{turn, "pink"})
	c.Hears(Precommit{turn + 1, "pink"}, c.Others[0])
	c.begin(turn + 1)
	c.Tell(Precommit{turn + 1, "pink"}, c.Others...)
	c.Reacts("three precommits, one of which had also arrived early", Decided{"pink"})
	return converse(s, false)
}

func remembers(s *play.Stage) *play.Problem {
	seed := s.Config.Seed
	newScene(s).restart(true, 0)
	if s.Passed() {
		newScene(s).restart(false, 0)
	}
	if s.Passed() {
		newScene(s).restart(seed%2 == 1, 1+int(seed/2%6))
	}
	if seed%12 < 3 && s.Passed() {
		newScene(s).relock(1 + int(seed%3))
	}
	return converse(s, true)
}

// relock crashes a validator after the first few writes of its second lock, and waits for its proposal.
func (c *scene) relock(writes int) {
	c.lock(c.first)
	c.begin(c.first + 1)
	crash := sim.CrashAfter(0, c.Me, writes)
	crash.Kept = &writes
	c.Apply(crash)
	c.Hears(Prevote{c.first + 1, "grey"}, c.Others...)
	c.Reboot(c.Me)
	c.begin(c.first + 3)
}

// restart crashes a validator that prevotes or locks, after the given number of effects, or after
// all of them if that is 0. Then another value is proposed, first without proof and then with it.
func (c *scene) restart(locks bool, effects int) {
	round := c.first
	if locks && c.Rand.Bool(0.5) { // the lock only renews an older one
		c.lock(round)
		round++
		c.begin(round)
	}
	proposal := Propose{Round: round, Value: "pink"}
	if locks {
		c.persuade("the proposal of a new value", proposal)
	}
	if effects > 0 {
		c.Apply(sim.CrashAfter(0, c.Me, effects))
	}
	if locks {
		c.Hears(Prevote{round, "pink"}, c.Others[:2]...)
	} else {
		c.offer(proposal)
	}
	c.Reboot(c.Me)
	c.offer(Propose{Round: round, Value: "grey"})
	c.begin(round + 1)
	c.offer(Propose{Round: round + 1, Value: "grey"})
	c.begin(c.first + 4) // after its own turn
	c.persuade("a restart, and a proposal with prevotes that are newer than its lock", Propose{c.first + 4, "grey", round + 1, quorum(c.Rand, round+1, "grey")})
}

// together has the liar help one validator to decide, which is then cut off, and the others to
// another value. Nobody hears anybody until the round of a, which may be any of the first four.
func together(s *play.Stage) *play.Problem {
	a, b, c, liar := s.Other(0), s.Other(1), s.Other(2), s.Other(3)
	round, start := 1+int(a), time.Duration(1+a)*Length
	s.Config.Link.Latency = sim.Uniform(ms, 5*ms)
	s.RequestAt(0, a, Wish{"red"})
	s.RequestAt(0, b, Wish{"blue"})
	s.RequestAt(0, c, Wish{"green"})
	s.AddFaults(play.Cut(Validators, a), play.Cut(Validators, b), sim.Heal(start-20*ms))
	lies := &play.Cast{}
	if s.Config.Seed%3 == 0 {
		// First c locks red, unheard. Then b decides blue, with a and the liar, and vanishes.
		// In the third round c proposes red, with a true proof.
		s.AddFaults(sim.OneWay(start-10*ms, sim.Group{c}, sim.Group{a, b}), sim.OneWay(start-10*ms, sim.Group{a}, sim.Group{b}), sim.Heal(start+90*ms))
		s.AddFaults(sim.Partition(start+130*ms, sim.Group{b}, sim.Group{a, c, liar}))
		lies.Tell(liar, start+10*ms, Prevote{round, "red"}, c)
		lies.Tell(liar, start+110*ms, Prevote{round + 1, "blue"}, a, b)
		lies.Tell(liar, start+120*ms, Precommit{round + 1, "blue"}, b)
		lies.Tell(liar, start+210*ms, Prevote{round + 2, "red"}, a, c)
		lies.Tell(liar, start+220*ms, Precommit{round + 2, "red"}, a, c)
	} else {
		// First a decides red, with c and the liar, and vanishes. Then the liar helps b to blue.
		s.AddFaults(sim.Partition(start-10*ms, sim.Group{b}, sim.Group{a, c, liar}), sim.Heal(start+30*ms))
		s.AddFaults(sim.Partition(start+30*ms, sim.Group{a}, sim.Group{b, c, liar}))
		lies.Tell(liar, start+10*ms, Prevote{round, "red"}, a, c)
		lies.Tell(liar, start+20*ms, Precommit{round, "red"}, a)
		lies.Tell(liar, start+110*ms, Prevote{round + 1, "blue"}, b, c)
		lies.Tell(liar, start+120*ms, Precommit{round + 1, "blue"}, b, c)
	}
	if s.Config.Seed%3 == 1 {
		s.AddFaults(sim.Crash(start+30*ms, c), sim.Restart(start+s.Between(31*ms, 99*ms), c))
	}
	s.AddFaults(sim.Heal(start + s.Between(290*ms, 690*ms)))
	s.Open(lies, play.As("Validator", a, b, c))
	return bft.Decided[Precommit](s, []sim.ID{a, b, c}, 20*Length, "precommits")
}
