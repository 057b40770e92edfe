package rules

import (
	"fmt"
	"math"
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

	deadline time.Time // without any extension
	doubt    string    // why Due may be later
	lateBy   string
	isQuiz   bool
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

// IsLeftToCanvas reports whether Canvas deducts the late penalty. It cannot know of an extension in the course file.
func (t Term) IsLeftToCanvas() bool { return t.lateBy == ByCanvas && !t.extended }

// IsPenalty reports whether some number of late days before the closing costs a share of the points.
// Without a rate, any share may be a penalty. If isAtLeast is set, the share is only a lower bound.
func (t Term) IsPenalty(share float64, isAtLeast bool) bool {
	if t.percentPerDay == 0 {
		return true
	}
	const rounding = 0.02
	days := 100 * share / t.percentPerDay
	isWhole := math.Abs(days-math.Round(days)) < rounding
	return (isWhole || isAtLeast) && (t.closes.IsZero() || days < float64(DaysLate(t.Due, t.closes))+rounding)
}

// charge is what lateness costs an attempt.
type charge struct {
	penalty Range
	// reason explains the penalty to the student, and doubt explains its range to the instructor.
	reason, doubt string
	// lack is set if many attempts can share the doubt.
	lack Lack
	// isLeftToCanvas reports that Canvas will still deduct its own penalty.
	isLeftToCanvas bool
}

// charge returns what an attempt loses. The range covers every time and deadline that the evidence allows.
func (t Term) charge(a Attempt) charge {
	w := a.When
	if w.Marker == CanvasLate && t.IsLeftToCanvas() {
		return t.leaveToCanvas(w)
	}
	c := t.chargeTime(w)
	isOpen := !t.closed(w.At) && c.penalty.Least < t.points
	switch isLate := DaysLate(t.Due, w.At) > 0; {
	case t.doubt != "" && c.penalty.Least > 0:
		c.penalty.Least, c.doubt, c.lack = 0, t.doubt, NoWorksheet
	case t.lateBy == ByFaultline:
	case w.Marker == CanvasLate && t.lateBy == "" && c.penalty.Least > 0 && isOpen && c.penalty.Known():
		c.penalty.Least, c.lack = 0, NoTime
		c.doubt = "Canvas marks the work as late, and may deduct points itself; " + whoDeducts
	case w.Marker == MoodlePunctual && c.penalty.Least > 0:
		c.penalty.Least, c.lack = 0, NoTime
		c.doubt = "the work is late by the course file, but Moodle does not mark it as late; " + whoseDeadline
	case w.Marker == MoodleLate && !isLate && !t.extended && !w.At.Truncate(time.Minute).Equal(t.Due.Truncate(time.Minute)):
		c.penalty.Most, c.lack = t.Penalty(later(t.now, t.Due.Add(time.Minute))), NoTime
		c.doubt = "Moodle marks the work as late, but it is punctual by the course file; " + whoseDeadline
	}
	return c
}

const (
	whoDeducts    = "under late in the course file, write \"by: canvas\" to leave the penalty to Canvas's late policy, or turn that off and write \"by: faultline\""
	whoseDeadline = "correct the deadline or the time zone in the course file, or write \"by: faultline\" under late if they are right"
)

// chargeTime applies the student's dates to the evidence.
func (t Term) chargeTime(w When) charge {
	switch w.Evidence {
	case Exact:
		return charge{penalty: exactly(t.Penalty(w.At)), reason: t.explain(w)}
	case Between:
		return charge{penalty: Range{t.Penalty(w.Earliest), t.Penalty(w.At)}, reason: t.explain(w), doubt: w.Doubt, lack: w.Lack}
	case Punctual:
		return charge{}
	case Late:
		first := t.deadline.Add(time.Minute)
		c := charge{penalty: Range{t.Penalty(first), t.Penalty(later(first, t.now))}, lack: NoTime}
		c.doubt = "Canvas marks the work as late, but not by how much; look up the times there, and enter them in times.csv"
		if t.lateBy == "" {
			c.doubt += "; also, " + whoDeducts
		}
		if t.closed(first) {
			c.reason = "Canvas marks it as late, and the exercise closed at the deadline, so it earns no points."
		} else if c.penalty.Least > 0 {
			c.reason = "Canvas marks it as late. " + t.rate(1)
		}
		return c
	}
	return charge{penalty: Range{0, t.Penalty(t.now)}, doubt: w.Doubt, lack: w.Lack}
}

// leaveToCanvas applies only the closing to work that Canvas marks as late. Work without a time
// is taken to have met it, except in the quiz, whose key is published then.
func (t Term) leaveToCanvas(w When) charge {
	t.percentPerDay = 0
	c := t.chargeTime(w)
	if w.Evidence == Late && !t.isQuiz {
		c.penalty.Most = c.penalty.Least
	}
	if c.isLeftToCanvas = c.penalty.Least == 0; c.isLeftToCanvas {
		c.reason = "Canvas marks it as late. These are its points before Canvas deducts its late penalty."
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
