package gradebook

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
)

// warnOfIdleLines reports the lines of the course file that name the right students, but have no effect.
func (b *Book) warnOfIdleLines() {
	report := func(line int, format string, args ...any) { b.warn("%v", b.Course.Errorf(line, format, args...)) }
	for _, x := range b.extensions {
		for _, name := range x.Exercises {
			if reason := b.whyIdle(x, name); reason != "" {
				report(x.Student.Line, "the extension has no effect on %s, because %s", number(name), reason)
			}
		}
		applies := func(e *exercise.Exercise) bool { return b.inCourse(e.Name) && b.whyIdle(x, e.Name) == "" }
		if len(x.Exercises) == 0 && !slices.ContainsFunc(b.Exercises, applies) {
			report(x.Student.Line, "the extension has no effect, because it moves no deadline: name its exercise, and give that a deadline")
		}
	}
	for _, x := range b.resits {
		if !b.inCourse(quiz.Graded.Name) {
			report(x.who.Line, "the resit has no effect, because only the graded quiz has resits, and 00b is not listed under exercises: give an extension instead")
		}
	}
	for _, r := range b.renamed {
		isFormer := func(w Attempt) bool {
			return w.author != nil && isCalled(*w.author, r.former) || sameName(w.Submission.Origin.Name, r.former)
		}
		if b.IsAssigned(quiz.Graded.Name) && !slices.ContainsFunc(b.Attempts, isFormer) && b.enrolment[r.who.who.ID].Formerly == "" {
			report(r.who.Line, "the rename has no effect, because no quiz that was handed in was written for %q", r.former)
		}
	}
	for _, e := range b.Course.Exercises {
		if !e.Collected.IsZero() && e.Closes.IsZero() {
			report(e.Line, "collected has no effect, because %s never closes: set closes for it", number(e.Name))
		}
	}
	for _, t := range b.teams {
		for _, name := range b.assigned {
			if t.Exercises.Covers(name) && name != quiz.Graded.Name && b.isSplitByGroups(t, name) {
				report(t.Name.Line, "the team %s is overruled in %s, because the worksheet puts its members into different groups: limit the team to its exercises", t.Name.Text, number(name))
			}
		}
	}
	hasDeadline := func(e *exercise.Exercise) bool { return !b.Course.Listed(e.Name).Deadline.IsZero() }
	if b.Course.Percent > 0 && !slices.ContainsFunc(b.Exercises, hasDeadline) {
		b.note("%s: percent_per_day has no effect, because no exercise has a deadline", b.Course.Path)
	}
}

// whyIdle returns the reason why an extension does not move the deadline of an exercise, or "".
func (b *Book) whyIdle(x extension, name string) string {
	covers := func(t team) bool { return t.Name.Text == x.team && t.Exercises.Covers(name) }
	switch {
	case !b.dated(name):
		return "that exercise has no deadline: give it one, or remove the extension"
	case x.Days == 0 && !x.Until.After(b.due(name)):
		return "it does not end after that exercise's deadline: correct its date"
	case x.team == "", name == quiz.Graded.Name && len(x.Exercises) > 0:
		return ""
	case name == quiz.Graded.Name || !slices.ContainsFunc(b.teams, covers):
		return fmt.Sprintf("the members of %s do that exercise alone: give each of them an extension", x.team)
	case b.isReplacedByGroups(x.team, name):
		return fmt.Sprintf("Moodle's groups replace the team %s there: give the extension to a member", x.team)
	}
	return ""
}

// isReplacedByGroups reports whether Moodle has groups for an exercise, none of which has a team's name.
func (b *Book) isReplacedByGroups(team, name string) bool {
	groups := map[string]bool{}
	for _, e := range b.Participants(b.Sheets(name)) {
		groups[e.Group] = true
	}
	delete(groups, "")
	return len(groups) > 0 && !groups[team]
}

// isSplitByGroups reports whether Moodle has members of a team in different groups.
func (b *Book) isSplitByGroups(t team, name string) bool {
	groups := map[string]bool{}
	entries := b.Participants(b.Sheets(name))
	for _, m := range t.members {
		if e, ok := entries[m.who.ID]; ok {
			groups[e.Group] = true
		}
	}
	return len(groups) > 1
}

// inCourse reports whether the class gets an exercise.
func (b *Book) inCourse(name string) bool { return coursefile.Scope(b.Course.Names()).Covers(name) }
