package finality

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/casper"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

var slashableCheck = exercise.Check{
	Name: "slashable", Points: 15, Runs: 4, Run: judgeSlashable,
	Expect: "Two different votes of one validator are slashable if their targets are in the same epoch, or if either surrounds the other.",
}

// conflicts returns those of the votes that package casper finds slashable together with v.
func conflicts(votes []Vote, v Vote) (found []Vote) {
	checkpoint := func(c Checkpoint) casper.Checkpoint {
		var digest consensus.Digest
		for _, b := range []byte(c.Block) {
			digest = digest*257 + consensus.Digest(b)
		}
		return casper.Checkpoint{Epoch: c.Epoch, Block: digest}
	}
	vote := func(v Vote) casper.Vote {
		return casper.Vote{Validator: v.Validator, Source: checkpoint(v.Source), Target: checkpoint(v.Target)}
	}
	converted := vote(v)
	for _, other := range votes {
		if other.Validator == v.Validator && casper.Slashable(vote(other), converted) {
			found = append(found, other)
		}
	}
	return found
}

// relations describe how two votes can be related, the simplest first.
var relations = []string{
	"one vote follows the other", "the votes have different targets in the same epoch", "the votes are identical",
	"the votes have the same target but different sources", "A surrounds B", "B surrounds A",
	"the sources are in the same epoch, so neither vote surrounds the other", "the votes overlap, but neither surrounds the other",
	"the votes are by different validators",
}

// relation returns the index in relations that describes two votes.
func relation(e Evidence, slashable bool) int {
	a, b := e.A, e.B
	switch {
	case a.Validator != b.Validator:
		return 8
	case a == b:
		return 2
	case a.Target == b.Target:
		return 3
	case a.Target.Epoch == b.Target.Epoch:
		return 1
	case slashable && a.Target.Epoch > b.Target.Epoch:
		return 4
	case slashable:
		return 5
	case a.Source.Epoch == b.Source.Epoch:
		return 6
	case a.Target.Epoch > b.Source.Epoch && b.Target.Epoch > a.Source.Epoch:
		return 7
	}
	return 0
}

// pairs returns every way to place two votes on four epochs, on the same branch and on
// different ones.
func pairs(r *sim.Rand, seed uint64) (list []Evidence) {
	epochs := []int{int(seed%2) * (1 + r.IntN(100))}
	for i := range 3 {
		epochs = append(epochs, epochs[i]+1+int(seed/2%2)*r.IntN(50))
	}
	var links []link
	for i, source := range epochs {
		for _, target := range epochs[i+1:] {
			links = append(links, link{red(source), red(target)})
		}
	}
	ids := r.Perm(Validators)
	one, other := sim.ID(ids[0]), sim.ID(ids[1])
	for _, a := range links {
		for _, b := range links {
			source, target := blue(b.source.Epoch), blue(b.target.Epoch)
			if source.Epoch == 0 {
				source = b.source // there is only one genesis block
			}
			for _, vote := range []Vote{
				{one, b.source, b.target}, {one, b.source, target}, {one, source, b.target}, {one, source, target}, {other, b.source, target},
			} {
				list = append(list, Evidence{Vote{one, a.source, a.target}, vote})
			}
		}
	}
	return list
}

// judgeSlashable reports the simplest relation for which the answer is wrong.
func judgeSlashable(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
	outcome, simplest := exercise.Outcome{Passed: true}, len(relations)
	for _, e := range pairs(sim.NewRand(seed), seed) {
		want := conflicts([]Vote{e.A}, e.B) != nil
		if i := relation(e, want); i < simplest && exercise.Call[bool](s, "Slashable", e) != want {
			simplest = i
			outcome = exercise.Outcome{Symptom: relations[i], Message: fmt.Sprintf("Slashable returned %t, although %s. A is %v, and B is %v.", !want, relations[i], e.A.link(), e.B.link())}
		}
	}
	return outcome
}

// convicts shows a validator two short lists of votes and a long one, each in a new run.
// With some seeds, a still longer list follows.
func convicts(s *play.Stage) *play.Problem {
	show(s, func(ids []sim.ID) []Vote {
		return append(votesOf(ids[:3], red(0), red(1)), Vote{ids[2], red(0), blue(1)})
	})
	show(s, func(ids []sim.ID) []Vote {
		return slices.Concat(votesOf(ids, red(1), red(2)), votesOf(ids, red(2), red(3)), votesOf(ids[:2], red(1), blue(2)))
	})
	show(s, func(ids []sim.ID) []Vote { return history(s.Rand, ids, 4+int(s.Config.Seed/3%4)*4) })
	if largecase.In(s.Config.Seed, 12) {
		show(s, distantOffence)
	}
	return s.Problem
}

// distantOffence returns a double vote whose halves are separated by many votes of the same validator.
func distantOffence(ids []sim.ID) (votes []Vote) {
	for epoch := range largecase.Size {
		votes = append(votes, Vote{ids[0], red(epoch), red(epoch + 1)})
	}
	return append(votes, Vote{ids[0], red(0), blue(1)})
}

// history returns honest votes for so many epochs, mixed with one more vote of each
// validator. That vote conflicts with at most one other, so that there is no second
// chance to convict.
func history(r *sim.Rand, ids []sim.ID, epochs int) (votes []Vote) {
	for source, target := 0, 1; target <= epochs; target++ {
		votes = append(votes, votesOf(ids, red(source), red(target))...)
		if r.IntN(4) > 0 {
			source = target
		}
	}
	for _, id := range ids {
		source := r.IntN(1 + r.IntN(epochs))
		extra := Vote{id, red(source), blue(source + 1 + r.IntN(4))}
		if source > 0 && r.IntN(3) == 0 {
			extra.Source = blue(source)
		}
		against := shuffled(r, conflicts(votes, extra))
		if len(against) > 0 && r.IntN(5) > 0 {
			against = against[1:]
		}
		votes = append(slices.DeleteFunc(votes, func(v Vote) bool { return slices.Contains(against, v) }), extra)
	}
	switch r.IntN(3) {
	case 0:
		votes = shuffled(r, votes)
	case 1:
		slices.Reverse(votes)
	}
	return votes
}

// show forwards votes to a validator one at a time, some of them twice, in a new run. The last
// of the ids is its own, since a second machine may have its key.
func show(s *play.Stage, votesBy func(ids []sim.ID) []Vote) {
	if s.Trial != nil && !s.Passed() {
		return
	}
	d := s.Alone(s.Student, "Validator")
	for _, vote := range votesBy(append(slices.Clone(d.Others), d.Me)) {
		if s.Rand.IntN(8) == 0 {
			d.Tell(vote, d.Others[0])
		}
		d.Hears(vote, d.Others[s.Rand.IntN(len(d.Others))])
	}
}
