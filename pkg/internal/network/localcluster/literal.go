package localcluster

import (
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/types"
	"reflect"
	"strconv"
	"strings"
	"time"
)

// template returns a message's type with its fields, such as "Put{Key: string, Value: int64}".
func template(message any) string {
	t := reflect.TypeOf(message)
	if t.Kind() != reflect.Struct {
		return fmt.Sprintf("%s(%v)", t.Name(), t.Kind())
	}
	var fields []string
	for f := range t.Fields() {
		fields = append(fields, f.Name+": "+strings.ReplaceAll(f.Type.String(), "interface {}", "any"))
	}
	return t.Name() + "{" + strings.Join(fields, ", ") + "}"
}

// literals reads Go literals. Its elements are examples of the types that may be named.
type literals []any

// parseMessage reads a literal such as Put{Key: "x", Value: 1} or Token(3).
func parseMessage(text string, examples []any) (message any, err error) {
	if len(examples) == 0 {
		return nil, errors.New("this program lists no messages that can be sent: add them to realnet.Options.Messages")
	}
	e, err := parser.ParseExpr(text)
	if err != nil {
		return nil, fmt.Errorf("%q is not a Go literal: write one such as %s, with values in place of the types", text, template(examples[0]))
	}
	err = literals(examples).read(e, reflect.ValueOf(&message).Elem())
	return message, err
}

func (l literals) named(e ast.Expr) (found reflect.Type, err error) {
	name := types.ExprString(e)
	for _, example := range l {
		t := reflect.TypeOf(example)
		if t == found || !strings.EqualFold(t.Name(), name) && t.String() != name {
			continue
		}
		if found != nil {
			return nil, fmt.Errorf("%s is ambiguous: write %v or %v", name, found, t)
		}
		found = t
	}
	if found == nil {
		return nil, fmt.Errorf("there is no message type %s: type help for a list, and put strings in double quotes", name)
	}
	return found, nil
}

func (l literals) read(e ast.Expr, into reflect.Value) error {
	if into.Kind() == reflect.Interface {
		return l.readAny(e, into)
	}
	switch e := e.(type) {
	case *ast.CompositeLit:
		return l.readElements(e.Elts, into)
	case *ast.CallExpr: // a conversion
		if len(e.Args) == 1 {
			return l.read(e.Args[0], into)
		}
	}
	text := types.ExprString(e)
	s, err := strconv.Unquote(text)
	if err == nil && into.Kind() == reflect.String {
		into.SetString(s)
	} else if d, err := time.ParseDuration(s); err == nil && into.Type() == reflect.TypeOf(d) {
		into.SetInt(int64(d))
	} else if json.Unmarshal([]byte(text), into.Addr().Interface()) != nil {
		return fmt.Errorf("%s is not a value of type %v", text, into.Type())
	}
	return nil
}

// readAny reads a value whose type the literal itself has to give.
func (l literals) readAny(e ast.Expr, into reflect.Value) (err error) {
	var t reflect.Type
	switch x := e.(type) {
	case *ast.CompositeLit:
		t, err = l.named(x.Type)
	case *ast.CallExpr:
		t, err = l.named(x.Fun)
	default:
		for _, basic := range []any{0, 0.0, "", false} {
			if l.read(e, reflect.New(reflect.TypeOf(basic)).Elem()) == nil {
				t = reflect.TypeOf(basic)
				break
			}
		}
		if t == nil {
			if t, err = l.named(e); err == nil {
				err = fmt.Errorf("%s needs a value: write %s", t.Name(), template(reflect.Zero(t).Interface()))
			}
		}
	}
	if err != nil {
		return err
	}
	if !t.AssignableTo(into.Type()) {
		return fmt.Errorf("a %v is not a %v", t, into.Type())
	}
	value := reflect.New(t).Elem()
	err = l.read(e, value)
	into.Set(value)
	return err
}

func (l literals) readElements(elements []ast.Expr, into reflect.Value) error {
	if into.Kind() == reflect.Slice {
		into.Set(reflect.MakeSlice(into.Type(), len(elements), len(elements)))
	}
	for i, e := range elements {
		var target reflect.Value
		pair, keyed := e.(*ast.KeyValueExpr)
		switch kind := into.Kind(); {
		case kind == reflect.Struct && keyed:
			target = into.FieldByNameFunc(func(name string) bool { return strings.EqualFold(name, types.ExprString(pair.Key)) })
			if e = pair.Value; !target.CanSet() {
				return fmt.Errorf("there is no field %s in %s", types.ExprString(pair.Key), template(into.Interface()))
			}
		case kind == reflect.Struct && i < into.NumField():
			target = into.Field(i)
		case (kind == reflect.Slice || kind == reflect.Array) && !keyed && i < into.Len():
			target = into.Index(i)
		default:
			return fmt.Errorf("value %d does not fit into a %v: the console reads structs, lists, numbers, strings and booleans", i+1, into.Type())
		}
		if err := l.read(e, target); err != nil {
			return err
		}
	}
	return nil
}
