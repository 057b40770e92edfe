// Package rules has the rules that turn attempts into grades. [Grades] is the only place
// in which a grade is decided: readers produce its attempts, and tables and pages display
// its results. docs/teach/grading.md states the rules.
//
// Weak evidence gives a range of points instead of a number. A grade is known if the
// evidence leaves only one value for the best attempt.
package rules

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"
)

// Lack names something missing that makes many grades unknown. It is zero for any other cause.
type Lack int

const (
	// NoDownload means that work is missing, and that the exercise was not collected after the closing.
	NoDownload Lack = iota + 1
	// NoWorksheet means that Moodle's times or extensions are missing.
	NoWorksheet
	// NoChecks means that an instructor's exercise has an error, so that nothing could be judged.
	NoChecks
	// NoMark means that a written answer has not been marked.
	NoMark
	// NoTime means that nothing shows whether the work was late, or by how much.
	NoTime
)

// Range has the least and the most points that agree with the evidence.
type Range struct{ Least, Most float64 }

func exactly(points float64) Range { return Range{points, points} }

// Known reports whether only one value is possible.
func (r Range) Known() bool { return r.Most-r.Least < 1e-9 }

// Grade is the result of a student in an exercise.
type Grade struct {
	Student, Exercise, Team string
	Due                     time.Time
	Points                  Range
	// Unknown says why the points are not known, and what the instructor can do about it.
	// It is empty if they are known.
	Unknown string
	Lack    Lack
	// Pending reports that nothing was handed in, and that the exercise has not closed.
	// Such a grade adds nothing to a sum, but is not written as 0.
	Pending bool
	// Results has one entry for each attempt that can count. Missing work has one, whose Attempt
	// is a clue, an empty folder, or -1.
	Results []Result
	// Best is the index of the result that counts, or that is shown if the grade is unknown.
	Best int
	// Missing reports that the student has handed in no work.
	Missing bool
	// IsLateOnCanvas reports that Canvas will deduct its penalty from any grade, because the
	// course file leaves that to it, and it marks one of the attempts as late.
	IsLateOnCanvas bool
	// Collected is the evidence for a 0 for missing work: the instructor had all work until then.
	Collected time.Time
}

// Result is what one attempt is worth to one student.
type Result struct {
	// Attempt is an index into the attempts.
	Attempt int
	Points  Range
	// Penalty is what lateness has cost, and Lateness explains it to the student.
	Penalty  float64
	Lateness string
	// IsLeftToCanvas reports that the points are those before Canvas's own late penalty.
	IsLeftToCanvas bool
	// ByHand explains points by hand. It is empty if there are none.
	ByHand string
	// Written is the written answer's part of the Points, before the penalty.
	Written WrittenResult
	// Excused reports that a line by hand has taken the exercise out of the student's total.
	Excused bool
	// Unknown and Lack are set as in a Grade.
	Unknown string
	Lack    Lack
}

// Grades returns a grade for each student and exercise with an attempt, in the order of
// the attempts, and then for the assigned exercises that students have not handed in.
func Grades(rules Rules, attempts []Attempt) []Grade {
	c := rules.Index()
	var keys [][2]string
	made := map[[2]string][]int{}
	add := func(key [2]string, indexes ...int) {
		if _, seen := made[key]; !seen {
			keys = append(keys, key)
		}
		made[key] = append(made[key], indexes...)
	}
	var doubtful []int
	for i, a := range attempts {
		if !a.Empty && (a.Stranger || a.MayBeGroup || a.Exercise == "") {
			doubtful = append(doubtful, i)
		}
		if a.Exercise != "" && a.Student+a.Team != "" {
			for _, student := range c.Owners(a, a.Exercise) {
				add([2]string{student, a.Exercise}, i)
			}
		}
	}
	for _, student := range c.Students {
		for _, e := range c.Exercises {
			if e.Assigned {
				add([2]string{student, e.Name})
			}
		}
	}
	grades := make([]Grade, len(keys))
	for i, key := range keys {
		grades[i] = c.grade(key[0], c.exercises[key[1]], attempts, made[key], doubtful)
	}
	return grades
}

