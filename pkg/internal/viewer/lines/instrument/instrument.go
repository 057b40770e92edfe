// Package instrument inserts the calls of package lineprobe into a notebook's program.
package instrument

import (
	"bytes"
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// Package is the import path of the probes.
const Package = "github.com/faultline-go/faultline/pkg/lab/linked/lineprobe"

const alias = "faultlineProbe"

// Program returns a file of package main with a probe before each statement that is in a
// cell, except those of main and init. Every line keeps its number. A file that does not
// parse, or that could refer to the probes itself, is returned as it is.
func Program(source []byte) []byte {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "", source, parser.SkipObjectResolution)
	if err != nil || bytes.Contains(source, []byte(alias)) {
		return source
	}
	e := editor{file: files.File(file.Pos())}
	for _, d := range file.Decls {
		if f, ok := d.(*ast.FuncDecl); !ok || f.Recv != nil || f.Name.Name != "main" && f.Name.Name != "init" {
			e.targets = targetsIn(d)
			for n := range ast.Preorder(d) {
				e.visit(n)
			}
		}
	}
	if len(e.insertions) == 0 {
		return source
	}
	e.insert(file.Name.End(), fmt.Sprintf("; import %s %q", alias, Package))
	return fmt.Appendf(e.apply(source), "%s%q) }\n", registration, source)
}

const registration = "\n//line probes:1\nfunc init() { " + alias + ".Source("

// Original returns a file as it was before Program gave it probes.
func Original(file []byte) []byte {
	_, rest, _ := bytes.Cut(file, []byte(registration))
	quoted, _ := strconv.QuotedPrefix(string(rest))
	if source, err := strconv.Unquote(quoted); err == nil {
		return []byte(source)
	}
	return file
}

type insertion struct {
	offset int
	text   string
	rank   int // 1 for the end of a loop's body, which follows all else at its offset
}

type editor struct {
	file       *token.File
	insertions []insertion
	targets    map[*ast.BranchStmt]ast.Stmt // of the present declaration
}

func (e *editor) insert(at token.Pos, text string) {
	e.insertions = append(e.insertions, insertion{offset: e.file.Offset(at), text: text})
}

// apply keeps the order of insertions at one offset, in which outer nodes come first.
func (e *editor) apply(source []byte) (out []byte) {
	slices.SortStableFunc(e.insertions, func(a, b insertion) int {
		return cmp.Or(cmp.Compare(a.offset, b.offset), cmp.Compare(a.rank, b.rank))
	})
	done := 0
	for _, i := range e.insertions {
		out, done = append(append(out, source[done:i.offset]...), i.text...), i.offset
	}
	return append(out, source[done:]...)
}

// place returns the arguments of a probe, or "" if the position is in no cell.
func (e *editor) place(at token.Pos) string {
	p := e.file.Position(at)
	number, inCell := strings.CutPrefix(filepath.Base(p.Filename), "cell-")
	if cell, err := strconv.Atoi(number); inCell && err == nil {
		return fmt.Sprintf("%d, %d", cell, p.Line)
	}
	return ""
}

// probe inserts a statement that reports the line of another position.
func (e *editor) probe(at, of token.Pos) {
	if place := e.place(of); place != "" {
		e.insert(at, fmt.Sprintf("%s.Line(%s);", alias, place))
	}
}

func (e *editor) visit(n ast.Node) {
	switch n := n.(type) {
	case *ast.FuncDecl:
		e.enter(n.Pos(), n.Body)
	case *ast.FuncLit:
		e.enter(n.Pos(), n.Body)
	case *ast.BlockStmt:
		e.statements(n.List)
	case *ast.CaseClause:
		e.probe(n.Colon+1, n.Pos())
		e.statements(n.Body)
	case *ast.CommClause:
		e.probe(n.Colon+1, n.Pos())
		e.statements(n.Body)
	case *ast.DeferStmt: // deferred after the statement's call, the probe runs just before it
		if place := e.place(n.Pos()); place != "" {
			e.insert(n.End(), fmt.Sprintf("; defer %s.Line(%s)", alias, place))
		}
	case *ast.ForStmt:
		if place := e.place(n.Pos()); place != "" && repeatsHeader(n) {
			probe := fmt.Sprintf(";%s.Line(%s)", alias, place)
			e.insertions = append(e.insertions, insertion{e.file.Offset(n.Body.Rbrace), probe, 1})
		}
	case *ast.IfStmt:
		switch other := n.Else.(type) {
		case *ast.BlockStmt:
			e.probe(other.Lbrace+1, other.Lbrace)
		case *ast.IfStmt: // no statement may stand between else and if
			e.insert(other.Pos(), "{")
			e.probe(other.Pos(), other.Pos())
			e.insert(other.End(), "}")
		}
	}
}

func (e *editor) enter(function token.Pos, body *ast.BlockStmt) {
	if place := e.place(function); place != "" && body != nil {
		e.insert(body.Lbrace+1, fmt.Sprintf("if %s.Enter(%s) { defer %[1]s.Leave() };", alias, place))
	}
}

func (e *editor) statements(list []ast.Stmt) {
	for _, s := range list {
		switch s.(type) {
		case *ast.CaseClause, *ast.CommClause, *ast.EmptyStmt:
		default:
			e.arrive(s)
		}
	}
}

// arrive inserts the probe of a statement. If it is a label or a jump, the probes of the
// statements that it leads to follow. They cannot stand at the target, because a jump would
// skip a probe before a label, and one after it would part the label from its loop.
func (e *editor) arrive(first ast.Stmt) {
	var passed []ast.Stmt
	for s := first; s != nil && !slices.Contains(passed, s); s = e.next(s) {
		e.probe(first.Pos(), s.Pos())
		passed = append(passed, s)
	}
}

// next returns the statement to which a label or a jump leads, or nil.
func (e *editor) next(s ast.Stmt) ast.Stmt {
	switch s := s.(type) {
	case *ast.LabeledStmt:
		if _, empty := s.Stmt.(*ast.EmptyStmt); !empty {
			return s.Stmt
		}
	case *ast.BranchStmt:
		return e.targets[s]
	}
	return nil
}
