//go:build browser

package reader

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/faultline-go/faultline/pkg/internal/testkit/webtest"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func TestCodeAndOutputWrapOnAPhoneAndAreCopiedAsTheyAre(t *testing.T) {
	long := strings.Repeat("a <b> & $1 ", 9) + "end"
	source := "// " + long + "\nfunc f() {\n\tif true {\n\n\t\tprintln(`" + long + "\n\n    " + long + "`)\n\t\t" +
		strings.Repeat("x", 80) + "()\n\t}\n}"
	lesson := &notebook.Notebook{Cells: []*notebook.Cell{textCell("# A\n\n```go\n" + source + "\n```"), codeCell(source, source)}}
	dir := writeCourse(t, Site{Lab: fstest.MapFS{}}, map[string]*notebook.Notebook{"01-a.ipynb": lesson})
	v := newVisitor(t, func() (course, error) { return course{dir: dir}, nil })
	v.Resize(390, 844)
	v.Visit(v.address + "read/01-a.html")
	v.Screenshot("phone-code")
	v.checkWidth()
	for _, block := range []string{find(".text pre"), find("pre.code"), find(".faultline-output > pre")} {
		if webtest.Value[bool](v.Browser, block+".scrollWidth > "+block+".clientWidth") {
			t.Errorf("%s scrolls", block)
		}
		copied := webtest.Value[string](v.Browser, "(getSelection().selectAllChildren("+block+"), getSelection().toString())")
		if strings.TrimSuffix(copied, "\n") != source {
			t.Errorf("copying %s gives %q", block, copied)
		}
		// For each line that wraps, these are the left edges of its first and its last row.
		edges := webtest.Value[[][2]float64](v.Browser, `[...`+block+`.querySelectorAll(".line")].map(line => {
			const range = new Range();
			range.selectNodeContents(line);
			const boxes = [...range.getClientRects()];
			return [boxes[0], boxes.find(box => box.top > boxes.at(-1).top - 3)];
		}).filter(([first, last]) => first !== last).map(rows => rows.map(box => box.left))`)
		if len(edges) != 4 || edges[1][0] <= edges[0][0] {
			t.Fatalf("the lines that wrap begin at %v", edges)
		}
		for _, edge := range edges {
			if hang := edge[1] - edge[0]; hang < 15 || hang > 30 {
				t.Errorf("a line at %v continues at %v", edge[0], edge[1])
			}
		}
	}
}
