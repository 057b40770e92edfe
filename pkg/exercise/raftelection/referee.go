package raftelection

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// unknown is the vote of a server that may have saved one without sending it, or that has
// yet to answer its own request.
const unknown = sim.Any

// ballot is a term and a server: a voter or a candidate.
type ballot struct {
	term uint64
	id   sim.ID
}

// duty is a message or an output that the server owes, and its deadline.
type duty struct {
	value any
	by    time.Duration
	step  uint64 // in which it arose
}

type role int

const (
	follower role = iota
	candidate
	leader
)

// referee reads the events of the student's server, and notes the first that breaks a demand.
type referee struct {
	*play.Stage
	verdict
	ignoresIn  []role // in these roles, the server is taken to ignore the term of a refusal
	at         time.Duration
	step       uint64 // its latest
	highest    uint64 // no later term can be on its disk
	promised   ballot // the latest vote that another server has heard of
	promisedIn uint64 // the step of that vote
	led        uint64 // the latest term in which it was elected
	excused    bool   // it uses pre-votes, and the task does not say what must happen in this case
	boot
}

// boot is what the referee knows of the server since it last started.
type boot struct {
	ballot                 // its term, and its vote in that term
	restarted bool         // the term that it remembers is not known yet
	end       RequestVote  // where its log ends
	asked     *RequestVote // not answered yet
	asker     sim.ID
	heard     sim.Event       // its latest message from another server
	voters    map[sim.ID]bool // nil unless it is a candidate
	role      role
	voted     bool
	deposedIn uint64        // the step in which it had to step down, if it has not stood since
	owed      [servers]duty // by receiver; at its own ID, an output

	// The election timeout was restarted at since, because of cause, and perhaps
	// again at latest. A pre-vote is under way until preVote.
	since, latest, preVote time.Duration
	cause                  string
	causedIn               uint64 // the step of cause
}

// fail notes a violation, and blames a step. The sentence begins with the server's name.
func (r *referee) fail(d demand, step uint64, symptom, format string, args ...any) {
	if !r.excused && r.violation == nil {
		r.broken = d
		r.violation = r.Accuse(r.at, symptom, format+".", args...).Blame(r.Student, step)
	}
}

// readAll returns how many events the server got through without a violation.
func (r *referee) readAll(events []sim.Event) int {
	for i, e := range events {
		if r.read(e); r.violation != nil {
			return i
		}
	}
	r.advance(r.Now())
	return len(events)
}

func (r *referee) read(e sim.Event) {
	r.advance(e.At)
	if e.Kind == sim.EventDrop && termOf(e.Value) == 0 {
		r.latest = r.at // a lost pre-vote costs it another timeout
	}
	if e.Node != r.Student {
		return
	}
	r.step = e.Step
	switch {
	case e.Kind == sim.EventCrash:
		r.highest = max(r.highest, r.term) + 1 // it may have been about to stand
		r.boot = boot{ballot: r.promised, restarted: true}
	case e.Kind == sim.EventStart:
		r.restartTimeout("its start")
	case e.Kind == sim.EventDeliver:
		if termOf(e.Value) > 0 && e.Peer != e.Node {
			r.heard = e
		}
		r.received(e.Peer, e.Value)
	case e.Kind == sim.EventSend:
		r.sent(e.Peer, e.Value)
	case e.Kind == sim.EventOutput:
		if l, ok := e.Value.(Leader); ok {
			r.elected(l)
		}
	}
}

// advance moves on to a moment, and looks for what is overdue.
func (r *referee) advance(to time.Duration) {
	if r.asked != nil && to > r.at {
		if !r.restarted && r.mustGrant(*r.asked) {
			r.fail(oneVote, r.step, "mute", "did not grant %s from S%d, although %s", sim.Show(*r.asked), r.asker+1, r.eligible())
		}
		r.asked = nil
	}
	for id, d := range r.owed {
		if d.value != nil && to > d.by && sim.ID(id) == r.Student {
			r.fail(leading, d.step, "unled", "has three of five votes, including its own, but has not output %s", sim.Show(d.value))
		} else if d.value != nil && to > d.by {
			r.fail(leading, d.step, "silent", "did not send S%d its next %s in time", id+1, sim.Show(d.value))
		}
	}
	if r.cause != "" && r.role != leader && to > r.latest+most+roundTrip {
		r.at = r.latest + most
		if r.heard.At > r.latest {
			r.fail(timeout, r.heard.Step, "delayed", "has not started an election within 300 ms of %s. It has received %s since, which must not restart its timeout", r.cause, sim.Show(r.heard.Value))
		}
		r.fail(timeout, r.step, "late", "has not started an election within 300 ms of %s", r.cause)
	}
	r.at = to
}

