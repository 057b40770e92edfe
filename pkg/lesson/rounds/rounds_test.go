package rounds

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/consensus/tendermint"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestScenes: what comes of each scene, with and without the mistake that it is
// about, who is convicted, and who is a suspect.
func TestScenes(t *testing.T) {
	returned := Witness()
	returned.Faults = append(returned.Faults, sim.Restart(150*ms, 0))
	for _, c := range []struct {
		name             string
		scene            Scene
		mutant           tendermint.Mutant
		lists            string
		guilty, suspects int
	}{
		{"a round", Scene{Asks: []Ask{{What: "red"}}}, tendermint.Right, "V0: red; V1: red; V2: red; V3: red", 0, 0},
		{"a silent proposer", Scene{Asks: []Ask{{What: "red"}}, Faults: []sim.Fault{sim.Crash(0, 0)}}, tendermint.Right, "V0: nothing; V1: red; V2: red; V3: red", 0, 0},
		{"witness", Witness(), tendermint.Right, "V0: red; V1: nothing; V2: nothing", 1, 0},
		{"its return", returned, tendermint.Right, "V0: red; V1: red; V2: red", 1, 1},
		{"witness", Witness(), tendermint.ForgetsLock, "V0: red; V1: blue; V2: blue", 1, 1},
		{"old news", oldNews(), tendermint.Right, "V0: nothing; V1: blue; V2: nothing", 1, 0},
		{"old news", oldNews(), tendermint.UnlocksForOlder, "V0: red; V1: blue; V2: red", 1, 1},
	} {
		c.scene.Config.Mutant = c.mutant
		w := c.scene.Run(280 * ms)
		if got := strings.Join(c.scene.Lists(w), "; "); got != c.lists {
			t.Errorf("%s, mutant %d: %s", c.name, c.mutant, got)
		}
		if guilty, suspects := c.scene.Guilty(w), c.scene.Suspects(w); len(guilty) != c.guilty || len(suspects) != c.suspects {
			t.Errorf("%s, mutant %d: convicted %q, suspects %q", c.name, c.mutant, guilty, suspects)
		}
	}
}

// TestAlibi: a validator that followed the rules is never convicted. While it is
// down, it is a suspect; when it is back, what it has heard clears it, and
// convicts the liar.
func TestAlibi(t *testing.T) {
	s := Alibi()
	w := s.Run(400 * ms)
	if got := strings.Join(s.Lists(w), "; "); got != "V0: blue; V1: blue; V2: blue" {
		t.Error(got)
	}
	if guilty, suspects := s.Guilty(w), s.Suspects(w); len(guilty) > 0 || len(suspects) != 1 || !strings.HasPrefix(suspects[0], "V0: ") {
		t.Errorf("V0 is down: convicted %q, suspects %q", guilty, suspects)
	}
	s.Faults = append(s.Faults, sim.Restart(410*ms, 0))
	w = s.Run(450 * ms)
	if guilty, suspects := s.Guilty(w), s.Suspects(w); len(suspects) > 0 || len(guilty) != 1 || !strings.HasPrefix(guilty[0], "V3: ") {
		t.Errorf("V0 is back: convicted %q, suspects %q", guilty, suspects)
	}
}

func TestLabels(t *testing.T) {
	s := Scene{Asks: []Ask{{What: "red"}}}
	red := valueOf("red")
	for want, message := range map[string]any{
		"red?": tendermint.Proposal{Value: red, ValidRound: -1}, "red? (2)": tendermint.Proposal{Value: red, ValidRound: 2},
		"PV red": tendermint.Prevote{ID: red.ID()}, "PC –": tendermint.Precommit{}, "red": Done{1, "red"},
	} {
		if got := s.Label(message); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

// oldNews is a scene in which V2 alone sees a quorum for red in round 0, and
// nobody hears it. In round 1 the others find a quorum for blue; V1 decides it,
// with the help of the liar, and crashes. In round 2 V2 proposes red, with the
// prevotes of round 0, and the liar helps.
func oldNews() Scene {
	others, left := sim.Group{0, 1}, sim.Group{0, 2}
	return Scene{
		Asks: []Ask{{What: "red", Of: left}, {At: ms, What: "blue"}, {At: 50 * ms, What: "red", Of: sim.Group{1}}},
		Lies: []Lie{
			{At: 10 * ms, Say: "prevote", What: "red", To: sim.Group{2}}, {At: 10 * ms, Say: "prevote", To: others},
			{At: 60 * ms, Say: "precommit", To: others},
			{At: 121 * ms, Say: "prevote", Round: 1, What: "blue", To: others}, {At: 131 * ms, Say: "precommit", Round: 1, What: "blue", To: sim.Group{1}},
			{At: 235 * ms, Say: "prevote", Round: 2, What: "red", To: left}, {At: 245 * ms, Say: "precommit", Round: 2, What: "red", To: left},
		},
		Faults: []sim.Fault{
			sim.OneWay(0, sim.Group{2}, others), sim.Heal(142 * ms), sim.Crash(142*ms, 1),
			sim.OneWay(178*ms, sim.Group{0}, sim.Group{2}), sim.Heal(205 * ms),
		},
	}
}
