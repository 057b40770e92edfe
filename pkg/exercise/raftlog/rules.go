package raftlog

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/exercise/internal/turns"
	"github.com/faultline-go/faultline/pkg/exercise/play"
)

// shortWhile is how long a leader may go on sending an entry that a follower has confirmed.
const shortWhile = 500 * ms

// If one turn breaks several rules, the first of them is reported.
var rules = []play.Rule{
	{From: "match", Watch: eachTurn(votesOnce),
		Says: "As in 10a, a server votes at most once in a term, whichever entries it accepts or refuses."},
	{From: "conflict", Watch: eachTurn(keepsItsLog),
		Says: "A follower deletes its first conflicting entry and all after it, but nothing else. Two entries conflict if they have the same index but different terms."},
	{From: "match", Watch: eachTurn(acceptsWhatFits),
		Says: "A follower accepts a message of the current term if it has the entry at PrevIndex, with the term PrevTerm, and otherwise says no. It replies immediately."},
	{From: "apply", Watch: appliesInOrder,
		Says: "A server outputs Applied for each committed entry, in order and exactly once."},
	{From: "apply", Watch: eachTurn(appliesWhatMatches),
		Says: "A follower applies an entry immediately when it learns that the entry is committed, but only if it knows the entry to match the leader's."},
	{From: "repair", Watch: eachTurn(sendsWhatIsLacking),
		Says: "Only a leader sends its entries, with the index and the term of the entry before them. It stops sending those that a follower has confirmed. It acts only on replies of its current term."},
	{From: "commit", Watch: eachTurn(commitsWithMajority),
		Says: "The leader applies an entry as soon as three servers, including itself, have it. Its later messages announce that in Commit."},
	{From: "old-terms", Watch: eachTurn(countsOwnTerm),
		Says: "Copies count only for an entry of the leader's own term, and earlier entries are committed with it."},
	{From: "together", Watch: play.SameEntries(func(a Applied) uint64 { return a.Index }),
		Says: "All servers apply the same commands, even if leaders crash or are cut off."},
}

// votesOnce allows a further vote for the term's leader, which can no longer change the election.
func votesOnce(m moment) *play.Problem {
	was, is := m.before, m.after
	if was.term != is.term || was.votedFor == Nobody || is.votedFor == was.votedFor || is.votedFor == is.leader {
		return nil
	}
	return m.accuse("double vote", "voted twice in term %d: for S%d, and then for S%d. Handling an AppendEntries must not erase VotedFor.",
		is.term, was.votedFor+1, is.votedFor+1)
}

// verdict returns what the server did with a message of the current term, if its log required the opposite.
func (m moment) verdict() (request AppendEntries, verb string) {
	request, isRequest := m.Value.(AppendEntries)
	reply, replied := turns.Reply[Appended](m.Turn)
	fits := m.before.holds(request.PrevIndex, request.PrevTerm)
	switch {
	case !isRequest || !replied || request.Term < m.after.term:
	case reply.Success && !fits:
		verb = "accepted"
	case !reply.Success && fits && request.PrevIndex <= m.before.sure:
		verb = "refused"
	}
	return request, verb
}

// isPartisan reports whether the server's vote explains why it has refused a message that fits its
// log. It does not if the server has already followed a leader for which it had not voted.
func (m moment) isPartisan() bool {
	_, verb := m.verdict()
	return verb == "refused" && m.after.opposed(m.Peer) && !m.before.tolerant
}

func describe(m AppendEntries) string {
	return fmt.Sprintf("an AppendEntries with PrevIndex %d and PrevTerm %d", m.PrevIndex, m.PrevTerm)
}

// describeEntry says what the log should hold at an index.
func (w *witness) describeEntry(index uint64) string {
	switch {
	case index == 0:
		return "every log matches at index 0"
	case index > w.last():
		return fmt.Sprintf("its log should end at index %d", w.last())
	}
	return fmt.Sprintf("the entry that it last confirmed at that index has term %d", termAt(w.log, index))
}

// keepsItsLog blames a wrong reply on store, once store has had to compare entries with the log.
func keepsItsLog(m moment) *play.Problem {
	request, verb := m.verdict()
	if verb == "" || !m.before.overlaps || request.PrevIndex == 0 || m.isPartisan() {
		return nil
	}
	p := m.accuse("log, "+verb, "has the wrong log after an earlier call of store: it %s %s, although %s.",
		verb, describe(request), m.before.describeEntry(request.PrevIndex))
	return p.Blame(m.Node, m.before.storedIn)
}

func acceptsWhatFits(m moment) *play.Problem {
	request, isRequest := m.Value.(AppendEntries)
	if !isRequest {
		return nil
	}
	w := m.before
	reply, replied := turns.Reply[Appended](m.Turn)
	isOld := request.Term < w.term
	isOvertaken := end(request) < w.last() && w.holds(w.last(), request.Term)
	switch _, verb := m.verdict(); {
	case !replied && (isOld || isOvertaken):
	case !replied:
		return m.accuse("mute", "sent no Appended in reply to %s.", describe(request))
	case isOld && reply.Success:
		return m.accuse("obsolete", "accepted an AppendEntries of term %d, although term %d has begun.", request.Term, w.term)
	case m.isPartisan():
		return m.accuse("partisan", "refused %s, although %s. It has voted for S%d, but must follow whoever leads the term.",
			describe(request), w.describeEntry(request.PrevIndex), m.after.votedFor+1)
	case verb != "":
		return m.accuse(verb, "%s %s, although %s.", verb, describe(request), w.describeEntry(request.PrevIndex))
	case reply.Term != m.after.term && reply.Term != request.Term:
		return m.accuse("term", "answered an AppendEntries with the wrong term. Expected Term: %d. Yours: %d.", m.after.term, reply.Term)
	case reply.Success && reply.Index != end(request) && !(isOvertaken && reply.Index == w.last()):
		return m.accuse("miscount", "confirmed the wrong index for an AppendEntries that reaches up to entry %d. Expected Index: %[1]d. Yours: %d.",
			end(request), reply.Index)
	case !reply.Success && !isOld && (reply.Index == 0 || reply.Index > request.PrevIndex):
		return m.accuse("misdirects", "named the wrong index when it refused %s. Expected Index: %d. Yours: %d.",
			describe(request), request.PrevIndex, reply.Index)
	}
	return nil
}

