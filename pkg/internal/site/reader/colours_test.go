//go:build browser

package reader

import (
	"image/color"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func TestTheValueRedIsRedInAScene(t *testing.T) {
	lesson, err := notebook.Read(filepath.Join(clone(t).Notebooks(), "09-paxos.ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	lesson.Cells = lesson.Cells[:2] // the opening
	dir := writeCourse(t, Site{Lab: fstest.MapFS{}}, map[string]*notebook.Notebook{"01-a.ipynb": lesson})
	v := newVisitor(t, func() (course, error) { return course{dir: dir}, nil })
	v.Visit(v.address + "read/01-a.html")
	isRed := func(c color.RGBA) bool { return c.R > 190 && max(c.G, c.B) < c.R/2 && c.B < c.G+20 && c.G < c.B+20 }
	for _, dark := range []bool{false, true} {
		v.Dark(dark)
		if count := v.CountPixels(isRed); count < 500 {
			t.Errorf("with dark = %v, only %d pixels are red", dark, count)
		}
	}
}
