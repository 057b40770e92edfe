package finality

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Every scene ends before the first epoch begins, so a validator votes only when it gets an
// Offer. A crash keeps the first few writes that have not been synced, but never all of them.
var repertoire = play.Repertoire{
	Config: sim.Config{Nodes: Validators, Names: []string{"V0", "V1", "V2", "V3"}, Disk: sim.DiskLaw{Torn: 1}, Budget: sim.Budget{Events: 50_000}},
	Runs:   12,
	Rules:  rules,
	Scenarios: []play.Scenario{
		{Name: "convict", Points: 15, Play: convicts, Expect: "A validator outputs evidence against every validator whose slashable votes it has received, and against no other."},
		{Name: "vote", Points: 15, Play: castsVotes, Expect: "A validator votes from its latest justified checkpoint to every target in a new epoch, and never casts a slashable vote."},
		{Name: "crash", Points: 20, Play: survivesCrashes, Expect: "A validator never casts a slashable vote, no matter when it crashes, and votes again once it has caught up."},
	},
}

// quorum is two thirds of the total of Stake.
const quorum = 8

// scene is a dialogue in which a validator is offered targets.
type scene struct {
	*play.Dialogue
	name      string       // the beginning of every symptom
	justified []Checkpoint // in ascending order
	delivered []Vote       // the votes of the others
	sent      []Vote       // the validator's own votes
	// interrupted are votes during which it crashed. It may have saved them or not.
	interrupted []Vote
	// behind is set from a restart until it has received all votes again. It may have saved
	// some of them, so any justified source is acceptable, and so is not voting.
	behind bool
}

// playScene plays a scene as a new run, unless an earlier one has failed.
func playScene(s *play.Stage, name string, me sim.ID, script func(*scene)) {
	if s.Trial == nil || s.Passed() {
		s.Student = me
		script(&scene{Dialogue: s.Alone(me, "Validator"), name: name, justified: []Checkpoint{{}}})
	}
}

func (c *scene) latest() Checkpoint { return c.justified[len(c.justified)-1] }

func (c *scene) fail(step uint64, symptom, format string, args ...any) {
	if c.name != "random" { // there, the way in which a mistake shows depends on the seed
		symptom = c.name + ": " + symptom
	} else {
		symptom = c.name
	}
	c.Report(c.Accuse(c.Now(), symptom, format, args...).Blame(c.Me, step))
}

// observe lets time pass and judges the votes that the validator sends. due is the only
// new vote that it may cast. observe returns the validators to which it sent that vote.
func (c *scene) observe(d time.Duration, due Vote) (told []sim.ID) {
	c.Run(d)
	for _, e := range c.Said() {
		vote, ok := e.Value.(Vote)
		if !ok || e.Kind != sim.EventSend || vote.Validator != c.Me || c.Problem != nil {
			continue
		}
		if vote == due {
			told = append(told, e.Peer)
		}
		if slices.Contains(c.sent, vote) {
			continue
		}
		stale := c.behind && slices.Contains(c.justified, vote.Source) && vote == Vote{c.Me, vote.Source, due.Target}
		switch {
		case vote == due || stale || slices.Contains(c.interrupted, vote):
		case due == Vote{}:
			c.fail(e.Step, "unasked", "voted %v without having been given a target.", vote.link())
		case due.Target.Epoch <= due.Source.Epoch || conflicts(c.sent, due) != nil:
			c.fail(e.Step, "wrong vote", "voted %v, but should have abstained: its latest justified checkpoint is %v, and it may not vote from there to %v.", vote.link(), due.Source, due.Target)
		default:
			c.fail(e.Step, "wrong vote", "did not vote from the latest justified checkpoint to the given target. Expected: %v. Yours: %v.", due.link(), vote.link())
		}
		c.sent = append(c.sent, vote)
	}
	return told
}

// offer gives the validator each target in turn, faster than its votes can return to it.
// It may refuse a target in an epoch that its votes have already reached.
func (c *scene) offer(targets ...Checkpoint) {
	for _, target := range targets {
		due := Vote{c.Me, c.latest(), target}
		reaches := func(v Vote) bool { return v.Target.Epoch >= target.Epoch }
		old := slices.ContainsFunc(c.sent, reaches) || slices.ContainsFunc(c.interrupted, reaches)
		c.Request(c.Me, Offer{target})
		told := c.observe(10*time.Microsecond, due)
		if old || c.behind || target.Epoch <= due.Source.Epoch || conflicts(c.sent, due) != nil || conflicts(c.interrupted, due) != nil {
			continue
		}
		if slices.ContainsFunc(c.Others, func(id sim.ID) bool { return !slices.Contains(told, id) }) {
			c.fail(play.LastStep, "no vote", "did not send the vote %v to all validators, although it is safe.", due.link())
		}
	}
}