// grade takes the indexes of the student's attempts, and of all attempts whose student or
// exercise is unknown.
func (c Course) grade(student string, e Exercise, attempts []Attempt, own, doubtful []int) Grade {
	term := c.term(student, e, true)
	g := Grade{Student: student, Exercise: e.Name, Team: c.teamOf(student, e).Name, Due: term.Due}
	var clues []int
	for _, i := range own {
		if attempts[i].When.Marker == CanvasLate && c.LateBy == ByCanvas {
			g.IsLateOnCanvas = true
		}
		if a := attempts[i]; a.Clue {
			clues = append(clues, i)
		} else if !a.Empty {
			r := c.judge(a, student, e)
			r.Attempt = i
			g.Results = append(g.Results, r)
		}
	}
	g.Best, g.Missing = best(g.Results, attempts), g.Results == nil
	if g.Missing {
		g.Pending = !term.closed(c.Now) || e.Individual && !c.Resits[student].IsZero() && DaysLate(c.Resits[student], c.Now) == 0
		g.Results = []Result{c.absence(&g, e, attempts, own, doubtful)}
		clues = nil
	}
	for _, i := range clues {
		if a := attempts[i]; a.Score > 0 {
			most := max(0, a.Score+e.Written-term.charge(a).penalty.Least)
			g.Results = append(g.Results, Result{Attempt: i, Points: Range{0, most}, Unknown: a.Problem})
		}
	}
	for i := range g.Results {
		r := &g.Results[i]
		if why := e.Regrouped[student]; why != "" {
			g.Pending = false
			r.Points, r.Unknown, r.Lack = Range{0, e.Points}, why, 0
		}
		if c.byHand(r, g); r.ByHand != "" {
			g.Pending = false
		}
		if r.Points.Known() {
			r.Unknown, r.Lack = "", 0
		}
		if r.Points.Most > g.Points.Most {
			g.Unknown, g.Lack = r.Unknown, r.Lack
		}
		g.Points = Range{max(g.Points.Least, r.Points.Least), max(g.Points.Most, r.Points.Most)}
	}
	if g.Points.Known() {
		g.Unknown, g.Lack = "", 0
	}
	return g
}

// best returns the index of the result with the most certain points. Among equals, it prefers one
// that was judged, then the higher score, and then the earlier attempt.
func best(results []Result, attempts []Attempt) (index int) {
	score := func(r Result) float64 {
		if a := attempts[r.Attempt]; a.Problem == "" {
			return a.Score
		}
		return -1
	}
	for i, r := range results {
		if cmp.Or(cmp.Compare(r.Points.Least, results[index].Points.Least), cmp.Compare(score(r), score(results[index]))) > 0 {
			index = i
		}
	}
	return index
}

// absence returns the result of missing work. It is 0 only if the exercise was collected after it
// had closed for the student, and nothing that was found may be the work.
func (c Course) absence(g *Grade, e Exercise, attempts []Attempt, own, doubtful []int) Result {
	term, r := c.term(g.Student, e, true), Result{Attempt: -1}
	unknown := func(why string, lack Lack) Result {
		g.Pending, r.Points.Most, r.Unknown, r.Lack = false, e.Points, why, lack
		return r
	}
	for _, i := range own {
		switch a := attempts[i]; {
		case a.Empty:
			r.Attempt = i
		case a.Elsewhere && g.Pending, term.charge(a).penalty.Least >= e.Points:
		default:
			r.Attempt = i
			return unknown(a.Problem, 0)
		}
	}
	closes := term.closes
	if e.Individual {
		closes = later(closes, c.Resits[g.Student])
	}
	switch suspects := c.suspects(g.Student, e, attempts, doubtful); {
	case suspects != nil:
		return unknown(suspicion(attempts, suspects), 0)
	case g.Pending:
		return r
	case term.doubt != "":
		return unknown(term.doubt, NoWorksheet)
	case e.Collected.Truncate(time.Minute).Before(closes.Truncate(time.Minute)):
		return unknown("nothing was found, but the course file does not say that the work was collected after the closing", NoDownload)
	case e.LacksDownload:
		return unknown("nothing was found, but the assignment's folder has no download; put it there, or give 0 by hand", 0)
	}
	g.Collected = e.Collected
	return r
}

