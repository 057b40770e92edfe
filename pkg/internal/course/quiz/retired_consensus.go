// These questions are retired, and kept only to grade the quizzes of d25d40fa. Do not change them; see retired.go.

package quiz

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/sim"
)

// watcher is an application that only notes whether a client's command has been committed.
type watcher struct{ committed bool }

func (w *watcher) Deliver(_ sim.Env, e consensus.Entry) {
	w.committed = w.committed || e.Command != nil
}
func (*watcher) Snapshot() any                  { return nil }
func (*watcher) Restore(sim.Env, any)           {}
func (*watcher) Readable(sim.Env, uint64, bool) {}

// proposer is a Raft server that proposes a command every second.
type proposer struct{ *raft.Replica }

func (p proposer) Start(env sim.Env) {
	p.Replica.Start(env)
	env.SetTimer("propose", 2*time.Second)
}

func (p proposer) Timer(env sim.Env, name string) {
	if name != "propose" {
		p.Replica.Timer(env, name)
		return
	}
	p.Propose(env, consensus.Put{Key: "x", Value: 1})
	env.SetTimer(name, time.Second)
}

// partitionedRaft asks how many servers of a partitioned Raft cluster still commit.
func partitionedRaft(r *sim.Rand) (Question, bool) {
	n := between(r, 5, 11)
	largest := between(r, n/2, n/2+2)
	second := between(r, 1, max(1, min(largest, n-largest-1)))
	sizes := []int{largest, second, n - largest - second}
	if sizes[2] < 1 || sizes[2] > largest {
		return Question{}, false
	}
	r.Shuffle(len(sizes), func(i, j int) { sizes[i], sizes[j] = sizes[j], sizes[i] })
	groups, next := make([]sim.Group, len(sizes)), sim.ID(0)
	for i, size := range sizes {
		for range size {
			groups[i], next = append(groups[i], next), next+1
		}
	}
	watchers := make([]watcher, n)
	advance(must(sim.New(sim.Config{Nodes: n, Seed: r.Uint64(), Link: sim.Link{Latency: sim.Uniform(2*ms, 8*ms)}, Faults: []sim.Fault{
		sim.Partition(time.Second, groups[0], groups[1]), sim.Partition(time.Second, groups[0], groups[2]), sim.Partition(time.Second, groups[1], groups[2]),
	}}, func(id sim.ID) sim.Node { return proposer{raft.New(raft.Config{}, &watchers[id])} })), 5500*ms)
	committing := len(slices.DeleteFunc(watchers, func(w watcher) bool { return !w.committed }))
	outcome := fmt.Sprintf("Only the group of %d has that many, so its servers elect a leader and carry on, while the others wait.", committing)
	if committing == 0 {
		outcome = "No group has that many, not even the largest, so nothing is confirmed until the network heals."
	}
	return Question{
		Text: fmt.Sprintf("A network of %d servers runs Raft, which confirms a payment once a majority of all servers has stored it. "+
			"A partition splits the network into groups of %s. Servers can reach only those in their own group, and clients keep sending payments to every group.\n\n"+
			"How many servers are in a group that can still confirm new payments? Answer 0 if there is no such group.", n, enumerate(sizes)),
		Value: float64(committing), Units: counted("server"), Simulated: true,
		Explanation: fmt.Sprintf("A majority of %d is more than half, which is at least %d servers. %s "+
			"Two groups can never both have a majority, so they cannot confirm conflicting payments. In the terms of CAP, Raft gives up availability to keep consistency.", n, n/2+1, outcome),
	}, true
}

// commitLatency asks how long a leader waits for a majority.
func commitLatency(r *sim.Rand) (Question, bool) {
	n := pick(r, 5, 7)
	var delays []int
	var links []sim.LinkRule
	for i, step := range r.Perm(24)[:n-1] {
		delay := 5 * (step + 1)
		link, follower := sim.Link{Latency: sim.Constant(time.Duration(delay) * ms)}, sim.ID(i+1)
		delays, links = append(delays, delay), append(links, sim.LinkRule{From: 0, To: follower, Link: link}, sim.LinkRule{From: follower, To: 0, Link: link})
	}
	stored, latency := 1, 0
	script{
		start: func(env sim.Env) {
			if env.ID() == 0 {
				sim.Broadcast(env, label{"store"})
			}
		},
		receive: func(env sim.Env, from sim.ID, _ any) {
			if env.ID() != 0 {
				env.Send(from, label{"stored"})
			} else if stored++; stored == n/2+1 {
				latency = int(env.Now() / ms)
			}
		},
	}.run(sim.Config{Nodes: n, Seed: r.Uint64(), Links: links}, time.Second)
	return Question{
		Text: fmt.Sprintf("A leader and %d followers keep copies of a ledger. The leader stores a new payment and sends it to all followers at the same time, and each follower replies as soon as it has the payment. "+
			"A message to a follower takes %s ms, respectively, and the reply takes just as long.\n\n"+
			"The leader confirms the payment when it knows that a majority of the %d servers, including itself, has it. How many milliseconds does that take?", n-1, enumerate(delays), n),
		Value: float64(latency), Units: []string{"ms", "milliseconds", "millisecond"}, Simulated: true,
		Explanation: fmt.Sprintf("A majority of %d is %d, so the leader needs replies from the %d nearest followers. The last of these is %d ms away, and its round trip takes %d ms. "+
			"The leader does not wait for the others, so a slow or crashed minority does not delay it.", n, n/2+1, n/2, latency/2, latency),
	}, true
}

// byzantineBound asks for one side of n ≥ 3f + 1, given the other.
func byzantineBound(r *sim.Rand) (Question, bool) {
	const setting = "A blockchain has a fixed set of validators with one vote each, and runs an algorithm that tolerates Byzantine failures, such as PBFT or Tendermint. "
	const reason = "With 3f + 1 validators, the honest ones can reach a quorum of 2f + 1 on their own. Any two quorums have at least f + 1 validators in common. " +
		"At least one of those is honest and will not vote both ways."
	f := between(r, 3, 33)
	if r.Bool(0.5) {
		return Question{
			Text:  fmt.Sprintf("%sIt must stay correct even if %d validators are malicious.\n\nWhat is the smallest number of validators that it needs in total?", setting, f),
			Value: float64(3*f + 1), Units: append(counted("validator"), counted("node")...),
			Explanation: fmt.Sprintf("Tolerating f Byzantine validators takes n = 3f + 1 in total, and 3 × %d + 1 = %d. %s", f, 3*f+1, reason),
		}, true
	}
	n := 3*f + between(r, 1, 3)
	return Question{
		Text:  fmt.Sprintf("%sThere are %d validators.\n\nWhat is the largest number of malicious validators that it is guaranteed to tolerate?", setting, n),
		Value: float64(f), Units: append(counted("validator"), counted("node")...),
		Explanation: fmt.Sprintf("Tolerating f Byzantine validators takes at least n = 3f + 1 in total. For f = %d that is %d, but f = %d would need %d. %s", f, 3*f+1, f+1, 3*f+4, reason),
	}, true
}
