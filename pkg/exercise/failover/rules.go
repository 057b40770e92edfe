package failover

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Servers may use messages of their own, so no rule relies on seeing a State or an Ack.
var rules = []play.Rule{
	{From: "calm", Watch: onlyPrimaryActs, Says: "Only the primary acts on a client's request. If it becomes a backup, it drops the waiting requests and stops sending its State."},
	{From: "calm", Watch: acknowledged, Says: "The primary answers a request only when every backup has acknowledged it."},
	{From: "calm", Watch: genuine, Says: "A Result shows only updates that clients have sent, and each of them only once."},
	{From: "calm", Watch: oneLog, Says: "A confirmed update stays in the log forever, and nothing in a Result ever vanishes. An update that has left the log does not come back by itself."},
	{From: "loss", Watch: resends, Says: "While a request waits, the primary resends its state at least once per second."},
}

// views holds the latest view that each server has received.
type views [servers]View

// follow records the view that an event delivers, and reports whether it is new to the server.
func (v *views) follow(e sim.Event) bool {
	view, ok := e.Value.(View)
	if !ok || e.Kind != sim.EventDeliver || view.Number <= v[e.Node].Number {
		return false
	}
	v[e.Node] = view
	return true
}

func (v *views) isPrimary(id sim.ID) bool { return slices.Index(v[id].Members, id) == 0 }

// knowledge says what a server can know from the messages that have reached it. It is a matrix
// clock: entry [b][p] is the latest step of server p that server b is known to have heard of.
type knowledge [servers][servers]uint64

// learn adds what the sender of a message knew.
func (k *knowledge) learn(me, sender sim.ID, known knowledge) {
	for p := range servers {
		for b := range servers {
			k[b][p] = max(k[b][p], known[b][p])
		}
		k[me][p] = max(k[me][p], known[sender][p])
	}
}

// acknowledged accepts the first answer to a request only if messages have led from the
// request to each member of the view, and from there to the server that answers.
func acknowledged(s *play.Stage) *play.Problem {
	var latest views
	var known [servers]knowledge
	carried := map[sim.MessageName]knowledge{}
	arrivals, answered := map[request][]sim.Event{}, map[request]bool{}
	for _, e := range s.Events() {
		latest.follow(e)
		if r, ok := askedIn(e); ok {
			arrivals[r] = append(arrivals[r], e)
			known[e.Node][e.Node][e.Node] = e.Step
		} else if e.Kind == sim.EventSend && e.Node != sim.Outside {
			carried[e.Message] = known[e.Node]
		} else if e.Kind == sim.EventDeliver && e.Peer != sim.Outside {
			known[e.Node].learn(e.Node, e.Peer, carried[e.Message])
		} else if r, ok := answeredIn(e); ok && !answered[r] && arrivals[r] != nil {
			answered[r] = true
			for _, member := range latest[e.Node].Members {
				heard := func(a sim.Event) bool { return known[e.Node][member][a.Node] >= a.Step }
				if !slices.ContainsFunc(arrivals[r], heard) {
					p := play.Wrong(e.At, "unacknowledged", "S%d answered %s in view %d, although S%d had not acknowledged that request.",
						e.Node+1, r, latest[e.Node].Number, member+1)
					return p.Blame(e.Node, e.Step)
				}
			}
		}
	}
	return nil
}

// onlyPrimaryActs finds a request that had an effect although a backup received it, and a
// former primary that goes on with its work.
func onlyPrimaryActs(s *play.Stage) *play.Problem {
	var latest views
	var demoted [servers]uint64 // the last step in which the server was made a backup
	arrival, accepted := map[request]sim.Event{}, map[request]bool{}
	ignorable := func(r request) bool { return arrival[r].Value != nil && !accepted[r] }
	for _, e := range s.Events() {
		if latest.follow(e) && !latest.isPrimary(e.Node) {
			demoted[e.Node] = e.Step
		} else if r, ok := askedIn(e); ok {
			arrival[r] = e
			accepted[r] = accepted[r] || latest.isPrimary(e.Node)
		} else if r, ok := answeredIn(e); ok {
			if a := arrival[r]; accepted[r] && a.Node == e.Node && a.Step < demoted[e.Node] {
				p := play.Wrong(e.At, "outlived", "S%d answered %s, although it has become a backup since that request arrived.", e.Node+1, r)
				return p.Blame(e.Node, demoted[e.Node])
			}
			result, _ := e.Value.(Result)
			if i := slices.IndexFunc(result.Log, func(u Update) bool { return ignorable(request{id: u.ID}) }); i >= 0 {
				r = request{id: result.Log[i].ID}
			}
			if a := arrival[r]; ignorable(r) {
				p := play.Wrong(e.At, "misdirected", "S%d acted on %s, although it received that request as a backup.", a.Node+1, r)
				return p.Blame(a.Node, a.Step)
			}
		} else if m, ok := e.Value.(State); ok && e.Kind == sim.EventSend && !latest.isPrimary(e.Node) {
			// A backup may pass a current State on to another backup.
			view := latest[e.Node]
			if m.View < view.Number || e.Peer == e.Node || slices.Index(view.Members, e.Peer) == 0 {
				p := play.Wrong(e.At, "usurper", "S%d sent a State of view %d, although it is a backup in view %d.", e.Node+1, m.View, view.Number)
				return p.Blame(e.Node, e.Step)
			}
		}
	}
	return nil
}

