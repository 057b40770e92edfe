package failuredetector

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	processes = 5

	ms     = time.Millisecond
	second = time.Second
)

var repertoire = play.Repertoire{
	Config: sim.Config{
		Nodes: processes, Names: []string{"S1", "S2", "S3", "S4", "S5"},
		Link:   sim.Link{Latency: sim.Uniform(10*ms, 50*ms)},
		Budget: sim.Budget{Events: 2_000_000},
	},
	Scenarios: []play.Scenario{
		{Name: "crash", Points: 25, Play: crashes, Expect: "Every server suspects a crashed server within 2 seconds, and none suspects a live one."},
		{Name: "loss", Points: 15, Play: losses, Expect: "Although one message in ten is lost, no live server is suspected, and a crash is still detected within 2 seconds."},
		{Name: "slow", Points: 20, Play: slow, Expect: "A server that is paused or cut off for several seconds is suspected, and is trusted again within 1 second of its return."},
		{Name: "restart", Points: 15, Play: restart, Expect: "A server that crashes and restarts is suspected and then trusted again, and it detects the servers that crashed while it was down."},
		{Name: "adapt", Points: 15, Play: adapt, Expect: "If a link repeatedly fails for more than 2 seconds, the server behind it may be suspected at first, but at most once after the first 17 seconds. Real crashes are still detected."},
		{Name: "budget", Points: 10, Play: budget, Expect: "A crash is detected, and on average a server sends each peer at most 12 messages per second."},
	},
}

// checks returns the checks. They make few runs, since a run has thousands of
// heartbeats and twenty links to judge. The seed selects the scenes in turn, so
// consecutive seeds cover them all.
func checks() []exercise.Check {
	runs := map[string]int{"crash": 9, "loss": 16, "slow": 8, "restart": 8, "adapt": 4, "budget": 3}
	list := repertoire.Checks()
	for i := range list {
		list[i].Runs = runs[list[i].Name]
	}
	return list
}

// crash crashes a process permanently.
func (g *group) crash(at time.Duration, id int) {
	g.AddFaults(sim.Crash(at, sim.ID(id)))
	g.silent[id] = append(g.silent[id], span{at, forever})
}

// reboot crashes a process and restarts it.
func (g *group) reboot(from, to time.Duration, id int) {
	g.AddFaults(sim.Crash(from, sim.ID(id)), sim.Restart(to, sim.ID(id)))
	g.silent[id] = append(g.silent[id], span{from, to})
}

// crashes crashes one process before the others can have heard from it, and up
// to three more later, all at once.
func crashes(s *play.Stage) *play.Problem {
	g, order := newGroup(s), s.Rand.Perm(processes)
	g.crash(0, order[0])
	at := s.Between(3*second, 6*second)
	for _, id := range order[1 : 2+s.Config.Seed%3] {
		g.crash(at, id)
	}
	return g.judged(10 * second)
}

// losses also loses the longest streak that a detector must tolerate, which chance rarely does.
func losses(s *play.Stage) *play.Problem {
	g, order := newGroup(s), s.Rand.Perm(processes)
	s.Config.Link.Loss = 0.1
	for n, delays := range [streak + 2][]time.Duration{0: {30 * ms}, streak + 1: {30 * ms}} { // only these two arrive
		name := sim.MessageName{From: sim.ID(order[1]), To: sim.ID(order[2]), N: uint64(20 + n)}
		s.Config.Decisions = append(s.Config.Decisions, sim.Decision{Message: name, Delays: delays})
	}
	g.crash(s.Between(8*second, 9*second), order[0])
	if p := g.judged(13 * second); p != nil && p.Kind != unlucky {
		return p
	}
	return nil
}

// slow pauses a process, or cuts it off from all others.
func slow(s *play.Stage) *play.Problem {
	g, id := newGroup(s), s.Rand.IntN(processes)
	from := s.Between(2*second, 3*second)
	to := from + s.Between(3500*ms, 4500*ms)
	g.silent[id] = []span{{from, to}}
	if s.Config.Seed%8 == 7 { // late, long and five times; with two processes left, that costs little
		to += 160 * second
		g.silent[id] = []span{{from + 100*second, to}}
		for range 4 {
			from, to = to+s.Between(1500*ms, 2*second), to+3*second+patience
			g.silent[id] = append(g.silent[id], span{from, to})
		}
		for _, other := range without(id)[1:] {
			g.crash(second, int(other))
		}
	}
	for _, gap := range g.silent[id] {
		if s.Config.Seed%2 == 0 {
			s.AddFaults(sim.Pause(gap.from, sim.ID(id)), sim.Resume(gap.to, sim.ID(id)))
		} else {
			g.cutOff = id
			s.AddFaults(sim.Partition(gap.from, sim.Group{sim.ID(id)}, without(id)), sim.Heal(gap.to))
		}
	}
	return g.judged(to + 4*second)
}

