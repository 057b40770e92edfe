package validate

import (
	"errors"
	"io/fs"
	"os"
	"strings"
)

// equalFile is the file among an exercise's versions that says which changes make an
// equal program. Each paragraph names a function, shows lines of it before (-) and
// after (+) a change, and ends with the reason why nobody can observe it:
//
//	Proposer.refuse
//	- p.round = max(p.round, m.Promised/16)
//	+ p.round = m.Promised/16
//	An acceptor has promised at least what this proposer has asked for.
//
// A line that is left out has no line after it. What follows the function's name in
// brackets counts for nothing, so that validate's own lines can be used.
const equalFile = "equal.diff"

// Line is a line of a function before and after a change; "": it is left out.
type Line struct{ Function, Before, After string }

// readEqual gives the reasons of an exercise's equal programs.
func readEqual(path string) (map[Line]string, error) {
	data, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	reasons := map[Line]string{}
	for paragraph := range strings.SplitSeq(string(data), "\n\n") {
		function, reason, lines := "", "", []Line{}
		for line := range strings.Lines(paragraph) {
			line = strings.TrimSpace(line)
			before, isBefore := strings.CutPrefix(line, "- ")
			after, isAfter := strings.CutPrefix(line, "+ ")
			switch {
			case isBefore:
				lines = append(lines, Line{function, before, ""})
			case isAfter && len(lines) > 0:
				lines[len(lines)-1].After = after
			case len(lines) == 0:
				function, _, _ = strings.Cut(line, " (")
			default:
				reason = strings.TrimSpace(reason + " " + line)
			}
		}
		for _, l := range lines {
			reasons[l] = reason
		}
	}
	return reasons, nil
}
