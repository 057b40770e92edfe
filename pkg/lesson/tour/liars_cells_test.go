package tour

// This file has the protocols of the cells of chapter 3, for the tests of their scenes.

import (
	"time"

	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

type Witness struct {
	lesson.Idle
	signs  bool
	blames string
	heard  Vote // directly from the voter
}

func (w *Witness) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case Payment:
		vote := Vote{Payment: m, By: env.ID()}
		if w.signs {
			vote.Signature = env.Sign(m)
		}
		sim.Broadcast(env, vote)
	case Vote:
		if from == m.By {
			w.heard = m
			for _, peer := range env.Peers() {
				if peer != from {
					env.Send(peer, m)
				}
			}
		} else if w.heard != (Vote{}) && m.Payment != w.heard.Payment {
			env.Output(Refused{Payment: w.heard.Payment})
			w.blame(env, from, m)
		}
	}
}

// blame outputs the ID of the computer that this one takes for the liar.
func (w *Witness) blame(env sim.Env, messenger sim.ID, vote Vote) {
	switch {
	case sim.Verify(vote.By, vote.Payment, vote.Signature):
		env.Output(vote.By) // it has signed two different votes
	case w.signs, w.blames == "the messenger":
		env.Output(messenger)
	case w.blames == "the voter":
		env.Output(vote.By)
	}
}

var whoLiesCell = newCell(func() {
	blames := nb.Choice("Tokyo blames", "nobody", "the voter", "the messenger")
	signs := nb.Choice("signatures", "off", "on") == "on"
	Play("who-lies", func(sim.ID) sim.Node {
		return &Witness{signs: signs, blames: blames}
	})
})

type Voter struct {
	lesson.Idle
	quorum            string
	hasVoted, isFinal bool
	votes             lesson.Tally
}

func (v *Voter) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case Payment:
		if !v.hasVoted {
			v.hasVoted = true
			lesson.SendAll(env, Vote{Payment: m})
		}
	case Vote:
		votes := v.votes.Add(m.Payment, from)
		if !v.isFinal && v.isQuorum(votes, len(env.Peers())+1) {
			v.isFinal = true
			env.Output(Accepted{Payment: m.Payment})
		}
	}
}

func (v *Voter) isQuorum(votes, computers int) bool {
	switch v.quorum {
	case "over half":
		return 2*votes > computers
	case "all":
		return votes == computers
	}
	return 3*votes > 2*computers
}

var twoThirdsCell = newCell(func() {
	quorum := nb.Choice("votes for a sale", "over two thirds", "over half", "all")
	Play("two-thirds", func(sim.ID) sim.Node { return &Voter{quorum: quorum} })
})

type Proposal struct{ Round int }
type Ballot struct{ Round int }

type Validator struct {
	lesson.Idle
	timeout, growth time.Duration
	round           int
	payment         Payment
	ballots         lesson.Tally
}

func (v *Validator) Receive(env sim.Env, from sim.ID, message any) {
	if payment, ok := message.(Payment); ok {
		v.payment = payment
		v.startRound(env)
	}
	switch message { // messages of earlier rounds are ignored
	case Proposal{v.round}:
		lesson.SendAll(env, Ballot{v.round})
	case Ballot{v.round}:
		if v.ballots.Add(message, from) == 3 {
			env.CancelTimer("round")
			env.Output(Accepted{Payment: v.payment})
		}
	}
}

func (v *Validator) Timer(env sim.Env, _ string) {
	v.timeout += v.growth
	v.round++
	v.startRound(env)
}

func (v *Validator) startRound(env sim.Env) {
	env.SetTimer("round", v.timeout)
	if leader := sim.ID(v.round % 4); env.ID() == leader {
		lesson.SendAll(env, Proposal{v.round})
	}
}

var timeoutsCell = newCell(func() {
	var growth time.Duration
	if nb.Choice("the timeout", "is fixed", "grows") == "grows" {
		growth = 2 * time.Second
	}
	Play("timeouts", func(sim.ID) sim.Node {
		return &Validator{timeout: 2 * time.Second, growth: growth}
	})
})
