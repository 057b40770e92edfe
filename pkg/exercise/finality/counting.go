package finality

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/sim"
)

// The inputs of the two checks in this file are constructed so that the answer is known.

var supermajorityCheck = exercise.Check{
	Name: "supermajority", Points: 15, Runs: 8, Run: judgeSupermajority,
	Expect: "There is a supermajority if validators with at least two thirds of the total stake have voted for exactly this source and target.",
}

var finaliseCheck = exercise.Check{
	Name: "finalise", Points: 20, Runs: 8, Run: judgeProgress,
	Expect: "A supermajority from a justified source justifies its target, and finalises the source if the target is in the very next epoch.",
}

func red(epoch int) Checkpoint {
	if epoch == 0 {
		return Checkpoint{}
	}
	return Checkpoint{epoch, "red"}
}

func blue(epoch int) Checkpoint { return Checkpoint{epoch, "blue"} }

func votesOf(voters []sim.ID, source, target Checkpoint) (votes []Vote) {
	for _, id := range voters {
		votes = append(votes, Vote{id, source, target})
	}
	return votes
}

func shuffled[T any](r *sim.Rand, list []T) []T {
	result := make([]T, len(list))
	for i, j := range r.Perm(len(list)) {
		result[i] = list[j]
	}
	return result
}

// electorate is a set of validators in two groups.
type electorate struct {
	stake        []int
	voters, rest []sim.ID
}

// newElectorate divides the stake voted unevenly among so many voters, and the stake
// withheld among so many others. Everybody gets at least 1.
func newElectorate(r *sim.Rand, voters, voted, others, withheld int) electorate {
	e := electorate{stake: make([]int, voters+others)}
	ids := r.Perm(len(e.stake))
	deal := func(ids []int, stake int) (group []sim.ID) {
		for i, id := range ids {
			e.stake[id] = stake
			if left := len(ids) - 1 - i; left > 0 {
				e.stake[id] = 1 + r.IntN((stake-left+1)/2)
			}
			stake -= e.stake[id]
			group = append(group, sim.ID(id))
		}
		return group
	}
	e.voters, e.rest = deal(ids[:voters], voted), deal(ids[voters:], withheld)
	return e
}

// held returns the stake of a group.
func (e electorate) held(group []sim.ID) (stake int) {
	for _, id := range group {
		stake += e.stake[id]
	}
	return stake
}

func judgeSupermajority(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
	r := sim.NewRand(seed)
	third, large, epoch := 5+r.IntN(20), 100_000_000+r.IntN(100_000_000), 1+r.IntN(5)
	source, target := red(epoch), red(epoch+1+r.IntN(2))
	exact, short := newElectorate(r, 3, 2*third, 2, third), newElectorate(r, 3, 2*third-3, 2, third+3)
	type tallyCase struct {
		about string
		want  bool
		electorate
		extra []Vote
	}
	cases := []tallyCase{
		{"all of the stake has voted", true, newElectorate(r, 3, third, 0, 0), nil},
		{"nobody has voted", false, newElectorate(r, 0, 0, 3, third), nil},
		{"one validator holds three quarters of the stake", true, newElectorate(r, 1, 3*third, 4, third), nil},
		{"most validators have voted, but they hold little stake", false, newElectorate(r, 4, third, 1, 2*third), nil},
		{"more than half has voted, but less than two thirds", false, newElectorate(r, 2, 3*third, 2, 2*third), nil},
		{"exactly two thirds of the stake have voted", true, exact, nil},
		{"exactly two thirds of the stake have voted", true, newElectorate(r, 2, 2*large, 2, large), nil},
		{"just under two thirds of the stake have voted", false, newElectorate(r, 3, 2*third-1, 1, third), nil},
		{"just under two thirds of the stake have voted", false, newElectorate(r, 2, 2*large-1, 2, large), nil},
		{"just over two thirds of the stake have voted", true, newElectorate(r, 2, 2*third+1, 2, third), nil},
		{"votes are repeated", false, short, votesOf(short.voters, source, target)},
		{"votes are repeated", true, exact, votesOf(exact.voters, source, target)},
		{"some votes have another target", false, short, votesOf(short.rest, source, red(target.Epoch+1))},
		{"some votes have another source", false, short, votesOf(short.rest, red(epoch-1), target)},
		{"some votes name another block", false, short, votesOf(short.rest, source, blue(target.Epoch))},
		{"some votes name another block", false, short, votesOf(short.rest, blue(epoch), target)},
		{"the voters have also cast other votes", true, exact, votesOf(exact.voters, source, blue(target.Epoch))},
	}
	if largecase.In(seed, 8) {
		const about = "there are hundreds of validators, whose votes may be repeated"
		enough, lacking := newElectorate(r, largecase.Size, 200*third, 20, 100*third), newElectorate(r, largecase.Size, 200*third-1, 20, 100*third)
		cases = append(cases, tallyCase{about, true, enough, nil}, tallyCase{about, false, lacking, votesOf(lacking.voters, source, target)})
	}
	for _, c := range cases {
		t := Tally{c.stake, shuffled(r, append(votesOf(c.voters, source, target), c.extra...)), source, target}
		if exercise.Call[bool](s, "Supermajority", t) != c.want {
			return exercise.Outcome{Symptom: c.about, Message: fmt.Sprintf("Supermajority is wrong when %s. The votes that count hold %d of %d units of stake. Expected: %t. Yours: %t.",
				c.about, c.held(c.voters), c.held(c.voters)+c.held(c.rest), c.want, !c.want)}
		}
	}
	return exercise.Outcome{Passed: true}
}

