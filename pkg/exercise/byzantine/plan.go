package byzantine

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/consensus/generals"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Plan is what lieutenants 1 and 2 do with an order; true stands for attack. Rules
// holds it as twelve bits; use Tells and Obeys to read them.
type Plan struct{ Rules int }

// Tells is what lieutenant me tells the other one if he heard that order from the
// commander.
func (p Plan) Tells(me int, heard bool) bool { return p.rule(me, bit(heard)) }

// Obeys is what lieutenant me does in the end, if he heard one order from the
// commander and was told another, or the same, by the other lieutenant.
func (p Plan) Obeys(me int, heard, told bool) bool { return p.rule(me, 2+2*bit(heard)+bit(told)) }

func (p Plan) rule(me, i int) bool { return p.Rules>>(6*(me-1)+i)&1 == 1 }

func bit(b bool) int {
	if b {
		return 1
	}
	return 0
}

// Treason is a battle that a traitor wins.
type Treason struct {
	// Traitor is 0 for the commander, 1 or 2 for a lieutenant.
	Traitor int
	// Order is what the commander says if he is loyal.
	Order bool
	// Says is what the traitor tells each general, by number. The entries for the
	// traitor himself and for the commander are ignored.
	Says [3]bool
}

// obedientPlan is a plan in which both lieutenants do what the commander tells them.
// What they tell each other depends on the seed.
func obedientPlan(seed uint64) Plan {
	rules := 0b110000_110000 // heard attack: attack, whatever he was told
	return Plan{rules | int(seed%4) | int(seed/4%4)<<6}
}

func judgeSoldiers(s exercise.Submission, seed uint64, record bool) exercise.Outcome {
	return judgeBetray(s, obedientPlan(seed), record)
}

// judgePlans tries every 32nd plan, so that 32 runs cover them all.
func judgePlans(s exercise.Submission, seed uint64, record bool) exercise.Outcome {
	for rules := int(seed % 32); rules < 1<<12; rules += 32 {
		if o := judgeBetray(s, Plan{rules}, record); !o.Passed {
			return o
		}
	}
	return exercise.Outcome{Passed: true}
}

func judgeBetray(s exercise.Submission, p Plan, record bool) exercise.Outcome {
	t := exercise.Call[Treason](s, "Betray", p)
	if t.Traitor < 0 || t.Traitor > 2 {
		return exercise.Outcome{Symptom: "nobody", Message: fmt.Sprintf("Betray made general %d the traitor, but the generals are numbered 0, 1 and 2.", t.Traitor)}
	}
	b := t.battle(p)
	o, err := b.Run()
	if err != nil {
		panic("exercise: a battle of its own: " + err.Error())
	}
	if o.Broken() != generals.Whole {
		return exercise.Outcome{Passed: true}
	}
	symptom, message := t.failure(p)
	failed := exercise.Outcome{Symptom: symptom, At: b.Length(), Message: fmt.Sprintf("%s The plan is byzantine.Plan{Rules: %d}.", message, p.Rules)}
	if record {
		failed.Trace, _ = b.Trace()
	}
	return failed
}

// failure describes a treason that has not defeated the plan.
func (t Treason) failure(p Plan) (symptom, sentence string) {
	word := func(attack bool) string { return Label(Obey{attack}) }
	if t.Traitor == 0 {
		return "together", fmt.Sprintf("your commander told L1 to %s and L2 to %s, but both decided to %s.",
			word(t.Says[1]), word(t.Says[2]), word(p.Obeys(1, t.Says[1], p.Tells(2, t.Says[2]))))
	}
	loyal := 3 - t.Traitor
	return "obeyed", fmt.Sprintf("your traitor L%d claimed %s, but L%d obeyed the commander's order to %s.", t.Traitor, word(t.Says[loyal]), loyal, word(t.Order))
}

// battle is the treason against the plan.
func (t Treason) battle(p Plan) generals.Battle {
	told := make([]generals.Order, 3)
	for to := 1; to <= 2; to++ {
		if to != t.Traitor {
			told[to] = order(t.Says[to])
		}
	}
	return generals.Battle{
		Protocol: p.protocol(), Generals: 3, Order: order(t.Order),
		Traitors: sim.Group{sim.ID(t.Traitor)}, Treason: generals.Says(sim.ID(t.Traitor), told),
	}
}

func (p Plan) protocol() generals.Protocol {
	attack := func(o generals.Order) bool { return o == generals.Attack }
	return generals.Plan{
		Name: "the plan",
		Tell: func(me sim.ID, heard generals.Order) generals.Order { return order(p.Tells(int(me), attack(heard))) },
		Obey: func(me sim.ID, heard, told generals.Order) generals.Order {
			return order(p.Obeys(int(me), attack(heard), attack(told)))
		},
	}.Protocol()
}

func order(attack bool) generals.Order {
	if attack {
		return generals.Attack
	}
	return generals.Retreat
}
