package program

import (
	"bytes"
	"io"
	"regexp"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/internal/viewer/lines/instrument"
)

// Crash is how Go's runtime ended a program: by a panic, or since it could not
// go on.
type Crash struct {
	Message string  // "panic: the bank is gone"
	Frames  []Frame // the calls in cells that led there, the innermost first

	listing     lines.Listing
	outOfMemory bool
}

// In returns the crash with the text of the program, from which its Failure quotes each call.
func (c *Crash) In(file []byte) *Crash {
	return &Crash{c.Message, c.Frames, lines.Parse(string(instrument.Original(file))), c.outOfMemory}
}

// Frame is a place in a cell that was being executed.
type Frame struct {
	Function   string // "Clerk.Add"
	Cell, Line int
}

// CrashWriter passes on what a program writes to stderr, save the stack that
// Go's runtime writes at its end.
type CrashWriter struct {
	to     io.Writer
	enough func()
	held   []byte // from the line on that may begin a crash
}

// NewCrashWriter returns a CrashWriter that writes to w. It calls enough when the
// stacks go on after what is needed of them: those of a million goroutines take minutes.
func NewCrashWriter(w io.Writer, enough func()) *CrashWriter {
	return &CrashWriter{to: w, enough: enough}
}

// exhausted matches each way in which a program dies at its memory limit. Two do not
// say so: a thread gets no stack, or Go 1.26's collector writes to a span queue
// that it failed to allocate.
var exhausted = regexp.MustCompile(`(?m)^(fatal error: .*memory|runtime: out of memory|runtime/cgo: .*pthread_create failed|runtime\.\(\*spanQueue\)\.tryDrain\()`)

// OutOfMemory says whether the stderr of a Go program shows that it died for lack of memory.
func OutOfMemory(stderr string) bool { return exhausted.MatchString(stderr) }

const mostHeld = 64 << 10 // bytes

// Write never fails for what it holds back.
func (w *CrashWriter) Write(p []byte) (int, error) {
	if len(w.held) > mostHeld {
		return len(p), nil
	}
	text := append(w.held, p...)
	from, _ := crashIn(string(text))
	w.held = text[from:]
	if len(w.held) > mostHeld {
		w.enough()
	}
	if from == 0 {
		return len(p), nil
	}
	_, err := w.to.Write(text[:from])
	w.held = bytes.Clone(w.held)
	return len(p), err
}

// Close says how the program crashed; nil if it did not. What was held back for
// nothing is passed on.
func (w *CrashWriter) Close() *Crash {
	text := string(w.held)
	w.held = nil
	_, report := crashIn(text)
	crash := readCrash(text[report:])
	if crash != nil {
		text = text[:report]
	}
	if text != "" {
		_, _ = io.WriteString(w.to, text)
	}
	return crash
}

var (
	function = regexp.MustCompile(`^main\.(?:\(\*?(\w+)(?:\[\.\.\.\])?\)\.)?([\w.]+?)(?:\.func\d+[\d.]*|-fm)*(?:\[\.\.\.\])?\(`)
	address  = regexp.MustCompile(`^\(0x[0-9a-f]+, 0x[0-9a-f]+\)$|^\(.+\) 0x[0-9a-f]+$`)
)

// readCrash takes apart what the runtime writes: why, and a stack for each
// goroutine, the one to blame first.
func readCrash(text string) *Crash {
	head, stacks, found := strings.Cut(text, "\ngoroutine ")
	if !found {
		return nil
	}
	c := &Crash{Message: reason(head)}
	stack, _, _ := strings.Cut(stacks, "\n\n")
	if OutOfMemory(head) || OutOfMemory(stack) {
		c.Message = wording.OutOfMemory
		c.outOfMemory = true
	}
	// A simulator has caught a node's panic, and its error has been thrown again. The
	// node's calls are then in the message, of which a further panic may have a copy.
	message, _, _ := strings.Cut(head, "\n\tpanic: ")
	c.addFrames(message)
	c.addFrames(stack)
	return c
}

// addFrames adds the calls in cells of a stack that has each function above its position.
func (c *Crash) addFrames(stack string) {
	previous := ""
	for line := range strings.Lines(stack) {
		if at, ok := lines.InStack(line); ok {
			f := Frame{Cell: at.Cell, Line: at.Line}
			if m := function.FindStringSubmatch(strings.TrimPrefix(previous, "in ") + "("); m != nil {
				f.Function = strings.TrimPrefix(m[1]+"."+m[2], ".")
			}
			if last := len(c.Frames) - 1; last < 0 || c.Frames[last] != f { // a recursion is said once
				c.Frames = append(c.Frames, f)
			}
		}
		previous = strings.TrimSpace(line)
	}
}

// reason is the first line that says why, in words where Go has an address.
func reason(head string) string {
	for line := range strings.Lines(head) {
		line = strings.TrimSpace(line)
		switch {
		case strings.HasPrefix(line, "fatal error: all goroutines are asleep"):
			return "The cell waits for ever: all goroutines are asleep (deadlock)."
		case strings.HasPrefix(line, "runtime: goroutine stack exceeds"), strings.HasPrefix(line, "fatal error: stack overflow"):
			return "A function calls itself too deeply, or without end (stack overflow)."
		case strings.HasPrefix(line, "panic: "), strings.HasPrefix(line, "fatal error: "), strings.HasPrefix(line, "SIGSEGV: "):
			line = strings.TrimSuffix(line, " [recovered]")
			if what := strings.TrimPrefix(line, "panic: "); address.MatchString(what) {
				return "panic with a value that cannot be printed"
			}
			return line
		}
	}
	return "The cell crashed."
}

// String is the place as a reader finds it.
func (f Frame) String() string {
	if f.Function == "" || f.Function == "main" {
		return Place(f.Cell, f.Line)
	}
	return f.Function + ", " + Place(f.Cell, f.Line)
}
