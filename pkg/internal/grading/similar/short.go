package similar

import (
	"go/scanner"
	"go/token"
	"strings"
)

// isShort reports whether independent solutions of this size may be alike by chance.
func (p *program) isShort() bool { return p.size < least }

// linesOf returns the set of the cells' lines, without their indentation.
func linesOf(cells []Cell) map[string]bool {
	lines := map[string]bool{"": true}
	for _, c := range cells {
		for line := range strings.Lines(c.Text) {
			lines[strings.TrimSpace(line)] = true
		}
	}
	return lines
}

// findAdded finds the lines that were not handed out. Two students may well write the same
// few statements, but not also the same comment, so only lines with both get a signature.
func (p *program) findAdded(given map[string]bool) {
	for _, c := range p.cells {
		lines := strings.Split(c.Text, "\n")
		for first := 0; first < len(lines); first++ {
			end := first
			for end < len(lines) && !given[strings.TrimSpace(lines[end])] {
				end++
			}
			if end > first {
				p.added = append(p.added, Passage{c.Number, first + 1, strings.Join(lines[first:end], "\n")})
			}
			first = end
		}
	}
	var text strings.Builder
	for _, passage := range p.added {
		text.WriteString(passage.Text + "\n\n") // no passage contains an empty line
	}
	if hasCodeAndComment(text.String(), given) {
		p.signature = text.String()
	}
}

// hasCodeAndComment does not count a comment that only switches off a line of the hand-out.
func hasCodeAndComment(text string, given map[string]bool) bool {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(text)), []byte(text), nil, scanner.ScanComments)
	hasCode, hasComment := false, false
	for _, kind, word := s.Scan(); kind != token.EOF; _, kind, word = s.Scan() {
		if kind != token.COMMENT {
			hasCode = true
		} else if !given[strings.TrimSpace(word)] && !given[strings.TrimSpace(word[2:])] {
			hasComment = true
		}
	}
	return hasCode && hasComment
}

// copiedPlaces pairs the added lines of two programs with the same signature.
func copiedPlaces(p, q *program) []Place {
	list := make([]Place, len(p.added))
	for i := range list {
		list[i] = Place{p.added[i], q.added[i]}
	}
	return list
}
