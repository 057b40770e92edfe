package backup

import (
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"
	"time"
)

// expect checks all files of a course.
func expect(t *testing.T, course string, want map[string]string) {
	t.Helper()
	files, got := os.DirFS(course), map[string]string{}
	err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		data, err := fs.ReadFile(files, name)
		got[name] = string(data)
		return err
	})
	if err != nil || !maps.Equal(got, want) {
		t.Errorf("the files are %q, want %q (%v)", got, want, err)
	}
}

func courseWith(t *testing.T, files map[string]string) string {
	t.Helper()
	course, tree := t.TempDir(), fstest.MapFS{}
	for name, text := range files {
		tree[name] = &fstest.MapFile{Data: []byte(text)}
	}
	if err := os.CopyFS(course, tree); err != nil {
		t.Fatal(err)
	}
	return course
}

func TestEachVersionIsKeptOnce(t *testing.T) {
	course, noon := t.TempDir(), time.Date(2026, 11, 3, 13, 0, 0, 0, time.FixedZone("", 3600))
	const first, second = "backups/13.2-a-backup-20261103120000000.ipynb", "backups/13.2-a-backup-20261103120000001.ipynb"
	for _, c := range [][2]string{{"one", first}, {"two", second}, {"one", first}} {
		if got, err := fileAt(course, "13.2-a.ipynb", []byte(c[0]), noon); got != c[1] || err != nil {
			t.Errorf("%q is kept as %q, want %q (%v)", c[0], got, c[1], err)
		}
	}
	expect(t, course, map[string]string{first: "one", second: "two", "backups/.gitignore": "*\n"})
}

func TestOldBackupsAreMoved(t *testing.T) {
	stamp := time.Date(2026, 11, 3, 12, 0, 0, 0, time.Local).UTC().Format("20060102150405")
	course := courseWith(t, map[string]string{
		".faultline/backup/02b-20261103-120000-2.ipynb":                   "second",
		".faultline/backup/02b-20261103-120000.ipynb":                     "first",
		".faultline/backup/upgrade-20261103-120000.123/notebooks/a.ipynb": "lesson",
		"backups/02b-backup-" + stamp + "000.ipynb":                       "conflict",
	})
	for range 2 {
		if err := MoveOld(course); err != nil {
			t.Fatal(err)
		}
		expect(t, course, map[string]string{
			"backups/.gitignore":                                         "*\n",
			"backups/02b-backup-" + stamp + "000.ipynb":                  "conflict",
			"backups/02b-backup-" + stamp + "001.ipynb":                  "second",
			"backups/02b-backup-" + stamp + "002.ipynb":                  "first",
			"backups/_upgrade-backup-" + stamp + "000/notebooks/a.ipynb": "lesson",
		})
	}
	if _, err := os.Stat(filepath.Join(course, ".faultline/backup")); err == nil {
		t.Error("the old folder is still there")
	}
}

func TestAnOldBackupStaysIfItCannotBeMoved(t *testing.T) {
	files := map[string]string{".faultline/backup/notes.txt": "mine", ".faultline/backup/more/a.txt": "also", "backups": "a file"}
	course := courseWith(t, files)
	if MoveOld(course) == nil {
		t.Error("no error")
	}
	expect(t, course, files)
}
