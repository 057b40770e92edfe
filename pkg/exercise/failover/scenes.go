package failover

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// These scenes order single deliveries by pausing servers and delaying links. They
// forge no message, so servers may speak a protocol of their own.

// some performs its second play with every fourth seed, and its first one otherwise.
func some(often, now func(*play.Stage) *play.Problem) func(*play.Stage) *play.Problem {
	return func(s *play.Stage) *play.Problem {
		if s.Config.Seed%4 == 0 {
			s.Config.Link.Latency = sim.Constant(ms)
			return now(s)
		}
		return often(s)
	}
}

// inTurn performs each play as a run of its own, until one fails.
func inTurn(plays ...func(*play.Stage) *play.Problem) func(*play.Stage) *play.Problem {
	return func(s *play.Stage) *play.Problem {
		config := s.Config
		for _, perform := range plays {
			s.Config = config
			if problem := perform(s); problem != nil || s.Trial.Broken() != nil {
				return problem
			}
		}
		return nil
	}
}

// delay gives that latency to the messages that others send server 0 in the 20 ms
// after a moment.
func (p *script) delay(at, latency time.Duration) {
	p.slow(at, at+20*ms, sim.Group{1, 2}, sim.Group{0}, latency)
}

// slow gives that latency to the messages that a sends b between two moments.
func (p *script) slow(from, to time.Duration, a, b sim.Group, latency time.Duration) {
	p.AddFaults(sim.SetLink(from, a, b, sim.Link{Latency: sim.Constant(latency)}), sim.SetLink(to, a, b, p.Config.Link))
}

func (p *script) pause(from, to time.Duration, ids ...sim.ID) {
	for _, id := range ids {
		p.AddFaults(sim.Pause(from, id), sim.Resume(to, id))
	}
}

// silence has the backups acknowledge late, one after the other. In the next view,
// their acknowledgements of the last one arrive first. Then the primary becomes the
// backup of a server that has seen fewer rounds.
func silence(p *script) {
	a, b := backups(p)
	p.pause(10*ms, 100*ms, a)
	p.pause(10*ms, 250*ms, b)
	p.update(20*ms, 0, soon)

	p.pause(1100*ms, 1150*ms, a, b)
	p.update(1110*ms, 0, soon)
	p.query(1112*ms, 0, soon)
	p.update(1114*ms, 0, soon)

	p.slow(2200*ms, 2380*ms, sim.Group{a, b}, sim.Group{0}, 400*ms)
	p.query(2201*ms, 0, never)
	p.view(2380*ms, 2, 0, 1, 2)
	p.pause(2390*ms, 2800*ms, a, b)
	p.update(2400*ms, 0, soon)

	p.AddFaults(sim.OneWay(3300*ms, sim.Group{0}, sim.Group{a, b}), sim.Heal(3350*ms))
	for i := range time.Duration(3) {
		p.query(3310*ms+i*10*ms, 0, never)
	}
	p.view(3350*ms, 3, a, 0)
	p.update(3360*ms, a, soon)
	p.crash(4400*ms, a)
	p.view(4410*ms, 4, 0)
	p.query(4420*ms, 0, soon)
}

// outage loses the states or the acknowledgements of one backup for up to twelve seconds,
// while requests pile up.
func outage(p *script) {
	members := []sim.ID{0, 1, 2}[:2+p.Rand.IntN(2)]
	p.view(10*ms, 2, members...)
	from, end := sim.ID(p.Config.Seed/2%2), p.Between(time.Second, 12*time.Second)
	p.AddFaults(sim.OneWay(10*ms, sim.Group{from}, sim.Group{1 - from}), sim.Heal(end))
	for i := range time.Duration(1 + p.Rand.IntN(40)) {
		if at := 20*ms + i*ms; p.Config.Seed%2 == 0 {
			p.query(at, 0, end.Round(ms)+1500*ms)
		} else {
			p.update(at, 0, end.Round(ms)+1500*ms)
		}
	}
}

// longOutage cuts the only backup off for a minute. In that time, a timeout that is doubled
// before it is limited overflows.
func longOutage(p *script) {
	p.view(10*ms, 2, 0, 1)
	p.AddFaults(sim.OneWay(10*ms, sim.Group{0}, sim.Group{1}), sim.Heal(time.Minute))
	p.update(20*ms, 0, time.Minute+1500*ms)
}