// without returns all processes except id.
func without(id int) sim.Group {
	return slices.DeleteFunc(sim.Group{0, 1, 2, 3, 4}, func(other sim.ID) bool { return other == sim.ID(id) })
}

// restart also crashes another process, on clocks that do not agree.
func restart(s *play.Stage) *play.Problem {
	g, order := newGroup(s), s.Rand.Perm(processes)
	s.Config.Clock = sim.Clock{Offset: time.Hour, OffsetUpTo: 30 * time.Minute}
	from := s.Between(3*second, 4*second)
	to := from + s.Between(3*second, 3500*ms)
	switch s.Config.Seed % 4 {
	case 1, 2: // the other one is about to be suspected when the first is back
		g.reboot(from, to, order[0])
		g.crash(to-s.Between(800*ms, second), order[1])
	case 3: // the first is back before the others notice
		to = from + ms
		g.reboot(from, to, order[0])
		g.crash(from, order[1])
	case 0: // the first has suspected the other before, and crashes a second time
		g.crash(second/2, order[1])
		g.reboot(from, to, order[0])
		g.crash(to+3*second, order[0])
		to += patience
	}
	return g.judged(to + 4*second)
}

// adapt breaks the links of one process again and again, for longer than a
// crash may take to be detected. Then another process crashes, and finally the
// one with the bad links.
func adapt(s *play.Stage) *play.Problem {
	const gone, finally = 31 * second, 35 * second
	g, order := newGroup(s), s.Rand.Perm(processes)
	g.shaky = order[0]
	from, cut, whole := flapping, s.Between(2*second, 2400*ms), s.Between(600*ms, 900*ms)
	if s.Config.Seed%4 == 0 { // the longest failures, which begin while heartbeats are in flight
		from, cut, whole = flapping+5*ms, 2400*ms, 900*ms
	}
	s.AddFaults(sim.Flap(from, mended, cut, whole, sim.Group{sim.ID(g.shaky)}, without(g.shaky))...)
	g.crash(gone+s.Between(0, 500*ms), order[1])
	g.crash(finally, g.shaky)
	return g.judged(finally + patience + second)
}

// budget counts the messages on each link, around a crash or a restart.
func budget(s *play.Stage) *play.Problem {
	const end, most = 12 * second, 12
	g, at, victim := newGroup(s), s.Between(7*second, 8*second), s.Rand.IntN(processes)
	switch s.Config.Seed % 3 {
	case 1:
		g.crash(at, victim)
	case 2:
		g.reboot(second, 3*second, victim)
	case 0:
		g.crashAfterSend(at, victim)
	}
	if p := g.judged(end); p != nil {
		return p
	}
	var sent [processes][processes]int
	var starts [processes]int // a heartbeat at each start is free
	for _, e := range s.Events() {
		if e.Kind == sim.EventStart {
			starts[e.Node]++
		} else if e.Kind == sim.EventSend && e.Peer != e.Node {
			sent[e.Node][e.Peer]++
		}
	}
	for from := range processes {
		up := end
		for _, down := range g.silent[from] {
			up -= min(down.to, end) - down.from
		}
		for to, n := range sent[from] {
			if rate := float64(n-starts[from]) / up.Seconds(); rate > most+0.05 { // as the message rounds it
				last := g.latest(from, end, sendTo(to))
				return play.Wrong(last.At, "chatty", "%s sent %s too many messages. Allowed per second: %d. Yours: %.1f.",
					g.name(from), g.name(to), most, rate).Blame(last.Node, last.Step)
			}
		}
	}
	return nil
}

// crashAfterSend opens the stage, and crashes a process when that takes longest to
// notice: it has just sent a message, which has the longest delay. The others have
// restarted at different times, so that their timers are out of step with its own.
func (g *group) crashAfterSend(from time.Duration, victim int) {
	g.Config.Link.Latency = sim.Constant(50 * ms)
	for i, id := range without(victim) {
		at := second + time.Duration(i)*25*ms + g.Between(0, 25*ms)
		g.reboot(at, at+ms, int(id))
	}
	g.open()
	g.Run(from)
	g.News()
	sent := false
	g.Within(second, func() bool {
		sent = sent || slices.ContainsFunc(g.News(), func(e sim.Event) bool { return e.Kind == sim.EventSend && int(e.Node) == victim })
		return sent
	})
	g.Crash(sim.ID(victim))
	g.silent[victim] = []span{{g.Now(), forever}}
}
