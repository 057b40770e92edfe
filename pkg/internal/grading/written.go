package grading

import (
	"fmt"
	"regexp"
	"strings"
)

// WrittenCheck names the made-up check that adds a written answer's share to an exercise's maximum.
const WrittenCheck = "written answer"

// WrittenOf returns the name under which a line by hand marks the written answer in an exercise, such
// as written04y-kqzvmwpa. The tag stands for the answer's text. A line without a tag marks any text.
func WrittenOf(exercise, tag string) string {
	number, _, _ := strings.Cut(exercise, "-")
	return strings.TrimSuffix("written"+number+"-"+tag, "-")
}

var written = regexp.MustCompile(`^written(\d\d[a-z])(-[a-z]+)?$`)

// WrittenFor reports whether a name is that of such a line, and returns its exercise's number.
func WrittenFor(name string) (number string, ok bool) {
	if match := written.FindStringSubmatch(name); match != nil {
		return match[1], true
	}
	return "", false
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
	for _, name := range []string{student, c.teamOf(student, e).Name} {
		for _, tag := range []string{a.AnswerTag, ""} {
			if m, ok := c.marks[[2]string{name, WrittenOf(e.Name, tag)}]; ok && name != "" {
				return marked(m.Points)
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
