package rules

import (
	"cmp"
	"slices"
	"time"
)

// Rules are the decisions of the instructor.
type Rules struct {
	// Students get a grade in each assigned exercise, even without an attempt.
	Students      []string
	Exercises     []Exercise
	PercentPerDay float64
	// LateBy says who decides what lateness costs. It is ByFaultline, ByCanvas or "".
	LateBy string
	// Teams are in order of precedence: a student belongs to the first that fits.
	Teams      []Team
	Extensions []Extension
	// Resits has the deadline of each student who may resit the individual exercise.
	Resits map[string]time.Time
	Marks  []Mark
	// Now decides whether an exercise has closed.
	Now time.Time
}

// Exercise is an exercise with its dates. A zero time means that there is no such date.
type Exercise struct {
	Name   string
	Points float64
	// Written is the part of Points that a written answer earns.
	Written          float64
	Deadline, Closes time.Time
	Assigned         bool
	// Individual reports that teams have no effect on the exercise.
	Individual bool
	// Collected is the time until which the instructor has collected all work.
	Collected time.Time
	// LacksDownload reports that nothing shows that the work was collected, whatever Collected says.
	LacksDownload bool
	// Regrouped says, by student, why it is not known in which group the student has worked.
	Regrouped map[string]string
}

// These are the values of [Rules.LateBy].
const (
	ByFaultline = "faultline"
	ByCanvas    = "canvas"
)

// Team is a set of students who hand in together. No exercises means all of them.
type Team struct {
	Name               string
	Members, Exercises []string
}

// Extension moves the deadline of a student or of a team, to Until or by Days. No
// exercises means all of them.
type Extension struct {
	Student, Team string
	Exercises     []string
	Until         time.Time
	Days          int
	// Platform reports that the extension was granted on a learning platform, where it
	// may have been granted only to let a resit in.
	Platform bool
	// Unknown is set if the platform may have granted an extension of any length. It says why
	// that is not known, and what the instructor can do about it.
	Unknown string
}

// Mark is a line of points by hand, for a student or a team.
type Mark struct {
	Name, Exercise string
	Points         float64
	// Relative reports that Points are added to the result, instead of replacing it.
	Relative bool
	// Excused reports that the exercise does not count, whatever the Points are.
	Excused bool
}

func covers(exercises []string, name string) bool {
	return len(exercises) == 0 || slices.Contains(exercises, name)
}

// until returns the end of the extension for an exercise that has a date.
func (x Extension) until(e Exercise) time.Time {
	if x.Days > 0 {
		return e.due().AddDate(0, 0, x.Days)
	}
	return x.Until
}

// due returns the deadline. An exercise that only closes is due when it closes.
func (e Exercise) due() time.Time {
	if e.Deadline.IsZero() {
		return e.Closes
	}
	return e.Deadline
}

// ClosesForEverybody returns the time after which no student's attempt counts, including
// extensions and resits. It returns the zero time if the exercise never closes.
func (r Rules) ClosesForEverybody(e Exercise) time.Time {
	if e.Closes.IsZero() {
		return time.Time{}
	}
	last := later(e.Closes, e.Deadline)
	for _, x := range r.Extensions {
		if x.appliesTo(e) {
			last = later(last, x.until(e))
		}
	}
	for _, until := range r.Resits {
		if e.Individual {
			last = later(last, until)
		}
	}
	return last
}

// appliesTo reports whether the extension covers an exercise. A team's extension covers
// an individual exercise only by naming it.
func (x Extension) appliesTo(e Exercise) bool {
	return covers(x.Exercises, e.Name) && !(e.Individual && x.Team != "" && len(x.Exercises) == 0)
}

// WithholdsKey reports whether students must not see the answers to an exercise yet. An
// exercise without any date has no time at which they could be released, so its answers
// are not withheld.
func (r Rules) WithholdsKey(e Exercise) bool {
	return !e.due().IsZero() && (r.UnknownExtension(e) != "" || DaysLate(r.ClosesForEverybody(e), r.Now) == 0)
}

// UnknownExtension returns why somebody's deadline in an exercise is not known, or "".
func (r Rules) UnknownExtension(e Exercise) string {
	for _, x := range r.Extensions {
		if x.Unknown != "" && x.appliesTo(e) {
			return x.Unknown
		}
	}
	return ""
}

// Course is the rules, with indexes for a large class.
type Course struct {
	Rules
	exercises  map[string]Exercise
	teams      map[string][]Team      // by member
	extensions map[string][]Extension // by student; a team's extension is listed for each member
	marks      map[[2]string]Mark

	writtenMarks map[writtenKey]writtenMark
}

// Index prepares the rules for many questions.
func (r Rules) Index() Course {
	c := Course{r, map[string]Exercise{}, map[string][]Team{}, map[string][]Extension{}, map[[2]string]Mark{}, map[writtenKey]writtenMark{}}
	for _, e := range r.Exercises {
		c.exercises[e.Name] = e
	}
	members := map[string][]string{}
	for _, t := range r.Teams {
		members[t.Name] = append(members[t.Name], t.Members...)
		for _, m := range t.Members {
			c.teams[m] = append(c.teams[m], t)
		}
	}
	for _, x := range r.Extensions {
		students := members[x.Team]
		if x.Team == "" {
			students = []string{x.Student}
		}
		for _, s := range students {
			c.extensions[s] = append(c.extensions[s], x)
		}
	}
	for _, m := range r.Marks {
		c.marks[[2]string{m.Name, m.Exercise}] = m
		if line, ok := WrittenFor(m.Exercise); ok {
			c.writtenMarks[writtenKey{m.Name, line.Number, line.Tag}] = writtenMark{m.Points, float64(line.OutOf)}
		}
	}
	return c
}

// teamOf returns a student's team. A student who works alone has a team without a name.
func (c Course) teamOf(student string, e Exercise) Team {
	for _, t := range c.teams[student] {
		if !e.Individual && covers(t.Exercises, e.Name) {
			return t
		}
	}
	return Team{Members: []string{student}}
}

// Owners returns the students for whom an attempt counts if it is for that exercise.
func (c Course) Owners(a Attempt, exercise string) []string {
	if a.Team == "" {
		return c.teamOf(a.Student, c.exercises[exercise]).Members
	}
	for _, t := range c.Teams {
		if t.Name == a.Team && covers(t.Exercises, exercise) {
			return t.Members
		}
	}
	return nil
}

// Term returns a student's dates in an exercise.
func (c Course) Term(student, exercise string) Term {
	return c.term(student, c.exercises[exercise], true)
}

func (c Course) term(student string, e Exercise, withPlatform bool) Term {
	t := Term{Due: e.due(), deadline: e.due(), points: e.Points, percentPerDay: c.PercentPerDay, lateBy: c.LateBy, now: c.Now, isQuiz: e.Individual}
	if t.Due.IsZero() {
		return t
	}
	team := c.teamOf(student, e)
	for _, member := range team.Members {
		for _, x := range c.extensions[member] {
			if x.appliesTo(e) && (x.Team == "" || x.Team == team.Name || e.Individual) && (withPlatform || !x.Platform) {
				t.Due, t.doubt = later(t.Due, x.until(e)), cmp.Or(t.doubt, x.Unknown)
			}
		}
	}
	if t.extended = DaysLate(e.due(), t.Due) > 0; !e.Closes.IsZero() {
		t.closes = later(e.Closes, t.Due)
	}
	return t
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}
