package generals

import (
	"fmt"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestPlansHaveTheirEnds: what Plan promises holds, so that there always is a
// messenger to catch; and of a spare plan only one will do, which is not the
// last one.
func TestPlansHaveTheirEnds(t *testing.T) {
	for seed := range uint64(500) {
		r := sim.NewRand(seed)
		for name, p := range map[string]Plan{"full": fullPlan(3 + int(seed%10)), "spare": sparePlan(r), "random": randomPlan(r)} {
			splits := []int{}
			for n := 1; n <= p.Messages; n++ {
				if a, b := p.ends(n - 1); a != b {
					splits = append(splits, n)
				}
			}
			a, b := p.ends(p.Messages)
			if _, heard := p.ends(0); !a || !b || heard || len(splits) == 0 {
				t.Errorf("seed %d: %v", seed, p)
			}
			last := splits[len(splits)-1]
			if name == "full" && last != p.Messages || name == "spare" && (len(splits) > 1 || last == p.Messages) {
				t.Errorf("seed %d: %s plan %v is defeated by %v", seed, name, p, splits)
			}
		}
	}
}

type idle struct{ lesson.Idle }

func TestNothingEarnsNothing(t *testing.T) {
	report := Check(new(idle), func(Plan) int { return 0 })
	for _, r := range report.Results {
		if r.Passed || r.Happened == "" {
			t.Errorf("%+v", r)
		}
	}
}

func TestMisuseIsNamed(t *testing.T) {
	for want, misuse := range map[string]func(){
		`no check "los"`: func() { Check(new(idle), nil, "los") },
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
