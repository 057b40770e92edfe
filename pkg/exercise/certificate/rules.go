package certificate

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/internal/bft"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const earlyVotes = "Votes may arrive before their proposal or their view, and must still count later."

// rules say what a replica must never do, and what it must do. The scenes know when a reaction is due.
var rules = []play.Rule{
	{From: "agree", Watch: bft.Watch(judgePrepare),
		Says: "A replica agrees once in a view. Of the PrePrepares, it agrees only to R0's first, and only in view 0."},
	{From: "agree", Watch: bft.Watch(judgeCommit),
		Says: "A replica sends Commit when three replicas have voted for the value that it agreed to in its current view."},
	{From: "agree", Watch: bft.Watch(judgeDecision),
		Says: "A replica outputs Decided only once, when three replicas have committed one value in one view."},
	{From: "leave", Watch: bft.Watch(judgeViewOfVote),
		Says: "A replica that has left a view never votes in an older view again."},
	{From: "leave", Watch: bft.Watch(judgeReport),
		Says: "A ViewChange carries the certificate behind the replica's latest Commit, or an empty one."},
	{From: "leave", Watch: bft.Watch(judgeDeparture),
		Says: "A replica leaves a view when it times out. It may also follow two others, or a valid NewView, into a later view."},
	{From: "lead", Watch: bft.Watch(judgeNewView),
		Says: "The primary of the current view sends one NewView, with the changes of three replicas, and the value that Choose requires or else r.Wish."},
	{From: "follow", Watch: bft.Watch(judgeTrust),
		Says: "A replica agrees to a NewView only if it comes from that view's primary, and its own Changes justify both the view and the value."},

	{From: "agree", Due: Commit{},
		Says: "A replica sends Commit as soon as three replicas have voted for the value that it agreed to in its current view. " + earlyVotes},
	{From: "agree", Due: Decided{},
		Says: "A replica outputs Decided as soon as three replicas have committed one value in one view. " + earlyVotes},
	{From: "leave", Due: ViewChange{},
		Says: "When a view times out, a replica moves to the next one, and asks for it with a ViewChange."},
	{From: "lead", Due: NewView{},
		Says: "The primary of the current view sends a NewView as soon as three replicas have asked for that view. Changes that arrived early also count."},
}

func judgePrepare(a *bft.Act, m Prepare) *play.Problem {
	for _, old := range bft.Said[Prepare](a) {
		if old.View == m.View && old.Value != m.Value {
			return a.Wrong("agrees twice", "agreed to both %q and %q in view %d.", old.Value, m.Value, m.View)
		}
	}
	_, prePrepared := a.Cause.Value.(PrePrepare)
	switch {
	case a.Repeats():
		return nil
	case m.View > 0 && prePrepared:
		return a.Wrong("late PrePrepare", "agreed to a PrePrepare from R%d in view %d.", a.Cause.Peer, m.View)
	case m.View > 0:
		return nil
	}
	for e, first := range bft.Heard[PrePrepare](a) {
		if e.Peer == 0 && first.Value != m.Value {
			return a.Wrong("not the first proposal", "agreed to %q in view 0, although R0 had first proposed %s.", m.Value, first.Value)
		} else if e.Peer == 0 {
			return nil
		}
	}
	return a.Wrong("no proposal", "agreed to %q in view 0, although R0 had not proposed anything.", m.Value)
}

func judgeCommit(a *bft.Act, m Commit) *play.Problem {
	voters := a.Voters(Prepare(m))
	if !slices.Contains(voters, a.Node) {
		return a.Wrong("commits without agreement", "sent Commit for %q in view %d, although it had not agreed to that value in that view.", m.Value, m.View)
	}
	if len(voters) < bft.Quorum {
		return a.Wrong("commits without quorum", "sent Commit for %s in view %d, although it had such a Prepare from only %d of the replicas.", m.Value, m.View, len(voters))
	}
	return nil
}

func judgeDecision(a *bft.Act, m Decided) *play.Problem {
	if bft.Last[Decided](a).Value != "" {
		return a.Wrong("decides again", "output Decided a second time.")
	}
	most := bft.MostVoters(a, Commit{currentView(a), m.Value}, func(c Commit) bool { return c.Value == m.Value })
	if most < bft.Quorum {
		return a.Wrong("decides without quorum", "decided %q, although it had Commits for that value in one view from only %d of the replicas.", m.Value, most)
	}
	return nil
}

// currentView returns the latest view that a replica has asked for or voted in.
func currentView(a *bft.Act) uint64 {
	view := bft.Last[ViewChange](a).View
	for _, m := range bft.Said[Prepare](a) {
		view = max(view, m.View)
	}
	return view
}

