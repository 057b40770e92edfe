package raftelection

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// unknown is the vote of a server that may have saved one without sending it.
const unknown = sim.Any

// ballot is a term and a server: a voter or a candidate.
type ballot struct {
	term uint64
	id   sim.ID
}

// duty is a message or an output that n0 owes, and its deadline.
type duty struct {
	value any
	by    time.Duration
}

// referee reads the events of n0 in a conversation, and notes the first that breaks a rule.
type referee struct {
	*conversation
	at       time.Duration
	promised ballot // the latest vote that another server has heard of
	led      uint64 // the latest term in which n0 was elected
	excused  bool   // n0 won during a pre-vote, and the task does not say what happens then
	boot
}

// boot is what the referee knows of n0 since it last started.
type boot struct {
	ballot                    // its term, and its vote in that term
	restarted bool            // it has not yet said which term it remembers
	end       RequestVote     // where its log ends
	asked     *RequestVote    // not answered yet
	voters    map[sim.ID]bool // nil unless it is a candidate
	leads     bool
	owed      [servers]duty // by receiver; at 0 an output

	// The election timeout was restarted at since, because of cause, and perhaps
	// again at latest. A pre-vote is under way until preVote.
	since, latest, preVote time.Duration
	cause                  string
}

// fail notes a problem. Random scenes shorten a symptom "rule: detail" to the rule, so
// that a mistake gets the same hint with any seed.
func (r *referee) fail(symptom, format string, args ...any) {
	if scene := r.sceneAt(r.at); scene == random {
		symptom, _, _ = strings.Cut(symptom, ":")
	} else {
		symptom += ", " + scene
	}
	if !r.excused {
		r.Fail(r.at, symptom, "server n0 "+format+".", args...)
	}
}

func (r *referee) read(e sim.Event) {
	r.advance(e.At)
	switch {
	case e.Node != 0:
	case e.Kind == sim.EventCrash:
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
		r.fail("vote: mute", "has not answered %s", sim.Show(*r.asked))
	}
	for id, d := range r.owed {
		if d.value != nil && to > d.by && id == 0 {
			r.fail("lead: unled", "has three of five votes, but has not output %s", sim.Show(d.value))
		} else if d.value != nil && to > d.by {
			r.fail("lead: silent", "should have sent n%d %s by %v, but has not", id, sim.Show(d.value), d.by)
		}
	}
	if r.cause != "" && !r.leads && to > r.latest+most+roundTrip {
		r.at = r.latest + most
		r.fail("timeout: late", "has not started an election within 300 ms of %s at %v", r.cause, r.since)
	}
	r.at = to
}

func (r *referee) restartTimeout(cause string) { r.since, r.latest, r.cause = r.at, r.at, cause }

func (r *referee) oweAll(message any) {
	for id := 1; id < servers; id++ {
		r.owed[id] = duty{message, r.at + roundTrip}
	}
}

func (r *referee) received(from sim.ID, message any) {
	if term := termOf(message); term > r.term {
		if r.leads {
			r.restartTimeout("stepping down")
		}
		r.ballot, r.voters, r.leads, r.owed = ballot{term, Nobody}, nil, false, [servers]duty{}
		r.latest = r.at
	}
	switch m := message.(type) {
	case Entry:
		r.end = RequestVote{0, r.end.LastIndex + 1, m.Term}
	case RequestVote:
		r.asked = &m
	case Heartbeat:
		if m.Term == r.term {
			r.restartTimeout("a heartbeat in its current term")
		}
	case Vote:
		if r.voters != nil && m == (Vote{r.term, true}) {
			if r.voters[from] = true; len(r.voters) >= Majority && r.at > r.preVote {
				r.owed[0] = duty{Leader{r.term}, r.at + roundTrip}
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
		r.owed[to] = duty{}
	case Heartbeat:
		if m.Term != r.term || !r.leads && len(r.voters) < Majority {
			r.fail("lead: clinging", "has sent %s, although it is not the leader of that term, or has heard of a later one", sim.Show(m))
		}
		if to != 0 {
			r.owed[to] = duty{m, r.at + 100*ms}
		}
	default:
		r.preVote = r.at + roundTrip
	}
}

func (r *referee) answered(to sim.ID, m RequestVote, answer Vote) {
	if r.restarted && answer.Term > r.term {
		r.ballot = ballot{answer.Term, unknown}
	}
	behind := cmp.Or(cmp.Compare(m.LastTerm, r.end.LastTerm), cmp.Compare(m.LastIndex, r.end.LastIndex)) < 0
	kind, reason := "", ""
	switch {
	case answer.Term != r.term || answer.Granted && m.Term < r.term:
		kind, reason = "term", fmt.Sprintf("it had reached term %d", r.term)
	case answer.Granted && r.id >= 0 && r.id != to:
		kind, reason = "twice", fmt.Sprintf("it has voted for n%d in this term", r.id)
	case answer.Granted && behind && r.id == Nobody:
		kind, reason = "log", fmt.Sprintf("its own log has %d entries, the last of them from term %d", r.end.LastIndex, r.end.LastTerm)
	case !answer.Granted && m.Term == r.term && !behind && (r.id == Nobody || r.id == to):
		kind, reason = "refused", "it has voted for no other server in this term, and the candidate's log is up to date"
	case answer.Granted:
		r.id, r.promised = to, ballot{r.term, to}
		r.restartTimeout("granting a vote")
	}
	if kind != "" {
		r.fail("vote: "+kind, "has answered %s from n%d with %s, although %s", sim.Show(m), to, sim.Show(answer), reason)
	}
	r.asked, r.restarted = nil, false
}

func (r *referee) stood(m RequestVote) {
	switch racing := r.at <= r.preVote && r.at-r.since <= roundTrip; {
	case r.leads && racing:
		r.excused = true
	case r.leads:
		r.fail("timeout: leader", "has started an election although it is the leader")
	case r.at < r.since+least && !racing:
		r.fail("timeout: early", "has started an election only %v after %s; an election timeout is 150 to 300 ms", r.at-r.since, r.cause)
	case m.Term <= r.term:
		r.fail("vote: old term", "has started an election in term %d, although it had already reached term %d", m.Term, r.term)
	case m.LastIndex != r.end.LastIndex || m.LastTerm != r.end.LastTerm:
		r.fail("vote: misreports", "has sent %s, but its log has %d entries, the last of them from term %d", sim.Show(m), r.end.LastIndex, r.end.LastTerm)
	}
	r.ballot, r.promised = ballot{m.Term, 0}, ballot{m.Term, 0}
	r.voters, r.leads = map[sim.ID]bool{0: true}, false
	r.restartTimeout("its last election")
	r.oweAll(m)
}

func (r *referee) elected(l Leader) {
	if l.Term == r.led {
		r.fail("lead: again", "has output %s a second time", sim.Show(l))
	} else if l.Term != r.term || len(r.voters) < Majority {
		r.fail("lead: early", "has output %s, but it has only %d of five votes as a candidate in term %d", sim.Show(l), len(r.voters), r.term)
	}
	if r.owed[1].value == nil { // the heartbeats may come before the output
		r.oweAll(Heartbeat(l))
	}
	r.led, r.leads, r.voters, r.owed[0], r.since = l.Term, true, nil, duty{}, r.at
}
