package byzantine

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/consensus/generals"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
)

// weak are the traitors who can break the plan.
func (p Plan) weak() (traitors []int) {
	for traitor := range 3 {
		for code := range 1 << 4 {
			t := Treason{Traitor: traitor, Order: code&1 == 1, Says: [3]bool{false, code&2 != 0, code&4 != 0}}
			if o, err := t.battle(p).Run(); err == nil && o.Broken() != generals.Whole {
				traitors = append(traitors, traitor)
				break
			}
		}
	}
	return traitors
}

// TestEveryPlanIsWeak: what step 1 promises. An obedient plan can be broken by the
// commander only.
func TestEveryPlanIsWeak(t *testing.T) {
	for rules := range 1 << 12 {
		if len(Plan{rules}.weak()) == 0 {
			t.Errorf("nothing breaks Plan{%d}", rules)
		}
	}
	for seed := range uint64(16) {
		if weak := obedientPlan(seed).weak(); !slices.Equal(weak, []int{0}) {
			t.Errorf("Plan{%d}, obedient, is broken by %v", obedientPlan(seed).Rules, weak)
		}
	}
}

type idle struct{ lesson.Idle }

func TestNothingEarnsNothing(t *testing.T) {
	report := Check(new(idle), new(idle), func(Plan) Treason { return Treason{} })
	for _, r := range report.Results {
		if r.Passed || r.Happened == "" {
			t.Errorf("%+v", r)
		}
	}
}

// forger writes the commander's name.
type forger struct{ lesson.Idle }

func (*forger) Start(env sim.Env) {
	env.Send(2, Letter{Attack: true, Signers: []sim.ID{Commander, env.ID()}})
}

func TestNobodyWritesAnothersName(t *testing.T) {
	r := Check(new(idle), new(forger), nil, "letters").Results[0]
	if r.Passed || r.Symptom != "forged" || !strings.Contains(r.Message, "forged a letter to attack with the signers [0 1]") {
		t.Errorf("%+v", r)
	}
}

func TestMisuseIsNamed(t *testing.T) {
	for want, misuse := range map[string]func(){
		`no check "liars"`: func() { Check(new(idle), new(idle), nil, "liars") },
	} {
		func() {
			defer func() {
				if r := recover(); r == nil || !strings.Contains(fmt.Sprint(r), want) {
					t.Errorf("want a panic with %q, got %v", want, r)
				}
			}()
			misuse()
		}()
	}
}
