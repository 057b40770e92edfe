package simtest

import (
	"reflect"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// cloneMessage returns a message that shares no slice or map with the original. Encoding and
// decoding it would need its types to be registered, and would turn an empty map into nil.
func cloneMessage(message any) any { return clone(reflect.ValueOf(message)).Interface() }

func clone(v reflect.Value) reflect.Value {
	fresh := reflect.New(v.Type()).Elem()
	fresh.Set(v)
	if v.IsZero() {
		return fresh
	}
	switch v.Kind() {
	case reflect.Interface:
		fresh.Set(clone(v.Elem()))
	case reflect.Struct:
		for i := range v.NumField() {
			if fresh.Field(i).CanSet() {
				fresh.Field(i).Set(clone(v.Field(i)))
			}
		}
	case reflect.Slice:
		fresh.Set(reflect.MakeSlice(v.Type(), v.Len(), v.Len()))
		fallthrough
	case reflect.Array:
		for i := range v.Len() {
			fresh.Index(i).Set(clone(v.Index(i)))
		}
	case reflect.Map:
		fresh.Set(reflect.MakeMap(v.Type()))
		for key, value := range v.Seq2() {
			fresh.SetMapIndex(key, clone(value))
		}
	}
	return fresh
}

func isOfWorld(t reflect.Type) bool {
	return t == reflect.TypeFor[sim.Env]() || t == reflect.TypeFor[sim.Disk]()
}

// sameData is like reflect.DeepEqual, but ignores functions and Envs, which differ between any
// two worlds, and does not tell nil from empty.
func sameData(a, b any) bool {
	return comparison{followed: map[[2]uintptr]bool{}}.same(reflect.ValueOf(a), reflect.ValueOf(b))
}

type comparison struct {
	followed     map[[2]uintptr]bool // pairs of pointers
	ignoresTimes bool                // any two values of type time.Duration are the same
}

func (c comparison) same(a, b reflect.Value) bool {
	if !a.IsValid() || !b.IsValid() || a.Type() != b.Type() {
		return !a.IsValid() && !b.IsValid()
	}
	if c.ignoresTimes && a.Type() == reflect.TypeFor[time.Duration]() {
		return true
	}
	switch a.Kind() {
	case reflect.Func, reflect.Chan, reflect.UnsafePointer:
		return true
	case reflect.Interface:
		return isOfWorld(a.Type()) || c.same(a.Elem(), b.Elem())
	case reflect.Pointer:
		pair := [2]uintptr{a.Pointer(), b.Pointer()}
		followed := c.followed[pair]
		c.followed[pair] = true
		return followed || pair[0] == pair[1] || c.same(a.Elem(), b.Elem())
	case reflect.Struct:
		return c.sameParts(a.NumField(), a.Field, b.Field)
	case reflect.Slice, reflect.Array:
		return a.Len() == b.Len() && c.sameParts(a.Len(), a.Index, b.Index)
	case reflect.Map:
		for key, value := range a.Seq2() {
			if key.Kind() != reflect.Pointer && !c.same(value, b.MapIndex(key)) {
				return false
			}
		}
		return a.Len() == b.Len()
	}
	return a.Equal(b) || !a.Equal(a) && !b.Equal(b) // NaN differs from itself
}

func (c comparison) sameParts(n int, a, b func(int) reflect.Value) bool {
	for i := range n {
		if !c.same(a(i), b(i)) {
			return false
		}
	}
	return true
}
