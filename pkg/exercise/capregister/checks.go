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
	Runs:  12,
	Rules: rules,
	Scenarios: []play.Scenario{
		{Name: "cp-calm", Points: 10, Play: calm, Expect: "On a network without faults, every request is answered within 0.5 s, and a read returns the latest write."},
		{Name: "cp-order", Points: 20, Play: order, Expect: "Every request is answered, and the history is linearizable, although operations overlap and some messages take half a second."},
		{Name: "cp-cut", Points: 15, Play: cut, Expect: "During a partition, the side with a majority answers every request within 1 s, and the other side does so once it has healed."},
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

func shuffled(s *play.Stage) []sim.ID {
	return slices.Insert(s.Others(), s.Rand.IntN(Servers), s.Student)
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
		ask(s, s.AnyServer(), from+time.Duration(i)*every, i%2 == 0)
	}
}

// serve lets servers of a role handle the requests, and runs a little longer than the last may take.
func serve(s *play.Stage, role string, bound time.Duration) []sim.Operation {
	s.Open(nil, func(sim.ID) string { return role })
	s.Run(s.Config.Requests[len(s.Config.Requests)-1].At + bound + ms)
	return History(s.World)
}

// answerWithin expects CP servers to answer every request within the bound.
func answerWithin(s *play.Stage, bound time.Duration) *play.Problem {
	return overdue(s, serve(s, "CP", bound), func(sim.Operation) time.Duration { return bound })
}

func calm(s *play.Stage) *play.Problem {
	alternate(s, 10, 0, 600*ms)
	return answerWithin(s, 500*ms)
}

func order(s *play.Stage) *play.Problem {
	perform(s, missed, unfinished, few, overtaken, together, behind, stale, half, setback)
	return answerWithin(s, length)
}

// cut sends requests to both sides of a partition, one at a time. The smaller side
// need not answer until it heals.
func cut(s *play.Stage) *play.Problem {
	from, to := 400*ms, s.Between(1600*ms, 5*time.Second).Round(ms)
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
	ask(s, small[1], to+600*ms, true)
	ask(s, small[0], to+900*ms, false)
	ask(s, large[0], to+1100*ms, false)
	return overdue(s, serve(s, "CP", time.Second), func(o sim.Operation) time.Duration {
		if slices.Contains(small, o.Client) && from <= o.Invoked && o.Invoked < to {
			return to - o.Invoked + time.Second
		}
		return time.Second
	})
}

// loss performs some scenes, and then one operation after the other.
func loss(s *play.Stage) *play.Problem {
	end := perform(s, echo, missed, behind)
	link := delay(quick)
	link.Loss, link.Duplicate = 0.3, 0.5
	s.AddFaults(sim.SetLink(end, everybody, everybody, link))
	alternate(s, 8, end+100*ms, 1500*ms)
	s.Report(answerWithin(s, 5*time.Second))
	s.ApplyRules()
	return converse(s, "CP", (*conversation).cp)
}

func always(s *play.Stage) *play.Problem {
	const n, step = 30, 2500 * ms / 30
	divide(s, 1+s.Rand.IntN(2), 200*ms, 3000*ms)
	for i := range time.Duration(n) {
		ask(s, s.AnyServer(), i*step+s.Between(0, step), s.Rand.Bool(0.5))
	}
	serve(s, "AP", atOnce)
	return nil
}

// heal has both sides write equally often, so that their version numbers tie.
// Long after the partition heals, all servers are read.
func heal(s *play.Stage) *play.Problem {
	healed := s.Between(1400*ms, 2600*ms)
	calm := healed + 2*time.Second
	s.Stagger(200 * ms)
	small, large := divide(s, 1+s.Rand.IntN(2), 200*ms, healed)
	for i := range 3 {
		at := time.Duration(300+500*i) * ms
		ask(s, small[0], at, true)
		ask(s, large[0], at, true)
		ask(s, s.AnyServer(), at+200*ms, false)
	}
	for id := range sim.ID(Servers) {
		ask(s, id, calm+time.Duration(id)*10*ms, false)
	}
	list := serve(s, "AP", atOnce)
	s.ApplyRules()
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
		ask(s, s.AnyServer(), time.Duration(i)*40*ms, s.Rand.Bool(0.5))
	}
	list := serve(s, "AP", atOnce)
	heard := slices.ContainsFunc(list, func(o sim.Operation) bool {
		write, ok := source(list, o)
		return ok && write.Client != o.Client
	})
	if !heard {
		p := play.Wrong(s.Now(), "deaf", "No server ever returned a value that was written at another one, although there was no partition.")
		s.Report(p.Blame(lastWrite(s)))
	}
	s.ApplyRules()
	return converse(s, "AP", (*conversation).lateStore)
}
