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
	Scenarios: []play.Scenario{
		{Name: "prevote", Points: 10, Play: prevotes, Expect: "A validator immediately prevotes the proposal from the round's proposer, and prevotes only once per round."},
		{Name: "lock", Points: 20, Play: locks, Expect: "If three validators prevote a value in a round, a validator locks and precommits it. After that, it prevotes another value only if that value has a quorum from a later round."},
		{Name: "decide", Points: 10, Play: decides, Expect: "A validator decides once, when there are three precommits for a value in one round, even if that round is over."},
		{Name: "propose", Points: 15, Play: proposes, Expect: "When it is the proposer, a validator proposes the value that it is locked on, with the proof, or its client's value if it is not locked. " +
			"All rules hold whatever the order of the messages, so a failure may also come from an earlier step."},
		{Name: "memory", Points: 15, Play: remembers, Expect: "A validator that crashes and restarts remembers its lock, and that it has voted in this round."},
		{Name: "together", Points: 10, Play: together, Expect: "Three validators decide the same value although the fourth lies, even if one of them is cut off for some rounds."},
	},
}

// enter makes a scene at the start of a new run.
func enter(s *play.Stage) *scene {
	me := s.Rand.IntN(Validators)
	s.Config.Requests = nil
	s.RequestAt(0, sim.ID(me), Wish{wish})
	return &scene{Dialogue: s.Alone(sim.ID(me), "Validator"), first: me + 2}
}

// newScene makes a scene that begins after the validator's first turn to propose.
func newScene(s *play.Stage) *scene {
	c := enter(s)
	c.begin(c.first)
	c.Said()
	return c
}

// begin lets time pass until a round has begun, if it has not.
func (c *scene) begin(round int) { c.Run(max(0, time.Duration(round)*Length+5*ms-c.Now())) }

// offer has the proposer of a round propose.
func (c *scene) offer(p Propose) { c.Tell(p, Proposer(p.Round)) }

// lock leads the validator to a lock on pink. Two votes of one validator count
// once, and those for another value or round do not count.
func (c *scene) lock(round int) {
	c.begin(round)
	c.offer(Propose{Round: round, Value: "pink"})
	c.Reacts("the proposal of a new value", Prevote{round, "pink"})
	c.Tell(Prevote{round, "pink"}, c.Others[0], c.Others[0])
	c.Tell(Prevote{round, "grey"}, c.Others[2])
	c.Ignores("prevotes from only two validators", Prevote{round - 1, "pink"}, c.Others[2])
	c.Tell(Prevote{round, "pink"}, c.Others[1])
	c.Reacts("prevotes from three validators", Precommit{round, "pink"})
	c.Ignores("a fourth prevote", Prevote{round, "pink"}, c.Others[2])
}

// proof is what the validator shows for that lock.
func (c *scene) proof(round int) []Vote {
	return []Vote{{c.Me, round, "pink"}, {c.Others[0], round, "pink"}, {c.Others[1], round, "pink"}}
}

func prevotes(s *play.Stage) *play.Problem {
	c := newScene(s)
	round := c.first
	c.Ignores("a proposal for a later round", Propose{Round: round + Validators, Value: "grey"}, Proposer(round))
	c.offer(Propose{Round: round, Value: "pink"})
	c.Reacts("the proposal of a new value", Prevote{round, "pink"})
	c.Ignores("a second value in the same round", Propose{Round: round, Value: "grey"}, Proposer(round))
	c.begin(round + 2)
	c.Tell(Propose{Round: round + 2 - Validators, Value: "grey"}, Proposer(round+2))
	c.optional = []any{Prevote{round + 1, "grey"}} // it has not voted in that round, or since
	c.Ignores("proposals for earlier rounds", Propose{Round: round + 1, Value: "grey"}, Proposer(round+1))
	for _, id := range c.Others {
		if id != Proposer(round+2) {
			c.Tell(Propose{Round: round + 2, Value: "grey"}, id)
		}
	}
	c.Reacts("proposals from validators other than the proposer")
	c.offer(Propose{Round: round + 2, Value: "teal"})
	c.Reacts("the proposal of a new value", Prevote{round + 2, "teal"})
	return s.Problem
}

