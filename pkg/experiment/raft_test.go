package experiment_test

import (
	"container/heap"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// race is an election by §5.2 alone, written apart from pkg/sim and
// pkg/consensus/raft, as AvailSim was (thesis §9.5): equal logs, fresh timers,
// one-way delays U(30, 40) ms, timeouts U(300, 600) ms, 5 servers.
type race struct {
	r       *rand.Rand
	queue   raceQueue
	servers [5]struct {
		term, voted int
		votedFor    int
		votes       int
		timer       float64
	}
}

type raceEvent struct {
	at             float64
	to, from, term int
	kind           string // "timeout", "ask", "yes"
}

type raceQueue []raceEvent

func (q raceQueue) Len() int           { return len(q) }
func (q raceQueue) Less(i, j int) bool { return q[i].at < q[j].at }
func (q raceQueue) Swap(i, j int)      { q[i], q[j] = q[j], q[i] }
func (q *raceQueue) Push(x any)        { *q = append(*q, x.(raceEvent)) }
func (q *raceQueue) Pop() any {
	last := (*q)[len(*q)-1]
	*q = (*q)[:len(*q)-1]
	return last
}

func (x *race) wait(i int, now float64) {
	x.servers[i].timer = now + 300 + 300*x.r.Float64()
	heap.Push(&x.queue, raceEvent{at: x.servers[i].timer, to: i, kind: "timeout"})
}

func (x *race) send(now float64, e raceEvent) {
	e.at = now + 30 + 10*x.r.Float64()
	heap.Push(&x.queue, e)
}

// run returns when somebody has a majority of the votes.
func (x *race) run(up int) float64 {
	for i := range up {
		x.servers[i].votedFor = -1
		x.wait(i, 0)
	}
	for {
		e := heap.Pop(&x.queue).(raceEvent)
		s := &x.servers[e.to]
		if e.term > s.term && e.kind != "timeout" {
			s.term, s.votedFor, s.votes = e.term, -1, 0
		}
		switch {
		case e.kind == "timeout" && e.at == s.timer:
			s.term, s.votedFor, s.votes = s.term+1, e.to, 1
			x.wait(e.to, e.at)
			for i := range up {
				if i != e.to {
					x.send(e.at, raceEvent{to: i, from: e.to, term: s.term, kind: "ask"})
				}
			}
		case e.kind == "ask" && e.term == s.term && (s.votedFor == -1 || s.votedFor == e.from):
			s.votedFor = e.from
			x.wait(e.to, e.at)
			x.send(e.at, raceEvent{to: e.from, from: e.to, term: e.term, kind: "yes"})
		case e.kind == "yes" && e.term == s.term && s.votedFor == e.to:
			if s.votes++; s.votes > 5/2 {
				return e.at
			}
		}
	}
}

// TestRaftElectionsTakeAsLongAsInAnotherSimulator compares the whole
// distribution of raft-wan with one that shares no code with it.
func TestRaftElectionsTakeAsLongAsInAnotherSimulator(t *testing.T) {
	sample.Slow(t)
	const runs = 20_000
	for failed := range 2 {
		result, err := experiment.Run("raft-election", experiment.Set{"start": "fresh", "failed": failed, "log_lengths": "equal",
			"timeout_min": 300, "timeout_max": 600, "law": "uniform", "least": 30, "most": 40}, runs)
		if err != nil {
			t.Fatal(err)
		}
		other := make([]float64, runs)
		for i := range other {
			x := race{r: rand.New(rand.NewPCG(uint64(i), uint64(failed)))}
			other[i] = x.run(5 - failed)
		}
		if d := distance(slices.Clone(result.Samples("time")), other); d > 1.63*math.Sqrt(2.0/runs) {
			t.Errorf("%d failed: the distributions are %.4f apart", failed, d)
		}
	}
}

// distance is that of Kolmogorov and Smirnov, of two samples.
func distance(a, b []float64) (d float64) {
	slices.Sort(a)
	slices.Sort(b)
	j := 0
	for i, x := range a {
		for j < len(b) && b[j] <= x {
			j++
		}
		d = max(d, math.Abs(float64(i+1)/float64(len(a))-float64(j)/float64(len(b))))
	}
	return d
}

// TestRaftElectionSettings: equal logs are quicker than distinct ones, with
// which two of the four who remain cannot win; pre-vote keeps those two from
// beginning terms in vain; one of them alone could never be elected.
func TestRaftElectionSettings(t *testing.T) {
	mean := func(metric string, set experiment.Set) float64 {
		r, err := experiment.Run("raft-election", set, sample.Size(8000))
		if err != nil {
			t.Fatal(err)
		}
		return r.Mean(metric)
	}
	if distinct, equal := mean("time", nil), mean("time", experiment.Set{"log_lengths": "equal"}); distinct < equal+10 {
		t.Errorf("distinct logs take %.1f ms, equal ones %.1f", distinct, equal)
	}
	if off, on := mean("terms", nil), mean("terms", experiment.Set{"pre_vote": "on"}); on > 1.2 || off < 1.5 {
		t.Errorf("terms: %.2f without pre-vote, %.2f with it", off, on)
	}
	if one := mean("terms", experiment.Set{"nodes": 1, "start": "fresh"}); one != 1 {
		t.Errorf("a server alone takes %v terms", one)
	}
}

func TestRaftMisuse(t *testing.T) {
	for name, c := range map[string]struct {
		set  experiment.Set
		says string
	}{
		"raft-election": {experiment.Set{"failed": 2}, "make failed smaller"},
		"raft-split":    {experiment.Set{"timeout_min": 400}, "make timeout_max the larger"},
	} {
		if _, err := experiment.Run(name, c.set, 1); err == nil || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s: %v", name, err)
		}
	}
	slow := experiment.Set{"law": "constant", "least": 1000, "most": 1000}
	if _, err := experiment.Run("raft-election", slow, 1); err == nil || !strings.Contains(err.Error(), "no leader was elected") {
		t.Errorf("messages slower than the timeouts: %v", err)
	}
}
