package experiment

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/consensus/twogenerals"
	"github.com/faultline-go/faultline/pkg/sim"
)

var coordinated = &Experiment{
	Name:  "coordinated",
	About: "In every round, two generals send each other everything they know. One of them first draws a secret key, and a general attacks if both want to and his information level reaches the key (Varghese and Lynch 1996).",
	Runs:  10_000,
	Params: []Param{
		{Name: "rounds", Kind: Integer, Default: 4, Min: 1, Max: 20, About: "How many rounds there are; in each, both generals send one messenger."},
		{Name: "keys", Kind: Integer, Default: 0, Max: 1000, About: "How many equally likely values the key can take. 0: as many as there are rounds. More values are safer, but then both generals may retreat even if all messengers arrive."},
		{Name: "enemy", Kind: Choice, Choices: []string{"chance", "last", "pattern", "seer"},
			About: "Which messengers the enemy catches. chance: each one at random; last: A's messenger in the last round; pattern: those given by pattern; seer: the enemy sees the key and catches those that make the generals disagree."},
		{Name: "loss", Default: 0.3, Max: 1, About: "With enemy=chance: the probability that a messenger is caught."},
		{Name: "pattern", Kind: Integer, Default: 0, Max: 1 << 40,
			About: "With enemy=pattern: which messengers are caught, as a binary number. The two lowest bits are A's and B's messengers in round 1, the next two are those in round 2, and so on."},
		{Name: "key", Kind: Integer, Default: 0, Max: 1000, About: "The key, which must not exceed keys. 0: it is drawn at random."},
		{Name: "wants", Kind: Choice, Choices: []string{"both", "neither", "A", "B"}, About: "Which generals want to attack."},
	},
	Metrics: append(attackMetrics[:3:3], Metric{Name: "level", About: "The lower of the two generals' information levels at the end."}),
	Perform: performCoordinated,
}

func performCoordinated(t *Trial) error {
	p, key := randomAttack(t)
	wants := t.Choice("wants")
	inputs := [2]bool{wants == "both" || wants == "A", wants == "both" || wants == "B"}
	// RandomAttack sends in every round, whatever it receives, so a battle without
	// losses contains the names of all messengers.
	battle := p.Play(inputs, key, caughtBy(t, p, key))
	config := battle.Config()
	if t.Choice("enemy") == "chance" {
		config.Link.Loss = t.Number("loss")
	}
	var levels levelled
	p.Attack = levels.of(p.Attack)
	w := Must(t.World(config, func(id sim.ID) sim.Node {
		return p.Node(twogenerals.General(id), inputs[id], key)
	}))
	must(w.Run(p.Length()).Err)
	measureAttack(t, w, func(decision any) bool { return decision.(twogenerals.Decision).Attack })
	t.Measure("level", float64(min(levels[twogenerals.A], levels[twogenerals.B])))
	return nil
}

func randomAttack(t *Trial) (p twogenerals.Protocol, key int) {
	rounds, keys := t.Int("rounds"), t.Int("keys")
	if keys == 0 {
		keys = rounds
	}
	if key = t.Int("key"); key == 0 {
		key = 1 + t.Rand().IntN(keys)
	}
	if key > keys {
		must(fmt.Errorf("key is %d, but there are only %d keys: choose a smaller key or increase keys", key, keys))
	}
	return twogenerals.RandomAttack(rounds, keys), key
}

// caughtBy returns the messengers that the enemy catches, unless it catches them
// at random.
func caughtBy(t *Trial, p twogenerals.Protocol, key int) twogenerals.Slots {
	switch t.Choice("enemy") {
	case "last":
		return twogenerals.Slot(p.Rounds, twogenerals.A)
	case "pattern":
		return twogenerals.Slots(t.Number("pattern"))
	case "seer": // lets A's level reach the key, but not B's
		if key > p.Rounds {
			return 0
		}
		return twogenerals.All(p.Rounds)&^twogenerals.All(key) | twogenerals.Slot(key, twogenerals.A)
	}
	return 0
}

// levelled are the generals' levels when they decide.
type levelled [2]int

func (l *levelled) of(attack func(twogenerals.View) bool) func(twogenerals.View) bool {
	return func(v twogenerals.View) bool {
		l[v.Me] = v.Level()
		return attack(v)
	}
}
