package rules

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
)

// DaysLate returns the number of days that have begun after a deadline, or 0 if either
// time is zero. Seconds do not count, so the deadline's whole minute is on time.
func DaysLate(due, at time.Time) int {
	if due.IsZero() || at.IsZero() {
		return 0
	}
	due, at = due.Truncate(time.Minute), at.Truncate(time.Minute)
	// Days are counted on the clock, since one day a year has 25 hours.
	days := max(0, int(at.Sub(due).Hours()/24)-1)
	for at.After(due.AddDate(0, 0, days)) {
		days++
	}
	return days
}

// Term has the dates of one student in one exercise.
type Term struct {
	// Due is zero if there is no deadline.
	Due                   time.Time
	closes, now           time.Time
	extended              bool
	points, percentPerDay float64
}

// Penalty returns the points that an attempt at that time loses.
func (t Term) Penalty(at time.Time) float64 {
	if t.closed(at) {
		return t.points
	}
	return t.forDays(DaysLate(t.Due, at))
}

func (t Term) closed(at time.Time) bool { return DaysLate(t.closes, at) > 0 }

func (t Term) forDays(days int) float64 {
	return min(float64(days)*t.percentPerDay/100, 1) * t.points
}

// worst returns the penalty of an attempt that is arbitrarily late.
func (t Term) worst() float64 {
	if !t.closes.IsZero() || !t.Due.IsZero() && t.percentPerDay > 0 {
		return t.points
	}
	return 0
}

// charge is what lateness costs an attempt.
type charge struct {
	penalty Range
	// reason explains the penalty to the student, and doubt explains its range to the instructor.
	reason, doubt string
}

func (t Term) charge(a Attempt) charge {
	switch w := a.When; {
	case w.Evidence == Exact:
		return charge{penalty: exactly(t.Penalty(w.At)), reason: t.explain(w)}
	case w.Evidence == Between:
		return charge{Range{t.Penalty(w.Earliest), t.Penalty(w.At)}, t.explain(w), w.Doubt}
	case a.OtherAssignment:
		return charge{penalty: Range{0, t.worst()}, doubt: "it seems to come from another assignment, so it may be late; check that the download and any worksheet belong to this exercise, or remove the file"}
	case w.Evidence == MarkedLate:
		return t.chargeMarked(w)
	}
	return charge{}
}

// chargeMarked handles a platform that says that an attempt is late, but not by how much.
func (t Term) chargeMarked(w When) (c charge) {
	platform := w.Source
	switch {
	case t.worst() == 0:
		return charge{reason: platform + " marks this as late."}
	case t.extended:
		c.reason = platform + " marks this as late, but there is an extension and the time is unknown, so nothing is deducted."
	case !t.closes.IsZero() && DaysLate(t.Due, t.closes) == 0:
		return charge{penalty: exactly(t.points), reason: platform + " marks it as late, and the exercise closed at the deadline, so it earns no points."}
	default:
		c.penalty, c.reason = exactly(t.forDays(1)), platform+" marks it as late but does not say by how much, so it counts as one day late. "+t.rate(1)
	}
	if t.closed(t.now) { // until then, whatever has arrived was in time for the closing
		c.penalty.Most, c.doubt = t.points, platform+" marks it as late without saying whether the exercise had closed; "+w.Doubt
	}
	return c
}

// explain returns the reason for the penalty at a known time, or "" if there is no penalty.
func (t Term) explain(w When) string {
	if t.Penalty(w.At) == 0 {
		return ""
	}
	handedIn := fmt.Sprintf("It was handed in on %s (%s)", Minute(w.At), w.Source)
	if t.closed(w.At) {
		return fmt.Sprintf("%s, and the exercise closed on %s, so it earns no points.", handedIn, Minute(t.closes))
	}
	deadline := "the deadline"
	if t.extended {
		deadline = "the extended deadline"
	}
	return fmt.Sprintf("%s, and %s was %s. %s", handedIn, deadline, Minute(t.Due), t.rate(DaysLate(t.Due, w.At)))
}

func (t Term) rate(days int) string {
	return fmt.Sprintf("At %s%% per day or part of a day, the penalty for %s is %s points.", Number(t.percentPerDay), wording.Count(days, "day"), Number(t.forDays(days)))
}

// Minute formats a time in the local zone, without its seconds.
func Minute(t time.Time) string { return t.Local().Format("2006-01-02 15:04 MST") }

// Number formats points, with two decimals where they are needed.
func Number(points float64) string {
	return strings.TrimRight(strings.TrimRight(strconv.FormatFloat(points, 'f', 2, 64), "0"), ".")
}
