package roster

import (
	"strings"
	"testing"
	"time"
)

func TestPenalty(t *testing.T) {
	named := func(name string) (string, error) { return name + "-lamport-clock", nil }
	l, err := ParseLate([]string{"2026-11-03 12:00", "04b=2026-11-10"}, 10, named)
	if err != nil {
		t.Fatal(err)
	}
	for _, x := range []struct {
		exercise, at string
		want         float64
	}{
		{"03a", "2026-11-03 12:00", 0}, {"03a", "2026-11-03 12:02", 5}, {"03a", "2026-11-04 12:00", 5}, {"03a", "2026-11-04 12:01", 10},
		{"03a", "2027-11-04 12:00", 50}, {"04b-lamport-clock", "2026-11-10 23:59", 0}, {"04b-lamport-clock", "2026-11-11 00:30", 5},
	} {
		at, err := time.ParseInLocation("2006-01-02 15:04", x.at, time.Local)
		if err != nil {
			t.Fatal(err)
		}
		if got := l.Penalty(x.exercise, at, 50); got != x.want {
			t.Errorf("%s at %s: %v, not %v", x.exercise, x.at, got, x.want)
		}
	}
	if got := l.Penalty("03a", time.Time{}, 50); got != 0 {
		t.Errorf("an unknown time costs %v", got)
	}
	for text, says := range map[string]string{"3.11.2026": "write a deadline as", "2026-11-04|2026-11-05": "second deadline", "": "no deadline"} {
		var deadlines []string
		if text != "" {
			deadlines = strings.Split(text, "|")
		}
		if _, err := ParseLate(deadlines, 10, named); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("%q: %v", text, err)
		}
	}
}
