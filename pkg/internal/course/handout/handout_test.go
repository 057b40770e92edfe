package handout

import (
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/course/update"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

type files map[string]string

func (f files) writeTo(t *testing.T, dir string) string {
	t.Helper()
	for name, text := range f {
		if err := update.Write(filepath.Join(dir, name), []byte(text)); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func (f files) sealed(t *testing.T) string {
	t.Helper()
	dir := f.writeTo(t, t.TempDir())
	if err := Seal(dir); err != nil {
		t.Fatal(err)
	}
	return dir
}

func (f files) mustEqual(t *testing.T, dir string) {
	t.Helper()
	got := files{}
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || name == recordFile {
			return err
		}
		data, err := os.ReadFile(filepath.Join(dir, name))
		got[name] = string(data)
		return err
	})
	if err != nil || !maps.Equal(got, f) {
		t.Errorf("got %q, %v\nwant %q", got, err, f)
	}
}

func text(source string) string {
	return `{"nbformat":4,"nbformat_minor":5,"metadata":{},"cells":[{"id":"a","cell_type":"markdown","metadata":{},"source":"` + source + `"}]}`
}

func TestAnUpdateKeepsTheStudentsWork(t *testing.T) {
	dir := files{
		"exercises/a.ipynb": text("a"), "exercises/b.ipynb": text("b"), "exercises/c.ipynb": text("c"), "exercises/gone.ipynb": text("gone"),
		"notebooks/01-x.ipynb": text("x"), "pkg/old/old.go": "old", "pkg/list.go": "one",
	}.sealed(t)
	work := files{"exercises/a.ipynb": text("my a"), "exercises/b.ipynb": text("my b"), "exercises/gone.ipynb": text("my gone"), "notebooks/01-x.ipynb": text("my x"), "notes.txt": "mine"}
	work.writeTo(t, dir)
	latest := files{
		"exercises/a.ipynb": text("a"), "exercises/b.ipynb": text("b2"), "exercises/c.ipynb": text("c2"), "exercises/new.ipynb": text("new"),
		"notebooks/01-x.ipynb": text("x2"), "pkg/new/new.go": "new", "pkg/list.go": "two", "run.sh": "#!",
	}
	from := latest.sealed(t)
	if err := os.Chmod(filepath.Join(from, "run.sh"), 0o755); err != nil {
		t.Fatal(err)
	}
	want := maps.Clone(latest)
	maps.Copy(want, work)
	want["notebooks/01-x.ipynb"], want["backups/.gitignore"] = text("x2"), "*\n"
	for _, changes := range []bool{true, false} {
		result, err := Take(from, dir)
		if err != nil || !slices.Equal(result.Kept, []string{"exercises/b.ipynb"}) || (len(result.Changed) > 0) != changes {
			t.Fatalf("got %+v, %v", result, err)
		}
		if changes {
			want[result.Copied["notebooks/01-x.ipynb"]] = text("my x")
		}
		want.mustEqual(t, dir)
	}
	if info, err := os.Stat(filepath.Join(dir, "run.sh")); err != nil || info.Mode()&0o100 == 0 {
		t.Errorf("the script is not executable: %v", err)
	}
}

func TestAnUpdateThatCannotWorkChangesNothing(t *testing.T) {
	mine := files{"a": "mine"}
	incomplete, outside := files{"a": "new", "b": "new"}.sealed(t), files{"a": "new"}.sealed(t)
	if err := os.Remove(filepath.Join(incomplete, "b")); err != nil {
		t.Fatal(err)
	}
	files{recordFile: `{"../a": ""}`}.writeTo(t, outside)
	for want, dirs := range map[string][2]string{
		"incomplete":         {incomplete, mine.sealed(t)},
		"outside the folder": {outside, mine.sealed(t)},
		"has no file":        {files{"a": "new"}.sealed(t), mine.writeTo(t, t.TempDir())},
	} {
		if _, err := Take(dirs[0], dirs[1]); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
		mine.mustEqual(t, dirs[1])
	}
}

func TestStrays(t *testing.T) {
	root := files{"notebooks/01-x.ipynb": text("x"), "pkg/README.md": "", "pkg/committed.csv": ""}.writeTo(t, t.TempDir())
	for _, args := range [][]string{{"init", "-q"}, {"add", "."}} {
		if out, err := exec.Command("git", append([]string{"-C", root}, args...)...).CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
	}
	files{"notebooks/21-mine.ipynb": text("own"), "pkg/own/own.go": "//go:embed mistakes.json data\n", "pkg/own/mistakes.json": "", "pkg/own/data/a.csv": ""}.writeTo(t, root)
	strays := files{
		"notebooks/roster.csv": "", "notebooks/01-x-Copy1.ipynb": text("x"), "notebooks/anna/01-x.ipynb": text("x"), "pkg/own/grades.txt": "", "pkg/committed.csv": "",
		"notebooks/03-solved.ipynb": strings.Replace(text("x"), `"metadata":{}`, `"metadata":{"faultline":{"exercise":"03a"}}`, 1),
	}
	strays.writeTo(t, root)
	list, err := ForFolder(root, root)
	if err != nil {
		t.Fatal(err)
	}
	if got := list.LeftOut; !slices.Equal(slices.Sorted(maps.Keys(got)), slices.Sorted(maps.Keys(strays))) {
		t.Errorf("got %q", got)
	}
}

func TestUnfinished(t *testing.T) {
	for _, c := range []struct{ text, mistakes, want string }{{"TODO: a story", "[1]", "TODO"}, {"A story", "[]\n", "mistakes.json"}, {"A story", "[1]", ""}} {
		n, err := notebook.Parse([]byte(text(c.text)))
		if err != nil {
			t.Fatal(err)
		}
		if got := Unfinished(files{"mistakes.json": c.mistakes}.writeTo(t, t.TempDir()), n); !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestWithdrawRemovesOnlyAPackageThatNothingNeeds(t *testing.T) {
	const list = "import (\n\t\"m/pkg/a\"\n\t\"m/pkg/b\"\n)\n{\n\ta.Exercise,\n\tb.Exercise,\n}\n"
	dir := files{listFile: list, "pkg/a/a.go": "", "pkg/b/b.go": "", "pkg/c/c.go": `import "m/pkg/b"`}.writeTo(t, t.TempDir())
	for _, pkg := range []string{"pkg/a", "pkg/b"} {
		if err := Withdraw(dir, "m", pkg); err != nil {
			t.Fatal(err)
		}
	}
	files{listFile: "import (\n\t\"m/pkg/b\"\n)\n{\n\tb.Exercise,\n}\n", "pkg/b/b.go": "", "pkg/c/c.go": `import "m/pkg/b"`}.mustEqual(t, dir)
}
