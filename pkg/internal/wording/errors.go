package wording

import (
	"errors"
	"fmt"
	"strings"
	"time"
)

// RunError is why a world has failed, and when.
type RunError struct {
	Cause error
	Seed  uint64
	At    time.Duration
	Event uint64
}

func (e *RunError) Error() string {
	return fmt.Sprintf("%v (seed %d, %v, event %d)", e.Cause, e.Seed, e.At, e.Event)
}

// Unwrap returns the cause.
func (e *RunError) Unwrap() error { return e.Cause }

// WithoutSeed returns the text of an error, but not the seed of a RunError in it.
func WithoutSeed(err error) string {
	return reworded(err, func(e *RunError) string { return fmt.Sprintf("%v (%v, event %d)", e.Cause, e.At, e.Event) })
}

// WithoutRun returns the text of an error, with only the cause of a RunError in it.
func WithoutRun(err error) string {
	return reworded(err, func(e *RunError) string { return e.Cause.Error() })
}

func reworded(err error, text func(*RunError) string) string {
	if e, ok := errors.AsType[*RunError](err); ok {
		return strings.Replace(err.Error(), e.Error(), text(e), 1)
	}
	return err.Error()
}

// Unmet lists the conditions that no state of an exhaustive search has satisfied.
type Unmet struct{ Names []string }

func (u *Unmet) Error() string { return "no state satisfies " + Quoted(u.Names) }

// Answered is the name of the condition that package trial adds to a search.
const Answered = "a client gets an answer"

// Quoted returns the names in quotes, separated by commas.
func Quoted(names []string) string {
	list := make([]string, len(names))
	for i, name := range names {
		list[i] = fmt.Sprintf("%q", name)
	}
	return strings.Join(list, ", ")
}

// Choice is a problem with a name, for which there are names to suggest.
type Choice struct {
	Problem string
	Names   []string
}

func (c *Choice) Error() string { return c.Problem + ": choose from " + strings.Join(c.Names, ", ") }
