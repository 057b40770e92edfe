package realnode

import (
	"bytes"
	"reflect"
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// The simulator delivers a message as it was sent, but its encoding, which is also a stored
// format, turns every empty map or slice into nil. A message on the network therefore has a
// mark for each of its maps and slices of length 0: '1' if it is not nil, and otherwise '0'.

// emptyMarks returns the marks of a message, without trailing zeros.
func emptyMarks(message any) string {
	var marks []byte
	eachEmpty(reflect.ValueOf(message), func(v reflect.Value) {
		if marks = append(marks, '0'); !v.IsNil() {
			marks[len(marks)-1] = '1'
		}
	})
	return string(bytes.TrimRight(marks, "0"))
}

// withEmpties restores the empty maps and slices of a message that has just been decoded.
func withEmpties(message any, marks string) any {
	if marks == "" {
		return message
	}
	eachEmpty(reflect.ValueOf(&message).Elem(), func(v reflect.Value) {
		switch {
		case marks == "":
			return
		case marks[0] != '1':
			v.SetZero()
		case v.Kind() == reflect.Map:
			v.Set(reflect.MakeMap(v.Type()))
		default:
			v.Set(reflect.MakeSlice(v.Type(), 0, 0))
		}
		marks = marks[1:]
	})
	return message
}

// eachEmpty visits the maps and slices of length 0, in an order that is the same for equal
// values. If v is settable, visit may set them; otherwise nothing is written.
func eachEmpty(v reflect.Value, visit func(reflect.Value)) {
	walkEmpty(v, v.CanSet(), visit)
}

func walkEmpty(v reflect.Value, write bool, visit func(reflect.Value)) {
	// The contents of interfaces and maps cannot be changed in place.
	replace := func(inner reflect.Value, set func(reflect.Value)) {
		if !write {
			walkEmpty(inner, false, visit)
			return
		}
		changed := reflect.New(inner.Type()).Elem()
		changed.Set(inner)
		walkEmpty(changed, true, visit)
		set(changed)
	}
	switch kind := v.Kind(); {
	case (kind == reflect.Map || kind == reflect.Slice) && v.Len() == 0:
		visit(v)
	case kind == reflect.Interface && !v.IsNil():
		replace(v.Elem(), v.Set)
	case kind == reflect.Struct:
		for i := range v.NumField() {
			if v.Field(i).CanInterface() {
				walkEmpty(v.Field(i), write, visit)
			}
		}
	case (kind == reflect.Slice || kind == reflect.Array) && isComposite(v.Type().Elem()):
		for i := range v.Len() {
			walkEmpty(v.Index(i), write, visit)
		}
	case kind == reflect.Map && isComposite(v.Type().Elem()):
		for _, e := range sortedEntries(v) {
			replace(e.value, func(changed reflect.Value) { v.SetMapIndex(e.key, changed) })
		}
	}
}

func isComposite(t reflect.Type) bool {
	return slices.Contains([]reflect.Kind{reflect.Map, reflect.Slice, reflect.Array, reflect.Struct, reflect.Interface}, t.Kind())
}

type mapEntry struct {
	key, value reflect.Value
	encoded    []byte // the key
}

// sortedEntries leaves out keys such as NaN, whose values cannot be replaced.
func sortedEntries(m reflect.Value) (entries []mapEntry) {
	for key, value := range m.Seq2() {
		if key.Equal(key) {
			packed, _ := sim.Pack(key.Interface()) // only a nil key fails, and it sorts first
			entries = append(entries, mapEntry{key, value, append([]byte(packed.Type+"\x00"), packed.Data...)})
		}
	}
	slices.SortFunc(entries, func(a, b mapEntry) int { return bytes.Compare(a.encoded, b.encoded) })
	return entries
}
