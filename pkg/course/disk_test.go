package course

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

const aboutTheDisk = "What has been synced to [the disk](../notebooks/92-go-primer.ipynb#What-env-can-do) survives a crash. " +
	"Writes that were not synced may survive in part: the disk may keep the first few and lose the rest. " +
	"A single write is stored completely or not at all."

// A student who believes that a crash discards every unsynced write may save one state in several writes.
func TestExercisesDescribeTheDiskAlike(t *testing.T) {
	for _, e := range withCode() {
		n, err := notebook.Read(filepath.Join("..", "..", "solutions", e.Name+".ipynb"))
		if err != nil {
			t.Fatal(err)
		}
		var text strings.Builder
		for _, c := range n.Cells {
			text.WriteString(c.Source)
		}
		if strings.Contains(text.String(), ".Sync()") && strings.Count(text.String(), aboutTheDisk) != 1 {
			t.Errorf("%s uses the disk, so it must say once: %s", e.Name, aboutTheDisk)
		}
	}
}
