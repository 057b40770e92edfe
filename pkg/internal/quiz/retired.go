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

var retiredPractice = sync.OnceValue(func() Quiz { return derive(retiredTopics, []byte("practice"), true, Quiz{}) })

func retiredGraded(secret string, s Student) Quiz {
	z := derive(retiredTopics, studentKey(secret, s), false, Quiz{})
	z.Student = &s
	return z
}

// isRetiredPractice reports whether a practice notebook has the retired questions. Its
// answer cells decide if a tool has removed the notebook's version.
func isRetiredPractice(version string, answers map[string][]written) bool {
	if version == PracticeQuiz().version() {
		return false
	}
	return version == retiredPractice().version() || slices.ContainsFunc(retiredPractice().Questions, func(q Question) bool {
		return slices.ContainsFunc(answers[q.ID], func(w written) bool { return w.Version == q.version() })
	})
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
