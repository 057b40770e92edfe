package quiz

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// spareCrashes asks how many more crashes a Raft cluster survives.
func spareCrashes(r *sim.Rand) (Question, bool) {
	spare, crashed, cutOff := between(r, 1, 9), between(r, 2, 5), between(r, 2, 4)
	n := 2*(spare+crashed+cutOff) + between(r, 1, 2)
	return Question{
		Text: fmt.Sprintf("A Raft cluster has %d nodes. Of these, %d have crashed, and a partition has cut off another %d.\n\n"+
			"How many of the remaining nodes can crash without stopping the rest from confirming payments?", n, crashed, cutOff),
		Value: float64(spare), Units: counted("node"),
		Explanation: fmt.Sprintf("Raft needs a majority of all %d nodes, which is %d, however many have failed. There are %d left, so it can lose %d more.", n, n/2+1, n-crashed-cutOff, spare),
	}, spare != crashed && spare != cutOff
}

// traitorsTolerated asks for one side of n ≥ 3f + 1, given the other.
func traitorsTolerated(r *sim.Rand) (Question, bool) {
	const setting = "Generals vote by messenger on whether to attack. Messages may be late for an unknown period, and arrive on time after that. " +
		"The loyal generals must all reach the same decision. If they all want the same thing, they must decide on that. "
	f := between(r, 3, 33)
	q := Question{Units: slices.Concat(counted("general"), counted("traitor")),
		Explanation: fmt.Sprintf("Tolerating f traitors takes 3f + 1 generals, so %d traitors need %d, and %d need %d. "+
			"The loyal generals can then form a quorum of more than two thirds by themselves, and any two quorums have a loyal general in common.", f, 3*f+1, f+1, 3*f+4)}
	if r.Bool(0.5) {
		q.Text, q.Value = fmt.Sprintf("%sUp to %d are traitors.\n\nWhat is the smallest total number of generals for which voting works?", setting, f), float64(3*f+1)
	} else {
		q.Text, q.Value = fmt.Sprintf("%sThere are %d generals.\n\nWhat is the largest number of traitors that voting can tolerate?", setting, 3*f+between(r, 1, 3)), float64(f)
	}
	return q, true
}

// computersToStall asks how many silent computers stop a vote that needs more than two thirds.
func computersToStall(r *sim.Rand) (Question, bool) {
	n, crashed := between(r, 13, 70), between(r, 1, 4)
	quorum := 2*n/3 + 1
	needed := n - crashed - quorum + 1
	return Question{
		Text: fmt.Sprintf("Bob's shop uses %d computers, and a payment needs the votes of more than two thirds of them. A power failure has stopped %d of them.\n\n"+
			"Alice wants to stop all payments. What is the smallest number of the running computers that she has to silence?", n, crashed),
		Value: float64(needed), Units: counted("computer"),
		Explanation: fmt.Sprintf("A payment needs the votes of more than two thirds of all %d computers, which is %d. There are %d running, so silencing %d leaves one vote too few.",
			n, quorum, n-crashed, needed),
	}, needed > 1 && needed != crashed
}
