package quiz

import (
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/sim"
)

// These questions are retired, and kept only to grade the quizzes of 7caf8003. Do not change them; see retired.go.

// costOfVoting asks how the number of votes grows with the number of validators.
func costOfVoting(r *sim.Rand) (Question, bool) {
	n, factor, before := between(r, 4, 10)*10, between(r, 3, 9), between(r, 2, 9)
	megabytes := before * factor * factor
	return Question{
		Text: fmt.Sprintf("A blockchain runs PBFT with %d validators, whose votes on one block add up to %d megabytes of network traffic. It grows to %d validators.\n\n"+
			"About how many megabytes do the votes on one block add up to now? Your answer may be off by 10%%.", n, before, n*factor),
		Value: float64(megabytes), Tolerance: float64(megabytes) / 10, Units: append(counted("megabyte"), "mb"),
		Explanation: fmt.Sprintf("Every validator sends its votes to every other. With %d times as many senders and %[1]d times as many receivers, the traffic is about %d × %d = %d megabytes.",
			factor, before, factor*factor, megabytes),
	}, true
}

// smallestQuorum asks how few validators can confirm a block under proof of stake.
func smallestQuorum(r *sim.Rand) (Question, bool) {
	want := between(r, 2, 8) // drawn first so that all answers are equally likely
	for {
		stakes, total, least := make([]int, between(r, max(6, want+3), 13)), 0, between(r, 1, 20)
		for i := range stakes {
			stakes[i] = 10 * between(r, least, 30)
			if r.Bool(0.15) {
				stakes[i] *= 3
			}
			total += stakes[i]
		}
		sorted, needed, sum := slices.Sorted(slices.Values(stakes)), 0, 0
		for ; 3*sum <= 2*total; needed++ {
			sum += sorted[len(sorted)-1-needed]
		}
		// Counting heads must give a wrong answer, and exactly two thirds must not occur.
		if needed != want || needed == 2*len(stakes)/3+1 || 3*(sum-sorted[len(sorted)-needed]) == 2*total {
			continue
		}
		return Question{
			Text: fmt.Sprintf("A Tendermint blockchain uses proof of stake. Its validators have deposits of %s coins, which makes %d in total.\n\n"+
				"What is the smallest number of validators whose votes can confirm a block?", enumerate(stakes), total),
			Value: float64(needed), Units: counted("validator"),
			Explanation: fmt.Sprintf("Votes are weighted by stake, and a block needs more than two thirds of it, which is at least %d coins. "+
				"The %d largest deposits add up to %d, and fewer do not suffice.", 2*total/3+1, needed, sum),
		}, true
	}
}

// slashedStake asks whose deposits can be destroyed after a round of voting.
func slashedStake(r *sim.Rand) (Question, bool) {
	names := []string{"Ada", "Bo", "Cy", "Di", "Ed", "Flo", "Gus"}
	cheats := []string{"signs a vote for X and a vote for Y", "signs a vote for Y for some nodes, and one for X for the others", "signs a vote for Y, and later one for X"}
	others := []string{"signs a vote for X", "signs a vote for Y", "signs a vote for X and sends it twice", "signs nothing", "signs a vote for Y, which arrives late"}
	cheaters, slashed := between(r, 2, 3), 0
	var lines, guilty []string
	for i, role := range r.Perm(len(names)) {
		stake, act := between(r, 2, 19)*5, ""
		if role < cheaters {
			act, slashed, guilty = cheats[role], slashed+stake, append(guilty, names[i])
		} else {
			act = others[role-cheaters]
		}
		lines = append(lines, fmt.Sprintf("%s (%d coins) %s.", names[i], stake, act))
	}
	return Question{
		Text: fmt.Sprintf("In one round of a blockchain with proof of stake, the blocks X and Y compete for the same place. These are some of the validators, with their deposits.\n\n%s\n\n"+
			"Later, X is confirmed and all signed votes become public. Slashing takes a validator's whole deposit. How many coins can be slashed in total?", sentences(lines)),
		Value: float64(slashed), Units: counted("coin"),
		Explanation: fmt.Sprintf("Slashing needs two conflicting votes with the same validator's signature, which %s have provided. Their deposits add up to %d coins. "+
			"Voting for the losing block, repeating a vote, being late and staying silent prove no cheating.", enumerate(guilty), slashed),
	}, !strings.Contains(sentences(lines), fmt.Sprintf("(%d coins)", slashed))
}
