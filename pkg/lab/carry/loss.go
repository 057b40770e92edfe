package carry

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// Loses reports whether the old cells have a line, other than a stub, that the fresh ones lack.
// The old cells may be the only copy of that line, so they need a backup before they are replaced.
func Loses(old, fresh []string) bool {
	left := map[string]int{}
	for line := range strings.Lines(strings.Join(fresh, "\n")) {
		left[strings.TrimSpace(line)]++
	}
	for line := range strings.Lines(strings.Join(old, "\n")) {
		line = strings.TrimSpace(line)
		left[line]--
		if left[line] < 0 && line != "" && line != Stub {
			return true
		}
	}
	return false
}

// isBehind reports whether the fresh cells have no code, or a stub, where the old ones have the
// student's code. A helper that nothing calls does not count, because it may stay unwritten.
func isBehind(old, fresh []string) bool {
	if len(fresh) == 0 {
		return len(old) > 0
	}
	before, code := written(old), strings.Join(fresh, "\n")
	for f, isWritten := range written(fresh) {
		isNeeded := unicode.IsUpper(rune(f.name[0])) || strings.Count(code, f.name+"(") > 1
		if before[f] && !isWritten && isNeeded {
			return true
		}
	}
	return false
}

// given are the functions that the blank 20a and 20b already contain.
var given = []string{"Serve", "chain", "Start", "Timer", "Receive"}

// isBlank reports whether the cells have stubs, and no function that the student has written.
func isBlank(cells []string) (hasStub bool) {
	for f, isWritten := range written(cells) {
		if isWritten && !slices.Contains(given, f.name) {
			return false
		}
		hasStub = hasStub || !isWritten
	}
	return hasStub
}

type function struct{ receiver, name string }

// signature matches what follows the keyword func. The code may not parse, and the lab has no parser.
var signature = regexp.MustCompile(`^(?:\([^)]*?(\w+)\) *)?(\w+)`)

// written returns the functions in these cells, each with whether it is free of stubs.
func written(cells []string) map[function]bool {
	functions := map[function]bool{}
	for _, cell := range cells {
		for _, text := range strings.Split("\n"+cell, "\nfunc ")[1:] {
			if match := signature.FindStringSubmatch(text); match != nil {
				functions[function{match[1], match[2]}] = !strings.Contains(text, "\n\t"+Stub)
			}
		}
	}
	return functions
}
