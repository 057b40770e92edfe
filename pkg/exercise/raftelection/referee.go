package raftelection

import (
	"cmp"
	"slices"
	"strings"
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

// duty is a message or an output that S1 owes, and its deadline.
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

// referee reads the events of S1 in a conversation, and notes the first that breaks a rule.
type referee struct {
	*conversation
	ignoresIn  []role        // in these roles, S1 is taken to ignore the term of a refusal
	violation  *play.Problem // the first
	at         time.Duration
	step       uint64 // the latest of S1
	highest    uint64 // no later term can be on its disk
	promised   ballot // the latest vote that another server has heard of
	promisedIn uint64 // the step of that vote
	led        uint64 // the latest term in which S1 was elected
	excused    bool   // S1 won during a pre-vote, and the task does not say what happens then
	boot
}

// boot is what the referee knows of S1 since it last started.
type boot struct {
	ballot                 // its term, and its vote in that term
	restarted bool         // the term that it remembers is not known yet
	end       RequestVote  // where its log ends
	asked     *RequestVote // not answered yet
	asker     sim.ID
	voters    map[sim.ID]bool // nil unless it is a candidate
	role      role
	voted     bool
	deposedIn uint64        // the step in which it had to step down, if it has not stood since
	owed      [servers]duty // by receiver; at 0 an output

	// The election timeout was restarted at since, because of cause, and perhaps
	// again at latest. A pre-vote is under way until preVote.
	since, latest, preVote time.Duration
	cause                  string
	causedIn               uint64 // the step of cause
}

// fail blames a step. Random scenes shorten a symptom "rule: detail" to the rule, so
// that a mistake gets the same hint with any seed.
func (r *referee) fail(step uint64, symptom, format string, args ...any) {
	if scene := r.sceneAt(r.at); scene == random {
		symptom, _, _ = strings.Cut(symptom, ":")
	} else {
		symptom += ", " + scene
	}
	if !r.excused && r.violation == nil {
		r.violation = play.Wrong(r.at, symptom, "S1 "+format+".", args...).Blame(0, step)
	}
}

// readAll returns how many events S1 got through without a violation.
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
	if e.Node != 0 {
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
			r.fail(r.step, "vote: mute", "did not vote for S%d in term %d, although %s", r.asker+1, r.term, eligible)
		}
		r.asked = nil
	}
	for id, d := range r.owed {
		if d.value != nil && to > d.by && id == 0 {
			r.fail(d.step, "lead: unled", "has three of five votes, including its own, but has not output %s", sim.Show(d.value))
		} else if d.value != nil && to > d.by {
			r.fail(d.step, "lead: silent", "did not send S%d its next %s in time", id+1, sim.Show(d.value))
		}
	}
	if r.cause != "" && r.role != leader && to > r.latest+most+roundTrip {
		r.at = r.latest + most
		r.fail(r.step, "timeout: late", "has not started an election within 300 ms of %s", r.cause)
	}
	r.at = to
}

func (r *referee) restartTimeout(cause string) {
	r.since, r.latest, r.cause, r.causedIn = r.at, r.at, cause, r.step
}

func (r *referee) oweAll(message any) {
	for id := 1; id < servers; id++ {
		r.owed[id] = duty{message, r.at + roundTrip, r.step}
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
		r.ballot, r.voters, r.role, r.owed = ballot{term, Nobody}, nil, follower, [servers]duty{}
		r.latest = r.at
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
		if m.Term == r.term && (r.restarted || from == 0) {
			r.latest = r.at // it may rightly ignore this one
		} else if m.Term == r.term && r.role == candidate {
			r.role, r.latest = follower, r.at // the next heartbeat is soon enough to restart the timeout
		} else if m.Term == r.term {
			r.restartTimeout("a heartbeat in its current term")
		}
	case Vote:
		if r.voters != nil && m == (Vote{r.term, true}) {
			if r.voters[from] = true; len(r.voters) >= Majority && r.at > r.preVote {
				r.owed[0] = duty{Leader{r.term}, r.at + roundTrip, r.step}
			}
		}
	}
}

func (r *referee) sent(to sim.ID, message any) {
	switch m := message.(type) {
	case Vote:
		if r.asked != nil {
			r.answered(to, *r.asked, m)
		}
	case RequestVote:
		if r.voters == nil || m.Term != r.term {
			r.stood(m)
		}
		if to == 0 && len(r.voters) == 1 {
			r.id = unknown
		}
		r.owed[to] = duty{}
	case Heartbeat:
		if m.Term != r.term || r.role != leader && len(r.voters) < Majority {
			r.fail(cmp.Or(r.deposedIn, r.step), "lead: clinging", "has sent %s, although it is not the leader of that term, or has heard of a later one", sim.Show(m))
		}
		if to != 0 {
			r.owed[to] = duty{m, r.at + 100*ms, r.step}
		}
	default:
		r.preVote = r.at + roundTrip
	}
}

