package capregister

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const ms = time.Millisecond

var names = []string{"S1", "S2", "S3", "S4", "S5"}

var repertoire = play.Repertoire{
	Config: sim.Config{
		Nodes: Servers, Names: names, Clock: sim.Clock{Offset: time.Second, OffsetUpTo: time.Second},
		Link:   sim.Link{Latency: sim.Uniform(5*ms, 15*ms)},
		Budget: sim.Budget{Events: 200_000},
	},
	Runs: 12,
	Scenarios: []play.Scenario{
		{Name: "cp-calm", Points: 10, Play: calm, Expect: "On a network without faults, every request is answered within 0.5 s, and a read returns the latest write."},
		{Name: "cp-order", Points: 20, Play: order, Expect: "Every request is answered, and the history is linearizable, although operations overlap and some messages take half a second."},
		{Name: "cp-cut", Points: 15, Play: cut, Expect: "During a partition, the side with a majority answers every request within 1 s; the history of all requests is linearizable."},
		{Name: "cp-loss", Points: 15, Play: loss, Expect: "Every request is answered, and the history is linearizable, although messages are lost and duplicated. When tested on its own, a CP server completes both phases correctly, and retransmits at least twice per second, however busy it is."},
		{Name: "ap-always", Points: 15, Play: always, Expect: "Every request is answered within 0.1 s, even during a partition."},
		{Name: "ap-heal", Points: 15, Play: heal, Expect: "Two seconds after the partition heals, all servers return the same value, which some client has written. When tested on its own, an AP server keeps the newest version, and keeps passing it on."},
		{Name: "ap-last", Points: 10, Play: last, Expect: "If a client has seen a value and then writes another, the new value replaces the old one. No server reverts to a value that it knows was overwritten, even if its clock is wrong."},
	},
}

// ask has the client of a server write, or read, at that time. Calls must be
// made in order of time.
func ask(s *play.Stage, server sim.ID, at time.Duration, write bool) {
	op := uint64(len(s.Config.Requests) + 1)
	var message any = Get{op}
	if write {
		message = Put{op, int(op)}
	}
	s.RequestAt(at, server, message)
}

func anyServer(s *play.Stage) sim.ID { return sim.ID(s.Rand.IntN(Servers)) }

func shuffled(s *play.Stage) (ids []sim.ID) {
	for _, i := range s.Rand.Perm(Servers) {
		ids = append(ids, sim.ID(i))
	}
	return ids
}

// divide partitions few servers from the others for a time.
func divide(s *play.Stage, few int, from, to time.Duration) (small, large []sim.ID) {
	ids := shuffled(s)
	small, large = ids[:few], ids[few:]
	slices.Sort(small)
	slices.Sort(large)
	s.AddFaults(sim.Partition(from, small, large), sim.Heal(to))
	return small, large
}

// alternate has random servers write and read in turn.
func alternate(s *play.Stage, n int, from, every time.Duration) {
	for i := range n {
		ask(s, anyServer(s), from+time.Duration(i)*every, i%2 == 0)
	}
}

func calm(s *play.Stage) *play.Problem {
	alternate(s, 10, 0, 600*ms)
	return linearizable(s, 500*ms, never)
}

func order(s *play.Stage) *play.Problem {
	scenes := []func(players){missed, unfinished, few, overtaken, together, behind, stale, half, setback}
	perform(s, scenes...)
	return linearizable(s, length, never, scenes...)
}

// cut sends requests to both sides of a partition, one at a time. The smaller side
// need not answer.
func cut(s *play.Stage) *play.Problem {
	const from, to = 400 * ms, 2000 * ms
	s.Config.Link = delay(quick)
	small, large := divide(s, 2, from, to)
	ask(s, small[0], 0, true)
	ask(s, large[0], 200*ms, false)
	for i := range 3 {
		at := 500*ms + time.Duration(i)*400*ms
		ask(s, large[i], at, true)
		ask(s, large[(i+1)%3], at+100*ms, false)
		ask(s, small[i%2], at+200*ms, false)
	}
	ask(s, small[1], 2600*ms, true)
	ask(s, small[0], 2900*ms, false)
	ask(s, large[0], 3100*ms, false)
	return linearizable(s, time.Second, func(o sim.Operation) bool {
		return slices.Contains(small, o.Client) && o.Invoked >= from && o.Invoked < to
	})
}

// loss performs some scenes, and then one operation after the other.
func loss(s *play.Stage) *play.Problem {
	scenes := []func(players){echo, missed, behind}
	end := perform(s, scenes...)
	link := delay(quick)
	link.Loss, link.Duplicate = 0.3, 0.5
	s.AddFaults(sim.SetLink(end, everybody, everybody, link))
	alternate(s, 8, end+100*ms, 1500*ms)
	linearizable(s, 5*time.Second, never, scenes...)
	return converse(s, "CP", (*conversation).cp)
}

const atOnce = 100 * ms // is how soon an AP server has to answer

func always(s *play.Stage) *play.Problem {
	const n, step = 30, 2500 * ms / 30
	divide(s, 1+s.Rand.IntN(2), 200*ms, 3000*ms)
	for i := range time.Duration(n) {
		ask(s, anyServer(s), i*step+s.Between(0, step), s.Rand.Bool(0.5))
	}
	answered(s, "AP", atOnce, never)
	return s.Problem
}

// heal has both sides write equally often, so that their version numbers tie.
// Long after the partition heals, all servers are read.
func heal(s *play.Stage) *play.Problem {
	const calm = 4000 * ms
	small, large := divide(s, 1+s.Rand.IntN(2), 200*ms, 2000*ms)
	for i := range 3 {
		at := time.Duration(300+500*i) * ms
		ask(s, small[0], at, true)
		ask(s, large[0], at, true)
		ask(s, anyServer(s), at+200*ms, false)
	}
	for id := range sim.ID(Servers) {
		ask(s, id, calm+time.Duration(id)*10*ms, false)
	}
	list := answered(s, "AP", atOnce, never)
	if !s.Failed() && !check.Eventual(0, list, calm).Passed() {
		s.Report(diverged(s, list[len(list)-Servers:]))
	}
	if !s.Failed() && list[len(list)-1].Output == any(0) {
		s.Report(play.Wrong(s.Now(), "lost", "All servers return 0, although other values were written.").Blame(lastWrite(s)))
	}
	return converse(s, "AP", (*conversation).ap)
}

// last leaves a little pause before each operation, in which news may spread.
func last(s *play.Stage) *play.Problem {
	for i := range 30 {
		ask(s, anyServer(s), time.Duration(i)*40*ms, s.Rand.Bool(0.5))
	}
	list := answered(s, "AP", atOnce, never)
	if v := check.Causal(0, list); !s.Failed() && !v.Passed() {
		o := list[v.Offending]
		p := play.Wrong(o.Returned, "back", "%s answered a read with %v after it had learned of a later write.", names[o.Client], o.Output)
		s.Report(p.Blame(o.Client, lastUpdate(s, o)))
	}
	heard := slices.ContainsFunc(list, func(o sim.Operation) bool {
		write, ok := source(list, o)
		return ok && write.Client != o.Client
	})
	if !heard {
		p := play.Wrong(s.Now(), "deaf", "No server ever returned a value that was written at another one, although there was no partition.")
		s.Report(p.Blame(lastWrite(s)))
	}
	return converse(s, "AP", (*conversation).lateStore)
}
