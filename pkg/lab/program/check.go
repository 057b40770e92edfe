package program

import (
	"errors"
	"go/scanner"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
)

// Problem is a complaint about a cell, at a line of it.
type Problem struct {
	Cell    int // the cell's number
	Line    int // from 1; 0 if it is about the cell as a whole
	Column  int // in bytes, from 1; 0 if it is about the line as a whole
	Source  string
	Message string
	Cure    string // what to do about it; "" if the message says it

	related string // a sentence about the other lines in which the same mistake shows
}

// Error is the complaint in one line: "cell [7], line 2: undefined: x".
func (p Problem) Error() string {
	if p.Line == 0 {
		return lines.CellName(p.Cell) + ": " + p.Message
	}
	return Place(p.Cell, p.Line) + ": " + p.Message
}

// Place names a line of a cell as a reader finds it: by the number that stands
// beside the cell once it has run, or else by its position.
func Place(cell, line int) string { return lines.Place{Cell: cell, Line: line}.String() }

// problem makes one of what Go says about a place in the cell.
func (c *Cell) problem(line, column int, message string) Problem {
	p := Problem{Cell: c.Number, Line: min(line, len(c.lines)), Column: column, Message: message}
	if p.Line > 0 {
		p.Source = c.lines[p.Line-1]
	}
	if p.Line < line {
		p.Column = 0
	}
	return p
}

// Problem explains what Go says of a line of the cell, with the cure.
func (c *Cell) Problem(line int, message string) Problem {
	return c.explain(c.problem(line, 0, message), nil)
}

// Syntax says why the cell does not parse.
func (c *Cell) Syntax() []Problem { return c.syntaxIn(nil) }

// syntaxIn is Syntax for a cell of a book, in which it can try the code that it suggests.
func (c *Cell) syntaxIn(b *Book) []Problem {
	err := c.Err
	if err == nil && c.Main != nil {
		err = c.Main.err
	}
	var list scanner.ErrorList
	switch {
	case err == nil:
		return nil
	case !errors.As(err, &list):
		return []Problem{{Cell: c.Number, Message: err.Error()}}
	}
	// The first error is the cause of most that follow.
	first := list[0]
	p := c.problem(first.Pos.Line-1, first.Pos.Column, first.Msg)
	if b == nil {
		return []Problem{c.explain(p, nil)}
	}
	return []Problem{c.explain(p, b.placeIn(c, p.Line))}
}

// explain adds the cure to a problem, in plain words. The other arguments are those of [cure].
func (c *Cell) explain(p Problem, t trial, names ...string) Problem {
	p.Cure = cure(p.Message, strings.Join(c.lines, "\n"), p.Line, p.Column, t, names...)
	p.Message = plain(p.Message)
	return p
}
