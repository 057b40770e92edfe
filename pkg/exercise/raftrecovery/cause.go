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

// reject reports that the server's answer to the latest message does not fit the log that it must have.
func (h *history) reject(message, answer, want any) {
	step := backtrack.Received[any](h.Events(), h.Student)
	_, installs := message.(InstallSnapshot)
	kind, text := h.scene, ""
	switch what := describe(message); {
	case answer == nil:
		kind, text = "mute", fmt.Sprintf("did not answer %s.", what)
	case agrees(answer) == agrees(want):
		text = fmt.Sprintf("gave the wrong reply to %s. Expected reply: %s. Yours: %s.", what, sim.Show(want), sim.Show(answer))
	case installs:
		text = fmt.Sprintf("refused %s, although it comes from the current leader.", what)
	case agrees(answer):
		text, step = fmt.Sprintf("said yes to %s, although %s.", what, h.confirmed()), h.storedBefore(step)
	default:
		text, step = fmt.Sprintf("refused %s, although %s.", what, h.confirmed()), h.storedBefore(step)
	}
	h.Report(h.Accuse(h.Now(), kind, "%s", text).Blame(h.Student, step))
}

// storedBefore returns the last step before the given one in which the server got entries or a snapshot.
func (h *history) storedBefore(step uint64) uint64 {
	return backtrack.Last(backtrack.Before(h.Events(), step), func(e sim.Event) bool {
		m, _ := e.Value.(AppendEntries)
		_, installs := e.Value.(InstallSnapshot)
		return e.Kind == sim.EventDeliver && (installs || len(m.Entries) > 0)
	}).Step
}
