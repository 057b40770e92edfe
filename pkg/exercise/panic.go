package exercise

import (
	"errors"
	"fmt"
	"runtime"
	runtimedebug "runtime/debug"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
)

// panicIn is a panic that was passed on, with the function and the calls that it came from.
type panicIn struct {
	value    any
	function string
	calls    string
}

// panicked says what a node panicked with, and where.
func panicked(role, method string, value any) *Failure {
	var failure Failure
	if err, ok := value.(error); ok && errors.As(err, &failure) {
		return &failure
	}
	from, passedOn := value.(panicIn)
	if !passedOn {
		from = panicIn{value, panicking(), panickingCalls()}
	}
	if from.function != "" && from.function != method {
		method += ", in " + from.function
	}
	return &Failure{Message: fmt.Sprintf("%s %s: %v%s.", role, wording.PanickedIn+method, from.value, from.calls)}
}

// panickingCalls returns the calls on the stack that are in a notebook's cells, with the
// text of each line. It is empty if there are none.
func panickingCalls() string {
	return lines.Parse(lines.Source).Quote(lines.Chain(lines.Calls(string(runtimedebug.Stack()))))
}

// panicking is the name of the function that panicked, without its package and
// receiver; empty if that was not the submission's.
func panicking() string {
	if names := panickingFunctions(); len(names) > 0 {
		return names[0]
	}
	return ""
}

// panickingFunctions returns the name of the function that panicked and those of its callers,
// as far as they are the submission's.
func panickingFunctions() (names []string) {
	var callers [32]uintptr
	frames := runtime.CallersFrames(callers[:runtime.Callers(2, callers[:])])
	for unwinding := false; ; {
		frame, more := frames.Next()
		switch inRuntime := strings.HasPrefix(frame.Function, "runtime."); {
		case inRuntime:
			unwinding = true
		case unwinding && ours(frame.Function):
			return names
		case unwinding:
			if name := frame.Function[strings.LastIndexByte(frame.Function, '.')+1:]; !isClosure(name) {
				names = append(names, name)
			}
		}
		if !more {
			return names
		}
	}
}

// ours says whether a function is the judge's or the simulator's.
func ours(function string) bool {
	for _, name := range []string{"/pkg/sim.", "/pkg/exercise."} {
		if strings.Contains(function, name) {
			return true
		}
	}
	return false
}

// isClosure says whether it is what the compiler calls a function without a
// name: func1, or a number.
func isClosure(name string) bool {
	digits := strings.TrimPrefix(name, "func")
	return digits != "" && strings.Trim(digits, "0123456789") == ""
}
