package quiz

import (
	"fmt"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// provenCrash asks when silence proves a failure in a synchronous system.
func provenCrash(r *sim.Rand) (Question, bool) {
	delay, work := between(r, 4, 30)*10, between(r, 2, 19)*5
	usual := between(r, 1, delay/10-1) * 5
	return Question{
		Text: fmt.Sprintf("In a synchronous system, a message usually takes %d ms, and at most %d ms. A node takes at most %d ms to handle a request.\n\n"+
			"A wallet sends a request to a node. What is the shortest timeout after which silence proves that the node has failed?", usual, delay, work),
		Value: float64(2*delay + work), Tolerance: 1, Units: []string{"ms", "milliseconds", "millisecond"},
		Explanation: fmt.Sprintf("The request, the node and the reply may each take as long as their bounds allow: %d + %d + %[1]d = %[3]d ms. "+
			"Without such bounds, any timeout is only a guess.", delay, work, 2*delay+work),
	}, true
}

// idempotentPayments asks what an idempotent node does with payments that are retried.
func idempotentPayments(r *sim.Rand) (Question, bool) {
	first, amounts := between(r, 20, 40)*10, []int{between(r, 2, 9) * 5, between(r, 2, 9) * 5}
	amounts = append(amounts, pick(r, amounts...)) // equal amounts do not make a duplicate
	balance, applied := first, map[int]bool{}
	var arrivals []string
	script{
		start: func(env sim.Env) {
			for i := 0; env.ID() == 0 && i < 3*len(amounts); i++ {
				env.Send(1, i%len(amounts))
			}
		},
		receive: func(_ sim.Env, _ sim.ID, message any) {
			i := message.(int)
			arrivals = append(arrivals, fmt.Sprintf("payment %d (%d coins)", i+1, amounts[i]))
			if !applied[i] {
				balance, applied[i] = balance-amounts[i], true
			}
		},
	}.run(sim.Config{Nodes: 2, Seed: r.Uint64(), Link: sim.Link{Latency: sim.Uniform(10*ms, 90*ms), Loss: 0.4}}, time.Second)
	return Question{
		Text: fmt.Sprintf("Alice has %d coins at a node that handles payments idempotently. In a simulated run, the node receives these messages from her wallet: %s.\n\n"+
			"How many coins does Alice have at the end?", first, enumerate(arrivals)),
		Value: float64(balance), Units: counted("coin"), Simulated: true,
		Explanation: fmt.Sprintf("The node remembers each payment's number and applies it once, however often it arrives. Payments with different numbers all count, even if their amounts are equal. "+
			"That leaves %d − %d − %d − %d = %d coins.", first, amounts[0], amounts[1], amounts[2], balance),
	}, len(applied) == len(amounts) && len(arrivals) >= 5 && len(arrivals) <= 6
}

// secondsApart simulates two clocks that run fast and slow by so many ppm, and returns their
// difference after that time. The retired questions also use it, so its results must not change.
func secondsApart(r *sim.Rand, fast, slow, hours int) float64 {
	world := script{start: func(env sim.Env) { env.SetTimer("compare", time.Duration(hours+1)*time.Hour) }}.run(sim.Config{Nodes: 2, Seed: r.Uint64(),
		Clocks: []sim.ClockRule{{Node: 0, Clock: sim.Drift(sim.Rate(fast) * sim.PPM)}, {Node: 1, Clock: sim.Drift(-sim.Rate(slow) * sim.PPM)}}},
		time.Duration(hours)*time.Hour)
	return float64((world.ClockOf(0)-world.ClockOf(1)).Round(10*ms)/ms) / 1000
}

// timestampsOf asks by how much the drifting clocks of two nodes can misorder payments. The
// text has the placeholders Ada and Bo, which a retired question shows as they are.
func timestampsOf(fast, slow string) drawFunc {
	rename := strings.NewReplacer("Ada", fast, "Bo", slow, "than hers", "than that").Replace
	return generated(func(r *sim.Rand) (Question, bool) {
		q, ok := misleadingTimestamps(r)
		q.Text, q.Explanation = rename(q.Text), rename(q.Explanation)
		return q, ok
	})
}

func misleadingTimestamps(r *sim.Rand) (Question, bool) {
	fast, slow, hours := between(r, 2, 10)*5, between(r, 2, 10)*5, pick(r, 10, 12, 20, 24, 36, 48)
	apart := secondsApart(r, fast, slow, hours)
	return Question{
		Text: fmt.Sprintf("Two nodes, Ada and Bo, set their clocks correctly. The clock at Ada then runs fast by %d ppm, and the one at Bo runs slow by %d ppm. After %d hours (%d seconds), Ada puts a timestamp on a payment.\n\n"+
			"For how many more seconds can Bo give a new payment an earlier timestamp than hers? Give one decimal place.", fast, slow, hours, hours*3600),
		Value: apart, Tolerance: 0.1, Units: []string{"seconds", "second", "secs", "sec", "s"}, Simulated: true,
		Explanation: fmt.Sprintf("The clocks separate at %d + %d = %d parts per million, so Bo's is %d × %[3]d ÷ 1,000,000 = %[5]s seconds behind Ada's. "+
			"For that long, timestamps put the two payments in the wrong order.", fast, slow, fast+slow, hours*3600, formatNumber(apart)),
	}, true
}
