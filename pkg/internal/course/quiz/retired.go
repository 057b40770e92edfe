package quiz

import (
	"slices"
	"sync"

	"github.com/faultline-go/faultline/pkg/sim"
)

// retiredTopics are the questions of release d25d40fa. No new quiz has them, but [Mark]
// generates them again for the notebooks of that release. Their texts, their answers and
// the order in which they draw random numbers must therefore stay as they are.
var retiredTopics = []topic{
	{"definition", "Distributed systems", fromRetiredBank(retiredDefinition)},
	{"silence", "Partial failures", fromRetiredBank(retiredSilence)},
	{"timeouts", "Timeouts", generated(falseSuspicions)},
	{"loss", "Message loss", generated(roundTrips)},
	{"retries", "Retries and idempotency", generated(retriedPayment)},
	{"drift", "Clock drift", generated(driftingClocks)},
	{"causality", "New idea: which event came first?", generated(happenedBefore)},
	{"vector", "New idea: vector clocks", generated(vectorClock)},
	{"faults", "Kinds of failure", fromRetiredBank(retiredFaults)},
	{"cap", "The CAP theorem", fromRetiredBank(retiredCap)},
	{"history", "New idea: testing consistency", generated(linearizableHistory)},
	{"majority", "Majorities in a partition", generated(partitionedRaft)},
	{"generals", "The Two Generals", fromRetiredBank(retiredGenerals)},
	{"byzantine", "The Byzantine Generals", generated(byzantineBound)},
	{"algorithms", "Consensus algorithms", fromRetiredBank(retiredAlgorithms)},
	{"latency", "Consensus latency", generated(commitLatency)},
	{"replication", "Replication", fromRetiredBank(retiredReplication)},
	{"order", "Atomic broadcast", generated(divergingReplicas)},
	{"timing", "Timing models", fromRetiredBank(retiredTiming)},
	{"database", "Databases and blockchains", fromRetiredBank(retiredDatabase)},
	{"third", "Too many malicious nodes", fromRetiredBank(retiredThird)},
	{"forks", "Confirmations", generated(countConfirmations)},
	{"partition", "Bitcoin in a partition", generated(healedPartition)},
	{"risk", "How long to wait", generated(enoughConfirmations)},
	{"eventual", "Eventual consistency", fromRetiredBank(retiredEventual)},
}

// statementTopics are the questions of release 7caf8003, which are retired in the same way.
// The generators that they share with the current topics must also stay as they are, apart
// from the corrections in [firstWording].
var statementTopics = []topic{
	{"definition", "Distributed systems", fromStatements(definitionStatements)},
	{"silence", "Partial failures", fromStatements(silenceStatements)},
	{"timeouts", "Timeouts", generated(provenCrash)},
	{"loss", "Message loss", fromStatements(lossStatements)},
	{"retries", "Idempotency", generated(idempotentPayments)},
	{"drift", "Clock drift", generated(misleadingTimestamps)},
	{"links", "Hash links", generated(hashLinks)},
	{"stake", "Proof of stake", generated(smallestQuorum)},
	{"faults", "Kinds of failure", fromStatements(faultsStatements)},
	{"cap", "The CAP theorem", fromStatements(capStatements)},
	{"slashing", "Slashing", generated(slashedStake)},
	{"majority", "Crashes in Raft", generated(spareCrashes)},
	{"generals", "The Two Generals", fromStatements(generalsStatements)},
	{"byzantine", "The Byzantine Generals", generated(traitorsTolerated)},
	{"algorithms", "Consensus algorithms", fromStatements(algorithmsStatements)},
	{"latency", "The cost of voting", generated(costOfVoting)},
	{"replication", "Replication", fromStatements(replicationStatements)},
	{"order", "Atomic broadcast", fromStatements(orderStatements)},
	{"timing", "Timing models", fromStatements(timingStatements)},
	{"database", "Databases and blockchains", fromStatements(databaseStatements)},
	{"third", "Too many malicious nodes", fromStatements(thirdStatements)},
	{"forks", "Confirmations", generated(confirmationsInForks)},
	{"partition", "Bitcoin in a partition", generated(blocksAfterPartition)},
	{"risk", "How long to wait", generated(expectedWait)},
	{"eventual", "Eventual consistency", fromStatements(eventualStatements)},
}

var retiredPractices = sync.OnceValue(func() []Quiz {
	return []Quiz{derive(retiredTopics, []byte("practice"), true, Quiz{}), derive(statementTopics, []byte("practice"), true, Quiz{})}
})

func retiredGraded(secret string, s Student) Quiz {
	z := derive(retiredTopics, studentKey(secret, s), false, Quiz{})
	z.Student = &s
	return z
}

func statementsGraded(secret string, s Student) Quiz { return graded(statementTopics, secret, s) }

// practiceOf returns the practice quiz that a notebook has the questions of. Its answer
// cells decide if a tool has removed the notebook's version.
func practiceOf(version string, answers map[string][]written) Quiz {
	if version == PracticeQuiz().version() {
		return PracticeQuiz()
	}
	retired := retiredPractices()
	if i := slices.IndexFunc(retired, func(z Quiz) bool { return z.version() == version }); i >= 0 {
		return retired[i]
	}
	for _, z := range retired {
		for _, q := range z.Questions {
			if slices.ContainsFunc(answers[q.ID], func(w written) bool { return w.Version == q.version() }) {
				return z
			}
		}
	}
	return PracticeQuiz()
}

// retiredConcept is a question with one right option and three wrong ones.
type retiredConcept struct {
	text, right string
	wrong       [3]string
	explanation string
}

func fromRetiredBank(bank []retiredConcept) drawFunc {
	return func(r *sim.Rand, practice bool, _ string) Question {
		c := bank[0]
		if !practice {
			c = pick(r, bank[1:]...)
		}
		q := Question{Text: c.text, Explanation: c.explanation}
		q.choose(r, c.right, c.wrong[:]...)
		return q
	}
}

// choose sets the options, in a random order.
func (q *Question) choose(r *sim.Rand, right string, wrong ...string) {
	q.Options = append([]string{right}, wrong...)
	r.Shuffle(len(q.Options), func(i, j int) { q.Options[i], q.Options[j] = q.Options[j], q.Options[i] })
	q.Right = slices.Index(q.Options, right)
}
