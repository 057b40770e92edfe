package explore

import (
	"fmt"
	"math"
	"math/bits"
	"reflect"
)

// digest is a running fingerprint of a value. Equal values have equal digests
// in every process of one program, whatever their addresses.
type digest uint64

// add takes in a word: one multiplication to 128 bits, its halves joined, as in
// the hash functions of the wyhash family.
func (d *digest) add(word uint64) {
	hi, lo := bits.Mul64(uint64(*d)^word^0xa0761d6478bd642f, bits.RotateLeft64(word, 32)^0xe7037ed1a0b428db)
	*d = digest(hi ^ lo ^ bits.RotateLeft64(uint64(*d), 23))
}

// sum is the fingerprint, every bit of which depends on every bit of the value:
// that of a whole state is the sum of those of its parts.
func (d digest) sum() uint64 {
	z := uint64(d)
	z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9
	z = (z ^ (z >> 27)) * 0x94d049bb133111eb
	return z ^ (z >> 31)
}

func (d *digest) text(s string) {
	d.add(uint64(len(s)))
	word := uint64(0)
	for i := range len(s) {
		if word = word<<8 | uint64(s[i]); i%8 == 7 {
			d.add(word)
		}
	}
	d.add(word)
}

// memory recognises what a node or a message holds, unexported fields included.
// It goes by content, and notes where that lies.
type memory struct {
	*inspector
	above    []pointer // those that lead to the present value, so that a circle ends
	within   uint64    // tells the entries of different maps apart, whose digests start again
	field    string    // the innermost one that holds the present value
	spans    []span
	closures []closure
	keys     int // of the largest map

	ambiguous []uint64 // places that several entries of a map have in common
}

type pointer struct {
	at   uintptr
	kind reflect.Type
}

func (m *memory) value(d *digest, v reflect.Value) error {
	switch v.Kind() {
	case reflect.Invalid:
		d.add(0)
	case reflect.Bool:
		if v.Bool() {
			d.add(1)
		} else {
			d.add(2)
		}
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		d.add(uint64(v.Int()))
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64, reflect.Uintptr:
		d.add(v.Uint())
	case reflect.Float32, reflect.Float64:
		d.add(math.Float64bits(v.Float()))
	case reflect.Complex64, reflect.Complex128:
		d.add(math.Float64bits(real(v.Complex())))
		d.add(math.Float64bits(imag(v.Complex())))
	case reflect.String:
		d.text(v.String())
	case reflect.Struct:
		return m.structure(d, v)
	case reflect.Slice, reflect.Array:
		return m.list(d, v)
	case reflect.Map:
		return m.table(d, v)
	case reflect.Interface:
		if v.IsNil() {
			d.add(0)
			return nil
		}
		m.addType(d, v.Elem().Type())
		return m.value(d, v.Elem())
	case reflect.Pointer:
		return m.pointed(d, v)
	case reflect.Func:
		m.function(d, v)
	default: // channels, unsafe pointers
		if v.IsNil() {
			d.add(0)
			return nil
		}
		return fmt.Errorf(" is a %v, whose contents cannot be inspected: store plain data instead, or tag the field `explore:\"-\"` if it has no effect on what the node does", v.Type())
	}
	return nil
}

func (m *memory) structure(d *digest, v reflect.Value) error {
	if known, err := m.standard(d, v); known {
		return err
	}
	outer := m.field
	for i, f := range m.layout(v.Type()).fields {
		if m.field = f.name; f.ignored {
			continue
		}
		if err := m.value(d, exposed(v, i)); err != nil {
			return fmt.Errorf(".%s%w", v.Type().Field(i).Name, err)
		}
	}
	m.field = outer
	return nil
}

func (m *memory) list(d *digest, v reflect.Value) error {
	if v.Kind() == reflect.Slice && v.IsNil() {
		d.add(math.MaxUint64)
		return nil
	}
	d.add(uint64(v.Len()))
	if v.Kind() == reflect.Slice {
		m.refers(d, v, uintptr(v.Cap())*v.Type().Elem().Size())
	}
	for i := range v.Len() {
		if err := m.value(d, v.Index(i)); err != nil {
			return err
		}
	}
	return nil
}

// table adds up its entries, so that their order makes no difference.
func (m *memory) table(d *digest, v reflect.Value) error {
	if v.IsNil() {
		d.add(math.MaxUint64)
		return nil
	}
	m.refers(d, v, 1)
	m.keys = max(m.keys, v.Len())
	defer func(outer uint64) { m.within = outer }(m.within)
	m.within = m.place(d)
	sum := uint64(0)
	var entries map[digest]bool // those whose keys hold pointers
	for it := v.MapRange(); it.Next(); {
		var entry digest
		first := len(m.spans)
		if err := m.value(&entry, it.Key()); err != nil {
			return err
		}
		pointers := len(m.spans) > first
		if err := m.value(&entry, it.Value()); err != nil {
			return err
		}
		if pointers { // different keys may have equal contents, so only the whole entry names a place
			for i := first; i < len(m.spans); i++ {
				m.spans[i].place = hashPair(m.spans[i].place, entry.sum())
			}
			if entries[entry] {
				for _, s := range m.spans[first:] {
					m.ambiguous = append(m.ambiguous, s.place)
				}
			} else if entries == nil {
				entries = map[digest]bool{}
			}
			entries[entry] = true
		}
		sum += entry.sum()
	}
	d.add(uint64(v.Len()))
	d.add(sum)
	return nil
}

func (m *memory) pointed(d *digest, v reflect.Value) error {
	if v.IsNil() || v.Type() == reflect.TypeFor[*env]() || v.Type() == reflect.TypeFor[*envDisk]() {
		d.add(0) // what an Env holds is compared elsewhere
		return nil
	}
	p := pointer{v.Pointer(), v.Type()}
	for i := range m.above {
		if m.above[i] == p {
			d.add(uint64(len(m.above)-i) + 1) // 0 is nil, and 1 is a new target
			return nil
		}
	}
	m.above = append(m.above, p)
	defer func() { m.above = m.above[:len(m.above)-1] }()
	d.add(1)
	m.refers(d, v, v.Type().Elem().Size())
	return m.value(d, v.Elem())
}

// addData adds a value that is not part of a node, such as a message.
func (m *memory) addData(d *digest, v any) error {
	err := m.add(d, v)
	if err == nil && len(m.closures) > 0 {
		return fmt.Errorf("%s is a closure, whose captured values cannot be inspected: use plain data instead", m.closures[0].field)
	}
	return err
}

// hasReferences says whether a value refers to memory that a node could change later.
func (in *inspector) hasReferences(v any) bool {
	m := memory{inspector: in}
	return m.add(new(digest), v) == nil && len(m.spans) > 0
}

func (m *memory) add(d *digest, v any) error {
	t := reflect.TypeOf(v)
	if t == nil {
		d.add(0)
		return nil
	}
	m.addType(d, t)
	m.field = m.layout(t).name
	if err := m.value(d, reflect.ValueOf(v)); err != nil {
		return fmt.Errorf("%v%w", t, err)
	}
	return nil
}
