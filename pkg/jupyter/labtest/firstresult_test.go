//go:build browser && speed

package labtest

import (
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/bench"
)

// TestSiteFirstResultCost times a first visit at 10 Mbit/s, from the link to an exercise until the
// result of its first check, for a student who types the answer immediately. FAULTLINE_OLD_SITE
// names the site of d25d40fa. That has no warm-up, so the two are compared in exercise 04b.
func TestSiteFirstResultCost(t *testing.T) {
	today, old := wholeSite(t), os.Getenv("FAULTLINE_OLD_SITE")
	for _, compresses := range []bool{true, false} {
		seconds := func(name, dir, exercise string) (took float64) {
			t.Run(fmt.Sprintf("%s gzip=%t", name, compresses), func(t *testing.T) {
				site, link := publish(t, dir), meter{bitsPerSecond: 10e6, compresses: compresses}
				link.attach(site)
				lab := site.browser()
				start := time.Now()
				lab.follow(exercise).passFirstCheck()
				took = time.Since(start).Seconds()
				sent, table := link.total()
				t.Logf("%.1f s; %v%s", took, sent, table)
			})
			return took
		}
		again := func() float64 { return seconds("warm-up", today, warmUp) }
		bench.AtMost(t, "the time until the first result in the warm-up, in seconds", again(), 40, again)
		if old != "" {
			lead := func() float64 {
				return seconds("04b of d25d40fa", old, clockExercise) / seconds("04b", today, clockExercise)
			}
			bench.Lead(t, "the lead over d25d40fa", lead(), lead)
		}
	}
	if old == "" {
		t.Log("d25d40fa is not measured: run .ci/full cell-cost, which builds its site")
	}
}
