// Package sample decides how much the tests try. A test is quick unless it calls [Slow], and
// slow tests run with the build tag slow. A test with very many cases tries a fixed sample of
// them. The build tag full runs the slow tests too, and makes every sample complete.
package sample

import (
	"flag"
	"os"
	"strconv"
	"sync"
	"testing"
)

const period = 8 // a sample has one in so many cases

// Slow skips a test unless slow tests were asked for. Besides the build tags, the flags -run
// and -update ask for them, so that a test that is named never passes without running.
func Slow(t testing.TB) {
	t.Helper()
	if Quick() {
		t.Skip("it is a slow test: run it with -tags slow, or name it with -run")
	}
}

// Quick reports whether this run skips the slow tests.
func Quick() bool { return !slow && !changed("test.run") && !changed("update") }

// changed reports whether the test program has this flag, and was given a value other than its default.
func changed(name string) bool {
	f := flag.Lookup(name)
	return f != nil && f.Value.String() != f.DefValue
}

// All reports whether every case is tried.
func All() bool { return full }

// Of returns the sample of a list, which is empty only if the list is.
func Of[T any](t testing.TB, list []T) []T {
	t.Helper()
	return every(t, list, min(period, len(list)))
}

// One is like Of, but the sample is a single case.
func One[T any](t testing.TB, list []T) []T {
	t.Helper()
	return every(t, list, len(list))
}

// every returns the middle case of each group of step cases. The first case of a
// list is often the least typical one, such as the tour among the lessons.
func every[T any](t testing.TB, list []T, step int) []T {
	t.Helper()
	if full || len(list) < 2 {
		return list
	}
	var tried []T
	for i := (step - 1) / 2; i < len(list); i += step {
		tried = append(tried, list[i])
	}
	t.Logf("trying %d of %d cases; -tags full tries all", len(tried), len(list))
	return tried
}

// Size returns how many of n random cases are tried.
func Size(n int) int {
	if full {
		return n
	}
	return n / period
}

// Seed returns the first seed for a random test, which every seed must pass. It is
// FAULTLINE_SEED, or 1 if that is not set. The test's log names it.
func Seed(t testing.TB) uint64 {
	t.Helper()
	text := os.Getenv("FAULTLINE_SEED")
	if text == "" {
		return 1
	}
	first, err := strconv.ParseUint(text, 10, 62)
	if err != nil || first == 0 {
		t.Fatalf("FAULTLINE_SEED is %q, but must be a positive number below 2^62", text)
	}
	t.Logf("to repeat these runs, set FAULTLINE_SEED=%d", first)
	return first
}

var seeding sync.Once // rapid has one seed for the whole test program

// Seeded makes package rapid begin at [Seed], unless -rapid.seed gives another seed, and returns t.
// Every property test passes its result to rapid.Check, which would otherwise choose a random seed.
func Seeded(t *testing.T) *testing.T {
	t.Helper()
	first := strconv.FormatUint(Seed(t), 10)
	seeding.Do(func() {
		if f := flag.Lookup("rapid.seed"); f != nil && f.Value.String() == "0" {
			_ = f.Value.Set(first) // it takes any number
		}
	})
	return t
}
