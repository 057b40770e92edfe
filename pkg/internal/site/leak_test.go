package site

import (
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// TestTheSiteHasNoSolution looks at the text from which a site is made: the notebooks, the
// hints and verdicts, and the sources of all packages.
func TestTheSiteHasNoSolution(t *testing.T) {
	sample.Slow(t)
	const root = "../../.."
	dir := t.TempDir()
	listed, err := writeCourse(setup.Home{Root: root}, dir, Class{Exercises: course.Exercises}, ourList(t), io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	put := func(name string, data []byte) {
		if err := write(filepath.Join(dir, name), data); err != nil {
			t.Fatal(err)
		}
	}
	for _, e := range listed {
		texts := append(e.Hints, e.Verdict)
		for _, hint := range e.CheckHints {
			texts = append(texts, hint)
		}
		for _, hints := range e.LaterHints {
			texts = append(texts, hints...)
		}
		put("hints/"+e.Name, []byte(strings.Join(texts, "\n")))
	}
	err = layout.Walk(os.DirFS(root), "pkg", func(name string, _ fs.DirEntry) error {
		if !layout.IsCode(name) {
			return nil
		}
		data, err := os.ReadFile(filepath.Join(root, name))
		put(name, data)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}

	// One planted solution shows that the search can find them.
	solution, err := os.ReadFile(root + "/solutions/03a-exactly-once.ipynb")
	if err != nil {
		t.Fatal(err)
	}
	put("planted.ipynb", solution)
	found, err := handout.FindLeaks(root, os.DirFS(dir))
	if err != nil || len(found) != 1 || !strings.HasPrefix(found[0], "planted.ipynb ") {
		t.Errorf("only planted.ipynb should contain a solution (%v):\n%s", err, strings.Join(found, "\n"))
	}
}
