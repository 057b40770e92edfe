package version

import (
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
)

// folder holds the texts of files by their names.
type folder map[string]string

func (f folder) read(t *testing.T) ([]Version, error) {
	t.Helper()
	dir := t.TempDir()
	for name, text := range f {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return Read(dir)
}

func TestArchivesAndLooseFilesGiveTheSameVersions(t *testing.T) {
	const program = "Starts afresh.\n\n--- program\nx\ny\n"
	const a, b = "-- a.txt --\n" + sample, "-- b.txt --\n" + program
	windows := func(text string) string { return "\ufeff" + strings.ReplaceAll(text, "\n", "\r\n") }
	want, err := folder{"a.txt": sample, "b.txt": program}.read(t)
	if err != nil || len(want) != 2 || want[1].Name != "b" || want[1].Program != "x\ny\n" {
		t.Fatalf("the loose files give %+v (%v)", want, err)
	}
	for name, f := range map[string]folder{
		"one archive":  {"versions.txtar": "A comment.\n" + b + a},
		"two archives": {"versions.txtar": a, "mine.txtar": b},
		"both forms":   {"versions.txtar": b, "a.txt": sample, "equal.diff": "no version"},
		"CRLF archive": {"versions.txtar": windows(a + b)},
		"CRLF file":    {"versions.txtar": a, "b.txt": windows(program)},
	} {
		if got, err := f.read(t); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %+v (%v), want %+v", name, got, err, want)
		}
	}
}

func TestNoVersionIsLostSilently(t *testing.T) {
	const a = "-- a.txt --\n" + sample
	for _, c := range []struct {
		files folder
		want  string
	}{
		{folder{"versions.txtar": a, "a.txt": sample}, string(filepath.Separator) + "a.txt"},
		{folder{"versions.txtar": a + a}, "named a"},
		{folder{"versions.txtar": a + "-- a --\n" + sample}, "named a"},
		{folder{"versions.txtar": sample + a}, "no name"},
		{folder{"versions.txtar": a + "-- b.txt -- \n" + sample}, "b.txt"},
		{folder{"versions.txtar": a + "--b.txt\n" + sample}, "b.txt"},
		{folder{"versions.txtar": a + "-- b.txt --\nChanges nothing.\n"}, "b.txt"},
	} {
		_, err := c.files.read(t)
		if err == nil || !strings.Contains(err.Error(), c.want) || !strings.Contains(err.Error(), "versions.txtar") {
			t.Errorf("%q: the error is %v, but must name the archive and %q", c.files, err, c.want)
		}
	}
}

func TestAVersionChangesTheProgramThatItIsLike(t *testing.T) {
	const changes = "Forgets.\n\nhint: You forgot.\n\n--- like b\n--- replace\ny\n--- with\nz\n"
	list, err := folder{"a.txt": changes, "b.txt": "Starts afresh.\n\n--- program\nx\ny\n"}.read(t)
	if err != nil {
		t.Fatal(err)
	}
	if code, err := list[0].Apply("the solution has y too"); code != "x\nz\n" || err != nil || !list[0].Wrong() {
		t.Errorf("the program is %q (%v)", code, err)
	}
	for want, f := range map[string]folder{
		"a: it is like b, but no version":            {"a.txt": changes},
		"has a section --- program":                  {"a.txt": changes, "b.txt": sample},
		"a: the text to replace occurs 0 times in b": {"a.txt": changes, "b.txt": "Starts afresh.\n\n--- program\nx\n"},
	} {
		if _, err := f.read(t); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the error is %v, and should say %q", err, want)
		}
	}
}
