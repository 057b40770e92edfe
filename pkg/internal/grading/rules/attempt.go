package rules

import "time"

// Attempt is one piece of work that was handed in, as a platform's reader has found it.
// It states the evidence, and leaves every decision to [Grades].
type Attempt struct {
	// Name is the path by which the instructor knows the attempt.
	Name string

	// Student has handed it in. It is empty if the attempt is named after Team.
	Student, Team string
	// Stranger reports that the student is not on the class list, so the attempt may be
	// that of a listed student under another name. An attempt without a Student or Team is nobody's.
	Stranger bool
	// Candidates, if there are any, are the only students who may be that stranger.
	Candidates []string
	// MayBeGroup reports that the attempt may also be the work of other students.
	MayBeGroup bool

	// Exercise is empty if it is unknown.
	Exercise string
	// Empty reports that the folder is certain to contain no work on the exercise.
	Empty bool
	// Clue reports that the attempt earns nothing, but shows that the student's work may be missing
	// from the folder. Problem then says why. If Score is set, that work may earn so much.
	Clue bool
	// Elsewhere reports that the clue is a notebook in another assignment. It means nothing while
	// the exercise is open.
	Elsewhere bool

	// Resit reports that the attempt answers the questions of the resit.
	Resit bool

	When When

	// Score is what the checks give, if Problem is empty. Otherwise Problem says why the
	// attempt cannot be judged, and what the instructor can do about it.
	Score   float64
	Problem string
	// Lack is set if the Problem is the exercise's, and not the attempt's.
	Lack Lack
	// Unfit says why the checks may have failed correct work. Score is then only a lower bound.
	Unfit string

	// AnswerTag stands for the text of the written answer, and is empty if there is none.
	AnswerTag string
	// IsModelAnswer reports that the text is the instructor's own, which needs no mark.
	IsModelAnswer bool
}

// Evidence is the kind of knowledge about the time of an attempt.
type Evidence int

const (
	// NoEvidence means that nothing is known.
	NoEvidence Evidence = iota
	// Exact means that the attempt was made at When.At.
	Exact
	// Between means that it was made at When.At or earlier, but not before When.Earliest.
	Between
	// Punctual means that Canvas or the instructor says that it met the deadline.
	Punctual
	// Late means that Canvas says that it missed the deadline, but not by how much.
	Late
)

// When is what is known about the time of an attempt.
type When struct {
	Evidence     Evidence
	Earliest, At time.Time
	// Source names the origin of the evidence, such as "the time of the commit".
	Source string
	// Doubt is a clause that says why the time is not exact, and what would settle it.
	Doubt string
	Lack  Lack
	// Marker is what the platform says of the attempt, by its own due date.
	Marker Marker
}

// Marker is a platform's verdict on lateness.
type Marker int

// These are the markers. The zero value is none.
const (
	MoodlePunctual Marker = iota + 1
	MoodleLate
	CanvasLate
)
