package failover

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	soon  = time.Second // for an answer where nothing is in its way
	never = 0           // it need not be answered
)

// script is what clients and the master do in a run.
type script struct {
	*play.Stage
	requests  uint64 // so far
	deadlines []deadline
	bans      []ban
	remark    string                   // is added to the message of a problem
	repeats   bool                     // updates are sent again and share values
	latest    map[uint64]time.Duration // when each update is sent for the last time
	first     map[any]time.Duration    // when each update and query is sent for the first time
}

// ban is a time in which no request may get its first answer.
type ban struct {
	from, to     time.Duration
	kind, reason string
}

func (p *script) forbid(from, to time.Duration, kind, reason string) {
	p.bans = append(p.bans, ban{from, to, kind, reason})
}

// deadline is the time by which a request must be answered.
type deadline struct {
	sim.Request
	due time.Duration
}

// scripted is a play that writes a script, which begins with all servers in the
// first view, performs it and judges the answers.
func scripted(write func(*script)) func(*play.Stage) *play.Problem {
	return func(s *play.Stage) *play.Problem {
		p := &script{Stage: s, latest: map[uint64]time.Duration{}, first: map[any]time.Duration{}}
		p.view(0, 1, 0, 1, 2)
		write(p)
		if p.judged() != nil {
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
	if first, ok := p.first[message]; !ok || at < first {
		p.first[message] = at
	}
	if within != never {
		p.deadlines = append(p.deadlines, deadline{p.Config.Requests[len(p.Config.Requests)-1], at + within})
	}
}

// newID is the ID of another request. IDs do not grow.
func (p *script) newID() uint64 {
	p.requests++
	return p.requests*7%31 + p.requests/31*31
}

// update asks for a new update, and returns its ID.
func (p *script) update(at time.Duration, to sim.ID, within time.Duration) uint64 {
	id := p.newID()
	p.again(at, to, id, within)
	return id
}

// again asks for the update of an ID. IDs share values only if p.repeats is set.
func (p *script) again(at time.Duration, to sim.ID, id uint64, within time.Duration) {
	p.latest[id] = at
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

// judged performs the script. The answers must be those of one log, which only
// grows, and come in time.
func (p *script) judged() *play.Problem {
	end := p.Config.Requests[len(p.Config.Requests)-1].At + time.Second/2
	for _, d := range p.deadlines {
		end = max(end, d.due)
	}
	p.Open(nil, func(sim.ID) string { return "Server" })
	p.Run(end)
	outs := p.Outputs()
	for i, out := range outs {
		for _, b := range p.bans {
			if b.from <= out.At && out.At < b.to && p.isNew(out, outs[:i]) {
				wrong := play.Wrong(out.At, b.kind, "S%d answered %s, although %s.", out.Node+1, describe(out.Value), b.reason)
				p.Report(wrong.Blame(p.answeredEarly(out, b)))
			}
		}
		if p.outlived(out) {
			wrong := play.Wrong(out.At, "outlived", "S%d answered %s, although it has become a backup since that request arrived.", out.Node+1, describe(out.Value))
			p.Report(wrong.Blame(out.Node, backtrack.Received[View](backtrack.Before(p.Events(), out.Step), out.Node)))
		}
		if r, ok := out.Value.(Result); ok && p.Problem == nil {
			p.compare(out, r, outs[:i])
		}
	}
	for _, d := range p.deadlines {
		kind := "unanswered"
		if len(outs) == 0 {
			kind = "silent"
		}
		if p.Problem == nil && !slices.ContainsFunc(outs, func(out sim.Out) bool { return answers(out.Value, d.Message) && out.At >= d.At && out.At <= d.due }) {
			wrong := play.Wrong(d.due, kind, "S%d did not answer %s within %v, although it is the primary.", d.To+1, describe(d.Message), d.due-d.At)
			p.Report(wrong.Blame(p.stalled(d)))
		}
	}
	return p.Problem
}

// isNew says whether an output is anything but another answer to the same request.
func (p *script) isNew(out sim.Out, earlier []sim.Out) bool {
	return !slices.ContainsFunc(p.Config.Requests, func(r sim.Request) bool {
		return answers(out.Value, r.Message) && slices.ContainsFunc(earlier, func(e sim.Out) bool { return answers(e.Value, r.Message) })
	})
}

// outlived says whether a server answers a request although it has been a backup since it got it.
func (p *script) outlived(out sim.Out) (old bool) {
	view, asked := uint64(0), false
	for _, r := range p.Config.Requests {
		if v, ok := r.Message.(View); ok && r.To == out.Node && r.At < out.At && v.Number > view {
			view, old = v.Number, old || asked && v.Members[0] != out.Node
		} else if r.At <= out.At && answers(out.Value, r.Message) {
			asked, old = r.To == out.Node, false
		}
	}
	return old
}

func answers(output, request any) bool {
	switch m := request.(type) {
	case Update:
		return output == any(Done{m.ID})
	case Query:
		r, ok := output.(Result)
		return ok && r.ID == m.ID
	}
	return false
}

// asked returns the time at which a client first sent the message, or false if none
// had sent it by the given time.
func (p *script) asked(message any, before time.Duration) (at time.Duration, ok bool) {
	if at, ok = p.first[message]; !ok || at > before {
		return 0, false
	}
	return at, true
}

// compare expects a log to hold updates that were asked for, each once, and all
// that was answered or shown before the query. An update that an earlier log lacked
// must have been asked for since.
func (p *script) compare(out sim.Out, r Result, earlier []sim.Out) {
	at, ok := p.asked(Query{r.ID}, out.At)
	if !ok {
		wrong := play.Wrong(out.At, "invented", "S%d answered query %d, which no client has sent.", out.Node+1, r.ID)
		p.Report(wrong.Blame(out.Node, out.Step))
	}
	for i, u := range r.Log {
		if _, ok := p.asked(u, out.At); !ok {
			wrong := play.Wrong(out.At, "invented", "S%d returned a log with %s, which no client has sent.", out.Node+1, sim.Show(u))
			p.Report(wrong.Blame(out.Node, out.Step))
		}
		if slices.Contains(r.Log[:i], u) && p.Problem == nil {
			retry := backtrack.Last(backtrack.Before(p.Events(), out.Step), func(e sim.Event) bool { return e.Kind == sim.EventDeliver && e.Value == u })
			wrong := play.Wrong(out.At, "twice", "S%d returned a log that contains update %d twice.", out.Node+1, u.ID)
			p.Report(wrong.Blame(retry.Node, retry.Step))
		}
	}
	for _, e := range earlier {
		if p.Problem != nil {
			return
		}
		switch was := e.Value.(type) {
		case Done:
			if e.At < at && !slices.ContainsFunc(r.Log, func(u Update) bool { return u.ID == was.ID }) {
				wrong := play.Wrong(out.At, "lost", "S%d returned a log without update %d, which S%d had confirmed before the query was sent.", out.Node+1, was.ID, e.Node+1)
				p.Report(wrong.Blame(p.lost(was.ID, e, out)))
			}
		case Result:
			n := min(len(r.Log), len(was.Log))
			if !slices.Equal(r.Log[:n], was.Log[:n]) || n < len(was.Log) && e.At < at {
				i := play.CommonPrefix(r.Log, was.Log)
				wrong := play.Wrong(out.At, "vanished", "S%d returned a log without update %d at position %d, where S%d had already shown it to a client.", out.Node+1, was.Log[i].ID, i+1, e.Node+1)
				p.Report(wrong.Blame(p.lost(was.Log[i].ID, e, out)))
			}
			for _, u := range r.Log[n:] {
				if since, _ := p.asked(Query{was.ID}, e.At); p.latest[u.ID] < since {
					wrong := play.Wrong(out.At, "revived", "S%d returned update %d, although an earlier Result of S%d lacked it, and no client has sent it since.", out.Node+1, u.ID, e.Node+1)
					p.Report(wrong.Blame(out.Node, backtrack.Received[State](backtrack.Before(p.Events(), out.Step), out.Node)))
				}
			}
		}
	}
}
