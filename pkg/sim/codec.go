package sim

import (
	"fmt"
	"reflect"
	"slices"
	"sync"
	"time"
)

// Opaque is an encoded message: the name of its type and its canonical bytes. The grader
// uses it for messages whose types are defined only inside the sandbox.
type Opaque struct {
	Type string
	Data []byte
	Sigs []Signature
}

// Messages registers the types of the given values, so that Decode can decode them. A type
// is registered under its package and name, such as "raft.Vote", and under its import path
// and name, such as "example.com/mine/raft.Vote". If types from different packages share the
// first name, Faultline's keeps it, and the others are written with the second. Messages
// panics if a type cannot be used as a message, or if two types cannot be told apart.
func Messages(examples ...any) {
	for _, example := range examples {
		t := reflect.TypeOf(example)
		if err := messageType(t); err != nil {
			panic(fmt.Sprintf("sim.Messages: %v", err))
		}
		if _, err := planOf(t); err != nil {
			panic(fmt.Sprintf("sim.Messages: %v", err))
		}
		if err := register(t); err != nil {
			panic(fmt.Sprintf("sim.Messages: %v", err))
		}
	}
}

// messageType says why values of t cannot be messages, if they cannot.
func messageType(t reflect.Type) error {
	switch {
	case t == nil:
		return fmt.Errorf("a message must not be nil: send a value of a named type")
	case t.Kind() == reflect.Pointer:
		return fmt.Errorf("%v is a pointer: send the value, since a type switch on %v does not see %v", t, t.Elem(), t)
	case t.Name() == "":
		return fmt.Errorf("%v has no name: declare a type for the message", t)
	}
	return nil
}

// Encode returns a message's type name and its canonical binary encoding, in which equal
// values have equal bytes on every architecture. Integers are varints, strings and slices
// start with their length, and maps are sorted. A struct is its fields in order, or a zero
// byte if it has none. All NaNs have the same encoding, but −0 differs from 0. A pointer,
// function, channel or unexported field is an error.
func Encode(v any) (name string, data []byte, err error) {
	if o, ok := v.(Opaque); ok {
		return o.Type, o.Data, nil
	}
	if err := messageType(reflect.TypeOf(v)); err != nil {
		return "", nil, err
	}
	return encodeValue(v)
}

// Decode is the inverse of Encode. The type must have been registered with Messages, and
// the bytes must hold exactly one value of that type.
func Decode(name string, data []byte) (any, error) {
	t, err := messageNamed(name, "")
	if err != nil {
		return nil, err
	}
	into := reflect.New(t)
	if err := decodeInto(data, into.Elem(), nil); err != nil {
		return nil, fmt.Errorf("decode %s: %w", name, err)
	}
	return into.Elem().Interface(), nil
}

// encodeValue returns the name of a value's type, and its canonical bytes. It allocates once,
// instead of growing a slice.
func encodeValue(v any) (name string, data []byte, err error) {
	t := reflect.TypeOf(v)
	c, err := planOf(t)
	if err != nil {
		return writtenName(t), nil, err
	}
	buffer := scratch.Get().(*[]byte)
	defer scratch.Put(buffer)
	*buffer, err = c.write((*buffer)[:0], reflect.ValueOf(v))
	return c.nameOf(t), slices.Clone(*buffer), err
}

func appendValue(to []byte, v any) ([]byte, error) {
	value := reflect.ValueOf(v)
	plan, err := planOf(value.Type())
	if err != nil {
		return to, err
	}
	return plan.write(to, value)
}

// decodeInto trusts the signatures that are in the given set.
func decodeInto(data []byte, into reflect.Value, signed map[Signature]struct{}) error {
	in := &reader{data: data, signed: signed}
	return in.whole(into)
}

// whole reads one value and expects nothing after it.
func (in *reader) whole(into reflect.Value) error {
	plan, err := planOf(into.Type())
	if err != nil {
		return err
	}
	if err := plan.read(in, into); err != nil {
		return err
	}
	if len(in.data) > 0 {
		return fmt.Errorf("%d bytes too many", len(in.data))
	}
	return nil
}

// fingerprint is a 64-bit hash of a value's type and canonical bytes.
func fingerprint(v any) (uint64, error) {
	if v == nil {
		return 0, nil
	}
	c, err := planOf(reflect.TypeOf(v))
	if err != nil {
		return 0, err
	}
	buffer := scratch.Get().(*[]byte)
	defer scratch.Put(buffer)
	*buffer, err = c.write((*buffer)[:0], reflect.ValueOf(v))
	return hashBytes(c.typeHash, *buffer), err
}

var scratch = sync.Pool{New: func() any { return new([]byte) }}

// basic are the unnamed-package types that an interface in a message may hold
// without being registered.
var basic = map[string]reflect.Type{
	"bool": reflect.TypeFor[bool](), "string": reflect.TypeFor[string](),
	"int": reflect.TypeFor[int](), "int8": reflect.TypeFor[int8](), "int16": reflect.TypeFor[int16](),
	"int32": reflect.TypeFor[int32](), "int64": reflect.TypeFor[int64](),
	"uint": reflect.TypeFor[uint](), "uint8": reflect.TypeFor[uint8](), "uint16": reflect.TypeFor[uint16](),
	"uint32": reflect.TypeFor[uint32](), "uint64": reflect.TypeFor[uint64](),
	"float32": reflect.TypeFor[float32](), "float64": reflect.TypeFor[float64](),
	"time.Duration": reflect.TypeFor[time.Duration](), "sim.ID": reflect.TypeFor[ID](),
}

// decodeNamed decodes a value of a basic or registered type; see messageNamed for writtenBy.
func decodeNamed(name string, data []byte, writtenBy string) (any, error) {
	t, err := typeNamed(name, writtenBy)
	if err != nil {
		return nil, err
	}
	into := reflect.New(t).Elem()
	err = (&reader{data: data, writtenBy: writtenBy}).whole(into)
	return into.Interface(), err
}
