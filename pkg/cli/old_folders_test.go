//go:build !windows

package cli

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/course/version"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
)

func TestResetInAClassFolderOf7caf8003(t *testing.T) {
	o := office{t, changedClone(t, "change")}
	t.Chdir(o.dir)
	blank := o.read(o.path(layout.Blank + "/03a-exactly-once.ipynb"))
	if err := os.Rename(layout.Blank, "exercises/.original"); err != nil {
		t.Fatal(err)
	}
	if err := os.RemoveAll("solutions"); err != nil {
		t.Fatal(err)
	}
	o.has(said(t, 0, "reset", "03a-exactly-once"), "was reset")
	if o.read(o.path(firstExercise)) != blank {
		t.Error("the exercise is not the one in exercises/.original")
	}
}

func TestAFolderVersionsOf7caf8003StillCounts(t *testing.T) {
	o := office{t, changedClone(t, "")}
	t.Chdir(o.dir)
	const dir, text = "pkg/exercise/lamportclock/", "Another way.\n\n--- replace\na\n--- with\nb\n"
	o.write(dir+"_versions/ours.txt", text)
	if advice := said(t, 0, "release"); strings.Contains(advice, "_versions") {
		t.Errorf("release advises a move although there is nothing to move: %s", advice)
	}
	o.write(dir+"versions/mine.txt", text)
	o.has(said(t, 0, "release"), "move the files in "+dir+"versions to _versions")

	versions, err := version.Read(dir + layout.Versions)
	var names []string
	for _, v := range versions {
		names = append(names, v.Name)
	}
	slices.Sort(names)
	if err != nil || !slices.Equal(names, []string{"mine", "ours"}) {
		t.Errorf("the versions are %q (%v)", names, err)
	}
}
