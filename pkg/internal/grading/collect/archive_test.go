package collect

import (
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// handInArchive returns what is found in a class's folder in which Anna has handed in a zip.
func handInArchive(t *testing.T, archive string) (list []Submission, file string) {
	dir := lay(t, map[string]string{"anna/work.zip": archive})
	list, err := Paths(t.Context(), []string{filepath.Join(dir, "anna"), lay(t, map[string]string{"ben.ipynb": ""})}, known, nil)
	if err != nil {
		t.Fatalf("one archive holds up the class: %v", err)
	}
	file = filepath.Join(dir, "anna", "work.zip")
	list = slices.DeleteFunc(list, func(s Submission) bool { return !strings.HasPrefix(s.Path, file) })
	if len(list) == 0 {
		t.Fatal("the archive is overlooked")
	}
	if unpacked, _ := os.ReadDir(filepath.Dir(file)); len(unpacked) != 1 {
		t.Fatalf("the student's folder now has %v", unpacked)
	}
	return list, file
}

func TestAnArchiveMayListItsRoot(t *testing.T) {
	for _, root := range []string{"/", "./"} {
		list, _ := handInArchive(t, zipped(t, root, "", "03a.ipynb", blank))
		if list[0].Problem != "" {
			t.Errorf("with the folder %s: %s", root, list[0].Problem)
		}
	}
}

// FuzzDamagedArchive requires that any bytes give a submission, whose path stays within the archive.
func FuzzDamagedArchive(f *testing.F) {
	plain := zipped(f, "work/03a.ipynb", blank, "notes.txt", "")
	for _, seed := range []string{"", plain, plain[:len(plain)-5], zipped(f, "inner.zip", plain), zipped(f, "../03a.ipynb", blank)} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, archive string) {
		list, file := handInArchive(t, archive)
		for _, s := range list {
			if !strings.HasPrefix(filepath.Clean(s.Path)+"/", file+"/") {
				t.Errorf("%q lies outside the archive", s.Path)
			}
			if _, err := s.Read(); err != nil && strings.Contains(err.Error(), os.ErrNotExist.Error()) {
				t.Errorf("a notebook is listed, but then not found: %v", err)
			}
		}
	})
}

// FuzzNamesInAnArchive requires that a notebook under any name that is not hidden can be read,
// whatever lies beside it, unless a problem is reported.
func FuzzNamesInAnArchive(f *testing.F) {
	for _, name := range []string{"03a", "work/03a", `work\03a`, "./03a", "work//03a", "old.zip/03a", "\x9abung", "../03a", "a\x00"} {
		f.Add(name, "notes.txt", false)
		f.Add(name, name+".ipynb", true)
		f.Add(name, name+".zip", true)
	}
	f.Fuzz(func(t *testing.T, name, other string, isNested bool) {
		name += ".ipynb"
		if len(name+other) > 5000 || strings.HasSuffix(other, "/") || slices.ContainsFunc(strings.Split(path.Clean(strings.ReplaceAll(name, `\`, "/")), "/"), hidden) {
			t.Skip()
		}
		archive := zipped(t, other, "something else", name, strings.Replace(blank, "{}", `{"faultline": {"exercise": "03a"}}`, 1))
		if isNested {
			archive = zipped(t, "inner.zip", archive)
		}
		list, _ := handInArchive(t, archive)
		for _, s := range list {
			_, err := s.Read()
			isRefused := s.Problem != "" && !strings.Contains(s.Problem, "no notebook") && !strings.Contains(s.Problem, "nothing in it")
			if isRefused || err == nil {
				return
			}
		}
		t.Errorf("the notebook %q beside %q is lost", name, other)
	})
}
