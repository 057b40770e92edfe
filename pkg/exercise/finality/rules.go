package finality

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/bft"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

var rules = []play.Rule{
	{From: "convict", Watch: bft.Watch(judgeEvidence),
		Says: "A validator reports no innocent one: its Evidence is two votes that it holds, and that convict their validator."},
	{From: "convict", Watch: findUnpunished,
		Says: "A validator outputs Evidence as soon as it holds two votes that convict a validator, however old they are."},
	{From: "vote", Watch: bft.Watch(judgeVote),
		Says: "A validator abstains if the target's epoch is not later than the source's, or if the vote could convict it."},
	{From: "crash", Watch: bft.Watch(judgeMemory),
		Says: "A vote that anybody has received is never forgotten, no matter when its validator crashes."},
}

// received reports whether a validator has received a vote, alone or as gossip.
func received(a *bft.Act, vote Vote) bool {
	for _, message := range bft.Heard[any](a) {
		if gossip, _ := message.(Gossip); message == vote || slices.Contains(gossip.Votes, vote) {
			return true
		}
	}
	return false
}

func judgeEvidence(a *bft.Act, e Evidence) *play.Problem {
	switch {
	case a.Kind != sim.EventOutput:
	case !received(a, e.A) || !received(a, e.B):
		return a.Wrong("invented", "output evidence with a vote that it has not received. A is {%v}, and B is {%v}.", e.A, e.B)
	case conflicts([]Vote{e.A}, e.B) == nil:
		return a.Wrong("innocent", "output evidence that is not slashable. A is {%v}, and B is {%v}.", e.A, e.B)
	}
	return nil
}

// findUnpunished gives a validator 1 ms to report an offence. A crash erases the votes that it holds.
func findUnpunished(s *play.Stage) *play.Problem {
	var held []Vote
	for _, e := range s.Events() {
		if e.Node == s.Student && e.Kind == sim.EventCrash {
			held = nil
		}
		vote, ok := e.Value.(Vote)
		if !ok || e.Node != s.Student || e.Kind != sim.EventDeliver || slices.Contains(held, vote) {
			continue
		}
		deadline := e.At + time.Millisecond
		if against := conflicts(held, vote); against != nil && deadline <= s.Now() && !reported(s, vote.Validator, deadline) {
			return s.Accuse(deadline, "unpunished", "output no evidence against V%d, although it has received its votes %v and %v.",
				vote.Validator, against[0].link(), vote.link()).Blame(e.Node, e.Step)
		}
		held = append(held, vote)
	}
	return nil
}

func reported(s *play.Stage, offender sim.ID, by time.Duration) bool {
	for out, e := range play.Outputs[Evidence](s) {
		if out.Node == s.Student && out.At <= by && e.A.Validator == offender {
			return true
		}
	}
	return false
}

// judgeVote allows a validator to forward the votes of others.
func judgeVote(a *bft.Act, vote Vote) *play.Problem {
	switch {
	case vote.Validator != a.Node && received(a, vote):
		return nil
	case vote.Validator != a.Node:
		return a.Wrong("wrong name", "sent a vote in the name of V%d.", vote.Validator)
	case vote.Target.Epoch <= vote.Source.Epoch:
		return a.Wrong("backwards", "voted %v, although a target must be later than its source.", vote.link())
	}
	for e, old := range bft.Said[Vote](a) {
		if e.Step >= a.Booted && conflicts([]Vote{old}, vote) != nil {
			return a.Wrong(offence(old, vote), "cast a %s: first %v, and then %v.", offence(old, vote), old.link(), vote.link())
		}
	}
	return nil
}

// judgeMemory blames the step that sent a vote without saving it.
func judgeMemory(a *bft.Act, vote Vote) *play.Problem {
	for e, old := range bft.Said[Vote](a) {
		if e.Step < a.Booted && vote.Validator == a.Node && conflicts([]Vote{old}, vote) != nil {
			p := a.Wrong("forgets: "+offence(old, vote), "cast a %s: first %v, and after a restart %v.", offence(old, vote), old.link(), vote.link())
			return p.Blame(a.Node, e.Step)
		}
	}
	return nil
}

// offence names what two slashable votes are.
func offence(a, b Vote) string {
	if a.Target.Epoch == b.Target.Epoch {
		return "double vote"
	}
	return "surround vote"
}
