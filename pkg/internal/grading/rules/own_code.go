package rules

import (
	"regexp"
	"strings"
)

// OwnCodePoints is what the questions on a student's own code are worth, unless the course
// file says otherwise: two points for each of three questions.
const OwnCodePoints = 6

// OwnCodeOf returns the name of the column for the questions on an exercise's code, such as
// own10a. It is one word, so that a platform's column for 10a is not mistaken for it.
func OwnCodeOf(exercise string) string {
	number, _, _ := strings.Cut(exercise, "-")
	return "own" + number
}

var ownCode = regexp.MustCompile(`^own(\d\d[a-z])$`)

// OwnCodeFor reports whether a name is that of such a column, and returns its exercise's number.
func OwnCodeFor(name string) (number string, ok bool) {
	if match := ownCode.FindStringSubmatch(name); match != nil {
		return match[1], true
	}
	return "", false
}

// IsOwnCode reports whether a name is that of such a column.
func IsOwnCode(name string) bool { return ownCode.MatchString(name) }
