// Package show writes values as fmt does, but names the type of a struct in an interface
// field: {Op:4 Command:Get{Key:x}} instead of {Op:4 Command:{Key:x}}.
// It also has the texts of a run that other packages take apart.
package show

import (
	"fmt"
	"reflect"
	"strings"
)

// Fields writes a value as %+v does, without its own type.
func Fields(value any) string { return format("%+v", value) }

// Values writes a value as %v does, without its own type and the names of its fields.
func Values(value any) string { return format("%v", value) }

// Named is Fields, with the name of the type in front if the value is a struct.
func Named(value any) string { return named(reflect.ValueOf(value), Fields(value)) }

func format(verb string, value any) string {
	if v := reflect.ValueOf(value); hidesType(v) {
		return write(verb, v)
	}
	return fmt.Sprintf(verb, value)
}

func named(v reflect.Value, text string) string {
	if strings.HasPrefix(text, "{") {
		return v.Type().Name() + text
	}
	return text
}

// hidesType reports whether fmt would write a struct in an interface within v.
func hidesType(v reflect.Value) bool {
	if v.Kind() != reflect.Interface && v.IsValid() && v.CanInterface() && v.NumMethod() > 0 {
		switch v.Interface().(type) {
		case fmt.Stringer, fmt.Formatter, error:
			return false
		}
	}
	switch v.Kind() {
	case reflect.Interface:
		return v.Elem().Kind() == reflect.Struct || hidesType(v.Elem())
	case reflect.Struct:
		for i := range v.NumField() {
			if hidesType(v.Field(i)) {
				return true
			}
		}
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			if hidesType(v.Index(i)) {
				return true
			}
		}
	}
	return false
}

func write(verb string, v reflect.Value) string {
	if !hidesType(v) {
		return fmt.Sprintf(verb, v)
	}
	var parts []string
	switch v.Kind() {
	case reflect.Interface:
		return named(v.Elem(), write(verb, v.Elem()))
	case reflect.Struct:
		for i := range v.NumField() {
			part := write(verb, v.Field(i))
			if verb == "%+v" {
				part = v.Type().Field(i).Name + ":" + part
			}
			parts = append(parts, part)
		}
		return "{" + strings.Join(parts, " ") + "}"
	}
	for i := range v.Len() {
		parts = append(parts, write(verb, v.Index(i)))
	}
	return "[" + strings.Join(parts, " ") + "]"
}
