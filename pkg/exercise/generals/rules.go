package generals

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// grace is the time after dawn in which a decision still counts.
const grace = 300 * time.Millisecond

var rules = []play.Rule{
	{From: "calm", Watch: decidesOnce, Says: "Each general outputs one Decision, by the end of round 5."},
	{From: "calm", Watch: attacksAtTheKey, Says: "A general attacks if both want to, and his level has reached the key."},
	{From: "calm", Watch: respectsWishes, Says: "If either general does not want to attack, both stay."},
}

// night is one run of two Generals; A comes first.
type night struct {
	wants  [2]bool
	key    int
	caught capture
}

// capture lists the rounds in which A's messengers are caught, and B's.
type capture [2][]int

var (
	both   = [2]bool{true, true}
	names  = []string{"A", "B"}
	rounds = []int{1, 2, 3, 4, 5}
)

// level is the length of the longest chain of reports, back and forth, that has
// reached a general after so many rounds.
func (c capture) level(general, after int) int {
	for round := after; round > 0; round-- {
		if !slices.Contains(c[1-general], round) {
			return 1 + c.level(1-general, round-1)
		}
	}
	return 0
}

func dusk(s *play.Stage) time.Duration { return s.Config.Requests[0].At }
func dawn(s *play.Stage) time.Duration { return dusk(s) + Rounds*Round }

// nightOf reads the orders and the losses of a run. The losses come from the links, so that
// they do not depend on what the generals have sent.
func nightOf(s *play.Stage) (n night) {
	for _, r := range s.Config.Requests {
		orders := r.Message.(Orders)
		n.wants[r.To], n.key = orders.Attack, max(n.key, orders.Key)
	}
	for round := range Rounds {
		var lossy [2]bool
		for _, f := range s.Config.Faults {
			if f.At <= dusk(s)+time.Duration(round)*Round {
				lossy[f.A[0]] = f.Link.Loss > 0
			}
		}
		for from := range lossy {
			if lossy[from] {
				n.caught[from] = append(n.caught[from], round+1)
			}
		}
	}
	return n
}

func attackers(s *play.Stage) (attacks [2]bool) {
	for out, d := range play.Outputs[Decision](s) {
		attacks[out.Node] = d.Attack
	}
	return attacks
}

func decidesOnce(s *play.Stage) *play.Problem {
	var decided [2]bool
	for out := range play.Outputs[Decision](s) {
		if decided[out.Node] {
			return play.Wrong(out.At, "2 decisions", "general %s output a second Decision.", names[out.Node]).Blame(out.Node, out.Step)
		}
		decided[out.Node] = out.At <= dawn(s)+grace
	}
	if g := slices.Index(decided[:], false); g >= 0 {
		p := play.Wrong(dawn(s), "0 decisions", "general %s output no Decision by the end of round %d.", names[g], Rounds)
		return p.Blame(sim.ID(g), play.LastStep)
	}
	return nil
}

// attacksAtTheKey lets a general attack below the key, because one who reports more often
// may have a higher level.
func attacksAtTheKey(s *play.Stage) *play.Problem {
	n := nightOf(s)
	for g, attacks := range attackers(s) {
		if attacks || !n.attacks(g) {
			continue
		}
		kind, level := "with low keys only", n.caught.level(g, Rounds)
		switch n.key {
		case 1:
			kind = "never"
		case level:
			kind = "not with the highest key"
		}
		if slices.ContainsFunc(s.Outputs(), func(out sim.Out) bool { return int(out.Node) == g && out.At < dawn(s) }) {
			kind = "before dawn"
		}
		return n.explain(s, kind, "general %s stayed with key %d, although both wanted to attack and the enemy let him reach level %d.", names[g], n.key, level)
	}
	return nil
}

func respectsWishes(s *play.Stage) *play.Problem {
	n, attacks := nightOf(s), attackers(s)
	if g := slices.Index(attacks[:], true); g >= 0 && n.wants != both {
		unwilling := names[slices.Index(n.wants[:], false)]
		return n.explain(s, "attacks", "general %s attacked with key %d, although %s did not want to.", names[g], n.key, unwilling)
	}
	return nil
}