// locks releases the lock with a quorum that the validator hears itself, or with
// one that a proposer shows. Later a prevote comes after its round, and one before.
func locks(s *play.Stage) *play.Problem {
	c := newScene(s)
	round := c.first
	c.lock(round)
	c.begin(round + 1)
	const conflict = "a proposal that conflicts with its lock"
	c.offer(Propose{Round: round + 1, Value: "grey"})
	c.reactsAs(conflict, fmt.Sprintf("a proposal without prevotes, since it had locked on pink in round %d", round))
	if s.Config.Seed%2 == 0 {
		c.Tell(Prevote{round + 1, "grey"}, c.Others...)
		c.Reacts("three prevotes for a value other than its locked one", Precommit{round + 1, "grey"})
	}
	c.begin(round + 2)
	if s.Config.Seed%2 == 0 {
		c.offer(Propose{round + 2, "pink", round, quorum(s.Rand, round, "pink")})
		what := fmt.Sprintf("a proposal with prevotes from round %d, since it had locked on grey later, in round %d", round, round+1)
		c.reactsAs(conflict+", with older prevotes", what)
	} else {
		c.offer(Propose{round + 2, "grey", round + 1, quorum(s.Rand, round+1, "grey")})
		what := fmt.Sprintf("a proposal with prevotes from round %d, which are newer than its lock on pink from round %d", round+1, round)
		c.reactsAs(conflict+", with later prevotes", what, Prevote{round + 2, "grey"})
	}
	round += 4
	c.begin(round)
	c.Said()
	locked := []string{"grey", "pink"}[s.Config.Seed%2]
	c.offer(Propose{Round: round, Value: locked})
	c.Reacts("a new proposal of its locked value", Prevote{round, locked})
	c.Tell(Prevote{round, "teal"}, c.Others...)
	c.Reacts("three prevotes for a value other than its locked one", Precommit{round, "teal"})
	c.begin(round + 1)
	c.Tell(Prevote{round + 1, "grey"}, c.Others[:2]...)
	c.Ignores("a prevote for the next round", Prevote{round + 2, "pink"}, c.Others[0])
	c.begin(round + 2)
	c.Ignores("a third prevote for a round that is over", Prevote{round + 1, "grey"}, c.Others[2])
	c.Tell(Prevote{round + 2, "pink"}, c.Others...)
	c.Reacts("three prevotes, one of which had also arrived early", Precommit{round + 2, "pink"})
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
	c.Ignores("precommits from only two validators", Precommit{round - 1, value}, c.Others[2])
	what := "precommits from three validators"
	if s.Config.Seed%3 == 1 {
		c.lock(round + 2)
		what += ", the last of which arrived when its round was over"
	}
	c.Tell(Precommit{round, value}, c.Others[2])
	lies.Relies(s, func() []any {
		c.Reacts(what, Decided{value})
		return []any{Precommit{Round: round}}
	})
	c.Tell(Precommit{round, value}, c.Others[2])
	c.Ignores("further precommits, since it had already decided", Precommit{round, "grey"}, c.Others[0])
}

// large plays a scene with many votes as a new run, for one seed in twelve.
func large(s *play.Stage, perform func(*scene)) {
	if !largecase.In(s.Config.Seed, 12) || s.Failed() {
		return
	}
	if perform(newScene(s)); s.Problem != nil {
		s.Problem.Kind = "many votes"
	}
}

// manyPrevotes has a Byzantine validator send many prevotes before the one that completes a quorum.
func (c *scene) manyPrevotes() {
	round := c.first
	c.offer(Propose{Round: round, Value: "pink"})
	c.Reacts("the proposal of a new value", Prevote{round, "pink"})
	c.Ignores("prevotes from only two validators", Prevote{round, "pink"}, c.Others[1])
	for i := range largecase.Size {
		c.Tell(Prevote{round, fmt.Sprint("grey ", i)}, c.Others[0])
	}
	c.Reacts("many prevotes of one validator for other values")
	c.Tell(Prevote{round, "pink"}, c.Others[2])
	c.Reacts(fmt.Sprintf("prevotes from three validators, with %d for other values before the third", largecase.Size), Precommit{round, "pink"})
}

