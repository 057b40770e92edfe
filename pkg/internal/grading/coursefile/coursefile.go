// Package coursefile reads the YAML file in which an instructor describes a course:
// its exercises, points, deadlines, extensions and teams. docs/teach/grading.md describes
// the format. Start with [Read].
//
// [Program] compares the code that decides grades with the version in a course file. It ignores
// lessons and the instructor's own exercises, and does not care what has been committed.
package coursefile

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// Names are the names under which a course file is found without being asked for.
var Names = []string{"course.yaml", "course.yml"}

// Course is the content of a course file. The zero value is a course without a file.
// Paths in it are relative to the working directory, or absolute.
type Course struct {
	Path       string
	Version    Value          // the version of Faultline that the class uses
	Zone       *time.Location // nil means the local time zone
	Roster     Value
	ByHand     Value
	Secret     string
	Percent    float64 // of an exercise's points, for each late day
	LateBy     string  // see [rules.Rules]
	NoPages    bool    // whether the site leaves out the lessons' pages
	Exercises  []Exercise
	Extensions []Extension
	Teams      []Team
	Resits     []Resit
	Renamed    []Rename
	// Added are the exercises that lie beside the file. Whoever reads those sets it.
	Added []*exercise.Exercise
}

// Value is a text with its line, so that a mistake that is noticed later can be located.
type Value struct {
	Text string
	Line int
}

// Exercise is an exercise that the class gets.
type Exercise struct {
	Name      string    // the full name
	Points    int       // 0 means the exercise's own points
	Deadline  time.Time // zero means no deadline
	Closes    time.Time // no later attempt counts; zero means never
	Collected time.Time // the instructor has collected all work until then; zero means not yet
	Punctual  bool      // work without any time has met the deadline
	Written   int       // the part of Points that a written answer earns
	OwnCode   int       // the points for the questions on a student's own code; 0 means the default
	Worksheet Value     // the path of Moodle's grading worksheet
	Line      int
}

// Due returns the deadline, or else the closing time.
func (e Exercise) Due() time.Time { return cmp.Or(e.Deadline, e.Closes) }

// Rule returns the exercise as the rules take it, given all its points.
func (e Exercise) Rule(points int) rules.Exercise {
	return rules.Exercise{Name: e.Name, Points: float64(points), Written: float64(e.Written), Deadline: e.Deadline, Closes: e.Closes,
		Collected: e.Collected, Individual: e.Name == quiz.Graded.Name}
}

// Extension gives a student or a team a later deadline. Either Until or Days is set.
type Extension struct {
	Student   Value
	Exercises Scope
	Until     time.Time
	Days      int
}

// Team is a set of students who hand in together.
type Team struct {
	Name      Value
	Members   []Value
	Exercises Scope
}

// Resit lets a student take the graded quiz again, with other questions.
type Resit struct {
	Student Value
	Until   time.Time
}

// Rename accepts a student's graded quiz that was written for another ID, name or address.
type Rename struct{ Student, Former Value }

// Scope lists the full names of exercises. An empty scope covers all exercises.
type Scope []string

// Covers reports whether an exercise is in the scope.
func (s Scope) Covers(exercise string) bool { return len(s) == 0 || slices.Contains(s, exercise) }

// Overlaps reports whether some exercise is in both scopes.
func (s Scope) Overlaps(other Scope) bool { return len(s) == 0 || slices.ContainsFunc(s, other.Covers) }

// Errorf returns an error that names the file and a line.
func (c Course) Errorf(line int, format string, args ...any) error {
	return fmt.Errorf("%s, line %d: %w", c.Path, line, fmt.Errorf(format, args...))
}

// Names returns the full names of the course's exercises.
func (c Course) Names() (names []string) {
	for _, e := range c.Exercises {
		names = append(names, e.Name)
	}
	return names
}

// Listed returns the entry for an exercise, which is zero if there is none.
func (c Course) Listed(name string) Exercise {
	for _, e := range c.Exercises {
		if e.Name == name {
			return e
		}
	}
	return Exercise{}
}

// Points returns the points that the file gives to the checks of exercises, by name.
func (c Course) Points() map[string]int {
	points := map[string]int{}
	for _, e := range c.Exercises {
		if e.Points > 0 {
			points[e.Name] = e.Points - e.Written
		}
	}
	return points
}
