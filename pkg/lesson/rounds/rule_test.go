package rounds

import (
	"strings"
	"testing"
)

// The locking rule of notebook 12 gives the same runs as the built-in one, and
// each weaker rule forks the chain.
func TestThePrevoteRuleDrivesTheRun(t *testing.T) {
	keeps := func(lock, proposal Block) bool { return lock.Name == "" || lock.Name == proposal.Name }
	for name, s := range map[string]Scene{"witness": Witness(), "old news": oldNews(), "alibi": Alibi()} {
		builtIn := s.Run(400 * ms).Checksum()
		s.MayPrevote = func(lock, proposal Block) bool { return keeps(lock, proposal) || proposal.Round > lock.Round }
		if s.Run(400*ms).Checksum() != builtIn {
			t.Errorf("%s: the notebook's rule and the built-in one give different runs", name)
		}
	}
	for _, c := range []struct {
		name  string
		scene Scene
		rule  func(lock, proposal Block) bool
		want  string
	}{
		{"no lock", Witness(), func(_, _ Block) bool { return true }, "V0: red; V1: blue; V2: blue"},
		{"a permanent lock", Witness(), keeps, "V0: red; V1: nothing; V2: nothing"},
		{"any quorum unlocks", oldNews(), func(lock, p Block) bool { return keeps(lock, p) || p.Round >= 0 }, "V0: red; V1: blue; V2: red"},
	} {
		c.scene.MayPrevote = c.rule
		if got := strings.Join(c.scene.Lists(c.scene.Run(280*ms)), "; "); got != c.want {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
	}
}