func (r *referee) restartTimeout(cause string) {
	r.since, r.latest, r.cause, r.causedIn = r.at, r.at, cause, r.step
}

func (r *referee) oweAll(message any) {
	for n := 1; n < servers; n++ {
		r.owed[r.Other(n)] = duty{message, r.at + roundTrip, r.step}
	}
}

func (r *referee) received(from sim.ID, message any) {
	if m, ok := message.(Vote); ok && !m.Granted && slices.Contains(r.ignoresIn, r.role) {
		return
	}
	if term := termOf(message); term > r.term {
		if r.role == leader {
			r.cause, r.causedIn, r.deposedIn = "stepping down", r.step, r.step
		}
		if _, asks := message.(RequestVote); !asks || r.role != follower || r.at <= r.preVote {
			r.latest = r.at // only a follower that is asked for its vote must keep its timeout
		}
		r.ballot, r.voters, r.role, r.owed = ballot{term, Nobody}, nil, follower, [servers]duty{}
		r.restarted = r.restarted && term <= r.highest
		if r.restarted {
			r.id = unknown
		}
	}
	switch m := message.(type) {
	case Entry:
		r.end = RequestVote{0, r.end.LastIndex + 1, m.Term}
	case RequestVote:
		r.asked, r.asker = &m, from
	case Heartbeat:
		if m.Term == r.term && (r.restarted || from == r.Student) {
			r.latest = r.at // it may rightly ignore this one
		} else if m.Term == r.term && r.role == candidate {
			r.role, r.latest = follower, r.at // the next heartbeat is soon enough to restart the timeout
		} else if m.Term == r.term {
			r.restartTimeout("a heartbeat in its current term")
		}
	case Vote:
		if r.voters != nil && m == (Vote{r.term, true}) {
			if r.voters[from] = true; len(r.voters) >= Majority && r.at > r.preVote {
				r.owed[r.Student] = duty{Leader{r.term}, r.at + roundTrip, r.step}
			}
		}
	}
}

func (r *referee) sent(to sim.ID, message any) {
	switch m := message.(type) {
	case Vote:
		if r.asked != nil && to == r.asker {
			r.answered(to, *r.asked, m)
		} else if r.asked != nil && m.Granted {
			r.fail(oneVote, r.step, "unasked", "sent %s to S%d, although the request came from S%d", sim.Show(m), to+1, r.asker+1)
		}
	case RequestVote:
		if r.voters == nil || m.Term != r.term {
			r.stood(m)
		}
		if to == r.Student && len(r.voters) == 1 {
			r.id = unknown
		}
		r.owed[to] = duty{}
	case Heartbeat:
		if m.Term != r.term || r.role != leader && len(r.voters) < Majority {
			r.fail(leading, cmp.Or(r.deposedIn, r.step), "clinging", "has sent %s, although it is not the leader of that term, or has heard of a later one", sim.Show(m))
		}
		if to != r.Student {
			r.owed[to] = duty{m, r.at + 100*ms, r.step}
		}
	default:
		r.preVote = r.at + roundTrip
		if to != r.Student && r.Trial.Role(to) == "Server" { // unlike an actor, it may answer late or refuse
			r.excused = true
		}
	}
}

// eligible says why the server must grant a request.
func (r *referee) eligible() string {
	return fmt.Sprintf("its vote in that term is unused, and its own last entry has index %d and term %d", r.end.LastIndex, r.end.LastTerm)
}

func (r *referee) behind(m RequestVote) bool {
	return cmp.Or(cmp.Compare(m.LastTerm, r.end.LastTerm), cmp.Compare(m.LastIndex, r.end.LastIndex)) < 0
}

func (r *referee) mustGrant(m RequestVote) bool {
	return m.Term == r.term && r.id == Nobody && !r.behind(m)
}

func (r *referee) promise(b ballot) {
	r.ballot, r.promised, r.promisedIn, r.voted, r.restarted = b, b, r.step, true, false
}

