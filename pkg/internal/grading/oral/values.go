package oral

import (
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/oral/witness"
)

// This file makes long values readable: it leaves out the fields that cannot affect an answer,
// and puts each entry on a line of its own.

const (
	longValue  = 56  // characters; a shorter value is shown as it is
	everyField = "*" // in a set of names, it stands for all fields
)

// regroup replaces the contents of each outermost pair of braces or brackets in a value by
// what f returns for its entries.
func regroup(text string, f func(entries []string) string) string {
	var b strings.Builder
	var entries []string
	depth, start, quoted := 0, 0, false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case quoted && c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case quoted:
		case c == '{' || c == '[':
			if depth++; depth == 1 {
				b.WriteString(text[start : i+1])
				start, entries = i+1, nil
			}
		case c == ',' && depth == 1:
			start, entries = i+1, append(entries, strings.TrimSpace(text[start:i]))
		case c == '}' || c == ']':
			if depth--; depth == 0 && i > start {
				b.WriteString(f(append(entries, strings.TrimSpace(text[start:i]))))
				start = i
			}
		}
	}
	return b.String() + text[start:]
}

var (
	fieldName = regexp.MustCompile(`^([A-Za-z_]\w*): `)
	mapKey    = regexp.MustCompile(`^(n\d+|true|false|nil|NaN)$`) // these look like the names of fields
)

// pruned returns a value without the struct fields that are not used.
func pruned(text string, used func(field string) bool) string {
	return regroup(text, func(entries []string) string {
		var kept []string
		for _, entry := range entries {
			if match := fieldName.FindStringSubmatch(entry); match == nil || mapKey.MatchString(match[1]) || used(match[1]) {
				kept = append(kept, pruned(entry, used))
			}
		}
		if len(kept) < len(entries) {
			kept = append(kept, witness.Hidden)
		}
		return strings.Join(kept, ", ")
	})
}

// readable returns the facts of a question as its page shows them.
func (s *source) readable(d *draft, facts []Fact) []Fact {
	names, answers := map[string]bool{}, strings.Join(d.answers(), " ")
	for _, e := range d.versions {
		for _, line := range e.ran {
			if at := s.statements[line]; at != nil {
				maps.Copy(names, at.names)
				maps.Copy(names, at.implied)
			}
		}
	}
	used := func(field string) bool {
		// A change may read a field that the original does not.
		return names[everyField] || names[field] || strings.Contains(answers, field+": ") || strings.Contains(d.Becomes, "."+field)
	}
	facts = slices.Clone(facts)
	for i, f := range facts {
		if width(f.Value) > longValue {
			f.Value = pruned(f.Value, used)
		}
		if width(f.Value) > longValue {
			f.Value = regroup(f.Value, func(entries []string) string { return "\n" + strings.Join(entries, ",\n") })
		}
		facts[i] = f
	}
	return facts
}

// addImplied adds the fields that a node may read without naming them: those of values that it
// compares or uses as keys, and the embedded structs through which it reaches a field.
func (s *source) addImplied(n ast.Node, names map[string]bool) {
	var operands []ast.Expr
	switch n := n.(type) {
	case *ast.BinaryExpr:
		if (n.Op == token.EQL || n.Op == token.NEQ) && !s.Info.Types[n.X].IsNil() && !s.Info.Types[n.Y].IsNil() {
			operands = []ast.Expr{n.X}
		}
	case *ast.SwitchStmt:
		if n.Tag != nil {
			operands = []ast.Expr{n.Tag}
		}
	case *ast.SelectorExpr:
		if n.Sel.Name == "Equal" {
			operands = []ast.Expr{n.X}
		}
		addEmbedded(s.Info.TypeOf(n.X), names)
	case *ast.CallExpr:
		if f := s.foreign(n); f != nil && slices.Contains([]string{"Contains", "Index", "Equal", "Compact"}, f.Name()) {
			operands = n.Args
		}
	}
	for _, e := range operands {
		addFields(s.Info.TypeOf(e), names, map[types.Type]bool{})
	}
	if e, ok := n.(ast.Expr); ok && s.Info.TypeOf(e) != nil {
		if m, ok := s.Info.TypeOf(e).Underlying().(*types.Map); ok {
			addFields(m.Key(), names, map[types.Type]bool{})
		}
	}
}

// addEmbedded adds the names of the structs that are embedded in a type, at any depth.
func addEmbedded(t types.Type, names map[string]bool) {
	if t == nil {
		return
	}
	switch t := t.Underlying().(type) {
	case *types.Pointer:
		if _, ok := t.Elem().Underlying().(*types.Struct); ok {
			addEmbedded(t.Elem(), names)
		}
	case *types.Struct:
		for field := range t.Fields() {
			if field.Embedded() && !names[field.Name()] {
				names[field.Name()] = true
				addEmbedded(field.Type(), names)
			}
		}
	}
}

// addFields adds the names of all fields that a value of a type can hold.
func addFields(t types.Type, names map[string]bool, seen map[types.Type]bool) {
	if t == nil || seen[t] {
		return
	}
	seen[t] = true
	switch t := t.Underlying().(type) {
	case *types.Interface:
		names[everyField] = true
	case *types.Struct:
		for field := range t.Fields() {
			names[field.Name()] = true
			addFields(field.Type(), names, seen)
		}
	case interface{ Elem() types.Type }:
		addFields(t.Elem(), names, seen)
	}
}
