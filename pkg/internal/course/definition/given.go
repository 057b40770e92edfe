package definition

import (
	"fmt"
	"go/ast"
	"go/scanner"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/program"
)

// givenKey names the metadata that has the stamp of the given code as it was handed out.
const givenKey = "given"

// given is what today's checks assume about the code in a student's notebook. Notebooks store a
// hash of these fields, so neither their order nor their content may change.
type given struct {
	// types has the shape of each shared type, and methods the names of its methods.
	types   map[string]string
	methods map[string][]string
	// checked has the shared types that the checks use.
	checked map[string]bool
	// values are the constants, variables and functions of which both sides have a copy.
	values []value
	// asked has the shape of each function that students write, and "" for each node.
	asked map[string]string
}

// value is a declaration of constants or variables, or of a function.
type value struct {
	names          []string
	source, tokens string
}

// givenCode describes the package's declarations, of which these types are shared.
func (d *Definition) givenCode(units []*program.Unit, shared []string) given {
	g := given{types: map[string]string{}, methods: map[string][]string{}, checked: map[string]bool{}, asked: map[string]string{}}
	for _, a := range d.asked {
		g.asked[a.name] = a.shape
	}
	for _, u := range units {
		s := parse(u)
		isChecked := slices.Contains(d.checkUnits, u)
		switch spec := s.typeSpec(); {
		case d.isHidden(u):
		case slices.Contains(shared, u.Receiver):
			g.methods[u.Receiver] = append(g.methods[u.Receiver], s.function().Name.Name)
		case spec != nil && slices.Contains(shared, spec.Name.Name):
			g.types[spec.Name.Name] = shapeOf(spec.Type)
			g.checked[spec.Name.Name] = isChecked
		case spec == nil && isChecked && len(u.Names) > 0:
			source := s.declaration()
			g.values = append(g.values, value{u.Names, source, tokensOf(source)})
		}
	}
	return g
}

// stamp returns a text that changes whenever the assumptions do.
func (g given) stamp() string { return tagOf(fmt.Sprint(g)) }

// shapeOf returns a type in a form that does not depend on its layout, its comments, or the names of parameters.
func shapeOf(t ast.Expr) string {
	switch t := t.(type) {
	case *ast.StructType:
		return "struct{" + shapeOfFields(t.Fields, true) + "}"
	case *ast.FuncType:
		return "func(" + shapeOfFields(t.Params, false) + ")" + shapeOfFields(t.Results, false)
	}
	return types.ExprString(t)
}

func shapeOfFields(fields *ast.FieldList, withNames bool) string {
	if fields == nil {
		return ""
	}
	var shape strings.Builder
	for _, field := range fields.List {
		for i := range max(1, len(field.Names)) {
			if withNames && field.Names != nil {
				shape.WriteString(field.Names[i].Name + " ")
			}
			shape.WriteString(shapeOf(field.Type) + ";")
		}
	}
	return shape.String()
}

// tokensOf returns code without its comments and layout.
func tokensOf(code string) string {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(code)), []byte(code), nil, 0)
	var tokens strings.Builder
	for _, kind, text := s.Scan(); kind != token.EOF; _, kind, text = s.Scan() {
		if kind != token.SEMICOLON {
			tokens.WriteString(kind.String() + text + " ")
		}
	}
	return tokens.String()
}
