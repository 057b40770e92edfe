package game

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Say is a message, a command or an answer in one line: its type and those of
// its fields that are not zero. What a store is asked for is written x=7 or x?.
func Say(v any) string {
	switch v := v.(type) {
	case nil:
		return "no-op"
	case consensus.Put:
		return fmt.Sprintf("%s=%d", v.Key, v.Value)
	case consensus.Get:
		return v.Key + "?"
	case consensus.Value:
		return fmt.Sprint(v.Value)
	case consensus.Done:
		return "done"
	case consensus.Proposal:
		return Say(v.Command)
	case consensus.Request:
		return "Request " + Say(v.Command)
	case consensus.Forward:
		return "Forward " + Say(v.Request.Command)
	case consensus.Reply:
		return "Reply " + Say(v.Answer)
	case consensus.Delivered:
		return fmt.Sprintf("%d %s", v.Entry.Index, Say(v.Entry.Command))
	case sim.Invoke:
		if r, ok := v.Input.(consensus.Request); ok {
			return "wants " + Say(r.Command)
		}
		return "wants " + Say(v.Input)
	case sim.Return:
		return "gets its answer: " + Say(v.Output)
	}
	if r := reflect.ValueOf(v); r.Kind() == reflect.Struct {
		return strings.Join(append([]string{r.Type().Name()}, fields(r)...), " ")
	}
	return inside(reflect.ValueOf(v))
}

// inside is a value within another.
func inside(v reflect.Value) string {
	if v.Kind() == reflect.Interface {
		if v.IsNil() {
			return "no-op"
		}
		return Say(v.Elem().Interface())
	}
	if s, ok := v.Interface().(fmt.Stringer); ok {
		return s.String()
	}
	var parts []string
	switch v.Kind() {
	case reflect.Slice:
		for i := range v.Len() {
			parts = append(parts, inside(v.Index(i)))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case reflect.Struct:
		return "{" + strings.Join(fields(v), " ") + "}"
	}
	return fmt.Sprint(v.Interface())
}

// fields are a structure's fields with their names, lists before all others,
// since what is asked for is in them. Of many, those that are zero are left out.
func fields(v reflect.Value) []string {
	var lists, others []string
	visible := reflect.VisibleFields(v.Type())
	visible = slices.DeleteFunc(visible, func(f reflect.StructField) bool {
		return len(f.Index) > 1 || !f.IsExported() || f.Type == reflect.TypeFor[sim.Signature]()
	})
	for _, f := range visible {
		value := v.FieldByIndex(f.Index)
		switch text := inside(value); {
		case value.Kind() == reflect.Interface:
			others = append(others, text)
		case f.Anonymous:
			others = append(others, strings.Trim(text, "{}"))
		case value.IsZero() && (f.Name == "Pre" || value.Kind() == reflect.Slice || len(visible) > 3 && value.Kind() != reflect.Bool):
		case value.Kind() == reflect.Slice:
			lists = append(lists, f.Name+":"+text)
		default:
			others = append(others, f.Name+":"+text)
		}
	}
	return append(lists, others...)
}
