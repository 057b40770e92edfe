package failover

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// stormy plays a storm, and then the scenes of the check failover with repeats.
// All its problems have one symptom, since it depends on the
// seed how a mistake shows there. Fixed scenes before it catch the known mistakes that
// only some storms show.
func stormy(s *play.Stage) *play.Problem {
	if inTurn(withRepeats(storm), withRepeats(shorter), withRepeats(takeover))(s) != nil {
		s.Problem.Kind = "storm"
	}
	return s.Problem
}

// storm is a series of views of any size. Each begins with requests on bad links.
// It ends there, or the links recover and all requests must be answered. Between two
// views any server may restart.
func storm(p *script) {
	all := sim.Group{0, 1, 2}
	heirs, at := slices.Clone(all), 10*ms // heirs may become the primary
	var updates []uint64
	for number := uint64(2); number < 24; number++ {
		primary := heirs[p.Rand.IntN(len(heirs))]
		members := []sim.ID{primary}
		for _, id := range p.Rand.Perm(servers) {
			if sim.ID(id) != primary && p.Rand.IntN(4) > 0 {
				members = append(members, sim.ID(id))
			}
		}
		p.view(at, number, members...)
		p.spoilLinks(at)
		within := time.Duration(p.Rand.IntN(2)) * 1400 * ms
		if len(updates) > 0 && p.Rand.IntN(2) == 0 {
			p.again(at+ms, primary, updates[len(updates)-1], within)
		}
		for range p.Rand.IntN(5) {
			at += time.Duration(1+p.Rand.IntN(25)) * ms
			switch kind := p.Rand.IntN(8); {
			case kind == 0:
				p.update(at, all[p.Rand.IntN(servers)], never)
			case kind == 1:
				p.query(at, all[p.Rand.IntN(servers)], never)
			case kind == 2:
				p.query(at, primary, within)
			case kind < 5 && len(updates) > 0:
				p.again(at, primary, updates[max(0, len(updates)-1-p.Rand.IntN(4))], within)
			default:
				updates = append(updates, p.update(at, primary, within))
			}
		}
		at += 50 * ms
		heirs = slices.DeleteFunc(heirs, func(id sim.ID) bool { return !slices.Contains(members, id) })
		if within != never {
			p.AddFaults(sim.SetLink(at, all, all, p.Config.Link))
			p.view(at, number, members...) // a copy
			p.query(at+ms, primary, within)
			heirs, at = slices.Clone(members), at+within+ms
		}
		for _, id := range all {
			if p.Rand.IntN(4) == 0 {
				p.AddFaults(sim.Crash(at, id), sim.Restart(at+10*ms, id))
			}
		}
		at += 20*ms + within/2
	}
}

// spoilLinks makes each link dead, very slow or good, at random.
func (p *script) spoilLinks(at time.Duration) {
	slow := sim.Link{Latency: sim.Uniform(100*ms, 2400*ms), Duplicate: 0.5}
	links := []sim.Link{{Latency: slow.Latency, Loss: 1}, slow, p.Config.Link, p.Config.Link}
	for from := range sim.ID(servers) {
		for _, to := range []sim.ID{(from + 1) % servers, (from + 2) % servers} {
			p.AddFaults(sim.SetLink(at, sim.Group{from}, sim.Group{to}, links[p.Rand.IntN(len(links))]))
		}
	}
}
