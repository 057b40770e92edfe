// Package program makes one Go program of a notebook's code cells.
//
// A cell declares things and, below a line %%, runs something. [Read] takes a
// cell apart into [Unit]s, one for each declaration. [Latest] drops what a
// later cell declares again, and [Needed] leaves what some names refer to.
//
// Each cell is type-checked as a Go file with imports of its own (imports.go,
// typecheck.go). The declarations that are needed are then bundled into one file,
// in which the compiler names cells and their lines (text.go).
//
// A [Book] makes a kernel's programs from the notebook's present text (view.go),
// and says in plain words what does not fit.
//
// This package is part of Faultline's tooling and is not meant to be imported.
package program

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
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
	place int    // cells with a lower one are above it in the notebook
	lines []string
	parts Parts
	text  string // that was parsed last
	files *token.FileSet
}

// opening makes a file of a cell; it is a line of its own, so that a comment
// before the first declaration stays with it.
const opening = "package main\n"

// Read takes a cell apart. It leaves out what [Split] finds not to be Go: commands,
// and whole cells such as %%bash.
func Read(number int, source string) *Cell {
	source = strings.ReplaceAll(source, "\r\n", "\n")
	c := &Cell{Number: number, lines: strings.Split(source, "\n"), parts: Split(source)}
	if c.parts.Script != nil {
		return c
	}
	c.Units, c.Imports, c.Err = c.parse(opening + c.parts.declarations())
	if at := c.parts.main; at >= 0 {
		c.Main = c.body(at, c.parts.lines[at+1:])
		return c
	}
	for _, command := range c.parts.Commands {
		if command.Name() == "%exec" && len(command.Args()) > 0 { // the cell runs the function that it names
			c.Main = c.body(command.first, []string{command.Args()[0] + "()"})
		}
	}
	return c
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
				c.Main, u.locals = u, localsOf(d)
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
	text := mainOpening + strings.Join(lines, "\n") + "\n}"
	declarations, files := c.text, c.files
	units, _, err := c.parse(opening + strings.Repeat("\n", at) + text)
	c.text, c.files = declarations, files
	main := c.Main
	switch {
	case err == nil && len(units) > 0:
		err = errors.New("there is one } too many")
	case err == nil:
		main.generated = true
		return main
	}
	return &Unit{Cell: c, Line: at + 1, text: text, err: err}
}
