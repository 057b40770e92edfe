package nb

import (
	"cmp"
	"fmt"
	"reflect"
	"runtime"
	"slices"
	"strings"
)

// maxOptions is the most options that a Choice may have.
const maxOptions = 100

// optionNames returns the texts of a choice's options. They are distinct, and contain no
// memory address, which would differ in the next run.
func optionNames[T any](options []T) (names []string, err error) {
	if len(options) == 0 || len(options) > maxOptions {
		return nil, fmt.Errorf("it has %d options: give from 1 to %d after the label", len(options), maxOptions)
	}
	for i, option := range options {
		text := cmp.Or(optionName(option), "(none)")
		name := text
		for n := 2; slices.Contains(names, name); n++ {
			if same(option, options[slices.Index(names[:i], name)]) {
				return nil, fmt.Errorf("it has the option %q twice: remove one", text)
			}
			name = fmt.Sprintf("%s (%d)", text, n)
		}
		names = append(names, name)
	}
	return names, nil
}

func same(a, b any) bool { return (a == nil || reflect.ValueOf(a).Comparable()) && a == b }

func optionName(option any) string {
	const longest = 200 // characters; a pointer may lead to a whole simulation
	var d describer
	text := []rune(d.describe(reflect.ValueOf(option), 0))
	switch {
	case !d.address:
		return formatOption(option)
	case len(text) > longest:
		return string(text[:longest]) + "…"
	}
	return string(text)
}

// describer formats a value as %v does, but shows what a pointer points to and what a function is called.
type describer struct{ address bool } // whether it has met something that %v shows as an address

func (d *describer) describe(v reflect.Value, pointers int) string {
	if !v.IsValid() {
		return "<nil>"
	}
	if v.CanInterface() {
		switch v.Interface().(type) {
		case fmt.Stringer, error, fmt.Formatter:
			return fmt.Sprint(v)
		}
	}
	var parts []string
	switch v.Kind() {
	case reflect.Interface:
		return d.describe(v.Elem(), pointers)
	case reflect.Pointer:
		if d.address = true; pointers == 2 { // pointers may form a cycle
			return "…"
		}
		return d.describe(v.Elem(), pointers+1)
	case reflect.Func:
		if d.address = true; v.IsNil() {
			return "<nil>"
		}
		name := runtime.FuncForPC(v.Pointer()).Name()
		return strings.TrimPrefix(name[strings.LastIndexByte(name, '/')+1:], "main.")
	case reflect.Chan, reflect.UnsafePointer:
		d.address = true
		return v.Type().String()
	case reflect.Struct:
		for i := range v.NumField() {
			parts = append(parts, d.describe(v.Field(i), pointers))
		}
		return "{" + strings.Join(parts, " ") + "}"
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			parts = append(parts, d.describe(v.Index(i), pointers))
		}
		return "[" + strings.Join(parts, " ") + "]"
	case reflect.Map:
		for key, value := range v.Seq2() {
			parts = append(parts, d.describe(key, pointers)+":"+d.describe(value, pointers))
		}
		slices.Sort(parts)
		return "map[" + strings.Join(parts, " ") + "]"
	}
	return fmt.Sprint(v)
}