// manyPrecommits lets many other precommits arrive before the one that completes a quorum.
func (c *scene) manyPrecommits() {
	round := c.first
	c.Ignores("precommits from only two validators", Precommit{round, "pink"}, c.Others[1:]...)
	for i := range largecase.Size {
		c.Tell(Precommit{round + 1 + i, "grey"}, c.Others[0])
	}
	c.Reacts("many precommits of one validator for later rounds")
	c.Tell(Precommit{round, "pink"}, c.Others[0])
	c.Reacts(fmt.Sprintf("precommits from three validators, with %d others before the third", largecase.Size), Decided{"pink"})
}

// proposes locks the validator after its first turn to propose or, with every other
// seed, in round 1.
func proposes(s *play.Stage) *play.Problem {
	c := enter(s)
	turn, locked := int(c.Me)+1, 1
	if turn == 1 || s.Config.Seed%2 == 0 {
		if turn > 1 {
			c.begin(1)
			c.offer(Propose{Round: 1, Value: "teal"})
			c.Reacts("the proposal of a new value", Prevote{1, "teal"})
		}
		c.begin(turn)
		c.Reacts("its turn to propose began", Propose{Round: turn, Value: wish}, Prevote{turn, wish})
		locked = turn + 1 + s.Rand.IntN(3)
		turn += Validators
	}
	c.lock(locked)
	c.begin(turn)
	c.Reacts("its turn to propose began, while it was locked on pink", Propose{turn, "pink", locked, c.proof(locked)}, Prevote{turn, "pink"})
	c.Ignores("a precommit for the next round", Precommit{turn + 1, "pink"}, c.Others[0])
	c.begin(turn + 1)
	c.Tell(Precommit{turn + 1, "pink"}, c.Others...)
	c.Reacts("three precommits, one of which had also arrived early", Decided{"pink"})
	return converse(s, false)
}

func remembers(s *play.Stage) *play.Problem {
	if restart(s, true, 0); !s.Failed() {
		restart(s, false, 0)
	}
	if !s.Failed() {
		restart(s, s.Config.Seed%2 == 1, 1+int(s.Config.Seed/2%6))
	}
	if s.Config.Seed%4 == 0 && !s.Failed() {
		newScene(s).relock(1 + int(s.Config.Seed/4%3))
	}
	return converse(s, true)
}

// relock crashes a validator after the first few writes of its second lock. It may then have either lock.
func (c *scene) relock(writes int) {
	c.lock(c.first)
	c.begin(c.first + 1)
	crash := sim.CrashAfter(0, c.Me, writes)
	crash.Kept = &writes
	c.Apply(crash)
	c.Tell(Prevote{c.first + 1, "grey"}, c.Others...)
	c.Run(10 * ms)
	c.Reboot(c.Me)
	c.begin(c.first + 3)
	for _, e := range c.Said() {
		if p, _ := e.Value.(Propose); p.ValidRound > 0 && !Quorum(p.Votes, p.ValidRound, p.Value) {
			c.Fail(e.At, "mixed locks", "V%d crashed while it saved a new lock, and then proposed %s with a ValidRound of %d that its Votes do not prove.", c.Me, p.Value, p.ValidRound)
		}
	}
}

