package lines

import (
	"fmt"
	"iter"
	"runtime"
	"slices"
	"strings"
)

// panicking yields the calls that have led to the present panic, innermost first, without
// those of the runtime. It must be called on behalf of a deferred function.
func panicking() iter.Seq[runtime.Frame] {
	callers := make([]uintptr, 64)
	frames := runtime.CallersFrames(callers[:runtime.Callers(2, callers)])
	return func(yield func(runtime.Frame) bool) {
		for more, unwinding := true, false; more; {
			var f runtime.Frame
			f, more = frames.Next()
			if strings.HasPrefix(f.Function, "runtime.") {
				unwinding = true
			} else if unwinding && !yield(f) {
				return
			}
		}
	}
}

// placeOf returns the place of a call, if it is in a cell.
func placeOf(f runtime.Frame) (Place, bool) {
	file := f.File[strings.LastIndexByte(f.File, '/')+1:]
	return placeIn(fmt.Sprintf("%s:%d", file, f.Line))
}

// PanicStack returns the calls that have led to the present panic, for the end of an error's
// text. It stops before the first function whose name ends in one of the callers. It has
// no addresses and no paths of cells, because these differ from run to run.
//
// Errors keep this text however they are wrapped or thrown, so [InStack] can find the
// notebook's lines in whatever finally reports them.
func PanicStack(callers ...string) string {
	var text strings.Builder
	for f := range panicking() {
		if slices.ContainsFunc(callers, func(name string) bool { return strings.HasSuffix(f.Function, name) }) {
			break
		}
		position := fmt.Sprintf("%s:%d", f.File, f.Line)
		if p, ok := placeOf(f); ok {
			position = p.String()
		}
		fmt.Fprintf(&text, "\n\tin %s\n\t   %s", f.Function, position)
	}
	return text.String()
}

// PanicPlace returns the notebook's innermost line that has led to the present panic, in
// parentheses and after a space. It is empty if there is none.
func PanicPlace() string {
	for f := range panicking() {
		if p, ok := placeOf(f); ok {
			return fmt.Sprintf(" (%v)", p)
		}
	}
	return ""
}

// InStack returns the place that a line of a stack names, if it is in a cell. The stack may
// come from Go's runtime or from [PanicStack].
func InStack(line string) (p Place, ok bool) {
	if !strings.HasPrefix(line, "\t") {
		return p, false
	}
	if p, _, ok = mention(strings.TrimSpace(line)); ok {
		return p, true
	}
	return placeIn(line)
}
