package failover

import (
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	ms      = time.Millisecond
	servers = 3
)

var repertoire = play.Repertoire{
	Config: sim.Config{
		Nodes:  servers,
		Names:  []string{"S1", "S2", "S3"},
		Link:   sim.Link{Latency: sim.Uniform(5*ms, 20*ms)},
		Disk:   sim.DiskLaw{Torn: 1},
		Budget: sim.Budget{Events: 50_000},
	},
	Runs:  12,
	Rules: rules,
	Scenarios: []play.Scenario{
		{Name: "calm", Points: 10, Play: inTurn(scripted(calm), large("steady", crowded)), Expect: "Without faults, every update and query gets the right answer in time, even while more requests keep coming."},
		{Name: "every-backup", Points: 20, Play: some(scripted(everyBackup), scripted(silence)), Expect: "Every update that was confirmed or shown to a client is in the log of every member of the view, whichever of them becomes the primary."},
		{Name: "loss", Points: 15, Play: inTurn(scripted(outage), scripted(loss), large("backlog", backlog), large("steady", busyOutage), large("long outage", longOutage)), Expect: "Every request is answered, and no confirmed update vanishes, although messages are lost, duplicated and reordered."},
		{Name: "failover", Points: 15, Play: inTurn(scripted(shorter), scripted(misdirected), scripted(takeover)), Expect: "A new primary returns no update that could still be lost, and all members adopt its log."},
		{Name: "fencing", Points: 20, Play: inTurn(scripted(duplicateView), some(scripted(fencing), scripted(demoted)), large("unannounced", unannounced)), Expect: "A primary that has been replaced without knowing it causes no lost updates or stale answers."},
		{Name: "power", Points: 10, Play: inTurn(scripted(alone), scripted(rewritten), scripted(power), large("old view", restartedPrimary), large("old state", restartedBackup)), Expect: "Every update that was confirmed or shown to a client survives a power failure, whatever the servers were doing, and whichever old messages arrive afterwards."},
		{Name: "repeat", Points: 10, Play: inTurn(withRepeats(repeat), scripted(rewritten), withRepeats(restartedBackup), stormy, large("long log", longLog)), Expect: "A retried update is answered again, but appears in the log only once. All guarantees hold under random view changes, crashes and network faults."},
	},
}

// A master makes a server the primary only if it was a member of the latest
// view in which anything was answered, and of every view since. Every scenario keeps to that.

// backups returns the two backups, in an order that differs from run to run.
func backups(p *script) (a, b sim.ID) {
	a = sim.ID(1 + p.Rand.IntN(2))
	return a, 3 - a
}

// busy is nine requests to server 0, one after the other.
func (p *script) busy(within time.Duration) {
	for i := range 9 {
		at := 100*ms + time.Duration(i)*150*ms + time.Duration(p.Rand.IntN(100))*ms
		if i%3 == 2 {
			p.query(at, 0, within)
		} else {
			p.update(at, 0, within)
		}
	}
}

// flawless is the world of step 1, in which S1 is the primary and no message overtakes another.
func (p *script) flawless() {
	p.parts = []sim.ID{0, 1, 2}
	p.Config.Link.Latency = sim.Constant(p.Between(5*ms, 20*ms))
}

func calm(p *script) {
	p.flawless()
	p.busy(190 * ms)
}

func crowded(p *script) {
	p.flawless()
	steady(p, ms, 190*ms)
}

// everyBackup crashes the primary while one backup lacks an update, and makes
// that one the primary.
func everyBackup(p *script) {
	lacks, has := backups(p)
	p.update(100*ms, 0, 190*ms)
	p.query(300*ms, 0, 390*ms)
	deaf := p.Config.Link
	deaf.Loss = 1
	p.slow(300*ms, 700*ms, sim.Group{1, 2}, sim.Group{0}, 200*ms)
	p.AddFaults(sim.SetLink(460*ms, sim.Group{0}, sim.Group{lacks}, deaf))
	p.update(461*ms, 0, never) // while the acknowledgements of the query's round are in flight
	p.query(500*ms, 0, never)
	p.crash(700*ms, 0)
	p.view(800*ms, 2, lacks, has)
	p.query(900*ms, lacks, soon)
	p.update(1000*ms, lacks, soon)
	p.update(1100*ms, lacks, soon)
	p.query(2200*ms, lacks, soon)
}

// loss is a bad network for some seconds, or one state that comes very late; then
// a backup takes over. A primary that sends again once a second is in time.
func loss(p *script) {
	first, second := backups(p)
	const late, calm = 4000 * ms, 8000 * ms
	if p.Config.Seed%2 == 0 {
		all, well := sim.Group{0, 1, 2}, p.Config.Link
		p.Config.Link.Loss, p.Config.Link.Duplicate = 0.3, 0.2
		p.AddFaults(sim.SetLink(late, all, all, well))
		p.busy(6000 * ms)
	} else {
		p.update(100*ms, 0, soon)
		p.slow(300*ms, 470*ms, sim.Group{0}, sim.Group{first}, late)
		p.update(310*ms, 0, calm-310*ms)
		p.update(600*ms, 0, late-600*ms)
		p.AddFaults(sim.OneWay(690*ms, sim.Group{0}, sim.Group{first}), sim.Heal(720*ms))
		p.update(700*ms, 0, late-700*ms)
	}
	p.crash(calm, 0)
	p.view(calm+100*ms, 2, first, second)
	p.query(calm+200*ms, first, 4000*ms)
	p.update(calm+300*ms, first, 4000*ms)
}

