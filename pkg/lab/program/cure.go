package program

import (
	"go/token"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// cure says what to do about a complaint of Go's parser or type checker, in one
// sentence, or returns "" where the complaint is clear by itself or where the
// slip behind it cannot be told. It is written for people who know Python.
//
// The complaint names a line and a column of the cell, both from 1; a column of
// 0 is unknown. Names are the functions and types that other cells declare.
// Without a trial, as in the grader, the cure leaves out code that depends on the cell's types.
func cure(message, cell string, line, column int, t trial, names ...string) string {
	c := newComplaint(message, cell, line, column)
	c.names = names
	c.trial = t
	advice := c.advise()
	if c.needsTypes {
		return strings.TrimPrefix(advice+"; run the cell for more advice", "; ")
	}
	return advice
}

func (c *complaint) advise() string {
	if saidByParser.MatchString(c.message) {
		return c.first(c.conflict, c.match(invisibleSlips, c.line), c.help, c.quotes, c.loop, c.choice, c.list, c.braces,
			c.declaration, c.match(syntaxSlips, c.marked))
	}
	return c.first(c.help, c.hiddenReceiver, c.fieldInMap, c.undefined, c.unused, c.method, c.dynamic,
		c.indexForElement, c.mismatch, c.distribution, c.otherChart, c.misfit, c.returns,
		c.match(typeSlips, c.line), c.constructor, c.shown)
}

// saidByParser tells what the parser says from what the type checker says.
var saidByParser = regexp.MustCompile(`^(expected|unexpected|illegal|missing (',|import)|import path|string literal|rune literal|comment not)`)

// complaint is what Go says about a cell, and where.
type complaint struct {
	message string   // on one line
	lines   []string // of the cell
	at      int      // the index of the line that it names
	line    string   // that line, without a comment at its end; "" if it is beyond the cell
	marked  string   // the line with ¦ before what the parser did not expect
	names   []string

	trial      trial // nil if types are unknown
	needsTypes bool  // code was left out for that reason
}

func newComplaint(message, cell string, line, column int) *complaint {
	c := &complaint{message: oneLine(message), lines: strings.Split(cell, "\n"), at: line - 1}
	if line > 0 && line <= len(c.lines) {
		c.line = strings.TrimRight(c.lines[c.at], " \t\r")
	}
	isInLine := column > 0 && column <= len(c.line)+1
	if !strings.HasPrefix(c.message, "missing ',' before newline in argument") { // there, // may be Python's division
		c.line = withoutComment(c.line)
	}
	c.message = unabbreviated(c.message, c.line)
	c.marked = c.line
	if at := min(column-1, len(c.line)); isInLine {
		c.marked = c.line[:at] + "¦" + c.line[at:]
	}
	return c
}

func withoutComment(line string) string {
	for at, comment := range tokensOf(line, token.COMMENT) {
		if strings.HasPrefix(comment, "//") {
			return strings.TrimRight(line[:at], " \t")
		}
	}
	return line
}

// first returns the first cure that is found. Each function returns a template for [complaint.render].
func (c *complaint) first(cures ...func() string) string {
	for _, look := range cures {
		if found := c.render(look()); found != "" {
			return found
		}
	}
	return ""
}

// above says whether a line of the cell before the one that is named matches.
func (c *complaint) above(pattern string) bool {
	return slices.ContainsFunc(c.linesAbove(), regexp.MustCompile(pattern).MatchString)
}

func (c *complaint) linesAbove() []string { return c.lines[:min(max(c.at, 0), len(c.lines))] }

// runs says whether the complaint is about what the cell runs.
func (c *complaint) runs() bool { return c.above(`^\s*(//gonb:)?%(%|main)(\s|$)`) }

// slip is a mistake that the message and the line tell. Both are regular
// expressions: the message's beginning, and any part of the line. The cure may
// refer to their groups, counted through. Groups with the name "same" must match the same text.
type slip struct{ message, line, cure string }

type compiledSlip struct {
	pattern *regexp.Regexp
	cure    string
}

func compileSlips(slips []slip) func() []compiledSlip {
	return sync.OnceValue(func() []compiledSlip {
		compiled := make([]compiledSlip, len(slips))
		for i, s := range slips {
			compiled[i] = compiledSlip{regexp.MustCompile(`(?m)\A` + s.message + `.*\n.*?` + s.line), s.cure}
		}
		return compiled
	})
}

// match looks for the slip in a table. The first one that fits counts.
func (c *complaint) match(slips func() []compiledSlip, line string) func() string {
	return func() string {
		text := c.message + "\n" + line
		for _, s := range slips() {
			m := s.pattern.FindStringSubmatchIndex(text)
			if m == nil || !s.agrees(text, m) {
				continue
			}
			if found := c.render(string(s.pattern.ExpandString(nil, s.cure, text, m))); found != "" {
				return found
			}
		}
		return ""
	}
}

// agrees reports whether the groups with the name "same" are equal in a match.
func (s compiledSlip) agrees(text string, match []int) bool {
	var same []string
	for i, name := range s.pattern.SubexpNames() {
		if name == "same" {
			same = append(same, text[match[2*i]:match[2*i+1]])
		}
	}
	return len(slices.Compact(same)) <= 1
}

// submatch is the match of a pattern and its groups, or nil.
func submatch(pattern, text string) []string {
	return regexp.MustCompile(pattern).FindStringSubmatch(text)
}

// splitList splits at the commas that stand outside brackets and texts.
func splitList(list string) []string {
	var parts []string
	depth, start, quote := 0, 0, rune(0)
	for i, r := range list {
		switch {
		case quote != 0:
			if r == quote {
				quote = 0
			}
		case strings.ContainsRune("\"'`", r):
			quote = r
		case strings.ContainsRune("([{", r):
			depth++
		case strings.ContainsRune(")]}", r):
			depth--
		case r == ',' && depth == 0:
			parts, start = append(parts, strings.TrimSpace(list[start:i])), i+1
		}
	}
	if last := strings.TrimSpace(list[start:]); last != "" {
		parts = append(parts, last)
	}
	return parts
}

// arguments are what the line passes to a call that begins with head, such as
// "list.append".
func arguments(line, head string) (string, bool) {
	m := submatch(beforeOperand+regexp.QuoteMeta(head)+`\((`+balanced+`)\)`, line)
	if m == nil {
		return "", false
	}
	return m[1], true
}