func (c *scene) deliver(votes []Vote) {
	for _, vote := range votes {
		c.Tell(vote, c.Others[0])
	}
	c.observe(2*time.Millisecond, Vote{})
}

// justify delivers just enough votes to justify a later target, counting the validator's
// own, and does nothing if the others lack the stake. The targets in meanwhile, which
// must be different ones, are offered while the last vote is still missing.
func (c *scene) justify(target Checkpoint, meanwhile ...Checkpoint) {
	stake, voted := Stake(), 0
	if slices.Contains(c.sent, Vote{c.Me, c.latest(), target}) {
		voted = stake[c.Me]
	}
	votes := votesOf(shuffled(c.Rand, c.Others), c.latest(), target)
	for i, vote := range votes {
		if voted += stake[vote.Validator]; voted >= quorum {
			c.delivered = append(c.delivered, votes[:i+1]...)
			c.deliver(votes[:i])
			c.offer(meanwhile...)
			c.deliver(votes[i : i+1])
			c.justified = append(c.justified, target)
			return
		}
	}
}

// advance offers and then justifies the red checkpoint of each epoch.
func (c *scene) advance(epochs ...int) {
	for _, epoch := range epochs {
		c.offer(red(epoch))
		c.justify(red(epoch))
	}
}

// offerRivals offers the blue checkpoint of every epoch up to the last.
func (c *scene) offerRivals(last int) {
	for epoch := 1; epoch <= last; epoch++ {
		c.offer(blue(epoch))
	}
}

func (c *scene) reboot() {
	c.Reboot(c.Me)
	c.behind = true
	c.observe(0, Vote{})
}

// interrupt offers a target, and crashes the validator after so many effects.
func (c *scene) interrupt(target Checkpoint, effects int) {
	due := Vote{c.Me, c.latest(), target}
	c.observe(2*time.Millisecond, Vote{})
	c.Apply(sim.CrashAfter(0, c.Me, effects))
	c.Request(c.Me, Offer{target})
	c.observe(10*time.Microsecond, due)
	if target.Epoch > due.Source.Epoch && conflicts(c.sent, due) == nil {
		c.interrupted = append(c.interrupted, due)
	}
	c.reboot()
}

// catchUp delivers again all votes with targets up to an epoch.
func (c *scene) catchUp(epoch int) {
	c.deliver(slices.DeleteFunc(slices.Concat(c.sent, c.delivered), func(v Vote) bool { return v.Target.Epoch > epoch }))
	c.behind = epoch < c.latest().Epoch
}

// everything is later than any epoch of a scene.
const everything = 1000

func castsVotes(s *play.Stage) *play.Problem {
	me, small := s.Student, sim.ID(1+s.Rand.IntN(Validators-1)) // the others are a supermajority without a small one
	playScene(s, "first votes", small, func(c *scene) {
		c.offer(red(1), red(2))
		c.justify(red(3), red(4))
		c.offer(red(5))
	})
	playScene(s, "own stake", 0, func(c *scene) { c.advance(1, 2, 4, 5) })
	playScene(s, "old targets", small, func(c *scene) {
		c.deliver([]Vote{{c.Others[1], red(0), red(1)}})
		c.justify(red(2))
		c.offer(red(2), blue(2), red(1), red(3))
		c.justify(red(3))
		c.offer(red(4))
		c.deliver([]Vote{{c.Others[1], red(0), blue(1)}}) // an offence in an epoch that is long settled
	})
	playScene(s, "rival", me, func(c *scene) { c.offer(red(1), blue(1), red(1), red(2)) })
	playScene(s, "earlier votes", small, func(c *scene) {
		c.offer(red(1), red(2), red(6), blue(2), blue(1), red(5))
		c.justify(red(2))
		c.offer(red(4), red(6), red(7))
	})
	playScene(s, "guilty voters", small, func(c *scene) {
		for _, id := range c.Others {
			c.delivered = append(c.delivered, Vote{id, red(0), Checkpoint{1, fmt.Sprint("fork of n", id)}})
		}
		c.deliver(c.delivered)
		c.advance(1, 2)
	})
	playScene(s, "random", me, func(c *scene) { c.improvise(false) })
	if largecase.In(s.Config.Seed, 12) {
		playScene(s, "random", small, func(c *scene) {
			for epoch := range 40 {
				c.offer(red(epoch + 1))
			}
			c.offerRivals(41)
		})
	}
	return s.Problem
}

