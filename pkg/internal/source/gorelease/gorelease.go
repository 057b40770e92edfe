// Package gorelease decides which release of Go does Faultline's work. Start with [Use].
//
// These parts depend on formats that Go may change in any release:
//
//   - pkg/lab/toolchain reads export data with go/importer, and calls the compiler and linker.
//   - pkg/internal/site splits archives, edits the compiler's sources, and ships an importer to the browser.
//   - pkg/internal/site/prebuilt bundles wasm_exec.js, and calls the linker.
//   - pkg/internal/grading/sandbox lists the runtime's cold functions, rewrites modules, serves the build cache,
//     and calls the compiler and linker.
//   - pkg/internal/grading/oral and pkg/internal/grading/validate read export data with x/tools.
//
// They run only with a tested release. A program that reads export data must also have been
// built by the release that wrote it, since its importer and type checker are part of Go; see [Own].
//
// The package is compiled before the first start prints anything, so it imports little.
package gorelease

import (
	"cmp"
	"os"
	"runtime"
	"slices"
	"strings"
	"sync"
)

// tested has a version of each release that is tested, the newest last. To add a release,
// follow "Support a new release of Go" in docs/internals/recipes.md.
var tested = []string{"go1.27.5"}

// TestedVariable is the environment variable that names a version to use in place of the tested ones.
const TestedVariable = "FAULTLINE_TESTED_GO"

// Tested returns the version that takes the place of an untested one.
func Tested() string { return cmp.Or(os.Getenv(TestedVariable), tested[len(tested)-1]) }

// IsTested reports whether a version belongs to a tested release. Patch releases keep the formats.
func IsTested(version string) bool {
	list := tested
	if named := os.Getenv(TestedVariable); named != "" {
		list = []string{named}
	}
	return slices.ContainsFunc(list, func(t string) bool { return SameRelease(t, version) })
}

// SameRelease reports whether two versions differ at most in their patch numbers.
func SameRelease(a, b string) bool { return release(a) != "" && release(a) == release(b) }

// release returns go1.27 for go1.27.3 or go1.27rc1, and "" for text that names no version.
func release(version string) string {
	_, rest, _ := strings.Cut(version, "go1.")
	minor := strings.TrimSuffix(rest, strings.TrimLeft(rest, "0123456789"))
	if minor == "" {
		return ""
	}
	return "go1." + minor
}

// plain returns a version without what a vendor or an experiment has added, as in "go1.26.8 X:jsonv2".
func plain(version string) string {
	version, _, _ = strings.Cut(strings.TrimPrefix(version, "devel "), " ")
	version, _, _ = strings.Cut(version, "-")
	return version
}

// builtVariable tells a program that was just rebuilt which version it was built for.
const builtVariable = "FAULTLINE_BUILT_WITH"

// Own returns the version of Go that built this program.
func Own() string { return own() }

var own = sync.OnceValue(func() string {
	defer os.Unsetenv(builtVariable) // It says nothing about this program's children.
	return cmp.Or(os.Getenv(builtVariable), plain(runtime.Version()))
})

// BuiltWith returns the entry for the environment of a program that g has just built. With it,
// the program does not rebuild itself forever if the go command misreports its version.
func BuiltWith(g Go) string { return builtVariable + "=" + g.Version }
