package program

import (
	"bytes"
	"errors"
	"go/parser"
	"go/scanner"
	"go/token"
	"regexp"
	"slices"
	"strings"
)

// Parts is a cell divided into its commands and its Go code.
type Parts struct {
	Commands []Command
	// Script holds the lines of a cell that is not Go, starting with its first
	// command, such as %%bash. It is nil for any other cell.
	Script []string
	// HasGo reports whether the cell has Go code to declare or run.
	HasGo bool
	// Args are the arguments that the commands give to the cell's program.
	Args []string

	lines []string // the cell's lines, with spaces in place of everything but Go
	main  int      // the index of the line %%, or -1
}

// Split divides a cell into commands and Go code. Both kernels, the grader and
// completion use it, so they agree on what a cell contains.
//
// A command is a line that starts with ! or %, after any indentation and an
// optional //gonb: prefix, in a place where Go code could not continue with it.
// A line inside a string, a comment or an unfinished expression is never a command.
func Split(source string) Parts {
	if script := scriptOf(source); script != nil {
		return Parts{Script: script, lines: make([]string, strings.Count(source, "\n")+1), main: -1}
	}
	r := reader{text: []byte(source), last: token.SEMICOLON, main: -1, budget: probeBudget}
	if strings.HasPrefix(source, byteOrderMark) {
		r.blank(0, len(byteOrderMark))
	}
	for at := 0; at < len(r.text); {
		at = r.scan(at)
	}
	p := Parts{Commands: r.commands, Args: programArgs(r.commands), lines: strings.Split(string(r.text), "\n"), main: r.main}
	p.HasGo = len(bytes.TrimSpace(r.text)) > 0 || slices.ContainsFunc(p.Commands, func(c Command) bool { return c.Name() == "%exec" })
	return p
}

const byteOrderMark = "\ufeff"

// declarations returns the Go code above the line %%. Every line keeps its number.
func (p Parts) declarations() string {
	if p.main < 0 {
		return strings.Join(p.lines, "\n")
	}
	return strings.Join(p.lines[:p.main], "\n")
}

// isCommand reports whether the line with this index belongs to a command or a script.
func (p Parts) isCommand(line int) bool {
	return p.Script != nil || slices.ContainsFunc(p.Commands, func(c Command) bool { return c.first <= line && line <= c.last })
}

var scriptCommand = regexp.MustCompile(`^\x{feff}?\s*(?://gonb:)?(%%(?:writefile|script|bash|sh|gx))(?:\s|$)`)

func scriptOf(source string) []string {
	at := scriptCommand.FindStringSubmatchIndex(source)
	if at == nil {
		return nil
	}
	return strings.Split(strings.ReplaceAll(source[at[2]:], "\r\n", "\n"), "\n")
}

// probeBudget limits how many bytes are parsed to classify the lines of one cell,
// which would otherwise take quadratic time. Beyond it, a doubtful line stays Go.
const probeBudget = 4 << 20

// reader finds the commands of a cell by following its Go tokens.
type reader struct {
	text     []byte // commands are overwritten with spaces as they are found
	commands []Command
	main     int // the index of the line %%, or -1

	last   token.Token // the previous token, apart from comments
	depth  int         // the number of open brackets
	start  int         // where the current declaration, or the code below %%, begins
	budget int

	line, counted int // line is the index of the line that contains the byte counted
}

// scan reads tokens from the given offset up to the next command, and returns the
// offset at which Go continues. A command may contain unbalanced quotes, so the
// scanner has to start again after it.
func (r *reader) scan(from int) (next int) {
	file := token.NewFileSet().AddFile("", -1, len(r.text)-from)
	var s scanner.Scanner
	s.Init(file, r.text[from:], nil, scanner.ScanComments)
	for {
		pos, tok, _ := s.Scan()
		at := from + file.Offset(pos)
		switch tok {
		case token.EOF:
			return len(r.text)
		case token.NOT, token.REM, token.COMMENT:
			if r.startsCommand(at) {
				return r.take(at)
			}
		case token.PACKAGE:
			if clause := packageClause.Find(r.text[at:]); clause != nil && r.betweenDeclarations() {
				r.blank(at, at+len(clause))
				return at + len(clause)
			}
		case token.LPAREN, token.LBRACK, token.LBRACE:
			r.depth++
		case token.RPAREN, token.RBRACK, token.RBRACE:
			r.depth--
		}
		if tok != token.COMMENT {
			r.last = tok
		}
		if r.betweenDeclarations() && tok == token.SEMICOLON {
			r.start = min(at+1, len(r.text))
		}
	}
}

