package exercise

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
)

// Function is a function that a submission defines: its name, and its type as
// the submission writes it.
type Function struct {
	Name string
	// Signature is that of one argument and one result, such as
	// "func(clocksync.Samples) clocksync.Estimate".
	Signature string
}

// Declare is the function of that name from In to Out. Both go through JSON:
// they are of basic types, or of types of the exercise's own package, or
// slices of these. An argument that consists of several values is a struct.
func Declare[In, Out any](name string) Function {
	return Function{name, reflect.TypeFor[func(In) Out]().String()}
}

// Code calls a submission's function: JSON in, JSON out. The error is a
// [Failure] if the function did something wrong, and errNotImplemented if it
// is a stub.
type Code func(in []byte) (out []byte, err error)

// Codes are a submission's functions by name.
type Codes map[string]Code

// CodeOf is a Go function of this process as Code. It shares no memory with
// its caller.
func CodeOf[In, Out any](name string, f func(In) Out) Code {
	return func(data []byte) (out []byte, err error) {
		defer func() {
			if r := recover(); r == NotImplemented {
				err = wording.UnfinishedIn(ErrNotImplemented, name, panickingFunctions())
			} else if r != nil {
				err = *panicked(name, name, r)
			}
		}()
		if f == nil {
			return nil, Failure{Message: fmt.Sprintf("The function %s is nil.", name)}
		}
		var in In
		if err := json.Unmarshal(data, &in); err != nil {
			return nil, fmt.Errorf("an argument for %s: %w", name, err)
		}
		if out, err = json.Marshal(f(in)); err != nil {
			return nil, Failure{Message: fmt.Sprintf("%s returned a value that cannot be written as JSON: %v.", name, err),
				Hint: "Does the result contain an infinite number or NaN? Dividing by zero produces both."}
		}
		return out, nil
	}
}

// ErrNotImplemented is what a stub's Code returns.
var ErrNotImplemented = errors.New(NotImplemented)

// Call calls the submission's function of that name. Whatever goes wrong with
// it ends the run: Call panics with a [Failure], which is the check's outcome.
func Call[Out any](s Submission, name string, in any) (out Out) {
	data, err := json.Marshal(in)
	if err != nil {
		panic(fmt.Sprintf("exercise: an argument of its own for %s: %v", name, err))
	}
	code := s.Codes[name]
	if code == nil {
		panic(Failure{Message: fmt.Sprintf("There is no function %s.", name)})
	}
	answer, err := code(data)
	failure := Failure{}
	switch {
	case errors.Is(err, ErrNotImplemented):
		if inner, ok := errors.AsType[wording.Unfinished](err); ok {
			name = "The function " + inner.Function
		}
		panic(Failure{Message: fmt.Sprintf("%s is not implemented yet. It still contains panic(%q).", name, NotImplemented), Symptom: NotImplemented})
	case errors.As(err, &failure):
		panic(failure)
	case err != nil:
		panic(fmt.Sprintf("exercise: %s: %v", name, err))
	}
	if err := json.Unmarshal(answer, &out); err != nil {
		panic(Failure{Message: fmt.Sprintf("%s returned %.100q, which is not a value of type %s.", name, answer, reflect.TypeFor[Out]())})
	}
	return out
}
