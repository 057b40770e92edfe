// Package fields reads Go values for display without changing them. It copes with
// unexported fields, cycles, maps and large values. [Reader.Text] writes a value on
// one line, and a [Tree] reports which parts of a value have changed.
//
// The only methods that it calls are the String methods of numbers and strings, such
// as those of enumerations, and it calls them on copies.
package fields

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	maxText  = 240 // bytes of one line
	maxDepth = 8
)

// Reader turns values into text.
type Reader struct {
	// Names are shown in place of values of type sim.ID.
	Names []string

	types map[reflect.Type]*layout
	path  []pointer // the pointers that lead to the value being read
	buf   []byte
}

type pointer struct {
	address uintptr
	to      reflect.Type
}

// layout is what the Reader remembers about a type.
type layout struct {
	fields   []field
	hidden   bool             // it holds no data, or belongs to the simulator
	stringer bool             // it is a number or a string with a String method
	words    map[int64]string // what String has returned for integers
}

type field struct {
	index    int
	name     string
	embedded bool
}

func (r *Reader) layout(t reflect.Type) *layout {
	if l := r.types[t]; l != nil {
		return l
	}
	if r.types == nil {
		r.types = map[reflect.Type]*layout{}
	}
	l := &layout{}
	r.types[t] = l
	switch t.Kind() {
	case reflect.Func, reflect.Chan, reflect.UnsafePointer:
		l.hidden = true
	case reflect.Pointer:
		l.hidden = r.layout(t.Elem()).hidden
	case reflect.Struct:
		l.hidden = t == reflect.TypeFor[sim.World]() || t == reflect.TypeFor[sim.Rand]() || t.PkgPath() == "sync"
		for i := 0; i < t.NumField() && !l.hidden; i++ {
			if f := t.Field(i); f.Name != "_" && !r.layout(f.Type).hidden {
				l.fields = append(l.fields, field{i, f.Name, f.Anonymous})
			}
		}
		l.hidden = l.hidden || t.NumField() > 0 && len(l.fields) == 0
	case reflect.Interface:
		l.hidden = t == reflect.TypeFor[sim.Env]() || t == reflect.TypeFor[sim.Disk]()
	case reflect.Slice, reflect.Array, reflect.Map:
	default:
		l.stringer = t.Implements(reflect.TypeFor[fmt.Stringer]())
	}
	return l
}

// Text returns the value on one line, such as Vote{Term: 3, Granted: true}. A long
// line ends in an ellipsis.
func (r *Reader) Text(value any) string {
	if shown, ok := value.(sim.Shown); ok {
		return Shorten(shown.Text, maxText)
	}
	v := reflect.ValueOf(value)
	text := string(r.line(v, true))
	if v.IsValid() && v.Kind() != reflect.Struct && v.Type().PkgPath() != "" && !r.layout(v.Type()).stringer {
		return TypeName(value) + "(" + text + ")"
	}
	return text
}

// TypeName returns the name of the value's type, without its package.
func TypeName(value any) string {
	name := fmt.Sprintf("%T", value)
	switch v := value.(type) {
	case sim.Shown:
		name = v.Type
	case sim.Opaque:
		name = v.Type
	}
	name, _, _ = strings.Cut(name, "[")
	return cmp.Or(name[strings.LastIndexByte(name, '.')+1:], "list")
}

// Shorten cuts a text to at most that many bytes, and marks the cut with an ellipsis.
func Shorten(text string, limit int) string {
	if len(text) <= limit {
		return text
	}
	for limit > 0 && !utf8.RuneStart(text[limit]) {
		limit--
	}
	return text[:limit] + "…"
}

// line returns the value's text in a buffer that the next call reuses.
func (r *Reader) line(v reflect.Value, named bool) []byte {
	r.buf = r.buf[:0]
	r.write(v, named, 0)
	if len(r.buf) > maxText {
		r.buf = append(r.buf[:0], Shorten(string(r.buf), maxText)...)
	}
	return r.buf
}

func (r *Reader) put(text string) { r.buf = append(r.buf, text...) }

// write appends a value. If named is set, a struct starts with the name of its type.
func (r *Reader) write(v reflect.Value, named bool, depth int) {
	switch {
	case !v.IsValid():
		r.put("nil")
		return
	case depth > maxDepth || len(r.buf) > maxText:
		r.put("…")
		return
	}
	switch v.Kind() {
	case reflect.Interface:
		r.write(v.Elem(), true, depth)
	case reflect.Pointer:
		if !r.enter(v) {
			r.put("(cycle)")
			return
		}
		r.write(v.Elem(), named, depth+1)
		r.leave()
	case reflect.Struct:
		r.writeStruct(v, named, depth)
	case reflect.Slice, reflect.Array:
		r.writeList(v, depth)
	case reflect.Map:
		r.writeMap(v, depth)
	default:
		r.writeScalar(v)
	}
}

// enter adds a pointer to the path. It returns false if the pointer is on it already.
func (r *Reader) enter(v reflect.Value) bool {
	p := pointer{v.Pointer(), v.Type()}
	if slices.Contains(r.path, p) {
		return false
	}
	r.path = append(r.path, p)
	return true
}

func (r *Reader) leave() { r.path = r.path[:len(r.path)-1] }