// listed returns the first items of a list as text.
func listed[T any](items []T) string {
	const most = 4
	var parts []string
	for _, item := range items[:min(most, len(items))] {
		parts = append(parts, fmt.Sprint(item))
	}
	if len(items) > most {
		parts = append(parts, fmt.Sprintf("and %d more", len(items)-most))
	}
	return cmp.Or(strings.Join(parts, ", "), "none")
}

// link is the source and target of some votes.
type link struct{ source, target Checkpoint }

func (l link) String() string { return fmt.Sprintf("%v → %v", l.source, l.target) }

func (v Vote) link() link { return link{v.Source, v.Target} }

// path returns the links between consecutive red checkpoints of these epochs.
func path(epochs ...int) (links []link) {
	for i := 1; i < len(epochs); i++ {
		links = append(links, link{red(epochs[i-1]), red(epochs[i])})
	}
	return links
}

// progressCase has a supermajority for each link in full. The links in most lack one
// voter, who has voted for those in few instead.
type progressCase struct {
	about           string
	want            Status
	full, most, few []link
	voters          int // how many validators form a supermajority; 0 means two or three
}

// mistaken describes a wrong result.
func (c progressCase) mistaken(got Status) string {
	field, want, yours := "Justified", c.want.Justified, got.Justified
	if want == yours {
		field, want, yours = "Finalised", c.want.Finalised, got.Finalised
	}
	return fmt.Sprintf("Progress is wrong for these supermajorities: %s. Expected %s: %v. Yours: %v. Note that %s.", listed(c.full), field, want, yours, c.about)
}

