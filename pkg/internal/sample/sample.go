// Package sample decides how much tests try: `go test ./...` a part of what
// takes long, and .ci/full, which sets FAULTLINE_FULL, all of it.
package sample

import (
	"os"
	"testing"
)

// All says whether everything is tried.
func All() bool { return os.Getenv("FAULTLINE_FULL") != "" }

// Has says whether case number i of many is tried: one in eight is.
func Has(i int) bool { return All() || i%8 == 0 }

// Of is what is tried of a list.
func Of[T any](list []T) []T {
	var some []T
	for i, x := range list {
		if Has(i) {
			some = append(some, x)
		}
	}
	return some
}

// Whole leaves a test to .ci/full.
func Whole(t testing.TB) {
	t.Helper()
	if !All() {
		t.Skip("takes long: .ci/full runs it")
	}
}

// Size is how many of n random cases are tried: one in eight.
func Size(n int) int {
	if All() {
		return n
	}
	return n / 8
}
