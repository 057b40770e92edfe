package toolchain

import (
	"cmp"
	"path"
	"slices"
	"strings"
)

// Directory lists the packages that a cell may use by name, without an import.
type Directory struct {
	Packages []string // of the module
	Standard []string // of the standard library
}

// Importable returns the paths that are not kept for a library's own use.
func Importable(paths []string) []string {
	return slices.DeleteFunc(slices.Clone(paths), func(p string) bool {
		return slices.Contains(strings.Split(p, "/"), "internal") || strings.HasPrefix(p, "vendor/")
	})
}

// Usual are the packages of the standard library that are compiled in advance.
var Usual = []string{"bufio", "bytes", "cmp", "context", "crypto/ed25519", "crypto/sha256", "encoding/binary", "encoding/hex",
	"errors", "flag", "fmt", "iter", "maps", "math", "math/big", "math/bits", "math/rand",
	"math/rand/v2", "os", "reflect", "slices", "sort", "strconv", "strings", "sync", "sync/atomic", "testing", "text/tabwriter", "time", "unicode/utf8"}

// Named lists the packages of that name: those of the module first, then the
// standard library's, a shorter path before a longer one.
func (d Directory) Named(name string) []string {
	var paths []string
	for _, list := range [][]string{d.Packages, Usual, d.Standard} {
		var found []string
		for _, p := range list {
			if nameOf(p) == name && !slices.Contains(paths, p) {
				found = append(found, p)
			}
		}
		slices.SortStableFunc(found, func(a, b string) int { return cmp.Compare(prefer(a), prefer(b)) })
		paths = append(paths, found...)
	}
	return paths
}

// prefer sorts packages of one name: math/rand/v2 before math/rand. Otherwise the shorter path
// comes first, so json stays encoding/json, which is the one that graded code gets.
func prefer(p string) int {
	if p == "math/rand/v2" {
		return 0
	}
	return len(p)
}

// nameOf is what the package is called, as far as its path tells.
func nameOf(p string) string {
	if path.Base(p) == "v2" {
		p = path.Dir(p)
	}
	return path.Base(p)
}

// Names lists what packages are called.
func (d Directory) Names() []string {
	var names []string
	for _, p := range slices.Concat(d.Packages, d.Standard) {
		names = append(names, nameOf(p))
	}
	return names
}
