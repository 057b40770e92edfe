package roster

import (
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// Late is a rule for what is handed in late: for each day that has begun after
// the deadline, Percent of the points that one can have are taken off.
type Late struct {
	Percent float64
	// Deadlines are by exercise; that of "" is for all others.
	Deadlines map[string]time.Time
	// FileTimes makes a file's modification time count as the time of submission
	// where no better one is known. Copying or downloading a file changes that time.
	FileTimes bool
}

// ParseLate reads deadlines such as "2026-11-03 23:59", for all exercises, or
// "04b=2026-11-10", for one. A day without a time ends at midnight. Named gives an
// exercise its full name.
func ParseLate(deadlines []string, percent float64, named func(string) (string, error)) (Late, error) {
	l := Late{Percent: percent, Deadlines: map[string]time.Time{}}
	if percent < 0 || percent > 100 || math.IsNaN(percent) {
		return l, fmt.Errorf("a late day costs %v percent of the points: give a number from 0 to 100", percent)
	}
	if percent > 0 && len(deadlines) == 0 {
		return l, fmt.Errorf("late days cost points, but there is no deadline: add --deadline")
	}
	for _, text := range deadlines {
		exercise, when, ok := strings.Cut(text, "=")
		if !ok {
			exercise, when = "", text
		} else {
			var err error
			if exercise, err = named(strings.TrimSpace(exercise)); err != nil {
				return l, err
			}
		}
		at, err := deadline(strings.TrimSpace(when))
		if err != nil {
			return l, err
		}
		if _, twice := l.Deadlines[exercise]; twice {
			return l, fmt.Errorf("%q is a second deadline for the same exercises: give one for all, and others as 04b=2026-11-10", text)
		}
		l.Deadlines[exercise] = at
	}
	return l, nil
}

func deadline(text string) (time.Time, error) {
	for _, layout := range []string{"2006-01-02 15:04", "2006-01-02T15:04", "2006-01-02 15:04:05", "2006-01-02T15:04:05", time.RFC3339} {
		if at, err := time.ParseInLocation(layout, text, time.Local); err == nil {
			return at, nil
		}
	}
	day, err := time.ParseInLocation("2006-01-02", text, time.Local)
	if err != nil {
		return day, fmt.Errorf("%q is not a time: write a deadline as 2026-11-03 or 2026-11-03 23:59", text)
	}
	return day.AddDate(0, 0, 1).Add(-time.Second), nil
}

// Deadline is when the exercise was due; zero: no deadline is known.
func (l Late) Deadline(exercise string) time.Time {
	if at, ok := l.Deadlines[exercise]; ok {
		return at
	}
	return l.Deadlines[""]
}

// Penalty is what is taken off for handing in at that time, of the most points
// that one can have. The seconds of the deadline's minute do not count.
func (l Late) Penalty(exercise string, at time.Time, most int) float64 {
	e := rules.Exercise{Name: exercise, Points: float64(most), Deadline: l.Deadline(exercise)}
	rules := rules.Rules{PercentPerDay: l.Percent, Exercises: []rules.Exercise{e}}
	return rules.Index().Term("", exercise).Penalty(at)
}

// DaysLate returns the number of days that have begun after a deadline. It returns 0
// if either time is zero.
func DaysLate(due, at time.Time) int { return rules.DaysLate(due, at) }
