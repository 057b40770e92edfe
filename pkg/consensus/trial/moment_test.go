package trial_test

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/consensus/trial"
)

// TestMoment: the moment of a violation is the one that the verdict names; a
// run that does not violate the property has none.
func TestMoment(t *testing.T) {
	for property, mistake := range map[string]sole{"agreement": {unsaid: true}, "validity": {invents: true}, "integrity": {twice: true}} {
		violations, none := 0, 0
		for seed := uint64(1); seed <= 40; seed++ {
			at, found, err := trial.Moment(service(mistake), seed, property)
			r, err2 := trial.Run(service(mistake), seed)
			if err != nil || err2 != nil {
				t.Fatal(err, err2)
			}
			said := ""
			for _, v := range r.Verdicts {
				if v.Property == property {
					said = v.Reason
				}
			}
			switch {
			case found != (said != ""), found && !strings.HasPrefix(said, "At "+at.String()+" "):
				t.Errorf("seed %d: %s violated at %v: %v, but the verdict is %q", seed, property, at, found, said)
			case found:
				violations++
			default:
				none++
			}
		}
		t.Log(property, violations, none)
		if violations == 0 {
			t.Errorf("%s is never violated", property)
		}
	}
}
