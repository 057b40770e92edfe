package roster

import (
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// Late is a rule for what is handed in late: for each day that has begun after
// the deadline, Percent of the points that one can have are taken off.
type Late struct {
	Percent float64
	// Deadlines are by exercise.
	Deadlines map[string]time.Time
	// FileTimes makes a file's modification time count as the time of submission
	// where no better one is known. Copying or downloading a file changes that time.
	FileTimes bool
}

// Deadline returns when the exercise was due, or the zero time if it has no deadline.
func (l Late) Deadline(exercise string) time.Time { return l.Deadlines[exercise] }

// DaysLate returns the number of days that have begun after a deadline. It returns 0
// if either time is zero.
func DaysLate(due, at time.Time) int { return rules.DaysLate(due, at) }