// large performs a script for one seed in twelve, and gives all its problems one symptom.
func large(symptom string, write func(*script)) func(*play.Stage) *play.Problem {
	return func(s *play.Stage) *play.Problem {
		if largecase.In(s.Config.Seed, 12) && scripted(write)(s) != nil {
			s.Problem.Kind = symptom
		}
		return s.Problem
	}
}

// steady sends server 0 one query after another, for as long as the first one may wait.
func steady(p *script, gap, within time.Duration) {
	p.remark = fmt.Sprintf(" A query arrived every %v.", gap)
	for at := gap; at <= gap+within; at += gap {
		p.query(at, 0, within)
	}
}

// busyOutage loses the first states, and the queries do not pause afterwards.
func busyOutage(p *script) {
	p.view(ms, 2, 0, 1)
	p.AddFaults(sim.OneWay(0, sim.Group{0}, sim.Group{1}), sim.Heal(200*ms))
	steady(p, 15*ms, 1500*ms)
}

// backlog cuts off the only backup while many queries arrive.
func backlog(p *script) {
	p.view(10*ms, 2, 0, 1)
	p.AddFaults(sim.OneWay(10*ms, sim.Group{0}, sim.Group{1}), sim.Heal(60*ms))
	for i := range time.Duration(largecase.Size) {
		p.query(20*ms+i*ms/10, 0, 2*soon)
	}
}

// longLog gives a primary without backups many updates. A backup then joins, restarts and
// takes over, and a client retries the first update.
func longLog(p *script) {
	p.view(10*ms, 2, 0)
	first := p.update(20*ms, 0, never)
	for i := range time.Duration(largecase.Size) {
		p.update(21*ms+i*ms, 0, never)
	}
	p.view(400*ms, 3, 0, 1)
	p.query(410*ms, 0, soon)
	p.crash(1500*ms, 0, 1)
	p.AddFaults(sim.Restart(1510*ms, 1))
	p.view(1520*ms, 4, 1)
	p.again(1530*ms, 1, first, soon)
	p.query(1600*ms, 1, soon)
}

// unannounced never tells server 1 of view 2, so the states of both primaries reach it in view 1.
// Later, server 2 is told of view 4 after its first state.
func unannounced(p *script) {
	p.remark = " A new primary had learned of its view before its backup."
	p.query(10*ms, 0, soon)
	p.RequestAt(210*ms, 2, View{2, []sim.ID{2, 1}})
	p.update(220*ms, 2, never)
	p.update(450*ms, 0, never)
	p.view(700*ms, 3, 1)
	p.query(710*ms, 1, soon)
	p.RequestAt(800*ms, 1, View{4, []sim.ID{1, 2}})
	p.query(810*ms, 1, never)
	p.view(1000*ms, 4, 1, 2)
	p.query(1010*ms, 1, 2*soon)
}

// shorter has the primary and a backup, both with two updates, take over an empty
// log. Then one of them is alone, and gets one of the updates again.
func shorter(p *script) {
	last := sim.ID(p.Config.Seed % 2)
	p.AddFaults(sim.OneWay(0, sim.Group{0}, sim.Group{2}), sim.Heal(200*ms))
	first := p.update(10*ms, 0, never)
	p.update(20*ms, 0, never)
	p.view(200*ms, 2, 2, 1, 0)
	p.query(210*ms, 2, soon)
	p.view(1300*ms, 3, last)
	p.retry(1310*ms, last, first, soon)
	p.query(1330*ms, last, soon)
}

// misdirected sends an update to a backup, which must ignore it. Then that server is
// alone, and must answer immediately.
func misdirected(p *script) {
	p.update(50*ms, 1, never)
	p.view(60*ms, 2, 1)
	p.query(70*ms, 1, 40*ms)
}

// rewritten restarts a backup that has taken over a log no longer than its own.
func rewritten(p *script) {
	p.AddFaults(sim.OneWay(0, sim.Group{0}, sim.Group{2}))
	for i := range time.Duration(1 + p.Config.Seed%2) {
		p.update(10*ms+i*ms, 0, never)
	}
	p.view(100*ms, 2, 2, 1)
	p.update(110*ms, 2, 390*ms)
	p.AddFaults(sim.Crash(500*ms, 1), sim.Restart(510*ms, 1))
	p.view(520*ms, 3, 1)
	p.query(530*ms, 1, soon)
}

