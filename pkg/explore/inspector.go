package explore

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
	"unsafe"
)

// inspector is what one search knows about the types whose values it compares.
type inspector struct {
	ignore []string                  // Space.Ignore
	shared map[unsafe.Pointer]uint64 // see findShared
	types  sync.Map                  // reflect.Type → *layout

	lock    sync.Mutex
	names   map[string]uint64 // how many types have each name
	ignored []string          // the fields that have been left out
}

// layout describes a type.
type layout struct {
	name   string
	unique string // the name, with a number if other types with this name came before it
	fields []field
}

type field struct {
	name    string // with its struct's: "main.Server.log"
	ignored bool
}

func (in *inspector) layout(t reflect.Type) *layout {
	if l, known := in.types.Load(t); known {
		return l.(*layout)
	}
	in.lock.Lock()
	defer in.lock.Unlock()
	if l, known := in.types.Load(t); known {
		return l.(*layout)
	}
	l := &layout{name: t.String(), unique: t.String()}
	if twins := in.names[l.name]; twins > 0 {
		l.unique += "#" + strconv.FormatUint(twins, 10)
	}
	in.names[l.name]++
	for i := 0; t.Kind() == reflect.Struct && i < t.NumField(); i++ {
		f := field{name: l.name + "." + t.Field(i).Name}
		if f.ignored = t.Field(i).Tag.Get("explore") == "-" || slices.Contains(in.ignore, f.name); f.ignored {
			in.ignored = append(in.ignored, f.name)
		}
		l.fields = append(l.fields, f)
	}
	in.types.Store(t, l)
	return l
}

// addType adds the type of a value in an interface.
func (in *inspector) addType(d *digest, t reflect.Type) {
	d.text(in.layout(t).unique)
}

// addressable returns v, or a copy of it that has an address.
func addressable(v reflect.Value) reflect.Value {
	if v.CanAddr() {
		return v
	}
	copied := reflect.New(v.Type()).Elem()
	copied.Set(v)
	return copied
}

// exposed returns a field of a struct as if it were exported.
func exposed(structure reflect.Value, i int) reflect.Value {
	f := structure.Field(i)
	if f.CanInterface() || f.Kind() <= reflect.Complex128 || f.Kind() == reflect.String {
		return f
	}
	return reflect.NewAt(f.Type(), addressable(structure).Field(i).Addr().UnsafePointer()).Elem()
}

// standard adds a struct of the standard library whose fields are not its contents. It
// says whether v is one.
func (m *memory) standard(d *digest, v reflect.Value) (known bool, err error) {
	switch t := v.Type(); {
	case t == reflect.TypeFor[time.Location](): // it fills in its fields when it is first used
		zone := addressable(v).Addr().Interface().(*time.Location)
		_, offset := time.Unix(0, 0).In(zone).Zone()
		d.text(zone.String())
		d.add(uint64(offset))
	case t == reflect.TypeFor[sync.Map]():
		entries := map[any]any{}
		for key, value := range addressable(v).Addr().Interface().(*sync.Map).Range {
			entries[key] = value
		}
		err = m.table(d, reflect.ValueOf(entries))
	case t.PkgPath() == "sync/atomic" && strings.HasPrefix(t.Name(), "Pointer["): // its first field is a [0]*T
		target := t.Field(0).Type.Elem().Elem()
		err = m.value(d, reflect.NewAt(target, v.Field(t.NumField()-1).UnsafePointer()))
	case t.Name() == "Logger" && (t.PkgPath() == "log" || t.PkgPath() == "log/slog"): // a node only writes to it
	default:
		return false, nil
	}
	return true, err
}
