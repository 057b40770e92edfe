package raftlog

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// refusal stands for any refusal that makes the leader resume at index or earlier. An index
// of 0 means that the sender is no longer the leader, and need not be told so.
func refusal(term, index uint64) Appended { return Appended{Term: term, Index: index} }

func fits(m AppendEntries, answer any, want Appended) bool {
	got, ok := answer.(Appended)
	switch {
	case want.Success:
		return got == want
	case want.Index == 0:
		return answer == nil || ok && !got.Success && (got.Term == want.Term || got.Term == m.Term)
	}
	return !got.Success && got.Term == want.Term && got.Index > 0 && got.Index <= want.Index
}

// expect sends S1 a message, and returns its answer. The answer must fit want, or be one of
// the others. The clause reason says why.
func expect(s *play.Stage, from sim.ID, m AppendEntries, want Appended, kind, reason string, others ...any) any {
	if s.Problem != nil {
		return nil
	}
	answer := s.Ask(from, m)
	if fits(m, answer, want) || slices.Contains(others, answer) {
		return answer
	}
	step := backtrack.Received[AppendEntries](s.Events(), 0)
	what := fmt.Sprintf("an AppendEntries with PrevIndex %d and PrevTerm %d", m.PrevIndex, m.PrevTerm)
	if m.Term < want.Term {
		what = fmt.Sprint("an AppendEntries of term ", m.Term)
	}
	var text string
	switch got, ok := answer.(Appended); {
	case !ok:
		kind, text = "mute", fmt.Sprintf("S1 sent no Appended in reply to %s.", what)
	case got.Success != want.Success:
		verb := "refused"
		if got.Success {
			verb = "accepted"
		}
		text = fmt.Sprintf("S1 %s %s, although %s.", verb, what, reason)
		if m.Term == want.Term && slices.Contains([]string{"twice", "eager", "stubborn", "leftover", "history"}, kind) {
			step = storedIn(backtrack.Before(s.Events(), step))
		}
	case got.Term != want.Term:
		text = fmt.Sprintf("S1 answered an AppendEntries with the wrong term. Expected Term: %d. Yours: %d.", want.Term, got.Term)
	case want.Success:
		text = fmt.Sprintf("S1 confirmed the wrong index for an AppendEntries that reaches up to entry %d. Expected Index: %[1]d. Yours: %d.", want.Index, got.Index)
	default:
		text = fmt.Sprintf("S1 named the wrong index when it refused %s. Expected Index: %d. Yours: %d.", what, want.Index, got.Index)
	}
	s.Report(play.Wrong(s.Now(), kind, "%s", text).Blame(0, step))
	return answer
}

// storedIn returns the last step in which S1 accepted entries.
func storedIn(events []sim.Event) uint64 {
	step, carries := play.LastStep, false
	for _, e := range events {
		switch m := e.Value.(type) {
		case AppendEntries:
			carries = len(m.Entries) > 0
		case Appended:
			if carries && m.Success && e.Kind == sim.EventSend {
				step = e.Step
			}
		}
	}
	return step
}

// expectAllApplied checks that S1 has applied the whole of a long log.
func expectAllApplied(s *play.Stage, log []Entry) {
	expectApplied(s, "long log", fmt.Sprintf("all %d entries are committed", len(log)), commands(log)...)
}

// applied returns the outputs of the commands that S1 has applied. An empty entry has none.
func applied(s *play.Stage) (outputs []sim.Out) {
	for out, a := range play.Outputs[Applied](s) {
		if out.Node == 0 && a.Command != 0 {
			outputs = append(outputs, out)
		}
	}
	return outputs
}

// expectApplied checks that S1 has applied exactly these commands so far. kind is the
// symptom if it has applied different or additional ones, and the clause reason says
// why that is wrong.
func expectApplied(s *play.Stage, kind, reason string, commands ...int) {
	expectOrder(s)
	got := applied(s)
	if len(got) < len(commands) {
		if kind != "history" {
			kind = "idle"
		}
		wrong := play.Wrong(s.Now(), kind, "S1 has applied too few commands, although %s. Expected number: %d. Yours: %d.", reason, len(commands), len(got))
		step := backtrack.Received[any](s.Events(), 0)
		if s.Run(20 * ms); s.Problem == nil && len(applied(s)) >= len(commands) {
			wrong.Kind, wrong.Message = "late", fmt.Sprintf("S1 did not apply its commands immediately, although %s.", reason)
		}
		s.Report(wrong.Blame(0, step))
	}
	for i, out := range got {
		if a := out.Value.(Applied); i >= len(commands) {
			s.Report(play.Wrong(s.Now(), kind, "S1 applied entry %d, although %s.", a.Index, reason).Blame(0, out.Step))
		} else if a.Command != commands[i] {
			wrong := play.Wrong(s.Now(), kind, "S1 applied the wrong command at index %d. Expected Command: %d. Yours: %d.", a.Index, commands[i], a.Command)
			s.Report(wrong.Blame(0, out.Step))
		}
	}
}

// expectOrder checks that each server applies the entries in order, each exactly once.
func expectOrder(s *play.Stage) {
	var last [servers]uint64
	for out, a := range play.Outputs[Applied](s) {
		if last[out.Node]++; a.Index != last[out.Node] {
			wrong := play.Wrong(out.At, "disorder", "S%d applied entry %d, but entry %d was next.", out.Node+1, a.Index, last[out.Node])
			s.Report(wrong.Blame(out.Node, out.Step))
		}
	}
}
