// These questions are retired, and kept only to grade the quizzes of d25d40fa. Do not change them; see retired.go.

package quiz

import (
	"fmt"
	"math"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/sim"
)

// falseSuspicions asks how often a timeout suspects a server that never crashed.
func falseSuspicions(r *sim.Rand) (Question, bool) {
	timeout := between(r, 13, 19) * 10
	var arrivals, longGaps []int
	suspicions := 0
	script{
		start: func(env sim.Env) {
			if env.ID() == 1 {
				env.SetTimer("beat", 0)
			}
		},
		timer: func(env sim.Env, name string) {
			if name == "beat" {
				env.Send(0, label{"heartbeat"})
				env.SetTimer("beat", 100*ms)
				return
			}
			suspicions++
		},
		receive: func(env sim.Env, _ sim.ID, _ any) {
			arrivals = append(arrivals, int(env.Now().Round(10*ms)/ms))
			if env.SetTimer("suspect", time.Duration(timeout)*ms); len(arrivals) == 8 {
				env.CancelTimer("suspect")
			}
		},
	}.runUntil(sim.Config{Nodes: 2, Seed: r.Uint64(), Link: sim.Link{Latency: sim.Uniform(10*ms, 90*ms), Loss: 0.25}},
		func() bool { return len(arrivals) == 8 })
	for i := 1; i < len(arrivals); i++ {
		gap := arrivals[i] - arrivals[i-1]
		if gap >= timeout-10 && gap <= timeout+10 { // rounding could change the answer
			return Question{}, false
		}
		if gap > timeout {
			longGaps = append(longGaps, gap)
		}
	}
	return Question{
		Text: fmt.Sprintf("Every 100 milliseconds (ms), a server sends a heartbeat, a short message that says it is alive. It never crashes. The network delays some heartbeats and loses others. "+
			"In a simulated run, a second computer receives heartbeats at %s ms.\n\n"+
			"That computer suspects a crash once %d ms have passed since the latest heartbeat, and trusts the server again when the next one arrives. "+
			"How many times does it wrongly suspect the server between the first and the last of these heartbeats?", enumerate(arrivals), timeout),
		Value: float64(suspicions), Units: counted("time"), Simulated: true,
		Explanation: fmt.Sprintf("Subtract each arrival time from the next one. The timeout of %d ms is exceeded in %s (%s ms), and every such gap causes a false suspicion. "+
			"A longer timeout would make fewer mistakes, but it would also take longer to notice a real crash.", timeout, wording.Count(len(longGaps), "gap"), enumerate(longGaps)),
	}, suspicions > 0
}

// roundTrips asks what share of requests is answered over a lossy link.
func roundTrips(r *sim.Rand) (Question, bool) {
	const requests = 4000
	out, back := between(r, 2, 8)*5, between(r, 2, 8)*5
	answered := 0
	script{
		start: func(env sim.Env) {
			for i := 0; env.ID() == 0 && i < requests; i++ {
				env.Send(1, label{"request"})
			}
		},
		receive: func(env sim.Env, from sim.ID, _ any) {
			if env.ID() == 1 {
				env.Send(from, label{"reply"})
				return
			}
			answered++
		},
	}.run(sim.Config{Nodes: 2, Seed: r.Uint64(), Links: []sim.LinkRule{
		{From: 0, To: 1, Link: sim.Link{Loss: float64(out) / 100}},
		{From: 1, To: 0, Link: sim.Link{Loss: float64(back) / 100}},
	}}, time.Second)
	measured, expected := float64(answered*1000/requests)/10, float64((100-out)*(100-back))/100
	const tolerance = 1
	return Question{
		Text: fmt.Sprintf("A client sends %d requests to a server, without retrying. The network loses %d%% of the requests at random. "+
			"The server replies to every request that arrives, and the network loses %d%% of the replies.\n\n"+
			"For what percentage of its requests does the client receive a reply? Your answer may be off by one percentage point.", requests, out, back),
		Value: measured, Tolerance: tolerance, Units: []string{"%", "percent", "per cent"}, Simulated: true,
		Explanation: fmt.Sprintf("Both messages must arrive. The server receives %d%% of the requests, and %d%% of its replies get back, so we expect %s × %s = %s%%. "+
			"The simulated run gave %s%%. When no reply comes, the client cannot tell which of the two messages was lost, so it does not know whether the server acted.",
			100-out, 100-back, formatNumber(float64(100-out)/100), formatNumber(float64(100-back)/100), formatNumber(expected), formatNumber(measured)),
		// The expected value must be accepted even when rounded, and adding the two losses must not be.
	}, math.Abs(measured-expected) < 0.45 && measured-float64(100-out-back) > 1.5*tolerance
}

