package program

import (
	"fmt"
	"go/scanner"
	"go/token"
	"regexp"
	"strings"
)

// braces is about braces that have no partner, and functions in a place where
// they cannot be.
func (c *complaint) braces() string {
	function := submatch(`^(\s*)func (?:¦|\([^()]*\) )(\w+)\s*\(`, c.marked)
	switch {
	case submatch(`^expected '[}{]', found 'EOF'`, c.message) != nil:
		if line := c.open(); line >= 0 {
			return fmt.Sprintf("the `{` in line %d is never closed: `%s`", line+1, strings.TrimSpace(c.lines[line]))
		}
	case strings.HasPrefix(c.message, "expected declaration, found '}'"):
		return "there is one `}` too many"
	case function != nil && submatch(`^expected ('\(', found \w|';', found '\{')`, c.message) != nil:
		if line := c.open(); line >= 0 && function[1] == "" {
			return fmt.Sprintf("a `}` is missing above: the `{` in line %d is never closed", line+1)
		}
		if c.runs() {
			return fmt.Sprintf("move the function `%s` above the line `%%%%`", function[2])
		}
		return fmt.Sprintf("inside a function, write `%s := func(…) { … }`", function[2])
	}
	return ""
}

// open is the index of the line above the complaint whose brace is not closed,
// or -1. If several could be meant, the indentation decides.
func (c *complaint) open() int {
	start, end := 0, min(max(c.at, 0), len(c.lines))
	if strings.HasSuffix(c.message, "'EOF'") {
		end = min(end+1, len(c.lines))
	}
	for i, line := range c.lines[:end] {
		if startsMain(command(line)) {
			start = i + 1
		}
	}
	text := []byte(strings.Join(c.lines[start:end], "\n"))
	files := token.NewFileSet()
	file := files.AddFile("", -1, len(text))
	var s scanner.Scanner
	s.Init(file, text, func(token.Position, string) {}, 0)
	var opened []int
	for last := -1; ; {
		pos, tok, _ := s.Scan()
		line := start + file.Line(pos) - 1
		switch tok {
		case token.LBRACE:
			opened = append(opened, line)
		case token.RBRACE:
			if len(opened) == 0 {
				return -1
			}
			top := opened[len(opened)-1]
			if line != last && indentation(c.lines[line]) < indentation(c.lines[top]) {
				return top
			}
			opened = opened[:len(opened)-1]
		case token.EOF:
			if len(opened) == 0 {
				return -1
			}
			return opened[len(opened)-1]
		}
		last = line
	}
}

func indentation(line string) int {
	line = strings.ReplaceAll(line, "\t", "    ")
	return len(line) - len(strings.TrimLeft(line, " "))
}

var lonelyBrace = regexp.MustCompile(`^(\s*)\}\s*$`)

// declaration is about a line that stands above %%, or in none, and declares
// nothing.
func (c *complaint) declaration() string {
	m := submatch(`^expected declaration, found '?(\w+)'?$`, c.message)
	if m == nil {
		return ""
	}
	if submatch(`¦(def|function|fn|class|struct|import|from \S+ import|try|except)\b`, c.marked) != nil {
		return ""
	}
	for _, word := range []string{"func", "type", "var", "const"} {
		if submatch(`¦\w+ \(?\w`, c.marked) != nil && nearlySame(strings.ToLower(m[1]), word) {
			return "did you mean `" + word + "`?"
		}
	}
	if submatch(`¦\w+ \w`, c.marked) != nil && submatch(`¦(assert|defer|del|for|global|go|if|not|print|raise|return|select|switch|while|with)\b`, c.marked) == nil {
		return ""
	}
	if indentation(c.line) > 0 {
		for i := c.at - 1; i >= 0; i-- {
			if brace := lonelyBrace.FindStringSubmatch(c.lines[i]); brace != nil && brace[1] != "" {
				return fmt.Sprintf("the `}` in line %d already closes the function: there is one too many", i+1)
			}
		}
	}
	for i := c.at + 1; i < len(c.lines); i++ {
		if startsMain(command(c.lines[i])) {
			return "move it below the line `%%`, where statements run"
		}
	}
	return "put a line `%%` above the statements that should run"
}

// nearlySame says whether two words are the same but for one letter, or two that have
// changed places.
func nearlySame(a, b string) bool {
	if len(a) > len(b) {
		a, b = b, a
	}
	i := 0
	for i < len(a) && a[i] == b[i] {
		i++
	}
	switch len(b) - len(a) {
	case 0:
		return i == len(a) || a[i+1:] == b[i+1:] ||
			i+1 < len(a) && a[i] == b[i+1] && a[i+1] == b[i] && a[i+2:] == b[i+2:]
	case 1:
		return a[i:] == b[i+1:]
	}
	return false
}