// judge returns what an attempt earns after the late penalty.
func (c Course) judge(a Attempt, student string, e Exercise) Result {
	charge := c.term(student, e, true).charge(a)
	until, mayResit := c.Resits[student]
	switch mayResit = mayResit && e.Individual; {
	case a.Resit && mayResit:
		resit := c.term(student, e, false)
		resit.Due, resit.closes, resit.extended = until, until, true
		charge = resit.charge(a)
	case a.Resit:
		charge.penalty, charge.lack, charge.doubt = Range{0, e.Points}, 0, "it is a resit, but this student is not listed under resits in the course file; add the student there"
	case mayResit:
		// The key of the first sitting may have been published before the resit was set.
		if strict := c.term(student, e, false).charge(a); strict.penalty.Most > charge.penalty.Most {
			charge.penalty.Most, charge.doubt = strict.penalty.Most, "it answers the first sitting during an extension that may be meant for the resit; if it is not, list the extension in the course file"
		}
	}
	var r Result
	score := Range{0, e.Points}
	if a.Problem == "" {
		r.Written = c.written(a, student, e)
		score = Range{a.Score + r.Written.Points.Least, a.Score + r.Written.Points.Most}
	}
	if a.Unfit != "" {
		score.Most = e.Points - e.Written + r.Written.Points.Most
	}
	if a.Problem == "" && score.Most == 0 && !charge.penalty.Known() {
		charge.penalty, charge.reason = Range{}, "" // there is nothing to lose, and no time to report
	}
	r.Points = Range{max(0, score.Least-charge.penalty.Most), max(0, score.Most-charge.penalty.Least)}
	r.Penalty = charge.penalty.Most
	r.Lateness, r.IsLeftToCanvas = charge.reason, charge.isLeftToCanvas
	r.Unknown, r.Lack = whyUnknown(a, e, r, charge)
	return r
}

// whyUnknown returns the reason that holds if an attempt's points turn out to be unknown. A reason
// that lies in the exercise names no file, so that all its students can share one line.
func whyUnknown(a Attempt, e Exercise, r Result, charge charge) (string, Lack) {
	switch {
	case a.Lack != 0:
		return a.Problem, a.Lack
	case a.Problem != "":
		return a.Name + ": " + a.Problem, 0
	case a.Unfit != "":
		return a.Unfit, 0
	case !r.Written.Points.Known() && charge.penalty.Known():
		return "the written answer is not marked; give its points by hand, in a line with the exercise " + WrittenOf(e.Name, a.AnswerTag).String(), NoMark
	case charge.lack != 0:
		return charge.doubt, charge.lack
	}
	return fmt.Sprintf("%s: %s (it earns %s to %s points)", a.Name, charge.doubt, Number(r.Points.Least), Number(r.Points.Most)), 0
}

// maxSuspects limits the files that one message names.
const maxSuspects = 10

// suspects returns the doubtful attempts that may be a student's missing work: the student's own
// if there is one, or else one of each stranger. It returns at most maxSuspects+1.
func (c Course) suspects(student string, e Exercise, attempts []Attempt, doubtful []int) (found []int) {
	for _, i := range doubtful {
		switch a := attempts[i]; {
		case a.Exercise == "" && a.Student+a.Team != "" && slices.Contains(c.Owners(a, e.Name), student):
			return []int{i}
		case a.Candidates != nil && !slices.Contains(a.Candidates, student):
		case (a.Stranger || a.MayBeGroup) && len(found) <= maxSuspects && (a.Exercise == "" || a.Exercise == e.Name):
			if !slices.ContainsFunc(found, func(j int) bool { return attempts[j].Student == a.Student }) {
				found = append(found, i)
			}
		}
	}
	return found
}