func appliesInOrder(s *play.Stage) *play.Problem {
	var last [servers]uint64
	for out, a := range play.Outputs[Applied](s) {
		if last[out.Node]++; a.Index != last[out.Node] {
			p := play.Wrong(out.At, "disorder", "S%d applied entry %d, but entry %d was next.", out.Node+1, a.Index, last[out.Node])
			return p.Blame(out.Node, out.Step)
		}
	}
	return nil
}

func appliesWhatMatches(m moment) *play.Problem {
	w := m.after
	for a := range turns.Outputs[Applied](m.Turn) {
		switch {
		case !w.leads && a.Index > max(w.heard, w.allowed):
			return m.accuse("hasty", "applied entry %d, although no leader has reported it as committed.", a.Index)
		case !w.leads && a.Index > w.allowed:
			return m.accuse("unconfirmed", "applied entry %d, although its log is known to match the leader's only up to index %d.", a.Index, w.matched)
		case a.Index > 0 && a.Index <= w.last() && a.Command != w.log[a.Index-1].Command:
			return m.accuse("command", "applied the wrong command at index %d. Expected Command: %d. Yours: %d.", a.Index, w.log[a.Index-1].Command, a.Command)
		}
	}
	if !w.leads && w.applied < w.due {
		return m.accuse("idle", "did not apply entry %d when a message that it accepted reported that entry as committed.", w.applied+1)
	}
	return nil
}

func sendsWhatIsLacking(m moment) *play.Problem {
	w := m.after
	reply, isReply := m.Value.(Appended)
	for to, sent := range turns.Sent[AppendEntries](m.Turn) {
		confirmed := w.followers[to].confirmedBy(m.At - shortWhile)
		switch {
		case !w.leads || sent.Term != w.term:
			return m.accuse("usurps", "is not the leader of term %d, but has sent an AppendEntries with that term.", sent.Term)
		case isReply && reply.Term < w.term:
			return m.accuse("outdated", "acted on a reply from an earlier term.")
		case w.misfit(sent) != "":
			return m.accuse("garbled", "sent S%d an AppendEntries with PrevIndex %d that does not fit its own log. %s", to+1, sent.PrevIndex, w.misfit(sent))
		case len(sent.Entries) > 0 && sent.PrevIndex+1 < confirmed:
			return m.accuse("wasteful", "sent S%d entries that S%[1]d had confirmed long before. Expected PrevIndex: %d. Yours: %d.", to+1, confirmed, sent.PrevIndex)
		}
	}
	return nil
}

// misfit says how a message differs from the log, or returns "".
func (w *witness) misfit(m AppendEntries) string {
	switch {
	case m.PrevIndex > w.last():
		return fmt.Sprintf("Its log ends at index %d.", w.last())
	case !w.holds(m.PrevIndex, m.PrevTerm):
		return fmt.Sprintf("Expected PrevTerm: %d. Yours: %d.", termAt(w.log, m.PrevIndex), m.PrevTerm)
	case play.CommonPrefix(w.log[m.PrevIndex:], m.Entries) < len(m.Entries):
		return "Entries must be the ones that follow that index."
	}
	return ""
}

// claimed returns the last entry that a leader applies or announces as committed in this turn.
func (m moment) claimed() (index uint64) {
	if !m.after.leads {
		return 0
	}
	for _, sent := range turns.Sent[AppendEntries](m.Turn) {
		index = max(index, sent.Commit)
	}
	return max(index, m.after.decided)
}

// occasion says what a leader has reacted to.
func (m moment) occasion() string {
	switch reply, isReply := m.Value.(Appended); {
	case !isReply:
		return "without a reply"
	case reply.Term < m.after.term:
		return "on a reply from an earlier term"
	case reply.Success && reply.Index == m.before.followers[m.Peer].match && reply.Index > 0:
		return "on a repeated reply"
	default:
		return fmt.Sprint("on a reply with Index ", reply.Index)
	}
}

func commitsWithMajority(m moment) *play.Problem {
	w := m.after
	if n := m.claimed(); n > max(w.allowed, w.copied(), w.applied) {
		return m.accuse("overstated", "sent an AppendEntries with Commit %d, although fewer than two followers have confirmed that entry in this term.", n)
	} else if n > max(w.allowed, w.copied()) {
		return m.accuse("minority", "committed entry %d %s, although fewer than two followers have confirmed it in this term.", n, m.occasion())
	}
	if w.leads && w.applied < w.due {
		return m.accuse("undecided", "did not apply entry %d, although two followers have confirmed it.", w.due)
	}
	for _, sent := range turns.Sent[AppendEntries](m.Turn) {
		if sent.Commit < m.before.decided {
			return m.accuse("secret", "does not tell its followers what it has committed. Expected Commit: %d. Yours: %d.", m.before.decided, sent.Commit)
		}
	}
	return nil
}

func countsOwnTerm(m moment) *play.Problem {
	if n := m.claimed(); n > m.after.allowed {
		return m.accuse("counted", "committed entry %d of an earlier term, before three servers had an entry of its own term.", n)
	}
	return nil
}
