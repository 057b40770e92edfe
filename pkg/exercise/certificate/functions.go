package certificate

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/sim"
)

var functions = []exercise.Check{
	{Name: "quorum", Points: 10, Runs: 1, Run: judgeQuorum, Expect: "Quorum returns the smallest size for which any two quorums have at least one correct replica in common."},
	{Name: "proof", Points: 15, Runs: 20, Run: judgeProof, Expect: "A certificate is valid if three replicas have voted for that value in that view."},
	{Name: "choice", Points: 15, Runs: 20, Run: judgeChoice, Expect: "A view may begin once three replicas have asked for it, and the leader must propose the value of the latest valid certificate in their view changes."},
}

// failure is the outcome of a function that answers wrongly.
func failure(kind, format string, args ...any) exercise.Outcome {
	return exercise.Outcome{Symptom: kind, Message: fmt.Sprintf(format, args...)}
}

// groupSizes returns every number of replicas from 4 to 40, and a large one.
func groupSizes() (sizes []int) {
	for n := 4; n <= 40; n++ {
		sizes = append(sizes, n)
	}
	return append(sizes, 1001)
}

func judgeQuorum(s exercise.Submission, _ uint64, _ bool) exercise.Outcome {
	for _, n := range groupSizes() {
		for f := (n - 1) / 3 % (1 + n/50); 3*f < n; f += 1 + n/50 { // a sample that includes the largest f
			q := exercise.Call[int](s, "Quorum", Group{n, f})
			switch {
			case n > 40 && (2*q-n <= f || 2*(q-1)-n > f):
				return failure("large group", "for %d replicas of which %d may be Byzantine, Quorum returned %d, which is not the smallest safe size.", n, f, q)
			case 2*q-n <= f:
				return failure("too small", "for %d replicas of which %d may be Byzantine, Quorum returned %d. Two groups of %d may have only %d in common.", n, f, q, q, max(2*q-n, 0))
			case 2*(q-1)-n > f:
				return failure("too large", "for %d replicas of which %d may be Byzantine, Quorum returned %d. Two groups of %d already have at least %d in common, which is enough.", n, f, q, q-1, 2*(q-1)-n)
			}
		}
	}
	return exercise.Outcome{Passed: true}
}

// flaws are the ways in which a certificate may prove nothing.
var flaws = []string{"too few votes", "a repeated vote", "a vote for another value", "a vote in another view"}

// newCertificate makes a certificate with one of the flaws. With "" it proves what
// it claims, and further votes among the three change nothing.
func newCertificate(r *sim.Rand, view uint64, value, flaw string) Certificate {
	c := Certificate{View: view, Value: value}
	for _, id := range r.Perm(Replicas) {
		c.Votes = append(c.Votes, Vote{sim.ID(id), view, value})
	}
	c.Votes[3].View += uint64(r.IntN(2))
	for range 1 + r.IntN(3) {
		liar := c.Votes[0].From
		c.Votes = append(c.Votes, []Vote{{liar, view + 1, value}, {liar, view, "grey"}, {liar, view, value}}[r.IntN(3)])
	}
	if flaw != "" {
		c.Votes = c.Votes[:3]
	}
	r.Shuffle(len(c.Votes), func(i, j int) { c.Votes[i], c.Votes[j] = c.Votes[j], c.Votes[i] })
	switch i := r.IntN(3); flaw {
	case flaws[0]:
		c.Votes = c.Votes[:2]
	case flaws[1]:
		c.Votes[i] = c.Votes[(i+1)%3]
	case flaws[2]:
		c.Votes[i].Value += "ish"
	case flaws[3]:
		c.Votes[i].View ^= 1 // an earlier or a later one
	}
	return c
}

