package program

import (
	"slices"
	"strings"
)

// crashes begin with one of these lines.
var crashes = []string{
	"panic: ", "fatal error: ", "runtime: goroutine stack exceeds", "runtime: out of memory",
	"SIGSEGV: ", "runtime/cgo: ",
}

// continuations are what Go's runtime writes after a crash's message.
var continuations = []string{
	"\ngoroutine ", "\nruntime stack:", "[signal ", "runtime: sp=", "fatal error: out of memory",
	"PC=", "SIGABRT: ",
}

// crashIn finds where a crash's report begins, or may begin with what comes next, and the start
// of that line. They differ if the program had not ended its last line. Without a report, both
// are the length of the text.
func crashIn(text string) (lineStart, report int) {
	for line := range strings.Lines(text) {
		if mayBeginWith(line, crashes) {
			return lineStart, lineStart
		}
		column := len(line)
		for _, begin := range crashes {
			if at := strings.Index(line, begin); at >= 0 {
				column = min(column, at)
			}
		}
		if column < len(line) && continuesAsCrash(text[lineStart+column:]) {
			return lineStart, lineStart + column
		}
		lineStart += len(line)
	}
	return len(text), len(text)
}

// continuesAsCrash tells a report, which may be incomplete, from a log that only mentions a panic.
func continuesAsCrash(report string) bool {
	_, rest, _ := strings.Cut(report, "\n")
	for strings.HasPrefix(rest, "\t") { // Go indents a message's further lines.
		_, rest, _ = strings.Cut(rest, "\n")
	}
	const longestMessage = mostHeld / 4 // Holding a longer log back could stop its program.
	return len(report)-len(rest) <= longestMessage && mayBeginWith(rest, continuations)
}

// mayBeginWith says whether text has one of the prefixes, or could have once it is complete.
func mayBeginWith(text string, prefixes []string) bool {
	return slices.ContainsFunc(prefixes, func(prefix string) bool {
		return strings.HasPrefix(text, prefix) || strings.HasPrefix(prefix, text)
	})
}