// eligible is why S1 must grant a request.
const eligible = "its vote is unused, and the candidate's log is up to date"

func (r *referee) behind(m RequestVote) bool {
	return cmp.Or(cmp.Compare(m.LastTerm, r.end.LastTerm), cmp.Compare(m.LastIndex, r.end.LastIndex)) < 0
}

func (r *referee) mustGrant(m RequestVote) bool {
	return m.Term == r.term && r.id == Nobody && !r.behind(m)
}

func (r *referee) promise(b ballot) {
	r.ballot, r.promised, r.promisedIn, r.voted, r.restarted = b, b, r.step, true, false
}

// forgottenIn returns the step of a vote that S1 must remember from before its crash, or else
// the current step.
func (r *referee) forgottenIn() uint64 {
	if !r.voted && r.ballot == r.promised {
		return cmp.Or(r.promisedIn, r.step)
	}
	return r.step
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
	step, when := r.forgottenIn(), ""
	if step != r.step {
		when = " before its crash"
	}
	switch {
	case answer.Term < r.term && when != "":
		r.fail(step, "vote: term", "has forgotten the term in which it voted before its crash. Expected Term: %d. Yours: %d", r.term, answer.Term)
	case answer.Term != r.term || answer.Granted && m.Term < r.term:
		r.fail(r.step, "vote: term", "answered a request of term %d with %s, although it had reached term %d", m.Term, sim.Show(answer), r.term)
	case answer.Granted && r.id >= 0 && r.id != to:
		r.fail(step, "vote: twice", "voted twice in term %d: for S%d%s, and then for S%d", r.term, r.id+1, when, to+1)
	case answer.Granted && r.behind(m) && r.id == Nobody:
		r.fail(r.step, "vote: log", "granted %s, although its own last entry has index %d and term %d", sim.Show(m), r.end.LastIndex, r.end.LastTerm)
	case !answer.Granted && r.mustGrant(m):
		r.fail(r.step, "vote: refused", "refused S%d in term %d, although %s", to+1, r.term, eligible)
	case answer.Granted:
		r.promise(ballot{r.term, to})
		if to != 0 {
			delete(r.voters, 0)
			r.restartTimeout("granting a vote")
		}
	}
}

func (r *referee) stood(m RequestVote) {
	switch racing := r.at <= r.preVote && r.at-r.since <= roundTrip; {
	case r.role == leader && racing:
		r.excused = true
	case r.role == leader:
		r.fail(r.causedIn, "timeout: leader", "has started an election although it is the leader")
	case r.at < r.since+least && !racing:
		r.fail(r.causedIn, "timeout: early", "has started an election only %v after %s. Expected timeout: 150 to 300 ms", (r.at - r.since).Truncate(ms), r.cause)
	case m.Term <= r.term:
		r.fail(r.forgottenIn(), "vote: old term", "has started an election in term %d, although it had already reached term %d", m.Term, r.term)
	case m.LastIndex != r.end.LastIndex || m.LastTerm != r.end.LastTerm:
		r.fail(r.step, "vote: misreports", "has sent %s, but its last entry has index %d and term %d", sim.Show(m), r.end.LastIndex, r.end.LastTerm)
	}
	r.promise(ballot{m.Term, 0})
	r.promised.id = unknown // a crash ends the candidacy, so its own vote counts only once it has won
	r.voters, r.role, r.deposedIn = map[sim.ID]bool{0: true}, candidate, 0
	r.restartTimeout("its last election")
	r.oweAll(m)
}

func (r *referee) elected(l Leader) {
	if l.Term == r.led {
		r.fail(r.step, "lead: again", "has output %s a second time", sim.Show(l))
	} else if l.Term != r.term {
		r.fail(r.step, "lead: early", "has output %s, although its term is %d", sim.Show(l), r.term)
	} else if len(r.voters) < Majority {
		r.fail(r.step, "lead: early", "became the leader of term %d without a majority. Votes needed: 3. Valid votes: %d", r.term, len(r.voters))
	}
	if r.owed[1].value == nil { // the heartbeats may come before the output
		r.oweAll(Heartbeat(l))
	}
	r.id, r.promised.id, r.cause, r.causedIn = 0, 0, "winning one", r.step
	r.led, r.role, r.voters, r.owed[0], r.since = l.Term, leader, nil, duty{}, r.at
}
