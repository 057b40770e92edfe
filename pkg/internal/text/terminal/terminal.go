// Package terminal keeps text from files harmless in a terminal: it removes escape
// sequences from what commands print, and quotes the arguments of commands that they suggest.
package terminal

import (
	"fmt"
	"io"
	"os"
	"strings"
	"sync/atomic"
)

// Is reports whether a stream is connected to a terminal.
func Is(stream any) bool {
	if f, ok := stream.(*filter); ok {
		stream = f.out
	}
	file, ok := stream.(*os.File)
	return ok && isTerminal(file)
}

// Filter returns a writer that shows control characters as "·", apart from tabs and
// line breaks. Carriage returns and the C1 controls are replaced only in a terminal,
// because in a CSV or JSON file they may be data.
func Filter(out io.Writer) io.Writer { return &filter{out: out, strict: Is(out)} }

// StrictFilter is [Filter] for a writer that leads to a terminal without being one.
func StrictFilter(out io.Writer) io.Writer { return &filter{out: out, strict: true} }

// Fail prints an error, and returns the exit code for it.
func Fail(stderr io.Writer, problem string) int {
	fmt.Fprintf(Filter(stderr), "faultline: %s\n", problem)
	return 2
}

// Raw returns the writer behind a filter, for binary data and for our own progress lines.
func Raw(out io.Writer) io.Writer {
	if f, ok := out.(*filter); ok {
		return f.out
	}
	return out
}

type filter struct {
	out    io.Writer
	strict bool
	// lead says that the last write ended in the first byte of a character that may be a C1 control.
	lead atomic.Bool
}

const (
	replacement = "·"
	c1Lead      = 0xc2 // in UTF-8, the C1 controls and the replacement all begin with it
)

func (f *filter) Write(p []byte) (int, error) {
	shown, lead := make([]byte, 0, len(p)), f.lead.Load()
	for i, b := range p {
		switch {
		case b == '\n', b == '\t', b == '\r' && (!f.strict || i+1 < len(p) && p[i+1] == '\n'):
			shown = append(shown, b)
		case b < ' ', f.strict && b == 0x7f:
			shown = append(shown, replacement...)
		case f.strict && lead && 0x80 <= b && b < 0xa0:
			shown = append(shown, replacement[1])
		default:
			shown = append(shown, b)
		}
		lead = b == c1Lead
	}
	f.lead.Store(lead)
	if _, err := f.out.Write(shown); err != nil {
		return 0, err
	}
	return len(p), nil
}

// Quote returns a path as one argument of a shell command, which is not taken for a flag.
func Quote(path string) string {
	if strings.HasPrefix(path, "-") {
		path = "./" + path
	}
	if strings.ContainsFunc(path, func(r rune) bool {
		return !strings.ContainsRune("/._-+,:@%", r) && (r < '0' || r > '9') && (r < 'A' || r > 'Z') && (r < 'a' || r > 'z')
	}) {
		return "'" + strings.ReplaceAll(path, "'", `'\''`) + "'"
	}
	return path
}
