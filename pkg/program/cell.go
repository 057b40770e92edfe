// Package program makes one Go program of a notebook's code cells.
//
// A cell declares things and, below a line %%, runs something. [Read] takes a
// cell apart into [Unit]s, one for each declaration. [Latest] drops what a
// later cell declares again, [Needed] leaves what some names refer to, and
// [Text] writes it down so that the compiler names cells and their lines.
//
// A [Book] is a notebook whose cells are run in any order, as a kernel sees
// it; it says in plain words what does not fit.
package program

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strings"
)

// CellPrefix begins the name under which a cell is compiled: "cell-3".
const CellPrefix = "cell-"

// Cell is a code cell, taken apart.
type Cell struct {
	Number  int // by which errors name it
	Units   []*Unit
	Imports []Import
	// Main is what the cell runs: the lines below %%, or its function main. It
	// is nil in a cell that only declares.
	Main *Unit
	// Err says why the declarations do not parse; there are no units then. Most
	// often it is a scanner.ErrorList.
	Err error

	id    string // see Run
	lines []string
	text  string // that was parsed last
	files *token.FileSet
}

// opening makes a file of a cell; it is a line of its own, so that a comment
// before the first declaration stays with it.
const opening = "package main\n"

// Read takes a cell apart. What is no Go is left out, as GoNB understands a
// cell: commands that begin with ! or %, and whole cells such as %%bash.
func Read(number int, source string) *Cell {
	c := &Cell{Number: number, lines: strings.Split(strings.ReplaceAll(source, "\r\n", "\n"), "\n")}
	if isCellMagic(c.lines) {
		return c
	}
	declarations, at := c.split()
	c.Units, c.Imports, c.Err = c.parse(opening + declarations)
	if at >= 0 {
		c.Main = c.body(at, c.lines[at+1:])
	}
	for i, line := range c.lines { // %exec f: what the cell runs is the function f
		if fields := strings.Fields(command(line)); at < 0 && len(fields) > 1 && fields[0] == "%exec" {
			c.Main = c.body(i, []string{fields[1] + "()"})
		}
	}
	return c
}

// split blanks what is not a declaration, so that every line keeps its number,
// and finds the line that starts what the cell runs; it is -1 if there is none.
func (c *Cell) split() (declarations string, main int) {
	lines := slices.Clone(c.lines)
	for i := 0; i < len(lines); i++ {
		line := command(lines[i])
		switch {
		case startsMain(line):
			return strings.Join(lines[:i], "\n"), i
		case strings.HasPrefix(line, "!"), strings.HasPrefix(line, "%"):
			for ; strings.HasSuffix(lines[i], `\`) && i+1 < len(lines); i++ {
				lines[i] = ""
			}
			lines[i] = ""
		case strings.HasPrefix(lines[i], "package "):
			lines[i] = ""
		}
	}
	return strings.Join(lines, "\n"), -1
}

// command is a line without what hides a command from other tools.
func command(line string) string {
	return strings.TrimPrefix(strings.TrimSpace(line), "//gonb:")
}

func startsMain(line string) bool {
	return strings.HasPrefix(line, "%main") || line == "%%" || strings.HasPrefix(line, "%% ") || strings.HasPrefix(line, "%%\t")
}

// isCellMagic says whether the whole cell is a script or a file.
func isCellMagic(lines []string) bool {
	for _, line := range lines {
		if line = command(line); line != "" {
			return strings.HasPrefix(line, "%%") && !startsMain(line)
		}
	}
	return false
}

// parse reads the declarations of a file that begins with opening. The function
// main is not one of them: it is what the cell runs.
func (c *Cell) parse(text string) (units []*Unit, imports []Import, err error) {
	c.text, c.files = text, token.NewFileSet()
	file, err := parser.ParseFile(c.files, fmt.Sprint(CellPrefix, c.Number), text, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return nil, nil, err
	}
	for _, decl := range file.Decls {
		switch d := decl.(type) {
		case *ast.FuncDecl:
			u := c.function(d)
			if d.Recv == nil && d.Name.Name == "main" {
				c.Main = u
				continue
			}
			units = append(units, u)
		case *ast.GenDecl:
			switch d.Tok {
			case token.IMPORT:
				imports = append(imports, c.imports(d)...)
			case token.CONST:
				units = append(units, c.constants(d))
			default:
				units = append(units, c.specs(d)...)
			}
		}
	}
	return units, imports, nil
}

// body reads the lines that the cell runs; a command at the index at says so.
func (c *Cell) body(at int, lines []string) *Unit {
	lines = slices.Clone(lines)
	for i := range lines {
		if line := command(lines[i]); strings.HasPrefix(line, "!") || strings.HasPrefix(line, "%") {
			lines[i] = ""
		}
	}
	const head = "func main() {\n"
	text := head + strings.Join(lines, "\n") + "\n}"
	declarations, files := c.text, c.files
	units, _, err := c.parse(opening + strings.Repeat("\n", at) + text)
	c.text, c.files = declarations, files
	main := c.Main
	switch {
	case err == nil && len(units) > 0:
		err = errors.New("there is one } too many")
	case err == nil:
		return main
	}
	return &Unit{Cell: c, Line: at + 1, text: text, err: err}
}
