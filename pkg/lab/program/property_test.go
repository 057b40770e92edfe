package program

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// TestRealFilesKeepTheirSyntaxTrees puts this module's own files into cells, and
// compares the program with the file. Lines are wrapped wherever Go allows it, and
// commands stand between the declarations. One function of each file is also read as
// the code below %%. With -tags full it takes every file instead of a sample.
func TestRealFilesKeepTheirSyntaxTrees(t *testing.T) {
	seed := sample.Seed(t)
	random := rand.New(rand.NewPCG(seed, 0))
	doubtful := 0
	for _, path := range goFiles(t) {
		if !sample.All() && random.IntN(8) > 0 && filepath.Base(path) != "split_test.go" {
			continue
		}
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		source := wrap(random, string(text))
		doubtful += strings.Count(source, "\n!") + strings.Count(source, "\n\t!")
		file, offset := parseFile(t, source)
		var units []*Unit
		var imports []string
		for i, cell := range intoCells(random, source, file, offset) {
			c := Read(i+1, cell)
			if c.Err != nil {
				t.Fatalf("seed %d, %s: %v\n%s", seed, path, c.Err, cell)
			}
			units = append(units, c.Units...)
			if c.Main != nil {
				units = append(units, c.Main)
			}
			for _, i := range c.Imports {
				imports = append(imports, i.Path)
			}
		}
		original, _ := parseFile(t, string(text))
		program, _ := parseFile(t, opening+Text(units))
		if !slices.Equal(trees(program), trees(original)) || len(imports) != len(original.Imports) {
			t.Errorf("seed %d: the program differs from %s", seed, path)
		}
		if f, ok := pick(random, file.Decls).(*ast.FuncDecl); ok && f.Body != nil {
			c := Read(1, "%%\n"+source[offset(f.Body.Lbrace)+1:offset(f.Body.Rbrace)])
			main, _ := parseFile(t, opening+c.Main.text)
			if tree(main.Decls[0].(*ast.FuncDecl).Body) != tree(f.Body) {
				t.Errorf("seed %d, %s: the body of %s differs below %%%%", seed, path, f.Name)
			}
		}
	}
	if doubtful < 50 {
		t.Errorf("only %d lines started with !, which tests too little", doubtful)
	}
}

func goFiles(t *testing.T) (paths []string) {
	err := filepath.WalkDir("../..", func(path string, d fs.DirEntry, err error) error {
		if err == nil && strings.HasSuffix(path, ".go") && !strings.Contains(path, "testdata") {
			paths = append(paths, path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return paths
}

func pick[T any](random *rand.Rand, list []T) (picked T) {
	if len(list) > 0 {
		picked = list[random.IntN(len(list))]
	}
	return picked
}

func parseFile(t *testing.T, source string) (file *ast.File, offset func(token.Pos) int) {
	t.Helper()
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "", source, parser.SkipObjectResolution)
	if err != nil {
		t.Fatalf("%v\n%s", err, source)
	}
	return file, files.File(file.Pos()).Offset
}

// wrap moves every ! to the start of a line, except after return, where a line
// break would end the statement.
func wrap(random *rand.Rand, source string) string {
	file := token.NewFileSet().AddFile("", -1, len(source))
	var s scanner.Scanner
	s.Init(file, []byte(source), nil, 0)
	var b strings.Builder
	done := 0
	for last := token.ILLEGAL; last != token.EOF; {
		pos, tok, _ := s.Scan()
		if tok == token.NOT && last != token.RETURN {
			b.WriteString(source[done:file.Offset(pos)] + pick(random, []string{"\n", "\n\t", " // a comment\n\n"}))
			done = file.Offset(pos)
		}
		last = tok
	}
	return b.String() + source[done:]
}

// intoCells cuts a file after some of its declarations, and puts commands after others.
func intoCells(random *rand.Rand, source string, file *ast.File, offset func(token.Pos) int) []string {
	commands := []string{"!ls /*", "  !echo '`' \\\n\tmore", "%env A \"b", "//gonb:%ls", ""}
	cells, done := []string{""}, 0
	for _, d := range file.Decls {
		cells[len(cells)-1] += source[done:offset(d.End())] + "\n" + pick(random, commands) + "\n"
		if done = offset(d.End()); random.IntN(3) == 0 {
			cells = append(cells, "")
		}
	}
	for i := range cells {
		if random.IntN(4) == 0 {
			cells[i] = strings.ReplaceAll(cells[i], "\n", "\r\n")
		}
	}
	return cells
}

// trees returns the sorted syntax trees of a file's declarations. The members of a
// var or type group count separately, because a later cell may replace one of them.
func trees(file *ast.File) (list []string) {
	for _, d := range file.Decls {
		group, ok := d.(*ast.GenDecl)
		if !ok || group.Tok == token.CONST {
			list = append(list, tree(d))
		} else if group.Tok != token.IMPORT {
			for _, spec := range group.Specs {
				list = append(list, tree(spec))
			}
		}
	}
	slices.Sort(list)
	return list
}

// tree returns a syntax tree as text: its shape, names, literals and operators.
func tree(root ast.Node) string {
	var b strings.Builder
	ast.Inspect(root, func(n ast.Node) bool {
		if n == nil {
			b.WriteString(")")
			return true
		}
		node := reflect.ValueOf(n).Elem()
		b.WriteString("(" + node.Type().Name())
		for i := range node.NumField() {
			switch value := node.Field(i).Interface().(type) {
			case string, token.Token, ast.ChanDir:
				fmt.Fprint(&b, " ", value)
			}
		}
		return true
	})
	return b.String()
}