// resends finds a second in which a request waited, and the primary sent the others nothing.
// Only the latest view counts, because an old primary may have learned that it was replaced.
func resends(s *play.Stage) *play.Problem {
	var current View
	var serving bool      // the primary has received the view, and has not crashed since
	var waiting []request // in the order of their arrival
	var since sim.Event   // the primary's last send, or the request that found it idle
	overdue := func(now time.Duration) bool { return len(waiting) > 0 && now > since.At+time.Second }
	for _, e := range s.Events() {
		if overdue(e.At) {
			break
		}
		view, announced := e.Value.(View)
		announced = announced && e.Kind == sim.EventDeliver
		if announced && view.Number > current.Number {
			current, serving, waiting = view, false, nil
		}
		if r, ok := answeredIn(e); ok {
			waiting = slices.DeleteFunc(waiting, func(w request) bool { return w == r })
		}
		if len(current.Members) < 2 || e.Node != current.Members[0] {
			continue
		}
		switch r, asked := askedIn(e); {
		case announced && view.Number == current.Number:
			serving = true
		case e.Kind == sim.EventCrash:
			current.Members, waiting = nil, nil
		case asked && serving:
			if len(waiting) == 0 {
				since = e
			}
			waiting = append(waiting, r)
		case e.Kind == sim.EventSend && e.Peer != e.Node:
			since = e
		}
	}
	if !overdue(s.Now()) {
		return nil
	}
	p := play.Wrong(since.At+time.Second, "no resend", "S%d sent its backups nothing for more than a second, although %s was waiting.", since.Node+1, waiting[0])
	return p.Blame(since.Node, since.Step)
}

// genuine expects each Result to answer a query, with updates that clients have sent.
func genuine(s *play.Stage) *play.Problem {
	sent := play.Once(s, requestTimes)
	for out, r := range play.Outputs[Result](s) {
		if t, ok := sent[Query{r.ID}]; !ok || t.first > out.At {
			p := play.Wrong(out.At, "invented", "S%d answered query %d, which no client has sent.", out.Node+1, r.ID)
			return p.Blame(out.Node, out.Step)
		}
		for i, u := range r.Log {
			if t, ok := sent[u]; !ok || t.first > out.At {
				p := play.Wrong(out.At, "invented", "S%d returned a log with %s, which no client has sent.", out.Node+1, sim.Show(u))
				return p.Blame(out.Node, out.Step)
			}
			if slices.Contains(r.Log[:i], u) {
				arrives := func(e sim.Event) bool { return e.Kind == sim.EventDeliver && e.Value == u }
				retry := backtrack.Last(backtrack.Before(s.Events(), out.Step), arrives)
				p := play.Wrong(out.At, "twice", "S%d returned a log that contains update %d twice.", out.Node+1, u.ID)
				return p.Blame(retry.Node, retry.Step)
			}
		}
	}
	return nil
}

// oneLog expects a Result to hold all that was confirmed or shown before its query. An update
// that an earlier Result lacked must have been sent since.
func oneLog(s *play.Stage) *play.Problem {
	sent, outs := play.Once(s, requestTimes), s.Outputs()
	for i, out := range outs {
		r, ok := out.Value.(Result)
		if !ok {
			continue
		}
		asked := sent[Query{r.ID}].first
		for _, earlier := range outs[:i] {
			switch was := earlier.Value.(type) {
			case Done:
				if earlier.At < asked && !holds(r.Log, was.ID) {
					p := play.Wrong(out.At, "lost", "S%d returned a log without update %d, which S%d had confirmed before the query was sent.",
						out.Node+1, was.ID, earlier.Node+1)
					return p.Blame(lost(s, was.ID, earlier, out))
				}
			case Result:
				n := play.CommonPrefix(r.Log, was.Log)
				if n < len(was.Log) && (n < len(r.Log) || earlier.At < asked) {
					p := play.Wrong(out.At, "vanished", "S%d returned a log without update %d at position %d, where S%d had already shown it to a client.",
						out.Node+1, was.Log[n].ID, n+1, earlier.Node+1)
					return p.Blame(lost(s, was.Log[n].ID, earlier, out))
				}
				for _, u := range r.Log[n:] {
					if sent[u].last < sent[Query{was.ID}].first {
						p := play.Wrong(out.At, "revived", "S%d returned update %d, although an earlier Result of S%d lacked it, and no client has sent it since.",
							out.Node+1, u.ID, earlier.Node+1)
						return p.Blame(out.Node, backtrack.Received[State](backtrack.Before(s.Events(), out.Step), out.Node))
					}
				}
			}
		}
	}
	return nil
}
