package certificate

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/sim"
)

var functions = []exercise.Check{
	{Name: "quorum", Points: 10, Runs: 1, Run: judgeQuorum, Expect: "Quorum returns a size for which any two quorums share an honest replica, and the honest replicas can form one alone."},
	{Name: "proof", Points: 15, Runs: 20, Run: judgeProof, Expect: "A certificate is valid if three replicas have voted for that value in that view."},
	{Name: "choice", Points: 15, Runs: 20, Run: judgeChoice, Expect: "A view may begin once three replicas have asked for it, and the primary must propose the value of the latest valid certificate in their view changes."},
}

// failure is the outcome of a function that answers wrongly.
func failure(kind, format string, args ...any) exercise.Outcome {
	return exercise.Outcome{Symptom: kind, Message: fmt.Sprintf(format, args...)}
}

// groups returns the notebook's example, every group of 4 to 40 replicas, and some large ones.
func groups() []Group {
	list := []Group{{5, 1}}
	for n := 4; n <= 40; n++ {
		for f := 0; 3*f < n; f++ {
			list = append(list, Group{n, f})
		}
	}
	for f := 18; f <= 333; f += 21 {
		list = append(list, Group{1001, f})
	}
	return list
}

func judgeQuorum(s exercise.Submission, _ uint64, _ bool) exercise.Outcome {
	for _, g := range groups() {
		n, f, q := g.Replicas, g.Liars, exercise.Call[int](s, "Quorum", g)
		least, most := (n+f)/2+1, n-f
		if least <= q && q <= most {
			continue
		}
		kind, fault := "too small", fmt.Sprintf("two quorums need not share an honest one. Expected: at least %d", least)
		if q > most {
			kind, fault = "too large", fmt.Sprintf("the honest ones cannot form a quorum. Expected: at most %d", most)
		}
		if n > 40 {
			kind = "large group"
		}
		return failure(kind, "with %d replicas of which %d may lie, %s. Yours: %d.", n, f, fault, q)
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
	c.Votes = shuffled(r, c.Votes)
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

// forgery makes a certificate that proves nothing. It claims any value, in any view up to this one.
func forgery(r *sim.Rand, view uint64) Certificate {
	return newCertificate(r, r.Uint64N(view+1), wishes[r.IntN(len(wishes))], flaws[r.IntN(len(flaws))])
}

func judgeProof(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
	r := sim.NewRand(seed)
	view, value := r.Uint64N(5), []string{"red", "blue"}[r.IntN(2)]
	if c := newCertificate(r, view, value, ""); !exercise.Call[bool](s, "Proves", c) {
		return failure("refuses", "Proves rejected a valid certificate. At least three replicas voted for %s in view %d, and the list also has votes that do not count.", value, view)
	}
	if exercise.Call[bool](s, "Proves", Certificate{}) {
		return failure(flaws[0], "Proves accepted a certificate without any votes.")
	}
	for _, flaw := range flaws {
		if c := newCertificate(r, view, value, flaw); exercise.Call[bool](s, "Proves", c) {
			return failure(flaw, "Proves accepted a certificate for %s in view %d, although only two replicas voted for that. It has %s.", value, view, flaw)
		}
	}
	if largecase.In(seed, 20) {
		c := Certificate{view, value, votes([]sim.ID{0, 1, 2}, view, value)}
		c.Votes = slices.Insert(c.Votes, 1, slices.Repeat([]Vote{{3, view, "grey"}}, largecase.Size)...)
		if !exercise.Call[bool](s, "Proves", c) {
			return failure("many votes", "Proves rejected a valid certificate in which %d votes for another value follow the first of the three that count.", largecase.Size)
		}
	}
	return exercise.Outcome{Passed: true}
}

// difference describes the field in which a choice is wrong.
func difference(want, got Choice) string {
	if want.Enough != got.Enough {
		return fmt.Sprintf("Expected Enough: %t. Yours: %t.", want.Enough, got.Enough)
	}
	return fmt.Sprintf("Expected Value: %q. Yours: %q.", want.Value, got.Value)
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
		{"three replicas ask for the view, and one of them proves red in view 0", []Change{first, ask(1, view, proven(0, "red")), third}, Choice{true, "red"}},
		{"only two replicas ask for the view", []Change{first, second}, Choice{}},
		{"only two replicas ask for the view, one of them twice", []Change{first, second, first}, Choice{}},
		{"two replicas ask for the view, and the third asks for a different one", []Change{first, second, ask(2, view^1, none)}, Choice{}},
		{"red is proven in views 0 and 1, and blue in view 2", []Change{ask(0, view, proven(0, "red")), ask(1, view, proven(2, "blue")), ask(2, view, proven(1, "red"))}, Choice{true, "blue"}},
		{"the only certificate is in a request for a different view", []Change{first, second, third, ask(r.IntN(4), view^1, proven(1, "red"))}, Choice{true, ""}},
		{"four replicas ask for the view, and one of them has a certificate", []Change{first, second, third, ask(3, view, proven(view-1, "red"))}, Choice{true, "red"}},
	}
	for range 6 {
		proof, older, forged := proven(r.Uint64N(view), "red"), none, forgery(r, view)
		if proof.View > 0 && r.Bool(0.5) {
			older = proven(r.Uint64N(proof.View), "blue")
		}
		when := []string{"an earlier", "the same", "a later"}[1+cmp.Compare(forged.View, proof.View)]
		about := fmt.Sprintf("the latest proof is for red, and another replica's certificate for %s view proves nothing", when)
		list = append(list, situation{about, []Change{ask(0, view, proof), ask(1, view, forged), ask(2, view, older)}, Choice{true, "red"}})
	}
	list = append(list, situation{"the only certificate proves nothing", []Change{first, second, ask(2, view, forgery(r, view))}, Choice{true, ""}})
	list = append(list, situation{"red is proven in views 0 and 2, and blue in view 1", []Change{ask(0, view, proven(0, "red")), ask(1, view, proven(1, "blue")), ask(2, view, proven(2, "red"))}, Choice{true, "red"}})
	if largecase.In(seed, 20) {
		const high = 1 << 32
		asked := Asked{high + 2, []Change{ask(0, high+2, proven(high-1, "red")), ask(1, high+2, proven(high, "blue")), ask(2, high+2, none)}}
		asked.Changes = slices.Insert(asked.Changes, 1, slices.Repeat([]Change{ask(3, view, none)}, largecase.Size)...)
		if got, right := exercise.Call[Choice](s, "Choose", asked), (Choice{true, "blue"}); got != right {
			return failure("many changes", "Choose is wrong for a list of %d changes, with views up to %d. %s", len(asked.Changes), asked.View, difference(right, got))
		}
	}
	for _, q := range slices.Repeat(list, 3) { // each time in another order
		q.changes = shuffled(r, q.changes)
		got := exercise.Call[Choice](s, "Choose", Asked{view, q.changes})
		if len(q.changes) == Replicas && q.changes[3].Prepared.Value != "" && got == (Choice{true, ""}) {
			continue // the first three changes are a quorum, so the fourth may be ignored
		}
		if got.Enough != q.right.Enough || got.Enough && got.Value != q.right.Value {
			return failure(q.about, "Choose is wrong when %s. %s", q.about, difference(q.right, got))
		}
	}
	return exercise.Outcome{Passed: true}
}
