package update

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/lab/carry"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// CarriesCode reports whether a file is a notebook with a copy of the student's code from an
// earlier part of the project. Its [Fingerprint] does not show that.
func CarriesCode(name string, content []byte) bool {
	n := parse(name, content)
	return n != nil && slices.ContainsFunc(n.Cells, carriesCode)
}

func carriesCode(c *notebook.Cell) bool {
	copied := carry.In(c.Metadata)
	return copied != nil && len(copied.Cells) > 0
}

// placeCopy puts an earlier part's code into the cell that stands for that part, if there is one.
func placeCopy(latest *notebook.Notebook, copied *carry.Copy) bool {
	for _, to := range latest.Cells {
		if place := carry.In(to.Metadata); place != nil && place.From == copied.From {
			copied.Store(to.Metadata)
			return true
		}
	}
	return false
}