func progressCases(r *sim.Rand) []progressCase {
	status := func(justified, finalised int) Status { return Status{red(justified), red(finalised)} }
	long := []int{0}
	for range 12 + r.IntN(6) {
		long = append(long, long[len(long)-1]+1+r.IntN(3))
	}
	last := long[len(long)-1]
	return []progressCase{
		{about: "there are no votes"},
		{about: "the genesis block is justified from the start", want: status(1, 0), full: path(0, 1)},
		{about: "a link to the next epoch finalises its source", want: status(2, 1), full: path(0, 1, 2)},
		{about: "the result must name the latest checkpoints", want: status(4, 3), full: path(0, 1, 2, 3, 4)},
		{about: "the result must name the latest checkpoints", want: status(5, 4), full: append(path(0, 4, 5), path(0, 1, 2, 3)...)},
		{about: "a link needs a supermajority", want: status(1, 0), full: path(0, 1), most: path(1, 2)},
		{about: "a link that skips an epoch justifies its target but finalises nothing", want: status(3, 0), full: path(0, 1, 3)},
		{about: "a link that skips an epoch justifies its target but finalises nothing", want: status(4, 1), full: path(0, 1, 2, 4)},
		{about: "finality resumes after a skipped epoch", want: status(3, 2), full: path(0, 2, 3), most: path(0, 1)},
		{about: "a link from a source that is not justified has no effect", want: status(1, 0), full: append(path(0, 1), path(2, 3)...)},
		{about: "a link from a source that is not justified has no effect", full: path(1, 2, 3), most: path(0, 1)},
		{about: "a link from a source that is not justified has no effect", want: status(2, 0), full: append(path(0, 2), path(1, 3)...)},
		{about: "a link from a source that is not justified has no effect", want: status(4, 3), full: append(path(1, 2), path(0, 3, 4)...)},
		{about: "consecutive checkpoints can have different blocks", want: Status{blue(2), red(1)}, full: append(path(0, 1), link{red(1), blue(2)})},
		{about: "justifying one block does not justify another block of the same epoch", want: status(1, 0), full: append(path(0, 1), link{blue(1), blue(2)})},
		{about: "any justified checkpoint can be a source", want: Status{blue(3), red(1)}, full: append(path(0, 1, 2), link{red(1), blue(3)})},
		{about: "any justified checkpoint can be a source", want: Status{blue(4), red(2)}, full: append(path(0, 1, 2, 3), link{red(0), blue(4)})},
		{about: "finalisation requires a link between the two epochs", want: status(3, 0), full: append(path(0, 2), path(0, 3)...)},
		{about: "finalisation requires a link between the two epochs", want: status(4, 0), full: append(path(0, 1, 3), path(1, 4)...)},
		{about: "votes with different sources do not add up", want: status(1, 0), full: path(0, 1), most: path(1, 2), few: path(0, 2)},
		{about: "a link counts even if its target is already justified", want: status(3, 2), full: append(path(0, 2, 3), path(0, 3)...)},
		{about: "a chain can have many links", want: status(last+1, last), full: path(append(long, last+1)...), most: path(last+1, last+2)},
		{about: "another block of epoch 0 is not the genesis block", full: []link{{blue(0), blue(1)}, {blue(1), blue(2)}}},
	}
}

// largeProgressCases returns cases with high epochs, many epochs and many validators.
func largeProgressCases() []progressCase {
	const high, distant = 1 << 30, "a justified checkpoint remains a source, however old it is"
	epochs := make([]int, largecase.Size+1)
	for i := range epochs {
		epochs[i] = i
	}
	return []progressCase{
		{about: distant, want: Status{blue(high), red(largecase.Size - 1)}, full: append(path(epochs...), link{red(1), blue(high)}), voters: 1},
		{about: "there are many validators, and each counts once", want: Status{Justified: red(1)}, full: path(0, 1), most: path(1, 2), voters: 70},
	}
}

func judgeProgress(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
	r := sim.NewRand(seed)
	cases := progressCases(r)
	if largecase.In(seed, 8) {
		cases = append(cases, largeProgressCases()...)
	}
	for _, c := range cases {
		third := 3 + r.IntN(20)
		if c.voters > 1 {
			third = c.voters / 2 // every voter has a stake of 1
		}
		e := newElectorate(r, cmp.Or(c.voters, 2+r.IntN(2)), 2*third, 2, third)
		var votes []Vote
		for _, l := range c.full {
			votes = append(votes, votesOf(e.voters, l.source, l.target)...)
		}
		for _, l := range c.most {
			votes = append(votes, votesOf(slices.Repeat(e.voters[1:], 2), l.source, l.target)...)
		}
		for _, l := range c.few {
			votes = append(votes, votesOf(e.voters[:1], l.source, l.target)...)
		}
		votes = shuffled(r, votes)
		progress := func() Status {
			return exercise.Call[Status](s, "Progress", View{slices.Clone(e.stake), slices.Clone(votes)})
		}
		got := progress()
		if got == c.want {
			continue
		}
		if c.voters == 0 && varies(progress, got) { // a large case would take too long
			return exercise.Outcome{Symptom: "varies", Message: fmt.Sprintf("Progress returns different results for the same votes, with these supermajorities: %s. "+
				"Go ranges over a map in random order, but a source must be justified before its link is counted.", listed(c.full))}
		}
		return exercise.Outcome{Symptom: c.about, Message: c.mistaken(got)}
	}
	return exercise.Outcome{Passed: true}
}

// varies reports whether more calls give another result. A small map often repeats its order.
func varies(progress func() Status, first Status) bool {
	for range 100 {
		if progress() != first {
			return true
		}
	}
	return false
}