// takeover lets the primary fail while one backup has an update that the other
// lacks; then the next one.
func takeover(p *script) {
	lacks, has := backups(p)
	p.update(100*ms, 0, 190*ms)
	p.AddFaults(sim.OneWay(300*ms, sim.Group{0}, sim.Group{lacks}))
	open := p.update(320*ms, 0, never)
	p.crash(500*ms, 0)
	p.AddFaults(sim.Heal(500 * ms))
	last := has
	switch p.Config.Seed / 3 % 3 { // Seed % 3 chooses the first primary
	case 0: // it shows the update, and the other never gets it
		last = lacks
		p.AddFaults(sim.Partition(590*ms, sim.Group{has}, sim.Group{lacks}))
		p.view(600*ms, 2, has, lacks)
		p.retry(650*ms, has, open, never)
		p.query(700*ms, has, never)
	case 1: // the backup that lacks it goes on without it, and the other has more
		p.view(600*ms, 2, lacks, has)
		p.update(700*ms, lacks, soon)
		p.query(900*ms, lacks, soon)
	case 2: // the client asks again
		last = lacks
		p.view(600*ms, 2, has, lacks)
		p.retry(700*ms, has, open, soon)
		p.query(900*ms, has, soon)
	}
	p.crash(2000*ms, 3-last)
	p.AddFaults(sim.Heal(2000 * ms))
	p.view(2100*ms, 3, last)
	p.query(2200*ms, last, soon)
	p.update(2300*ms, last, soon)
	p.query(2500*ms, last, soon)
}

// fencing has server 0 go on as the primary of view 1; in view 3 it is a
// backup, in view 4 all that is left.
func fencing(p *script) {
	next, other := backups(p)
	p.update(100*ms, 0, 290*ms)
	p.view(400*ms, 2, next, other)
	gap := func() time.Duration { return time.Duration(p.Rand.IntN(40)) * ms }
	p.update(450*ms+gap(), 0, never)
	p.update(500*ms+gap(), next, 800*ms)
	p.update(550*ms+gap(), 0, never)
	p.update(600*ms+gap(), next, 800*ms)
	p.query(900*ms, 0, never)
	p.query(950*ms, next, 500*ms)
	p.view(1500*ms, 3, next, other, 0)
	p.update(1600*ms, next, soon)
	p.query(1700*ms, next, soon)
	p.crash(2700*ms, next, other)
	p.view(2800*ms, 4, 0)
	p.query(2900*ms, 0, soon)
}

// power crashes all servers; then one in the middle of adopting a state,
// and later the others, so that it is all that is left. In every third run, it restarts
// in time for the primary to resend that state.
func power(p *script) {
	order := p.Rand.Perm(servers)
	next, victim, other := sim.ID(order[0]), sim.ID(order[1]), sim.ID(order[2])
	p.update(100*ms, 0, 390*ms)
	if p.Config.Seed%2 == 0 {
		p.update(200*ms, 0, 290*ms)
	}
	for id := range sim.ID(servers) {
		p.AddFaults(sim.Crash(500*ms, id), sim.Restart(600*ms, id))
	}
	p.view(700*ms, 2, next, victim, other)
	p.query(800*ms, next, soon)
	p.update(900*ms, next, soon)
	effects, turn, end := 2+int(p.Config.Seed%4), int(p.Config.Seed/4%3), 2500*ms
	crash := sim.CrashAfter(1999*ms, victim, effects)
	crash.Kept = new((effects - 1) * min(turn, 1)) // no unsynced write, or all but the last
	p.AddFaults(crash)
	p.update(2000*ms, next, never)
	if turn == 2 {
		p.AddFaults(sim.Restart(2200*ms, victim))
		end = 3300 * ms
	}
	p.crash(end, 0, 1, 2)
	p.AddFaults(sim.Restart(end+100*ms, victim))
	p.view(end+200*ms, 3, victim)
	p.query(end+300*ms, victim, soon)
}

func repeat(p *script) {
	next, other := backups(p)
	a := p.update(100*ms, 0, 190*ms)
	p.again(300*ms, 0, a, soon)
	b := p.update(400*ms, 0, 190*ms)
	c := p.update(600*ms, 0, soon)
	p.again(602*ms, 0, c, soon)
	p.update(650*ms, 0, soon)
	p.query(900*ms, 0, soon)
	p.crash(2000*ms, 0)
	p.view(2100*ms, 2, next, other)
	p.again(2200*ms, next, a, soon)
	p.again(2300*ms, next, b, soon)
	p.query(2500*ms, next, soon)
}