// retriedPayment asks what a server without deduplication does with a retried payment.
func retriedPayment(r *sim.Rand) (Question, bool) {
	amount, balance := between(r, 3, 9)*5, between(r, 20, 40)*10
	first, sent, applied, done := balance, 0, 0, false
	var story []string
	pay := func(env sim.Env, _ string) {
		sent++
		story = append(story, fmt.Sprintf("Request %d is lost.", sent))
		env.Send(1, label{fmt.Sprintf("pay %d", amount)})
		env.SetTimer("retry", 100*ms)
	}
	world := script{
		start: func(env sim.Env) {
			if env.ID() == 0 {
				pay(env, "")
			}
		},
		timer: pay,
		receive: func(env sim.Env, from sim.ID, _ any) {
			if env.ID() == 0 {
				story[sent-1], done = fmt.Sprintf("Request %d arrives, and so does its reply.", sent), true
				env.CancelTimer("retry")
				return
			}
			story[sent-1] = fmt.Sprintf("Request %d arrives, but its reply is lost.", sent)
			balance, applied = balance-amount, applied+1
			env.Send(from, label{"done"})
		},
	}.run(sim.Config{Nodes: 2, Names: []string{"Ann", "bank"}, Seed: r.Uint64(), Record: sim.Everything,
		Link: sim.Link{Latency: sim.Uniform(30*ms, 42*ms), Loss: 0.45}}, 490*ms)
	if !done || applied < 2 || applied == sent {
		return Question{}, false
	}
	return Question{
		Text: fmt.Sprintf("Ann has %d coins and wants to make one payment of %d. Her app sends the request again until the bank replies “done”. "+
			"The bank deducts the amount for every request that it receives. In the diagram, time runs from left to right, and an arrow that ends in a cross is a lost message.\n\n"+
			"How many coins does Ann have at the end?", first, amount),
		Picture: diagram(world, "One payment over a network that loses messages"), Description: sentences(story),
		Value: float64(balance), Units: counted("coin"), Simulated: true,
		Explanation: fmt.Sprintf("Of the %d requests, %d reach the bank, so Ann has %d − %d × %d = %d coins. To her app, a lost reply looks the same as a lost request. "+
			"The fix is to make the payment idempotent: give it a unique ID, and let the bank apply each ID only once.", sent, applied, first, applied, amount, balance),
	}, true
}

// driftingClocks asks how far two clocks drift apart.
func driftingClocks(r *sim.Rand) (Question, bool) {
	fast, slow, hours := between(r, 2, 10)*5, between(r, 2, 10)*5, pick(r, 5, 10, 12, 20, 24, 48)
	apart := secondsApart(r, fast, slow, hours)
	return Question{
		Text: fmt.Sprintf("Two servers set their clocks to exactly the same time. One clock runs fast by %d parts per million (ppm), which means that it gains %[1]d seconds in a million seconds. "+
			"The other runs slow by %d ppm.\n\nHow many seconds apart are the clocks after %d hours (%d seconds)? Give one decimal place.", fast, slow, hours, hours*3600),
		Value: apart, Tolerance: 0.1, Units: []string{"seconds", "second", "secs", "sec", "s"}, Simulated: true,
		Explanation: fmt.Sprintf("The clocks drift in opposite directions, so they separate at %d + %d = %d ppm. That makes %d × %[3]d ÷ 1,000,000 = %[5]s seconds. "+
			"A message crosses the world in a fraction of a second, so timestamps from these two clocks can put events in the wrong order.", fast, slow, fast+slow, hours*3600, formatNumber(apart)),
	}, true
}