var packageClause = regexp.MustCompile(`^package\s+[\pL\pN_]+(?:[ \t]*;)?`)

func (r *reader) betweenDeclarations() bool {
	return r.main < 0 && r.depth == 0 && r.last == token.SEMICOLON
}

// startsCommand reports whether the token at this offset is the start of a command.
func (r *reader) startsCommand(at int) bool {
	before := bytes.TrimRight(r.text[:at], " \t")
	if len(before) > 0 && before[len(before)-1] != '\n' {
		return false
	}
	rest, _, _ := bytes.Cut(r.text[at:], []byte("\n"))
	line, indented := command(string(rest)), len(before) < at
	switch {
	case !strings.HasPrefix(line, "!") && !strings.HasPrefix(line, "%"):
		return false
	case r.main < 0 && rest[0] == '%' && startsMain(line):
		return true // Go has no such operator, and an open bracket above it is reported better this way.
	case indented && rest[0] != '/' && r.resemblesGo(line):
		return false
	case r.betweenDeclarations():
		return true
	}
	return (r.last == token.SEMICOLON || r.last == token.LBRACE || r.last == token.COLON) && !r.inExpression(at)
}

// resemblesGo reports whether an indented line is probably the second half of a
// wrongly wrapped expression. Such a line is left to the compiler, which rejects it.
func (r *reader) resemblesGo(line string) bool {
	if line[0] == '%' {
		return strings.HasPrefix(line, "% ")
	}
	return r.depth > 0 && slices.ContainsFunc([]string{line, line + "\nx"}, func(text string) bool {
		_, err := parser.ParseExpr(text)
		return err == nil
	})
}

// inExpression reports whether Go expects an operand at this offset. Tokens alone
// cannot tell a block from a composite literal, or the end of a statement from a
// semicolon in the header of an if, so it asks the parser what may follow.
func (r *reader) inExpression(at int) bool {
	if r.budget -= at - r.start; r.budget < 0 {
		return true
	}
	prefix := opening + string(r.text[r.start:at])
	if r.main >= 0 {
		prefix = opening + "func _() {" + string(r.text[r.start:at])
	}
	// firstError is the offset of the first syntax error, relative to the probe.
	firstError := func(probe string) int {
		_, err := parser.ParseFile(token.NewFileSet(), "", prefix+probe, parser.SkipObjectResolution|parser.AllErrors)
		list, _ := errors.AsType[scanner.ErrorList](err)
		first := len(probe)
		for _, e := range list {
			first = min(first, e.Pos.Offset-len(prefix))
		}
		return first
	}
	const statement, operand = "var _ int\n", "!x "
	switch first := firstError(statement); {
	case first < 0:
		return true // After a syntax error, nothing is passed to a shell on a guess.
	case first == len(statement):
		return false
	}
	return firstError(operand) != 0
}

// take records the command at this offset, including the lines that a backslash
// joins to it, and returns the offset of its end.
func (r *reader) take(at int) (end int) {
	r.line, r.counted = r.line+bytes.Count(r.text[r.counted:at], []byte("\n")), at
	c := Command{first: r.line, last: r.line - 1, nested: r.depth > 0}
	var text strings.Builder
	end = at
	for raw := range bytes.Lines(r.text[at:]) {
		c.last, end = c.last+1, end+len(raw)
		line, continued := strings.CutSuffix(strings.TrimRight(string(raw), "\r\n"), `\`)
		text.WriteString(strings.TrimPrefix(line, commentPrefix) + " ")
		if !continued {
			break
		}
	}
	r.blank(at, end)
	if c.Text = strings.TrimSpace(text.String()); len(c.Text) > 1 {
		r.commands = append(r.commands, c)
	}
	if r.main < 0 && startsMain(c.Text) {
		r.main, r.start, r.depth, r.last = c.first, end, 0, token.SEMICOLON
	}
	return end
}

// blank overwrites text with spaces, so that everything else keeps its line and column.
func (r *reader) blank(from, to int) {
	for i := from; i < to; i++ {
		if r.text[i] != '\n' {
			r.text[i] = ' '
		}
	}
}
