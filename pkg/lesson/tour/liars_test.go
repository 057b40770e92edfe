package tour

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// setting is a choice of controls, with a part of the outcome's text and the goals it reaches.
type setting struct {
	values controls
	text   string
	goals  []int
}

// checkSettings also requires that the default run has this answer, and reaches no goal.
func checkSettings(t *testing.T, c cell, answer string, settings ...setting) {
	t.Helper()
	first := c.play(t, nil)
	if first.Answer != answer || first.reached() != nil {
		t.Errorf("the default run has the answer %q and reaches %v: %s",
			first.Answer, first.reached(), first.Text)
	}
	for _, s := range settings {
		p := c.play(t, s.values)
		if !strings.Contains(p.Text, s.text) || !slices.Equal(p.reached(), s.goals) {
			t.Errorf("%v: %q reaches %v, want %q and %v",
				s.values, p.Text, p.reached(), s.text, s.goals)
		}
	}
}

func TestOnlySignaturesShowWhoLies(t *testing.T) {
	checkSettings(t, whoLiesCell, "That somebody lies",
		setting{controls{blameControl: "the voter"}, "innocent", []int{1}},
		setting{controls{blameControl: "the messenger"}, "innocent", []int{1}},
		setting{controls{signaturesControl: "on"}, "in both worlds", []int{2}},
	)
}

func TestACaughtLetterLeavesNoProof(t *testing.T) {
	signed := controls{signaturesControl: "on"}
	letters := 0
	for _, f := range whoLiesCell.play(t, signed).Run.Flights {
		if f.To != parallelWorlds[0].tokyo {
			continue
		}
		letters++
		if p := whoLiesCell.play(t, signed, catch(f)); !slices.Equal(p.reached(), []int{3}) {
			t.Errorf("without the letter from %d, %q reaches %v", f.From, p.Text, p.reached())
		}
	}
	if letters != 2 {
		t.Errorf("Tokyo gets %d letters, want 2", letters)
	}
}

func TestAQuorumWithstandsFewerThanAThird(t *testing.T) {
	const rule = "votes for a sale"
	checkSettings(t, twoThirdsCell, "Only Bob",
		setting{controls{traitorsControl: "2"}, "two bikes", []int{1}},
		setting{controls{trickControl: staysSilent}, "Carol gets", nil},
		setting{controls{trickControl: staysSilent, rule: "all"}, "never", []int{2}},
		setting{controls{traitorsControl: "2", "computers": "6"}, "no bike", nil},
		setting{controls{traitorsControl: "2", "computers": "7"}, "one bike", []int{3}},
		setting{controls{traitorsControl: "2", "computers": "7", rule: "over half"},
			"two bikes", []int{1}},
	)
}

func TestAGrowingTimeoutBeatsOnlyASteadyDelay(t *testing.T) {
	checkSettings(t, timeoutsCell, "No computer accepts it",
		setting{controls{delayControl: "1"}, "first round", nil},
		setting{nil, "After 5 rounds", nil},
		setting{controls{growthControl: "grows"}, "round 3", []int{1}},
		setting{controls{growthControl: "grows", delayControl: "11"}, "round 6", []int{1, 2}},
		setting{controls{watchingControl: "follows the timeout"}, "still waiting", nil},
		setting{controls{growthControl: "grows", watchingControl: "follows the timeout"},
			"still waiting", []int{3}},
	)
}

func TestTheTitleOfAnElectionFollowsTheControls(t *testing.T) {
	const want = "Carol wants a bike, and Alice runs 2 of the 7 computers."
	if got := (election{computers: 7, traitors: 2, isSilent: true}).title(); got != want {
		t.Errorf("the title is %q, want %q", got, want)
	}
}

// nonsense outputs and sends what no scene expects, including values that cannot be compared.
type nonsense struct{ lesson.Idle }

func (nonsense) Start(env sim.Env) {
	env.SetTimer(roundTimer, time.Millisecond)
	sim.Broadcast(env, Chain{})
	for _, value := range []any{Chain{{}}, Block{Miner: -5}, sim.ID(99), Accepted{}, Refused{}} {
		env.Output(value)
	}
}

var editedScenes = []string{
	"who-lies", "two-thirds", "timeouts",
	"proof-of-work", "longest-chain", "confirmations", "latency",
}

var editedCell = newCell(func() {
	node := sim.Node(lesson.Idle{})
	if nb.Choice("node", "idle", "nonsense") == "nonsense" {
		node = nonsense{}
	}
	Play(nb.Choice("scene", editedScenes...), func(sim.ID) sim.Node { return node })
})

func TestScenesSurviveCellsWithoutProtocolOrControls(t *testing.T) {
	for _, name := range editedScenes {
		for _, node := range []string{"idle", "nonsense"} {
			if p := editedCell.play(t, controls{"scene": name, "node": node}); p.Text == "" {
				t.Errorf("%s with %s nodes has no outcome", name, node)
			}
		}
	}
}
