// Package layout holds the table of this module's packages. The table decides which
// packages cells may import. Its tests check the imports and docs/internals/architecture.md
// against it. The package also says which files of a clone are its sources.
package layout

import "strings"

// Package is a row of the table.
type Package struct {
	// Path is relative to the module. A path that ends in /* stands for the
	// packages in that folder that have no row of their own.
	Path string
	// Layer orders the imports: a package imports only from lower layers.
	Layer    int
	Audience Audience
	Cells    Cells
	About    string
}

// Audience is who a package is meant for.
type Audience string

// The audiences.
const (
	Library Audience = "library" // users who simulate and test their own protocols
	Adapter Audience = "adapter" // users of another library or format
	Course  Audience = "course"  // readers of the notebooks: protocols, lessons and exercises
	Authors Audience = "authors" // authors of exercises and of protocol tests
	Tooling Audience = "tooling" // only Faultline itself
)

// Cells is where a notebook's cell may import a package.
type Cells int

// The places in which cells run.
const (
	Nowhere   Cells = iota
	LabOnly         // not in the web version
	LabAndWeb       // the package must also compile for js/wasm
)

// CellsOf returns where cells may import the package with that path, which is relative
// to the module. A package without a row, such as one that an instructor has added,
// is treated like the nearest folder above it that has one.
func CellsOf(path string) Cells {
	for at := path; strings.Contains(at, "/"); at = at[:strings.LastIndex(at, "/")] {
		if p, ok := find(at); ok {
			return p.Cells
		}
	}
	if strings.HasPrefix(path, "pkg/internal/") {
		return LabOnly
	}
	return LabAndWeb
}

// find returns the row of a package.
func find(path string) (row Package, ok bool) {
	pattern := path[:strings.LastIndex(path, "/")+1] + "*"
	for _, p := range table {
		if p.Path == path {
			return p, true
		}
		if p.Path == pattern {
			row, ok = p, true
		}
	}
	return row, ok
}
