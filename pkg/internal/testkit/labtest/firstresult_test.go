//go:build browser && speed

package labtest

import (
	"fmt"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/bench"
)

// TestSiteFirstResultCost times a first visit at 10 Mbit/s, from the link to the warm-up until the
// result of its first check, for a student who types the answer immediately.
func TestSiteFirstResultCost(t *testing.T) {
	dir := wholeSite(t)
	for _, compresses := range []bool{true, false} {
		seconds := func() (took float64) {
			t.Run(fmt.Sprintf("gzip=%t", compresses), func(t *testing.T) {
				site, link := publish(t, dir), meter{bitsPerSecond: 10e6, compresses: compresses}
				link.attach(site)
				lab := site.browser()
				start := time.Now()
				lab.follow(warmUp).passFirstCheck()
				took = time.Since(start).Seconds()
				sent, table := link.total()
				t.Logf("%.1f s; %v%s", took, sent, table)
			})
			return took
		}
		bench.AtMost(t, "the time until the first result in the warm-up, in seconds", seconds(), 40, seconds)
	}
}
