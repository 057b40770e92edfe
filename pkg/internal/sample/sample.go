// Package sample decides how much the tests try. `go test -short` skips the tests
// that call Long. A plain `go test` skips those that call EndToEnd, and tries one in
// eight of the cases that take long; the commit decides which. With FAULTLINE_FULL,
// the tests try everything.
package sample

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strconv"
	"strings"
	"sync"
	"testing"
)

const (
	period  = 8    // the usual sample has one in so many cases
	samples = 1000 // a commit chooses one of so many samples
)

// All reports whether every case is tried.
func All() bool { return os.Getenv("FAULTLINE_FULL") != "" }

// Has reports whether case number i is in this commit's sample, and records its name if not.
// A list of fewer than eight cases may have none in the sample; use Of to get at least one.
func Has(t testing.TB, i int, name string) bool {
	t.Helper()
	if All() || i%period == rotation(t)%period {
		return true
	}
	leaveOut(t, name)
	return false
}

// Of returns this commit's sample of a list, and records the names of the other cases.
// The sample is empty only if the list is.
func Of[T any](t testing.TB, list []T) []T {
	t.Helper()
	return every(t, list, min(period, len(list)))
}

// One is like Of, but the sample is a single case. It is for costly cases that .ci/run tries in full.
func One[T any](t testing.TB, list []T) []T {
	t.Helper()
	return every(t, list, len(list))
}

// every returns the cases that are step apart, from a start that depends on the sample.
func every[T any](t testing.TB, list []T, step int) []T {
	t.Helper()
	if All() || len(list) < 2 {
		return list
	}
	var tried []T
	var others []string
	for i, x := range list {
		if i%step == rotation(t)%step {
			tried = append(tried, x)
		} else {
			others = append(others, name(i, x))
		}
	}
	leaveOut(t, fmt.Sprintf("%d of %d cases (%s)", len(others), len(list), strings.Join(others, "; ")))
	return tried
}

// name returns what the record calls case number i: the case itself if it is a
// string, its field name, Name or ID if it has one, and otherwise its number.
func name(i int, x any) string {
	v := reflect.Indirect(reflect.ValueOf(x))
	if v.Kind() == reflect.Struct {
		v = v.FieldByNameFunc(func(field string) bool { return strings.EqualFold(field, "name") || field == "ID" })
	}
	if v.Kind() == reflect.String && v.String() != "" {
		return v.String()
	}
	return "number " + strconv.Itoa(i)
}

// Whole skips a test, and records that, unless every case is tried.
func Whole(t testing.TB) {
	t.Helper()
	Long(t)
	if !All() {
		leaveOut(t, "the whole test")
		t.Skip("it takes long: set FAULTLINE_FULL=1 to run it")
	}
}

// EndToEnd skips a test unless the flag -run selects it, -update is to rewrite its files,
// or every case is tried. It is for a test that takes seconds because it drives the sandbox,
// a kernel, real processes or a whole search. .ci/run passes `-run .`, which selects them all.
func EndToEnd(t testing.TB) {
	t.Helper()
	Long(t)
	if !All() && !changed("test.run") && !changed("update") {
		t.Skip("it is an end-to-end test: select it with -run, or all of them with `-run .`")
	}
}

// changed reports whether the test program has this flag, and was given a value other than its default.
func changed(name string) bool {
	f := flag.Lookup(name)
	return f != nil && f.Value.String() != f.DefValue
}

// Long skips a test under -short. Call it before starting a kernel, the Go
// toolchain or a browser, and in a test that takes seconds.
func Long(t testing.TB) {
	t.Helper()
	if testing.Short() {
		t.Skip("it is too slow for -short")
	}
	ballast()
}

// ballast makes garbage collections rarer. A simulation allocates much but keeps little,
// so without it the collector takes a fifth of a long test's time. Unlike a higher GOGC,
// it does not multiply the memory of a test that keeps much.
var ballast = sync.OnceValue(func() []byte { return make([]byte, 16<<20) })

// Size returns how many of n random cases are tried.
func Size(n int) int {
	if All() {
		return n
	}
	return n / period
}

// Seed returns the first seed for a test of a correct protocol, which every seed must
// pass. It is FAULTLINE_SEED, or 1 if that is not set. The test's log names it.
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

// rotation returns the number of the sample.
func rotation(t testing.TB) int {
	t.Helper()
	text := os.Getenv("FAULTLINE_SAMPLE")
	if text == "" {
		return commit() % samples
	}
	n, err := strconv.ParseUint(text, 10, 31)
	if err != nil {
		t.Fatalf("FAULTLINE_SAMPLE is %q, but must be a number from 0 up", text)
	}
	return int(n)
}

// commit returns the first digits of HEAD's hash as a number, or 0 without git or a repository.
var commit = sync.OnceValue(func() int {
	out, err := exec.Command("git", "rev-parse", "--git-path", "logs/HEAD", "HEAD").Output()
	log, hash, _ := strings.Cut(string(out), "\n")
	if err != nil || len(hash) < 7 {
		return 0
	}
	// The go command discards a cached result when a file of the module that the
	// test looked at has changed, and this one changes whenever HEAD moves.
	_, _ = os.Stat(log)
	n, _ := strconv.ParseInt(hash[:7], 16, 32)
	return int(n)
})

// leaveOut logs what a test does not try, and appends it to the file that
// FAULTLINE_LEFT_OUT names, because `go test` hides the log of a test that passes.
func leaveOut(t testing.TB, what string) {
	t.Helper()
	t.Logf("left out with FAULTLINE_SAMPLE=%d: %s", rotation(t), what)
	path := os.Getenv("FAULTLINE_LEFT_OUT")
	if path == "" {
		return
	}
	file, err := os.OpenFile(path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if _, err := fmt.Fprintf(file, "sample %d, %s, %s: %s\n", rotation(t), folder, t.Name(), what); err != nil {
		t.Fatal(err)
	}
}

// folder is the name of the tested package's folder, read before any test can leave it.
var folder = func() string {
	dir, _ := os.Getwd()
	return filepath.Base(dir)
}()
