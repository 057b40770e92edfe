package lesson

import (
	"strings"
	"testing"
	"time"
)

func TestLongWaitsAreAnnouncedOnce(t *testing.T) {
	for name, c := range map[string]struct {
		since    time.Duration
		runs, of int
		want     string
	}{
		"too early to say": {time.Second, 1, 1000, ""},
		"soon over":        {10 * time.Second, 9, 10, ""},
		"minutes":          {10 * time.Second, 10, 600, "10 of 600 runs are done. They will take about 10 minutes in total"},
	} {
		t.Run(name, func(t *testing.T) {
			real := say
			defer func() { say = real }()
			var said []string
			say = func(sentence string) { said = append(said, sentence) }
			p := patience{begun: time.Now().Add(-c.since)}
			p.done(c.runs, c.of)
			p.done(c.runs, c.of)
			if all := strings.Join(said, "|"); !strings.HasPrefix(all, c.want) || strings.Contains(all, "|") || (c.want == "") != (all == "") {
				t.Errorf("said %q, want %q once", all, c.want)
			}
		})
	}
}
