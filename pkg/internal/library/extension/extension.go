// Package extension holds the experiments, protocols and mutants that a user's program has
// passed to cli.MainWith. The packages that look names up append them to their own lists.
// The lists are keyed by type, since this package cannot import the packages that read it.
package extension

import (
	"reflect"
	"sync"
)

var lists sync.Map // the type T → []T

// Set replaces the user's values of type T.
func Set[T any](values []T) { lists.Store(reflect.TypeFor[T](), values) }

// Get returns the user's values of type T. The caller must not modify them.
func Get[T any]() []T {
	found, _ := lists.Load(reflect.TypeFor[T]())
	values, _ := found.([]T)
	return values
}

// Clear removes the user's values of all types.
func Clear() { lists.Clear() }
