package failover

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	soon  = time.Second // for an answer where nothing is in its way
	never = 0           // it need not be answered
)

// script is what clients and the master do in a run. It calls the first primary server 0, and
// its backups servers 1 and 2. Which processes play these parts is drawn for each run.
type script struct {
	*play.Stage
	parts     []sim.ID // the process that plays each server
	requests  uint64   // determines the next request's ID
	deadlines []deadline
	remark    string // is added to the message of a problem
	repeats   bool   // updates are sent again and share values
}

// deadline is the time by which a request must be answered.
type deadline struct {
	index int // in Config.Requests
	due   time.Duration
}

// scripted is a play that writes a script, which begins with all servers in the
// first view, performs it and judges the answers.
func scripted(write func(*script)) func(*play.Stage) *play.Problem {
	return func(s *play.Stage) *play.Problem {
		p := &script{Stage: s, requests: uint64(s.Rand.IntN(2))}
		p.parts = append([]sim.ID{s.Student}, s.Others()...)
		p.view(0, 1, 0, 1, 2)
		write(p)
		p.perform()
		if p.Problem != nil {
			p.Problem.Message += p.remark
		}
		return p.Problem
	}
}

// withRepeats plays a script in which clients retry.
func withRepeats(write func(*script)) func(*play.Stage) *play.Problem {
	return scripted(func(p *script) {
		p.repeats = true
		write(p)
	})
}

// retry sends an update again, if the script has repeats.
func (p *script) retry(at time.Duration, to sim.ID, id uint64, within time.Duration) {
	if p.repeats {
		p.again(at, to, id, within)
	}
}

// view has the master send a view to its members.
func (p *script) view(at time.Duration, number uint64, members ...sim.ID) {
	for _, id := range members {
		p.RequestAt(at, id, View{number, members})
	}
}

// ask makes a request that must be answered within a time.
func (p *script) ask(at time.Duration, to sim.ID, message any, within time.Duration) {
	p.RequestAt(at, to, message)
	if within != never {
		p.deadlines = append(p.deadlines, deadline{len(p.Config.Requests) - 1, at + within})
	}
}

// newID is the ID of another request. IDs do not grow, and the first may be 0.
func (p *script) newID() uint64 {
	n := p.requests
	p.requests++
	return n*7%31 + n/31*31
}

// update asks for a new update, and returns its ID.
func (p *script) update(at time.Duration, to sim.ID, within time.Duration) uint64 {
	id := p.newID()
	p.again(at, to, id, within)
	return id
}

// again asks for the update of an ID. IDs share values only if p.repeats is set.
func (p *script) again(at time.Duration, to sim.ID, id uint64, within time.Duration) {
	value := 1 + id
	if p.repeats {
		value = 1 + id%2
	}
	p.ask(at, to, Update{id, 10 * int(value)}, within)
}

func (p *script) query(at time.Duration, to sim.ID, within time.Duration) {
	p.ask(at, to, Query{p.newID()}, within)
}

// crash stops servers for good, or until a restart.
func (p *script) crash(at time.Duration, ids ...sim.ID) {
	for _, id := range ids {
		p.AddFaults(sim.Crash(at, id))
	}
}

// cast replaces the servers in the script with the processes that play them.
func (p *script) cast() {
	processes := func(ids []sim.ID) (list []sim.ID) {
		for _, id := range ids {
			list = append(list, p.parts[id])
		}
		return list
	}
	for i := range p.Config.Requests {
		r := &p.Config.Requests[i]
		r.To = p.parts[r.To]
		if view, ok := r.Message.(View); ok {
			r.Message = View{view.Number, processes(view.Members)}
		}
	}
	for i := range p.Config.Faults {
		f := &p.Config.Faults[i]
		f.Node, f.A, f.B = p.parts[f.Node], processes(f.A), processes(f.B)
	}
}

// perform runs the script, and judges it by the rules and its deadlines.
func (p *script) perform() {
	end := p.Config.Requests[len(p.Config.Requests)-1].At + time.Second/2
	for _, d := range p.deadlines {
		end = max(end, d.due)
	}
	p.cast()
	p.Open(nil, func(sim.ID) string { return "Server" })
	p.Run(end)
	p.Report(p.overdue())
	p.ApplyRules()
}

// overdue reports the first request that was not answered by its deadline.
func (p *script) overdue() *play.Problem {
	answers, kind := map[request][]time.Duration{}, "silent"
	for _, out := range p.Outputs() {
		if r, ok := answerTo(out.Value); ok {
			answers[r], kind = append(answers[r], out.At), "unanswered"
		}
	}
	for _, d := range p.deadlines {
		sent := p.Config.Requests[d.index]
		r, _ := requestOf(sent.Message)
		if !slices.ContainsFunc(answers[r], func(at time.Duration) bool { return sent.At <= at && at <= d.due }) {
			wrong := play.Wrong(d.due, kind, "S%d did not answer %s within %v, although it is the primary.", sent.To+1, r, d.due-sent.At)
			return wrong.Blame(stalled(p.Events(), sent, d.due))
		}
	}
	return nil
}