// duplicateView announces view 1 again while acknowledgements are in flight. They say nothing
// about the next update, which reaches no backup.
func duplicateView(p *script) {
	p.Config.Link.Latency = sim.Constant(ms)
	p.query(10*ms, 0, never)
	p.delay(30*ms, 100*ms)
	p.query(31*ms, 0, never)
	p.AddFaults(sim.OneWay(55*ms, sim.Group{0}, sim.Group{1, 2}))
	p.view(60*ms, 1, 0, 1, 2)
	p.update(70*ms, 0, never)
}

// alone crashes a primary without backups in the middle of an update.
func alone(p *script) {
	p.view(10*ms, 2, 0)
	p.AddFaults(sim.CrashAfter(19*ms, 0, 1+int(p.Config.Seed%4)))
	p.update(20*ms, 0, never)
	for i := range time.Duration(4) { // so that there are enough effects
		p.query(30*ms+i*10*ms, 0, never)
	}
	p.AddFaults(sim.Restart(100*ms, 0))
	p.view(110*ms, 3, 0)
	p.query(120*ms, 0, soon)
}

// restartedPrimary restarts server 0 while acknowledgements are in flight. They say nothing about
// the next update, which reaches no backup.
func restartedPrimary(p *script) {
	p.slow(0, 200*ms, sim.Group{1, 2}, sim.Group{0}, 700*ms)
	p.query(10*ms, 0, never)
	p.AddFaults(sim.OneWay(490*ms, sim.Group{0}, sim.Group{1, 2}))
	p.update(530*ms, 0, never)
	p.restartInOldView(0)
}

// restartedBackup restarts server 1 before an overtaken state reaches it.
func restartedBackup(p *script) {
	p.slow(0, 200*ms, sim.Group{0}, sim.Group{1}, 700*ms)
	p.update(10*ms, 0, never)
	p.update(210*ms, 0, never)
	p.restartInOldView(1)
}

// restartInOldView restarts a server, and sends it view 1 again. Later, server 1 takes over alone.
func (p *script) restartInOldView(id sim.ID) {
	p.remark = fmt.Sprintf(" S%d had restarted, and then received an old message of view 1.", p.parts[id]+1)
	p.AddFaults(sim.Crash(500*ms, id), sim.Restart(510*ms, id))
	if !p.repeats { // a server that forgets its view fails only the check power
		p.RequestAt(520*ms, id, View{1, []sim.ID{0, 1, 2}})
	}
	p.view(1000*ms, 2, 1)
	p.query(1010*ms, 1, soon)
}

// demoted tells server 0, a primary that owes an answer, that it is a backup, then
// of a view before that one, and makes requests all the same. A state of the next
// view comes before the view does, and older ones after it. In the end server 0 is
// alone.
func demoted(p *script) {
	const staleView, resent, end = 1100 * ms, 4000 * ms, 10_000 * ms
	next, other := backups(p)
	p.crash(5*ms, other)
	p.query(10*ms, 0, never)
	p.view(16*ms, 3, next, 0)
	p.update(30*ms, next, soon)
	p.view(staleView, 2, 0)
	p.update(staleView+2*ms, 0, never)
	p.query(staleView+4*ms, 0, never)

	p.delay(1150*ms, end-1250*ms)
	for i := range time.Duration(3) { // more rounds than any later view has
		p.query(1151*ms+i*6*ms, next, never)
	}
	announce := func(number uint64, primary, backup time.Duration) {
		p.RequestAt(primary, next, View{number, []sim.ID{next, 0}})
		p.RequestAt(backup, 0, View{number, []sim.ID{next, 0}})
	}
	announce(4, 1200*ms, 1260*ms)
	p.delay(1210*ms, 60*ms)
	p.update(1211*ms, next, resent)
	p.update(1240*ms, next, resent)
	if turn := p.Config.Seed / 4 % 3; turn > 0 { // another view, in which there is one round
		told := 5500 * ms
		if turn == 1 {
			told += 30 * ms
		}
		announce(5, 5500*ms, told)
		p.update(5510*ms, next, resent)
	}
	p.crash(end, next)
	p.view(end+10*ms, 7, 0)
	p.query(end+20*ms, 0, soon)
}
