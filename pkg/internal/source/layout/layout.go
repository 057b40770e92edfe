// Package layout says which files of a clone are its sources, and which packages cells may import.
// Its tests check the imports between the groups that pkg/README.md describes.
package layout

import "strings"

// Cells is where a notebook's cell may import a package.
type Cells int

// The places in which cells run.
const (
	Nowhere   Cells = iota
	LabOnly         // not in the web version
	LabAndWeb       // the package must also compile for js/wasm
)

// exceptions are the folders whose packages are not for cells in both places.
var exceptions = map[string]Cells{
	"pkg/cli":       Nowhere,
	"pkg/course":    Nowhere,
	"pkg/lab":       Nowhere,
	"pkg/realnet":   Nowhere,
	"pkg/nb/gonbui": LabOnly,
	// The kernels add this import to a cell's program.
	"pkg/lab/linked/lineprobe": LabAndWeb,
}

// CellsOf returns where cells may import the package with that path, which is relative to the
// module. Cells lie outside pkg, so Go refuses them every internal package.
func CellsOf(path string) Cells {
	if strings.Contains(path+"/", "/internal/") {
		return Nowhere
	}
	for at := path; strings.Contains(at, "/"); at = at[:strings.LastIndex(at, "/")] {
		if cells, ok := exceptions[at]; ok {
			return cells
		}
	}
	return LabAndWeb
}
