package rules

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// WrittenCheck names the made-up check that adds a written answer's share to an exercise's maximum.
const WrittenCheck = "written answer"

// WrittenLine names a line by hand that marks a written answer, such as written04y-kqzvmwpa-of-5.
type WrittenLine struct {
	// Number is that of the exercise.
	Number string
	// Tag stands for the answer's text. A line without one marks any text.
	Tag string
	// OutOf is the share at the time of marking, so that the mark follows a change of the share.
	// If it is 0, the mark is in today's points.
	OutOf int
}

// WrittenOf returns the line for a text in an exercise, without a maximum.
func WrittenOf(exercise, tag string) WrittenLine {
	number, _, _ := strings.Cut(exercise, "-")
	return WrittenLine{Number: number, Tag: tag}
}

func (l WrittenLine) String() string {
	name := "written" + l.Number
	if l.Tag != "" {
		name += "-" + l.Tag
	}
	if l.OutOf > 0 {
		name += fmt.Sprint("-of-", l.OutOf)
	}
	return name
}

var writtenLine = regexp.MustCompile(`^written(\d\d[a-z])(?:-([a-z]{3,}))?(?:-of-([1-9]\d{0,5}))?$`)

// WrittenFor reports whether a name is that of such a line, and returns its parts.
func WrittenFor(name string) (WrittenLine, bool) {
	match := writtenLine.FindStringSubmatch(name)
	if match == nil {
		return WrittenLine{}, false
	}
	outOf, _ := strconv.Atoi(match[3]) // it is 0 if there is none
	return WrittenLine{match[1], match[2], outOf}, true
}

// writtenKey identifies the mark of a student or a team for one text.
type writtenKey struct{ name, number, tag string }

// writtenMark is so many points out of a maximum, which may be 0 as in a [WrittenLine].
type writtenMark struct{ points, outOf float64 }

// in returns the mark's points, given today's share.
func (m writtenMark) in(share float64) float64 {
	if m.outOf == 0 {
		return m.points
	}
	return m.points * share / m.outOf
}

// WrittenResult is what the written answer of an attempt earns.
type WrittenResult struct {
	Points Range
	// Marked reports that the points do not merely follow from a missing answer.
	Marked bool
	// Reason explains known points to the student.
	Reason string
}

// written returns the zero value for an exercise without a share for a written answer. The
// student's own line comes before the team's, and a line with the answer's tag before one without.
func (c Course) written(a Attempt, student string, e Exercise) WrittenResult {
	marked := func(points float64) WrittenResult {
		reason := fmt.Sprintf("The checks gave %s of %s points, and the written answer %s of %s.",
			Number(a.Score), Number(e.Points-e.Written), Number(points), Number(e.Written))
		return WrittenResult{exactly(points), true, reason}
	}
	if e.Written == 0 {
		return WrittenResult{}
	}
	number, _, _ := strings.Cut(e.Name, "-")
	for _, name := range []string{student, c.teamOf(student, e).Name} {
		for _, tag := range []string{a.AnswerTag, ""} {
			if m, ok := c.writtenMarks[writtenKey{name, number, tag}]; ok && name != "" {
				return marked(m.in(e.Written))
			}
		}
	}
	switch {
	case a.IsModelAnswer:
		return marked(e.Written)
	case a.AnswerTag == "":
		return WrittenResult{Reason: fmt.Sprintf("The written answer is missing, so it earns 0 of its %s points.", Number(e.Written))}
	}
	return WrittenResult{Points: Range{0, e.Written}}
}