func suspicion(attempts []Attempt, suspects []int) string {
	var names []string
	for _, i := range suspects {
		names = append(names, attempts[i].Name)
	}
	if len(names) > maxSuspects {
		names[maxSuspects] = "further files"
	}
	a, files := attempts[suspects[0]], names[0]+" matches nobody on the class list and"
	if len(names) > 1 {
		files = strings.Join(names, " and ") + " match nobody on the class list, and one of them"
	}
	if a.Student+a.Team == "" {
		return fmt.Sprintf("nothing was found, but %s is refused, and may hold this work", a.Name)
	}
	if a.MayBeGroup {
		return fmt.Sprintf("nothing was found, but %s may be the work of this student's group; list the groups under teams in the course file", a.Name)
	}
	if a.Candidates != nil {
		return fmt.Sprintf("nothing was found, but %s may be this work under another name; if it is, download the platform's table again or add the student to renamed in the course file; if not, give 0 or EX by hand", files)
	}
	if a.Stranger {
		return fmt.Sprintf("nothing was found, but %s may be this work; rename it after its student, or remove it", files)
	}
	return fmt.Sprintf("%s may be this work: %s", a.Name, a.Problem)
}

// IsOverruled reports whether points by hand replace the grade of everybody for whom an attempt counts.
func (c Course) IsOverruled(a Attempt) bool {
	replaces := func(name string) bool {
		m, ok := c.marks[[2]string{name, a.Exercise}]
		return ok && !m.Relative
	}
	owners := c.Owners(a, a.Exercise)
	return len(owners) > 0 && !slices.ContainsFunc(owners, func(student string) bool {
		return !replaces(student) && !replaces(c.teamOf(student, c.exercises[a.Exercise]).Name)
	})
}

// byHand applies the team's line and then the student's.
func (c Course) byHand(r *Result, g Grade) {
	var marks []Mark
	for _, name := range []string{g.Team, g.Student} {
		if m, ok := c.marks[[2]string{name, g.Exercise}]; ok && name != "" {
			marks = append(marks, m)
		}
	}
	r.giveByHand(marks, r.Points.Known() && !g.Missing)
}

// giveByHand applies lines of points by hand, of which the most specific comes last. A line
// replaces the result and its late penalty, unless it is relative: then it is added to what
// would count without it. Judged says whether the result's points come from the checks.
func (r *Result) giveByHand(marks []Mark, judged bool) {
	if len(marks) == 0 {
		return
	}
	change := marks[0]
	for _, m := range marks[1:] {
		if m.Relative {
			change.Points += m.Points
		} else {
			change = m
		}
	}
	before := r.Points
	switch {
	case change.Excused:
		r.ByHand, r.Excused, change.Points = "Excused: this exercise does not count towards the total.", true, 0
	case change.Relative:
		r.Points = Range{max(0, before.Least+change.Points), max(0, before.Most+change.Points)}
		r.ByHand = fmt.Sprintf("Adjusted by hand from %s by %+g.", Number(before.Least), math.Round(100*change.Points)/100)
		return
	case judged && r.Written.Marked:
		r.ByHand = fmt.Sprintf("Given by hand; the checks and the written answer gave %s.", Number(before.Least))
	case judged && r.Penalty > 0:
		r.ByHand = fmt.Sprintf("Given by hand; the checks gave %s after a late penalty of %s, which no longer applies.", Number(before.Least), Number(r.Penalty))
	case judged:
		r.ByHand = fmt.Sprintf("Given by hand; the checks gave %s.", Number(before.Least))
	default:
		r.ByHand = "Given by hand."
	}
	r.Points, r.Penalty, r.Lateness = exactly(max(0, change.Points)), 0, ""
	r.Written, r.IsLeftToCanvas = WrittenResult{}, false
}

// ExactScore returns the sentence that gives a score's fraction in formats with only whole points.
func ExactScore(score float64) string { return " The exact score is " + Number(score) + "." }
