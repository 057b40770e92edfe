package notebook

import (
	"regexp"
	"strings"
)

// card matches what precedes the package's name in a call of its Check. In a class that gives
// the exercise other points, that call is the argument of Exercise.OutOf.
const card = `(?m)^nb\.Card\((?:\w+\.Exercise\.OutOf\(\d+,\s*)?`

var (
	check      = regexp.MustCompile(card + `\w+\.Check\(`)
	addedCheck = regexp.MustCompile(card + `ex(\d\d[a-z])\.Check\(`)
	title      = regexp.MustCompile(`(?m)^# (\d\d[a-z]) · `)
)

// ExerciseOf returns the number, such as "04b", of the exercise whose cells have these texts, or "" if
// they are no exercise's. An instructor's exercise has the number in its checks, and any other in its title.
func ExerciseOf(sources []string) string {
	text := "\n" + strings.Join(sources, "\n")
	if m := addedCheck.FindStringSubmatch(text); m != nil {
		return m[1]
	}
	switch m := title.FindStringSubmatch(text); {
	case m != nil && HasCheck(text):
		return m[1]
	case strings.Contains(text, "\n# Quiz: the tour in "):
		return "00a"
	case strings.Contains(text, "\nThis quiz was written for **"):
		return "00b"
	}
	return ""
}

// Authored returns the number in the title of a notebook that defines an instructor's exercise, or "".
// Only the grader takes such a notebook for a submission, so the front end has no twin of this.
func Authored(sources []string) string {
	text := strings.Join(sources, "\n")
	if m := title.FindStringSubmatch(text); m != nil && strings.Contains(text, "nb.Card(task.Check{") {
		return m[1]
	}
	return ""
}

// HasCheck reports whether a cell runs one of an exercise's checks.
func HasCheck(source string) bool { return check.MatchString(source) }
