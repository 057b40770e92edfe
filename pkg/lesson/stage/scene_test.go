package stage_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/lesson/stage"
)

// terms are logs as in the paper's figures, committed up to the bar.
func terms(logs []chart.Log) string {
	var all []string
	for _, l := range logs {
		var words []string
		for i, e := range l.Entries {
			words = append(words, fmt.Sprint(e.Term))
			if i+1 == l.Committed {
				words = append(words, "|")
			}
		}
		all = append(all, strings.Join(words, " "))
	}
	return strings.Join(all, ", ")
}

// figure8c is the paper's Figure 8 up to (c).
func figure8c(mutant raft.Mutant) *stage.Scene {
	s := stage.Open(raft.Config{WithoutNoOp: true, Mutant: mutant}, "1", "1", "1", "1", "1")
	s.Stand("S1").Cut("S1 S2", "S3 S4 S5").Propose("S1", "two")
	s.Crash("S1").Heal().Cut("S5", "S1 S2").Stand("S5").Cut("S5", "S3 S4").Propose("S5", "three")
	s.Crash("S5").Heal().Cut("S1", "S4").Restart("S1").Stand("S1").Stand("S1")
	return s.Cut("S1", "S2 S3 S4 S5").Propose("S1", "four")
}

// TestFigure8 plays the figure: an entry that a majority has is replaced (d),
// unless one of the leader's own term follows it (e). The mutant that counts
// replicas carries it out before it is replaced.
func TestFigure8(t *testing.T) {
	s := figure8c(raft.Right)
	if got := terms(s.Logs()); got != "1 2 4, 1 2, 1 2, 1, 1 3" || s.Term("S1") != 4 {
		t.Fatalf("(c): %s, term %d", got, s.Term("S1"))
	}
	s.Crash("S1").Heal().Restart("S5").Stand("S5").Stand("S5")
	if got := terms(s.Logs()); got != "1 2 4, 1 3, 1 3, 1 3, 1 3" || len(s.Done("S1")) > 0 {
		t.Errorf("(d): %s; S1 has done %v", got, s.Done("S1"))
	}
	if roles := []string{s.Logs()[0].Role, s.Logs()[1].Role, s.Logs()[4].Role}; !slices.Equal(roles, []string{"crashed", "follower", "leader"}) {
		t.Error(roles)
	}
	s = figure8c(raft.Right).Heal().Cut("S1", "S4 S5").Beat("S1")
	if got := terms(s.Logs()); got != "1 2 4 |, 1 2 4, 1 2 4, 1, 1 3" || fmt.Sprint(s.Done("S1")) != "[two four]" {
		t.Errorf("(e): %s; S1 has done %v", got, s.Done("S1"))
	}
	s.Crash("S1").Heal().Restart("S5").Stand("S5").Stand("S5")
	if got := terms(s.Logs()); s.Logs()[4].Role == "leader" || !strings.HasPrefix(got, "1 2 4 |, 1 2 4, 1 2 4") {
		t.Errorf("(e), and then S5 stands: %s, S5 is %s", got, s.Logs()[4].Role)
	}
	s = figure8c(raft.CommitByCounting).Crash("S1").Heal().Restart("S5").Stand("S5").Stand("S5").Propose("S5", "five")
	if one, five := fmt.Sprint(s.Done("S1")), fmt.Sprint(s.Done("S5")); one != "[two]" || five != "[three five]" {
		t.Errorf("the mutant: S1 has done %s, and S5 %s", one, five)
	}
}

// TestMistakesOfTheDirector: a scene that cannot be played says why.
func TestMistakesOfTheDirector(t *testing.T) {
	for want, play := range map[string]func(*stage.Scene){
		"there is no server \"S9\" among S1, S2, S3": func(s *stage.Scene) { s.Stand("S9") },
		"name a server":                   func(s *stage.Scene) { s.Cut("S1", " ") },
		"S2 is down: restart it first":    func(s *stage.Scene) { s.Crash("S2").Stand("S2") },
		"only a leader accepts proposals": func(s *stage.Scene) { s.Propose("S1", "x") },
		"\"x\" is not a term":             func(*stage.Scene) { stage.Open(raft.Config{}, "1 x") },
	} {
		func() {
			defer func() {
				if got := fmt.Sprint(recover()); !strings.Contains(got, want) {
					t.Errorf("it says %q, not %q", got, want)
				}
			}()
			play(stage.Open(raft.Config{}, "", "", ""))
		}()
	}
}

// TestCrashesKeepTheLog: what a server had is shown while it is down, and it
// comes back with it.
func TestCrashesKeepTheLog(t *testing.T) {
	s := stage.Open(raft.Config{}, "1", "1", "1").Stand("S1").Propose("S1", "x").Beat("S1")
	before := terms(s.Logs())
	s.Crash("S1 S2").Wait(1)
	if got := terms(s.Logs()); got != before || s.Logs()[1].Role != "crashed" {
		t.Errorf("down: %s and not %s", got, before)
	}
	s.Restart("S1 S2")
	if got := strings.ReplaceAll(terms(s.Logs()), " |", ""); got != strings.ReplaceAll(before, " |", "") {
		t.Errorf("back: %s and not %s", got, before)
	}
	if s.World().Now() == 0 {
		t.Error("no time has passed")
	}
}

// TestSnapshots: who was away while entries were carried out and dropped gets
// the state instead, also from a leader that has crashed since.
func TestSnapshots(t *testing.T) {
	s := stage.Open(raft.Config{SnapshotEvery: 3}, "", "", "").Stand("S1").Cut("S3", "S1 S2")
	for _, command := range []string{"one", "two", "three", "four", "five"} {
		s.Propose("S1", command)
	}
	s.Crash("S1 S2").Restart("S1 S2").Heal().Stand("S1").Beat("S1")
	if log := s.Logs()[2]; log.First != 7 || log.Committed != 7 {
		t.Errorf("S3's log is %+v; it should begin after entry 6, and all should be committed", log)
	}
}
