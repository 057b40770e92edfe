package trial_test

import (
	"fmt"
	"testing"

	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
)

// BenchmarkMembership counts how many of 30,000 aimed runs find the membership bug.
func BenchmarkMembership(b *testing.B) {
	for _, fixed := range []bool{false, true} {
		b.Run(fmt.Sprint("aimed/fixed=", fixed), func(b *testing.B) {
			found, err := trial.Search(b.Context(), explore.Options{Runs: 30_000, Aim: true, All: true}, membership(fixed))
			if err != nil || fixed && len(found.Failures) > 0 {
				b.Fatal(found, err)
			}
			b.ReportMetric(float64(len(found.Failures)), "failures")
		})
	}
}
