package play

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/sim"
)

// wrongField returns the name of a message's first field that is not as it must be, or "".
func wrongField(want, got reflect.Value) string {
	for i := range want.NumField() {
		if !fits(want.Field(i), got.Field(i)) {
			return want.Type().Field(i).Name
		}
	}
	return ""
}

func fits(want, got reflect.Value) bool {
	switch want.Kind() {
	case reflect.Struct:
		return want.IsZero() || wrongField(want, got) == ""
	case reflect.Slice:
		return len(lacking(want, got)) == 0
	}
	return want.Equal(got)
}

// lacking returns the wanted elements of a slice that no element of the other fits.
func lacking(want, got reflect.Value) (elements []reflect.Value) {
	for _, w := range want.Seq2() {
		elements = append(elements, w)
	}
	for _, g := range got.Seq2() {
		elements = slices.DeleteFunc(elements, func(w reflect.Value) bool { return fits(w, g) })
	}
	return elements
}

// difference describes the innermost field in which a value does not fit. The path leads to the value.
func (s *Stage) difference(path string, want, got reflect.Value) string {
	switch want.Kind() {
	case reflect.Struct:
		field := wrongField(want, got)
		return s.difference(strings.TrimPrefix(path+"."+field, "."), want.FieldByName(field), got.FieldByName(field))
	case reflect.Slice:
		missing := lacking(want, got)
		return fmt.Sprintf("Its field %s lacks %d of the %d expected elements.", path, len(missing), want.Len())
	case reflect.String:
		return fmt.Sprintf("Expected %s: %q. Yours: %q.", path, want, got)
	}
	if want.Type() == reflect.TypeFor[sim.ID]() {
		return fmt.Sprintf("Expected %s: %s. Yours: %s.", path, s.name(sim.ID(want.Int())), s.name(sim.ID(got.Int())))
	}
	return fmt.Sprintf("Expected %s: %v. Yours: %v.", path, want, got)
}

// brief shows a message, or only its type if it is long or nested. The debugger shows the rest.
func brief(message any) string {
	const longest = 60
	text := sim.Show(message)
	if len(text) > longest || strings.Count(text, "{") > 1 {
		text, _, _ = strings.Cut(text, "{")
	}
	return text
}

func (s *Stage) name(id sim.ID) string {
	if id >= 0 && int(id) < len(s.Config.Names) {
		return s.Config.Names[id]
	}
	return fmt.Sprint("n", int(id))
}