func judgeProof(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
	r := sim.NewRand(seed)
	view, value := r.Uint64N(5), []string{"red", "blue"}[r.IntN(2)]
	if c := newCertificate(r, view, value, ""); !exercise.Call[bool](s, "Proves", c) {
		return failure("refuses", "Proves rejects the valid certificate %+v.", c)
	}
	if exercise.Call[bool](s, "Proves", Certificate{}) {
		return failure(flaws[0], "Proves accepts the empty certificate %+v.", Certificate{})
	}
	for _, flaw := range flaws {
		if c := newCertificate(r, view, value, flaw); exercise.Call[bool](s, "Proves", c) {
			return failure(flaw, "Proves accepts %+v, although it has %s.", c, flaw)
		}
	}
	if largecase.In(seed, 20) {
		c := Certificate{view, value, votes([]sim.ID{0, 1, 2}, view, value)}
		c.Votes = slices.Insert(c.Votes, 1, slices.Repeat([]Vote{{3, view, "grey"}}, largecase.Size)...)
		if !exercise.Call[bool](s, "Proves", c) {
			return failure("many votes", "Proves rejects a valid certificate in which %d votes for another value follow the first of the three that count.", largecase.Size)
		}
	}
	return exercise.Outcome{Passed: true}
}

// judgeChoice calls Choose with changes that are constructed so that the answer is known.
func judgeChoice(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
	r := sim.NewRand(seed)
	view := 3 + r.Uint64N(4)
	none, ids := Certificate{}, r.Perm(Replicas)
	proven := func(view uint64, value string) Certificate { return newCertificate(r, view, value, "") }
	ask := func(i int, view uint64, c Certificate) Change { return Change{sim.ID(ids[i]), view, c} }
	first, second, third := ask(0, view, none), ask(1, view, none), ask(2, view, none)
	type situation struct {
		about   string
		changes []Change
		right   Choice
	}
	list := []situation{
		{"three replicas ask for the view, and one of them has a certificate", []Change{first, ask(1, view, proven(0, "red")), third}, Choice{true, "red"}},
		{"only two replicas ask for the view", []Change{first, second}, Choice{}},
		{"only two replicas ask for the view, one of them twice", []Change{first, second, first}, Choice{}},
		{"two replicas ask for the view, and the third asks for a different one", []Change{first, second, ask(2, view^1, none)}, Choice{}},
		{"the latest certificate is in the middle of the list", []Change{ask(0, view, proven(0, "red")), ask(1, view, proven(2, "blue")), ask(2, view, proven(1, "red"))}, Choice{true, "blue"}},
		{"the only certificate is in a request for a different view", []Change{first, second, third, ask(r.IntN(4), view^1, proven(1, "red"))}, Choice{true, ""}},
		{"four replicas ask for the view, and one of them has a certificate", []Change{first, second, third, ask(3, view, proven(view-1, "red"))}, Choice{true, "red"}},
	}
	for _, flaw := range flaws {
		list = append(list, situation{"a certificate has " + flaw, []Change{ask(0, view, proven(r.Uint64N(view-1), "red")), ask(1, view, newCertificate(r, view-1, "blue", flaw)), third}, Choice{true, "red"}})
	}
	list = append(list, situation{"the earliest and the latest certificate are for the same value", []Change{ask(0, view, proven(0, "red")), ask(1, view, proven(1, "blue")), ask(2, view, proven(2, "red"))}, Choice{true, "red"}})
	if largecase.In(seed, 20) {
		const high = 1 << 32
		asked := Asked{high + 2, []Change{ask(0, high+2, proven(high-1, "red")), ask(1, high+2, proven(high, "blue")), ask(2, high+2, none)}}
		asked.Changes = slices.Insert(asked.Changes, 1, slices.Repeat([]Change{ask(3, view, none)}, largecase.Size)...)
		if got, right := exercise.Call[Choice](s, "Choose", asked), (Choice{true, "blue"}); got != right {
			return failure("many changes", "Choose returned %+v instead of %+v. Three replicas ask for view %d, with certificates for red in view %d and for blue in the next view. The list also has %d changes for view %d.",
				got, right, asked.View, uint64(high-1), largecase.Size, view)
		}
	}
	for _, q := range slices.Repeat(list, 3) { // each time in another order
		r.Shuffle(len(q.changes), func(i, j int) { q.changes[i], q.changes[j] = q.changes[j], q.changes[i] })
		got := exercise.Call[Choice](s, "Choose", Asked{view, q.changes})
		if got.Enough != q.right.Enough || got.Enough && got.Value != q.right.Value {
			return failure(q.about, "Choose(%+v) returned %+v instead of %+v. In this case, %s.", Asked{view, q.changes}, got, q.right, q.about)
		}
	}
	return exercise.Outcome{Passed: true}
}
