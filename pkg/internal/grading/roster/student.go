// Package roster reads a class's lists ([List]), and fills grades into them. [Follow] finds out
// which rows of a term's rosters and platform tables are the same student, and who has left.
package roster

import (
	"strings"
	"time"
)

// Student is somebody who handed in, or who is on the class's list.
type Student struct {
	// ID tells students apart: the number or login of the class's list, or
	// else what a folder or file is called after the student.
	ID string `json:"id"`
	// What only a class's list says. Last holds the whole name if it is not split.
	Last  string `json:"last_name"`
	First string `json:"first_name"`
	Email string `json:"email"`
	// HandedIn is when, as Moodle's grading worksheet says it. Zero: it is not said.
	HandedIn time.Time `json:"-"`
	// Due is the student's deadline in a grading worksheet, including any extension. It is
	// zero if the worksheet states none.
	Due time.Time `json:"-"`
}

// String is the student's name as one says it.
func (s Student) String() string {
	if name := strings.TrimSpace(s.First + " " + s.Last); name != "" {
		return name
	}
	return s.ID
}