func (r *Reader) writeStruct(v reflect.Value, named bool, depth int) {
	l := r.layout(v.Type())
	if v.Type() == reflect.TypeFor[sim.Signature]() {
		r.put("signed by ")
		r.writeScalar(v.Field(0))
		return
	}
	if name, _, _ := strings.Cut(v.Type().Name(), "["); named && name != "" {
		if r.put(name); len(l.fields) == 0 {
			return
		}
	}
	r.put("{")
	for i, f := range l.fields {
		if i > 0 {
			r.put(", ")
		}
		r.put(f.name)
		r.put(": ")
		r.write(v.Field(f.index), false, depth+1)
	}
	r.put("}")
}

func isBytes(t reflect.Type) bool { return t.Elem() == reflect.TypeFor[byte]() }

func (r *Reader) writeList(v reflect.Value, depth int) {
	if isBytes(v.Type()) && v.Len() > 0 {
		const shown = 8
		for i := range min(v.Len(), shown) {
			r.buf = hex.AppendEncode(r.buf, []byte{byte(v.Index(i).Uint())})
		}
		if v.Len() > shown {
			r.put("… (" + strconv.Itoa(v.Len()) + " bytes)")
		}
		return
	}
	r.put("[")
	for i := 0; i < v.Len() && len(r.buf) <= maxText; i++ {
		if i > 0 {
			r.put(", ")
		}
		r.write(v.Index(i), false, depth+1)
	}
	r.put("]")
}

func (r *Reader) writeMap(v reflect.Value, depth int) {
	if v.IsNil() { // unlike an empty map, it panics at an assignment
		r.put("nil")
		return
	}
	r.put("{")
	for i, e := range r.entries(v, depth) {
		if len(r.buf) > maxText {
			break
		}
		if i > 0 {
			r.put(", ")
		}
		r.put(e.name)
		if e.value.Type().Size() > 0 { // otherwise the map is a set
			r.put(": ")
			r.write(e.value, false, depth+1)
		}
	}
	r.put("}")
}

type entry struct {
	name       string
	key, value reflect.Value
}

// entries returns a map's entries in the order of their keys.
func (r *Reader) entries(v reflect.Value, depth int) []entry {
	list := make([]entry, 0, v.Len())
	outer := r.buf
	r.buf = nil
	for it := v.MapRange(); it.Next(); {
		r.buf = r.buf[:0]
		r.write(it.Key(), false, depth+1)
		list = append(list, entry{string(r.buf), it.Key(), it.Value()})
	}
	r.buf = outer
	slices.SortFunc(list, func(a, b entry) int {
		switch {
		case a.key.CanInt():
			return cmp.Compare(a.key.Int(), b.key.Int())
		case a.key.CanUint():
			return cmp.Compare(a.key.Uint(), b.key.Uint())
		}
		return cmp.Compare(a.name, b.name)
	})
	return list
}

func (r *Reader) writeScalar(v reflect.Value) {
	switch l := r.layout(v.Type()); {
	case v.Type() == reflect.TypeFor[sim.ID]() && v.Int() >= 0 && int(v.Int()) < len(r.Names):
		r.put(r.Names[v.Int()])
	case v.Type() == reflect.TypeFor[time.Duration]() && time.Duration(v.Int()) < -century:
		r.put("long ago") // protocols use such a time for something that has never happened
	case l.stringer:
		r.put(l.word(v))
	case v.CanInt():
		r.buf = strconv.AppendInt(r.buf, v.Int(), 10)
	case v.CanUint():
		r.buf = strconv.AppendUint(r.buf, v.Uint(), 10)
	case v.CanFloat():
		r.buf = strconv.AppendFloat(r.buf, v.Float(), 'g', -1, v.Type().Bits())
	case v.Kind() == reflect.Bool:
		r.buf = strconv.AppendBool(r.buf, v.Bool())
	case v.Kind() == reflect.String:
		r.buf = strconv.AppendQuote(r.buf, Shorten(v.String(), maxText))
	case v.CanComplex():
		r.put(strconv.FormatComplex(v.Complex(), 'g', -1, 128))
	default:
		r.put("(" + v.Kind().String() + ")")
	}
}

// word returns what the String method says about a copy of the value. Package fmt
// turns a panic in that method into text.
func (l *layout) word(v reflect.Value) string {
	var key int64
	switch {
	case v.CanInt():
		key = v.Int()
	case v.CanUint():
		key = int64(v.Uint())
	}
	if word, known := l.words[key]; known {
		return word
	}
	c := reflect.New(v.Type()).Elem()
	switch {
	case v.CanInt():
		c.SetInt(v.Int())
	case v.CanUint():
		c.SetUint(v.Uint())
	case v.CanFloat():
		c.SetFloat(v.Float())
	case v.CanComplex():
		c.SetComplex(v.Complex())
	case v.Kind() == reflect.Bool:
		c.SetBool(v.Bool())
	default:
		c.SetString(v.String())
	}
	word := fmt.Sprint(c.Interface())
	if v.CanInt() || v.CanUint() {
		if l.words == nil {
			l.words = map[int64]string{}
		}
		l.words[key] = word
	}
	return word
}

const century = 100 * 365 * 24 * time.Hour
