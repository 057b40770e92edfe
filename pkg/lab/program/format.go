package program

import (
	"errors"
	"fmt"
	"go/format"
	"go/scanner"
	"go/token"
	"iter"
	"regexp"
	"slices"
	"strings"
)

// Format returns a cell with its Go code formatted as by gofmt. The statements below %% start
// at the left margin, and commands stay as they are written. If the cell has a syntax error,
// the error is a sentence for the reader.
func Format(source string) (string, error) {
	c := Read(0, strings.TrimPrefix(source, byteOrderMark))
	if c.parts.Script != nil {
		return source, nil
	}
	if problems := c.Syntax(); len(problems) > 0 {
		// Like gofmt, it accepts a list of statements, although the cell cannot run without %%.
		if body := Read(0, "%%\n"+source); c.Main == nil && body.Syntax() == nil {
			text, err := body.format()
			return strings.TrimLeft(strings.TrimPrefix(text, "%%"), "\n"), err
		}
		p := problems[0]
		return "", errors.New(upper(p.Said(0)) + "." + p.advice())
	}
	return c.format()
}

// format formats each run of Go code between the commands that stand outside all brackets.
func (c *Cell) format() (string, error) {
	var lines []string
	var nested []Command
	from := 0
	end := Command{first: len(c.lines), last: len(c.lines) - 1}
	for _, command := range append(slices.Clone(c.parts.Commands), end) {
		if command.nested {
			nested = append(nested, command)
			continue
		}
		code, err := c.formatLines(from, command.first, nested)
		if err != nil {
			return "", fmt.Errorf("gofmt rejects the code that starts in line %d", from+1)
		}
		lines = append(append(lines, code...), c.lines[command.first:command.last+1]...)
		from, nested = command.last+1, nil
	}
	text := strings.Trim(strings.Join(lines, "\n"), "\n")
	if !slices.EqualFunc(Split(text).Commands, c.parts.Commands, func(a, b Command) bool { return a.Text == b.Text }) {
		return "", errors.New("formatting would change which lines are commands")
	}
	return text, nil
}

// formatLines formats the lines with the indices from ≤ i < to. It keeps one empty line at
// either end if there are any. While gofmt works, a comment stands in for each nested command.
func (c *Cell) formatLines(from, to int, nested []Command) ([]string, error) {
	lines := slices.Clone(c.lines[from:to])
	mark := "// command"
	for strings.Contains(strings.Join(lines, "\n"), mark) {
		mark += "_"
	}
	standIn := func(command Command) string { return fmt.Sprintf("%s %d.", mark, command.first) }
	for _, command := range slices.Backward(nested) {
		lines = slices.Replace(lines, command.first-from, command.last+1-from, "\t"+standIn(command))
	}
	code := strings.TrimSpace(strings.Join(lines, "\n"))
	if code == "" {
		return make([]string, min(len(lines), 1)), nil
	}
	code, err := gofmt(code, c.parts.main >= 0 && from > c.parts.main)
	if err != nil {
		return nil, err
	}
	for _, command := range nested {
		line := regexp.MustCompile(`(?m)^\t*` + regexp.QuoteMeta(standIn(command)))
		code = line.ReplaceAllLiteralString(code, strings.Join(c.lines[command.first:command.last+1], "\n"))
	}
	if strings.TrimSpace(lines[0]) == "" {
		code = "\n" + code
	}
	if strings.TrimSpace(lines[len(lines)-1]) == "" {
		code += "\n"
	}
	return strings.Split(code, "\n"), nil
}

// gofmt formats declarations or statements. Package format would guess which they are, and
// it sorts imports only in a complete file, so the code gets a first line that settles both.
func gofmt(code string, statements bool) (string, error) {
	first := "package faultlineCell\n\n"
	if statements {
		first, code = "faultlineCell()\n\n", indent(code)
	}
	formatted, err := format.Source([]byte(first + code + "\n"))
	if err != nil && !statements { // The cell may have a package clause of its own.
		first = ""
		formatted, err = format.Source([]byte(code + "\n"))
	}
	return strings.TrimSpace(strings.Replace(string(formatted), first, "", 1)), err
}

// indent puts a tab before each line that does not continue a raw string. Without it, gofmt
// would take a comment at the left margin for documentation, and rewrite its text.
func indent(code string) string {
	var indented strings.Builder
	done := 0
	copyTo := func(end int) {
		indented.WriteString(strings.ReplaceAll(code[done:end], "\n", "\n\t"))
		done = end
	}
	for at, text := range tokensOf(code, token.STRING) {
		if text[0] == '`' {
			copyTo(at)
			done = min(at+len(text), len(code))
			indented.WriteString(code[at:done])
		}
	}
	copyTo(len(code))
	return "\t" + indented.String()
}

// tokensOf yields the offset and the text of each token of one kind, ignoring syntax errors.
func tokensOf(code string, kind token.Token) iter.Seq2[int, string] {
	return func(yield func(int, string) bool) {
		var s scanner.Scanner
		file := token.NewFileSet().AddFile("", -1, len(code))
		s.Init(file, []byte(code), nil, scanner.ScanComments)
		for at, found, text := s.Scan(); found != token.EOF; at, found, text = s.Scan() {
			if found == kind && !yield(file.Offset(at), text) {
				return
			}
		}
	}
}
