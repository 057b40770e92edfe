// Package show writes values as fmt does, but names the type of a struct in an interface
// field: {Op:4 Command:Get{Key:x}} instead of {Op:4 Command:{Key:x}}.
// It also has the texts of a run that other packages take apart.
package show

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// Fields writes a value as %+v does, without its own type.
func Fields(value any) string { return printer{verb: "%+v"}.format(value) }

// Values writes a value as %v does, without its own type and the names of its fields.
func Values(value any) string { return printer{verb: "%v"}.format(value) }

// ValuesWith is Values, except that name gives the text of each part for which it returns one.
func ValuesWith(value any, name func(reflect.Value) string) string {
	return printer{verb: "%v", name: name}.format(value)
}

// Named is Fields, with the name of the type in front if the value is a struct.
func Named(value any) string { return named(reflect.ValueOf(value), Fields(value)) }

func named(v reflect.Value, text string) string {
	if strings.HasPrefix(text, "{") {
		return v.Type().Name() + text
	}
	return text
}

type printer struct {
	verb string
	name func(reflect.Value) string // may be nil
}

func (p printer) format(value any) string {
	if v := reflect.ValueOf(value); p.differs(v) {
		return p.write(v)
	}
	return fmt.Sprintf(p.verb, value)
}

func (p printer) nameOf(v reflect.Value) string {
	if p.name == nil || !v.IsValid() {
		return ""
	}
	return p.name(v)
}

// differs reports whether v has a part with a name, or a struct in an interface.
func (p printer) differs(v reflect.Value) bool {
	if p.nameOf(v) != "" {
		return true
	}
	if v.Kind() != reflect.Interface && v.IsValid() && v.CanInterface() && v.NumMethod() > 0 {
		switch v.Interface().(type) {
		case fmt.Stringer, fmt.Formatter, error:
			return false
		}
	}
	switch v.Kind() {
	case reflect.Interface:
		return v.Elem().Kind() == reflect.Struct || p.differs(v.Elem())
	case reflect.Struct:
		for i := range v.NumField() {
			if p.differs(v.Field(i)) {
				return true
			}
		}
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			if p.differs(v.Index(i)) {
				return true
			}
		}
	case reflect.Map:
		if p.name == nil {
			return false // fmt orders the keys by their values, and we only by their texts.
		}
		for key, value := range v.Seq2() {
			if p.differs(key) || p.differs(value) {
				return true
			}
		}
	}
	return false
}

func (p printer) write(v reflect.Value) string {
	if name := p.nameOf(v); name != "" {
		return name
	}
	if !p.differs(v) {
		return fmt.Sprintf(p.verb, v)
	}
	var parts []string
	switch v.Kind() {
	case reflect.Interface:
		return named(v.Elem(), p.write(v.Elem()))
	case reflect.Struct:
		for i := range v.NumField() {
			part := p.write(v.Field(i))
			if p.verb == "%+v" {
				part = v.Type().Field(i).Name + ":" + part
			}
			parts = append(parts, part)
		}
		return "{" + strings.Join(parts, " ") + "}"
	case reflect.Map:
		for key, value := range v.Seq2() {
			parts = append(parts, p.write(key)+":"+p.write(value))
		}
		slices.Sort(parts)
		return "map[" + strings.Join(parts, " ") + "]"
	}
	for i := range v.Len() {
		parts = append(parts, p.write(v.Index(i)))
	}
	return "[" + strings.Join(parts, " ") + "]"
}