func survivesCrashes(s *play.Stage) *play.Problem {
	me := s.Student
	playScene(s, "after a vote", me, func(c *scene) {
		c.offer(red(1))
		c.reboot()
		c.catchUp(everything)
		c.offer(blue(1), red(1), red(2))
	})
	playScene(s, "after several votes", me, func(c *scene) {
		c.advance(1, 2, 3)
		c.reboot()
		c.offer(red(4), blue(1))
		c.catchUp(1)
		c.offer(red(4), blue(2))
		c.catchUp(everything)
		c.advance(4, 5)
	})
	playScene(s, "after a late vote", me, func(c *scene) {
		c.offer(red(3), red(2))
		c.reboot()
		c.offerRivals(4)
	})
	playScene(s, "during a vote", me, func(c *scene) {
		for effects := 1; effects <= 8; effects++ {
			c.interrupt(red(effects), effects)
			c.behind = false // nothing has been justified
			if s.Config.Seed%3 == 0 {
				c.offer(red(effects)) // a vote that is only repeated must also be on disk
				c.reboot()
				c.behind = false
			}
			c.offer(Checkpoint{max(1, effects-1), "grey"}) // the interrupted write must not have erased an earlier vote
			c.offer(blue(effects), red(effects))
		}
	})
	playScene(s, "random", me, func(c *scene) { c.improvise(true) })
	if largecase.In(s.Config.Seed, 12) {
		playScene(s, "after many votes", me, func(c *scene) {
			for epoch := range largecase.Size {
				// Each crash also erases the received votes, which a validator counts for every offer.
				if c.offer(red(epoch + 1)); (epoch+1)%(largecase.Size/10) == 0 {
					c.reboot()
					c.behind = false // nothing has been justified
				}
			}
			c.offer(blue(1), blue(largecase.Size/2), blue(largecase.Size), red(largecase.Size+1))
		})
	}
	if s.Config.Seed%12 == 1 && s.Passed() {
		together(s)
	}
	return s.Problem
}

// together runs four validators by the clock. First exactly two thirds of the stake are
// online. Then validators restart just before they are due to vote, with no time to catch up.
func together(s *play.Stage) {
	const tenth = Length / 10
	s.Config.Link.Latency = sim.Uniform(0, tenth)
	for _, id := range []sim.ID{2, 3} {
		s.AddFaults(sim.Crash(s.Between(22*tenth, 29*tenth), id), sim.Restart(s.Between(47*tenth, 49*tenth), id))
	}
	s.AddFaults(sim.Crash(58*tenth, 0), sim.Restart(59*tenth, 0))
	s.Open(nil, play.As("Validator", 0, 1, 2, 3))
	for _, epoch := range []int{4, 8} {
		s.Run(time.Duration(epoch)*Length + 7*tenth - s.Now())
		finalised := 0
		for out, status := range play.Outputs[Status](s) {
			if out.Node == 0 {
				finalised = status.Finalised.Epoch
			}
		}
		if finalised != epoch-1 {
			p := play.Wrong(s.Now(), "together", "V0 has finalised the wrong epoch in a run with four of your validators. Expected: %d. Yours: %d.", epoch-1, finalised)
			s.Report(p.Blame(0, play.LastStep))
		}
	}
}

// improvise offers targets around the latest justified epoch in random order. Only red
// checkpoints are justified.
func (c *scene) improvise(crashes bool) {
	for i := 0; i < 24 && !c.Failed(); i++ {
		next := c.latest().Epoch + 1
		target := []func(int) Checkpoint{red, red, blue}[c.Rand.IntN(3)](max(1, next-1+c.Rand.IntN(5)))
		switch n := c.Rand.IntN(12); {
		case n < 3:
			c.advance(next + n/2)
		case n < 5:
			c.justify(red(next + n - 3))
		case n == 5 && crashes:
			c.interrupt(target, 1+c.Rand.IntN(7))
			c.catchUp(c.Rand.IntN(next))
			c.offer(blue(target.Epoch), red(next+c.Rand.IntN(3)))
			c.catchUp(everything)
		default:
			c.offer(target)
		}
	}
	if crashes {
		c.reboot()
	}
	c.offerRivals(c.latest().Epoch + 5)
}
