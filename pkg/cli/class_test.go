//go:build !windows

package cli

import (
	"archive/zip"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/course/version"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func TestCourseFileInTheClone(t *testing.T) {
	o := office{t, changedClone(t, "")}
	t.Chdir(o.dir)
	o.write("course.yaml", "secret: "+termSecret+"\nexercises:\n  03a: {points: 20}\n")
	listed, _ := o.run(0, "list")
	o.has(listed, " 0 of 20 points")
	out := t.TempDir()
	o.run(0, "release --gradescope "+out+"/03a.zip")
	archive, err := zip.OpenReader(out + "/03a.zip")
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()
	script, _ := fs.ReadFile(archive, "run_autograder")
	points, _ := fs.ReadFile(archive, "faultline/.faultline-points.json")
	o.has(string(script)+string(points), termSecret, `"03a-exactly-once": 20`)
	o.run(0, "release --nbgrader "+out)
	o.has(o.read(out+"/source/03a-exactly-once/03a-exactly-once.ipynb"), "OutOf(20, ")

	o.write("course.yaml", "\nversion: v0.0.1\n")
	for _, command := range []string{"grade 03a", "release --students " + out + "/students", "site " + out + "/site"} {
		_, said := o.run(2, command)
		o.has(said, "course.yaml, line 2: the course uses Faultline v0.0.1, but this is ")
	}
	o.run(0, "release --check") // it gives nothing to a class, so the version does not matter
	o.run(0, "release --course none")
	o.has(o.read(filepath.Join(clone, ".gitignore")), coursefile.Names...)
}

func TestCommandsThatNeedAClone(t *testing.T) {
	o := office{t, changedClone(t, "")}
	if err := os.Rename(o.path("solutions"), o.path("elsewhere")); err != nil {
		t.Fatal(err)
	}
	t.Chdir(o.dir)
	for _, command := range []string{"release --students @/../class", "new-exercise 04d-skew", "validate 04b"} {
		_, said := o.run(2, command)
		o.has(said, "needs a clone", "git clone https://")
	}
	t.Chdir(t.TempDir())
	_, message := o.run(2, "release")
	o.has(message, "git clone https://")
}

// TestRightVersionsAreCompared hands in a published version that differs from the solution.
func TestRightVersionsAreCompared(t *testing.T) {
	sample.Slow(t)
	o := office{t, t.TempDir()}
	versions, err := version.Read(filepath.Join(clone, "pkg/exercise/lamportclock/_versions"))
	i := slices.IndexFunc(versions, func(v version.Version) bool { return v.Name == "right-from-the-text" })
	if i < 0 {
		t.Fatalf("the version is missing (%v)", err)
	}
	program := versions[i].Program
	n := &notebook.Notebook{FormatMinor: 4, Metadata: map[string]any{}, Cells: []*notebook.Cell{{Type: notebook.Code, Source: strings.ReplaceAll(program, "tick", "step")}}}
	data, err := n.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	o.write("in/04b/a/04b.ipynb", string(data))
	o.write("course.yaml", "timezone: UTC\nexercises: [04b]\n")
	o.run(0, "class @")
	o.has(o.read(o.path("out/class.html")), "100 %: a and the published version right-from-the-text")
}

// TestGradingLibrariesStayOutOfCells allows them only in packages for grading a class.
func TestGradingLibrariesStayOutOfCells(t *testing.T) {
	allowed := []string{"pkg/internal/grading/table", "pkg/internal/grading/coursefile", "pkg/internal/grading/gradebook",
		"pkg/internal/grading/folder", "pkg/internal/grading",
		"pkg/internal/grading/collect", "pkg/internal/grading/roster", "pkg/internal/grading/report", "pkg/cli"}
	for importer, imports := range importsOf(t) {
		for _, path := range imports {
			restricted := strings.Contains(path, "yaml") || strings.Contains(path, "excelize") || slices.Contains(allowed[:4], within(path))
			if restricted && !slices.Contains(allowed, importer) {
				t.Errorf("%q imports %s", importer, path)
			}
		}
	}
}
