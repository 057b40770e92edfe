package gradebook_test

import (
	"fmt"
	"slices"
)

// This file states the rules of docs/teach/grading.md a second time, without any of the code
// that applies them. Times are days of November: work arrives at noon, and deadlines are at
// midnight.

const (
	deadline = 10
	never    = 99
	damaged  = -2 // the score of a file that cannot be read
	theQuiz  = "00b"
)

// story is what happened in a term.
type story struct {
	platform       string
	percent, today int
	collected      int  // the day of the last download, or 0
	isPunctual     bool // the instructor declares so for work without a time
	lateBy         string
	closes         map[string]int // by exercise
	team           []string       // the members of the team red
	teamFor        string         // its exercise, or "" for all
	extensions     []granted
	resits         map[string]int
	handedIn       []handIn
	marks          []byHand
}

type granted struct {
	who, exercise string // the exercise is "" for all
	days          int
}

type handIn struct {
	who, exercise string
	day, score    int
	resit         bool
}

type byHand struct {
	who, exercise string
	points        int
	relative      bool
}

// partners returns the names that stand for a student in an exercise.
func (s story) partners(who, exercise string) []string {
	if exercise != theQuiz && slices.Contains(s.team, who) && (s.teamFor == "" || s.teamFor == exercise) {
		return append([]string{"red"}, s.team...)
	}
	return []string{who}
}

// dates returns a student's deadline and closing day.
func (s story) dates(who, exercise string) (due, closes int) {
	due = deadline
	for _, x := range s.extensions {
		if slices.Contains(s.partners(who, exercise), x.who) && (x.exercise == "" || x.exercise == exercise) {
			due = max(due, deadline+x.days)
		}
	}
	return due, max(due, s.closes[exercise])
}

// isLeftToCanvas reports whether Canvas judges the lateness. It cannot know of an extension in the course file.
func (s story) isLeftToCanvas(who string, h handIn) bool {
	due, _ := s.dates(who, h.exercise)
	return s.lateBy == "canvas" && due == deadline
}

// cost returns what lateness costs a student if work arrives on that day.
func (s story) cost(who string, h handIn, day int) int {
	due, closes := s.dates(who, h.exercise)
	if h.resit {
		due, closes = s.resits[who], s.resits[who]
	}
	if day > closes {
		return 100
	}
	if s.isLeftToCanvas(who, h) {
		return 0
	}
	return min(100, max(0, day-due)*s.percent)
}

// days returns the days on which the work may have arrived, as far as the platform tells.
func (s story) days(who string, h handIn) []int {
	switch {
	case s.platform == "files" && !s.isPunctual:
		return []int{deadline, s.today}
	case s.platform == "files", s.platform == "canvas" && h.day <= deadline:
		return []int{deadline}
	case s.platform != "canvas":
		return []int{h.day}
	case s.isLeftToCanvas(who, h) && h.exercise != theQuiz:
		return []int{deadline + 1}
	}
	return []int{deadline + 1, s.today}
}

// replaced reports whether a later commit takes the place of this one.
func (s story) replaced(who string, h handIn) bool {
	due, _ := s.dates(who, h.exercise)
	return s.platform == "git" && slices.ContainsFunc(s.handedIn, func(o handIn) bool {
		return o.who == h.who && o.exercise == h.exercise && o.day > h.day && o.day > due == (h.day > due) && s.cost(who, o, o.day) == s.cost(who, h, h.day)
	})
}

const (
	unknown = "unknown"
	pending = "pending"
)

// grade returns a number, unknown or pending.
func (s story) grade(who, exercise string) string {
	worst, best, anything := 0, 0, false
	for _, h := range s.handedIn {
		if h.exercise != exercise || !slices.Contains(s.partners(who, exercise), h.who) || s.replaced(who, h) || s.platform == "git" && h.score == untouched {
			continue
		}
		low, high, days := max(0, h.score), max(0, h.score), s.days(who, h)
		if anything = true; h.score == damaged {
			high = 100
		}
		worst, best = max(worst, low-s.cost(who, h, slices.Max(days))), max(best, high-s.cost(who, h, slices.Min(days)))
	}
	_, closes := s.dates(who, exercise)
	if exercise == theQuiz {
		closes = max(closes, s.resits[who])
	}
	hasDownload := s.platform == "moodle" || // its worksheet shows who has handed in
		slices.ContainsFunc(s.handedIn, func(h handIn) bool { return h.exercise == exercise })
	if !anything && s.today > closes && (s.collected <= closes || !hasDownload) { // nothing proves that the work is missing
		best = 100
	}
	added := 0
	for _, name := range []string{"red", who} {
		for _, m := range s.marks {
			if m.who != name || m.exercise != exercise || !slices.Contains(s.partners(who, exercise), name) {
				continue
			}
			if anything = true; m.relative {
				added += m.points
			} else {
				worst, best, added = m.points, m.points, 0
			}
		}
	}
	switch {
	case !anything && s.today <= closes:
		return pending
	case max(0, worst+added) != max(0, best+added):
		return unknown
	}
	return fmt.Sprint(max(0, worst+added))
}

// total returns the sum of a student's grades.
func (s story) total(who string, exercises ...string) string {
	sum, result := 0, pending
	for _, e := range exercises {
		var points int
		if g := s.grade(who, e); g == unknown {
			return unknown
		} else if _, err := fmt.Sscan(g, &points); err == nil {
			sum += points
			result = fmt.Sprint(sum)
		}
	}
	return result
}

// showsKey reports whether the quiz has closed for everybody.
func (s story) showsKey(students []string) bool {
	return !slices.ContainsFunc(students, func(who string) bool {
		_, closes := s.dates(who, theQuiz)
		return s.today <= max(closes, s.resits[who])
	})
}
