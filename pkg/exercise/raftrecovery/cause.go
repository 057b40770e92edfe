package raftrecovery

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/sim"
)

// agrees reports whether an answer is a yes.
func agrees(answer any) bool {
	vote, _ := answer.(Vote)
	appended, _ := answer.(Appended)
	return vote.Granted || appended.Success
}

func describe(message any) string {
	switch m := message.(type) {
	case RequestVote:
		return fmt.Sprintf("a candidate of term %d with LastIndex %d and LastTerm %d", m.Term, m.LastIndex, m.LastTerm)
	case AppendEntries:
		return fmt.Sprintf("an AppendEntries of term %d with PrevIndex %d", m.Term, m.PrevIndex)
	case InstallSnapshot:
		return fmt.Sprintf("an InstallSnapshot of term %d up to entry %d", m.Term, m.Snapshot.Index)
	}
	return sim.Show(message)
}

// boundIn returns the step that should have determined S1's answer to a message in a later step:
// its vote for another candidate, or the last change to its log.
func (h *history) boundIn(from sim.ID, message any, step uint64) uint64 {
	earlier := backtrack.Before(h.Events(), step)
	switch message.(type) {
	case InstallSnapshot:
		return step
	case RequestVote:
		if h.voted != 0 && h.voted != from {
			vote := Vote{Term: h.term, Granted: true}
			return backtrack.Last(earlier, func(e sim.Event) bool { return e.Kind == sim.EventSend && e.Value == vote }).Step
		}
	}
	return backtrack.Last(earlier, func(e sim.Event) bool {
		m, _ := e.Value.(AppendEntries)
		return installs(e) || e.Kind == sim.EventDeliver && len(m.Entries) > 0
	}).Step
}

func installs(e sim.Event) bool {
	_, ok := e.Value.(InstallSnapshot)
	return ok && e.Kind == sim.EventDeliver
}

// resetIn returns the last step before the given one in which S1 could have set its balance or
// its snapshot: by starting, installing or applying.
func (h *history) resetIn(step uint64) uint64 {
	return backtrack.Last(backtrack.Before(h.Events(), step), func(e sim.Event) bool {
		return e.Node == 0 && (e.Kind == sim.EventStart || e.Kind == sim.EventOutput || installs(e))
	}).Step
}

// appliedIn returns the last step before the given one in which S1 applied an entry.
func (h *history) appliedIn(index int, step uint64) uint64 {
	return backtrack.Last(backtrack.Before(h.Events(), step), func(e sim.Event) bool {
		a, ok := e.Value.(Applied)
		return ok && int(a.Index) == index
	}).Step
}