// restart crashes a validator that votes or locks, after the given number of effects,
// or after all of them if that is 0. After the restart it is bound by what another one
// has heard from it. The later prevotes come last: they may make it give up its lock,
// or not.
func restart(s *play.Stage, locks bool, effects int) {
	c := newScene(s)
	round, next, verb := c.first, c.first, "prevoted"
	what, promise := "the proposal of a new value", any(Prevote{round, "pink"})
	ask := func() { c.offer(Propose{Round: round, Value: "pink"}) }
	if locks {
		ask()
		c.Reacts(what, promise)
		what, promise, next = "prevotes from three validators", Precommit{round, "pink"}, round+1
		verb = "locked on"
		ask = func() { c.Tell(Prevote{round, "pink"}, c.Others[:2]...) }
	}
	bound := true
	if effects == 0 {
		ask()
		c.Reacts(what, promise)
	} else {
		s.Apply(sim.CrashAfter(0, c.Me, effects))
		ask()
		s.Run(10 * ms)
		bound = slices.ContainsFunc(c.Said(), func(e sim.Event) bool { return e.Value == promise })
	}
	s.Reboot(c.Me)
	c.begin(next)
	c.offer(Propose{Round: next, Value: "grey"})
	if bound {
		reason := fmt.Sprintf("a restart, since it had %s pink in round %d before the crash", verb, round)
		c.recalls(func() { c.reactsAs("a restart, since it had voted for pink before the crash", reason) })
	}
	if bound && next > round {
		c.recalls(func() {
			c.begin(round + 3)
			c.Reacts("a restart, although it had locked on pink before the crash", Propose{round + 3, "pink", round, c.proof(round)}, Prevote{round + 3, "pink"})
		})
	}
	c.begin(round + 4)
	c.Said()
	c.offer(Propose{round + 4, "grey", round + 1, quorum(s.Rand, round+1, "grey")})
	c.Reacts("a proposal that conflicts with its vote from before the crash, with later prevotes", Prevote{round + 4, "grey"})
}

const liar sim.ID = 3

// together has the liar help one validator to decide, which is then cut off, and
// the others to another value.
func together(s *play.Stage) *play.Problem {
	s.Config.Link.Latency = sim.Constant(5 * ms)
	for id, value := range []string{"red", "blue", "green"} {
		s.RequestAt(0, sim.ID(id), Wish{value})
	}
	lies := &play.Cast{}
	if s.Config.Seed%3 == 0 {
		// V2 locks red in round 1, unheard. In round 2 V1 decides blue, with V0 and
		// the liar, and vanishes. In round 3 V2 proposes red, with a true proof.
		s.Config.Faults = []sim.Fault{
			sim.OneWay(90*ms, sim.Group{2}, sim.Group{0, 1}), sim.OneWay(90*ms, sim.Group{0}, sim.Group{1}), sim.Heal(190 * ms),
			sim.Partition(230*ms, sim.Group{1}, sim.Group{0, 2, 3}), sim.Heal(390 * ms),
		}
		lies.Tell(liar, 110*ms, Prevote{1, "red"}, 2)
		lies.Tell(liar, 210*ms, Prevote{2, "blue"}, 0, 1)
		lies.Tell(liar, 220*ms, Precommit{2, "blue"}, 1)
		lies.Tell(liar, 310*ms, Prevote{3, "red"}, 0, 2)
		lies.Tell(liar, 320*ms, Precommit{3, "red"}, 0, 2)
	} else {
		// V0 decides red in round 1, with V2 and the liar, and vanishes. In round 2
		// the liar helps V1 to blue.
		s.Config.Faults = []sim.Fault{
			sim.Partition(90*ms, sim.Group{1}, sim.Group{0, 2, 3}), sim.Heal(130 * ms),
			sim.Partition(130*ms, sim.Group{0}, sim.Group{1, 2, 3}), sim.Heal(390 * ms),
		}
		if s.Config.Seed%3 == 1 {
			s.AddFaults(sim.Crash(130*ms, 2), sim.Restart(140*ms, 2))
		}
		lies.Tell(liar, 110*ms, Prevote{1, "red"}, 0, 2)
		lies.Tell(liar, 120*ms, Precommit{1, "red"}, 0)
		lies.Tell(liar, 210*ms, Prevote{2, "blue"}, 1, 2)
		lies.Tell(liar, 220*ms, Precommit{2, "blue"}, 1, 2)
	}
	s.Open(lies, play.As("Validator", 0, 1, 2))
	return bft.Decided[Precommit](s, []sim.ID{0, 1, 2}, 16*Length, "precommits")
}