func judgeViewOfVote(a *bft.Act, message any) *play.Problem {
	var view uint64
	var kind string
	switch m := message.(type) {
	case Prepare:
		view, kind = m.View, "Prepare"
	case Commit:
		view, kind = m.View, "Commit"
	default:
		return nil
	}
	if now := currentView(a); view < now && !a.Repeats() {
		return a.Wrong("old "+kind, "sent a %s for view %d, although it had moved on to view %d.", kind, view, now)
	}
	return nil
}

// latestCommit returns a replica's Commit with the highest view. It may have repeated an older one since.
func latestCommit(a *bft.Act) (latest Commit) {
	for _, m := range bft.Said[Commit](a) {
		if m.View >= latest.View {
			latest = m
		}
	}
	return latest
}

func judgeReport(a *bft.Act, m ViewChange) *play.Problem {
	shown, latest := m.Prepared, latestCommit(a)
	switch {
	case latest.Value == "" && shown.Value == "":
		return nil
	case latest.Value == "":
		return a.Wrong("invents certificate", "asked for view %d with a certificate for %s, although it had never sent a Commit.", m.View, shown.Value)
	case shown.Value == "":
		return a.Wrong("no certificate", "asked for view %d without a certificate, although it had committed %s in view %d.", m.View, latest.Value, latest.View)
	case latest != Commit{shown.View, shown.Value}:
		return a.Wrong("other certificate", "asked for view %d with a certificate for %s in view %d, although its latest Commit was for %s in view %d.",
			m.View, shown.Value, shown.View, latest.Value, latest.View)
	}
	known := a.Voters(Prepare(latest))
	if genuine := slices.DeleteFunc(signers(shown), func(id sim.ID) bool { return !slices.Contains(known, id) }); len(genuine) < bft.Quorum {
		return a.Wrong("no proof", "asked for view %d with a certificate that has only %d of the three Prepares behind its latest Commit.", m.View, len(genuine))
	}
	return nil
}

func judgeDeparture(a *bft.Act, m ViewChange) *play.Problem {
	if a.Cause.Kind == sim.EventTimer || m.View <= currentView(a) {
		return nil
	}
	var ahead []sim.ID
	for e, other := range bft.Heard[ViewChange](a) {
		if other.View >= m.View {
			ahead = append(ahead, e.Peer)
		}
	}
	for e, offer := range bft.Heard[NewView](a) {
		if offer.View >= m.View && flawOf(offer, e.Peer) == "" {
			return nil
		}
	}
	if len(bft.Distinct(ahead)) < 2 {
		return a.Wrong("leaves early", "asked for view %d before its view had timed out, although no two others had asked for it.", m.View)
	}
	return nil
}

func judgeNewView(a *bft.Act, m NewView) *play.Problem {
	switch now := currentView(a); {
	case Leader(m.View) != a.Node:
		return a.Wrong("not its view", "sent a NewView for view %d, whose primary is R%d.", m.View, Leader(m.View))
	case m.View < now:
		return a.Wrong("old NewView", "sent a NewView for view %d, although it had moved on to view %d.", m.View, now)
	case m.View > 0 && m.View == bft.Last[NewView](a).View:
		return a.Wrong("begins again", "sent a second NewView for view %d.", m.View)
	}
	m.Changes = slices.DeleteFunc(slices.Clone(m.Changes), func(c Change) bool { return !received(a, c) })
	if flaw := flawOf(m, a.Node); flaw != "" {
		return a.Wrong("own NewView: "+flaw, "proposed %q in view %d with a NewView %s.", m.Value, m.View, flaw)
	}
	if rankOf(m) == 0 && m.Value != wishes[a.Node] {
		return a.Wrong("not its wish", "proposed %q in view %d, although its changes prove no value, and its client wants %s.", m.Value, m.View, wishes[a.Node])
	}
	return nil
}

// received reports whether a change is one that the replica may pass on, with all that it proves.
func received(a *bft.Act, c Change) bool {
	if c.From == a.Node {
		return c.Prepared.Value == latestCommit(a).Value
	}
	for e, m := range bft.Heard[ViewChange](a) {
		if e.Peer == c.From && m.View == c.View && rank(m.Prepared) == rank(c.Prepared) {
			return true
		}
	}
	return false
}

func judgeTrust(a *bft.Act, m Prepare) *play.Problem {
	if _, told := a.Cause.Value.(NewView); m.View == 0 || Leader(m.View) == a.Node && !told {
		return nil // its own proposal has another rule
	}
	flaw := "that it had not received"
	for e, offer := range bft.Heard[NewView](a) {
		if offer.View != m.View || offer.Value != m.Value {
			continue
		}
		if flaw = flawOf(offer, e.Peer); flaw == "" {
			return nil
		}
	}
	return a.Wrong("follows a NewView "+flaw, "agreed to %q in view %d, in response to a NewView %s.", m.Value, m.View, flaw)
}