// orForgotten returns the demand and the current step, unless the server must remember its
// vote from before a crash. Then it returns the demand of step 5, and the step of that vote.
func (r *referee) orForgotten(d demand) (demand, uint64) {
	if !r.voted && r.ballot == r.promised && r.promisedIn != 0 {
		return durable, r.promisedIn
	}
	return d, r.step
}

func (r *referee) answered(to sim.ID, m RequestVote, answer Vote) {
	r.asked = nil
	if answer == (Vote{Term: m.Term}) && (m.Term < r.term || r.restarted) {
		return // this says no more than silence
	}
	if r.restarted && answer.Term > r.term {
		r.ballot = ballot{answer.Term, unknown}
	}
	r.restarted = false
	when := ""
	d, step := r.orForgotten(oneVote)
	if d == durable {
		when = " before its crash"
	}
	switch {
	case answer.Term < r.term && d == durable:
		r.fail(d, step, "term", "has forgotten the term in which it voted before its crash. Expected Term: %d. Yours: %d", r.term, answer.Term)
	case answer.Term != r.term || answer.Granted && m.Term < r.term:
		r.fail(oneVote, r.step, "term", "answered a request of term %d with %s, although it had reached term %d", m.Term, sim.Show(answer), r.term)
	case answer.Granted && r.id >= 0 && r.id != to:
		r.fail(d, step, "twice", "voted twice in term %d: for S%d%s, and then for S%d", r.term, r.id+1, when, to+1)
	case answer.Granted && r.behind(m) && r.id == Nobody:
		r.fail(upToDate, r.step, "log", "granted %s, although its own last entry has index %d and term %d", sim.Show(m), r.end.LastIndex, r.end.LastTerm)
	case !answer.Granted && r.mustGrant(m):
		r.fail(oneVote, r.step, "refused", "refused %s from S%d, although %s", sim.Show(m), to+1, r.eligible())
	case answer.Granted:
		r.promise(ballot{r.term, to})
		if to != r.Student {
			delete(r.voters, r.Student)
			r.restartTimeout("granting a vote")
		}
	}
}

func (r *referee) stood(m RequestVote) {
	switch racing := r.at <= r.preVote && r.at-r.since <= roundTrip; {
	case r.role == leader && racing:
		r.excused = true
	case r.role == leader:
		r.fail(leading, r.causedIn, "leader stands", "has started an election although it is the leader")
	case r.at < r.since+least && !racing:
		r.fail(timeout, r.causedIn, "early", "has started an election only %v after %s. Expected timeout: 150 to 300 ms", (r.at - r.since).Truncate(ms), r.cause)
	case m.Term <= r.term:
		d, step := r.orForgotten(timeout)
		r.fail(d, step, "old term", "has started an election in term %d, although it had already reached term %d", m.Term, r.term)
	case m.LastIndex != r.end.LastIndex || m.LastTerm != r.end.LastTerm:
		r.fail(timeout, r.step, "misreports", "has sent %s, but its last entry has index %d and term %d", sim.Show(m), r.end.LastIndex, r.end.LastTerm)
	}
	r.promise(ballot{m.Term, r.Student})
	r.promised.id = unknown // a crash ends the candidacy, so its own vote counts only once it has won
	r.voters, r.role, r.deposedIn = map[sim.ID]bool{r.Student: true}, candidate, 0
	r.restartTimeout("its last election")
	r.oweAll(m)
}

func (r *referee) elected(l Leader) {
	if l.Term == r.led {
		r.fail(leading, r.step, "again", "has output %s a second time", sim.Show(l))
	} else if l.Term != r.term {
		r.fail(leading, r.step, "early", "has output %s, although its term is %d", sim.Show(l), r.term)
	} else if len(r.voters) < Majority {
		r.fail(leading, r.step, "early", "became the leader of term %d without a majority, after %s from S%d. Votes needed: 3. Valid votes: %d",
			r.term, sim.Show(r.heard.Value), r.heard.Peer+1, len(r.voters))
	}
	if r.owed[r.Other(1)].value == nil { // the heartbeats may come before the output
		r.oweAll(Heartbeat(l))
	}
	r.id, r.promised.id = r.Student, r.Student
	r.cause, r.causedIn = "winning one", r.step
	r.led, r.role, r.voters, r.owed[r.Student], r.since = l.Term, leader, nil, duty{}, r.at
}
