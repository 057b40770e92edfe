// Package wording keeps logic independent of how our messages are worded. It has errors whose
// parts callers need, and the phrases that mark something in a released format which has only text.
// The code that writes such a phrase and the code that reads it use the same constant.
// The package also forms plurals, with [Count].
package wording

import "strings"

const (
	// Expected precedes a check's description in the message of a failure.
	Expected = " Expected:"
	// NotPassed begins the line of stderr by which nbgrader sees a failed check.
	NotPassed = "not passed:"
	// Panicked follows the name of a student's node or function in the message of a panic.
	Panicked = "panicked"
	// PanickedIn is Panicked before the name of a method.
	PanickedIn = Panicked + " in "
	// Flood is the symptom of a run whose messages multiply.
	Flood = "flood"
	// OpenPart and ChecksOfPart precede the file of an earlier part of the project in a hint.
	OpenPart     = "Open "
	ChecksOfPart = "checks of "
)

// OfFunctions reports whether a failure, given as the fields of a check.Result, comes from a
// check that only calls functions. Its seed and its time mean nothing to a student, so
// its message leaves them out, and so does a card.
func OfFunctions(happened, message string) bool {
	return happened != "" && strings.HasPrefix(message, happened+Expected)
}

// Unfinished is exercise.ErrNotImplemented, with the function that has the placeholder.
type Unfinished struct {
	Err      error
	Function string
}

func (u Unfinished) Error() string { return u.Err.Error() }

func (u Unfinished) Unwrap() error { return u.Err }

// UnfinishedIn adds the first function of a stack to the error of a call, if that is not the function that was called.
func UnfinishedIn(err error, called string, stack []string) error {
	if len(stack) == 0 || stack[0] == called {
		return err
	}
	return Unfinished{err, stack[0]}
}
