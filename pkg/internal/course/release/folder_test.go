package release

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func cells(t *testing.T, outputs bool, sources ...string) []byte {
	t.Helper()
	n := &notebook.Notebook{FormatMinor: 5}
	for i, source := range sources {
		c := &notebook.Cell{Type: notebook.Code, ID: string(rune('a' + i)), Source: source}
		if outputs {
			c.ExecutionCount, c.Outputs = 7, []*notebook.Output{{Type: notebook.Stream, Name: "stdout", Text: "42\n"}}
		}
		n.Cells = append(n.Cells, c)
	}
	data, err := n.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// A newer version replaces what the reader has not changed, and nothing else.
func TestFurnish(t *testing.T) {
	f := Folder{Dir: t.TempDir(), Record: ".faultline/course.json", Version: "v1"}
	first := map[string][]byte{
		"read.ipynb": cells(t, false, "old"), "run.ipynb": cells(t, false, "old"), "solved.ipynb": cells(t, false, "old"),
		"deleted.ipynb": cells(t, false, "old"), "go.mod": []byte("module mine // v1\n"), "theirs.txt": []byte("ours\n"),
	}
	path := func(name string) string { return filepath.Join(f.Dir, name) }
	put := func(name string, data []byte) {
		t.Helper()
		if err := os.WriteFile(path(name), data, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	put("theirs.txt", []byte("was there before\n"))
	if kept, err := f.Furnish(first); err != nil || !slices.Equal(kept, []string{"theirs.txt"}) {
		t.Fatalf("at first it keeps %v, %v", kept, err)
	}
	put("run.ipynb", cells(t, true, "old"))
	put("solved.ipynb", cells(t, true, "my answer"))
	if err := os.Remove(path("deleted.ipynb")); err != nil {
		t.Fatal(err)
	}
	f.Version = "v2"
	second := map[string][]byte{
		"read.ipynb": cells(t, false, "new"), "run.ipynb": cells(t, false, "new"), "solved.ipynb": cells(t, false, "new"),
		"deleted.ipynb": cells(t, false, "new"), "go.mod": []byte("module mine // v2\n"), "theirs.txt": []byte("ours, again\n"),
	}
	for range 2 { // the second time nothing is to be done
		if kept, err := f.Furnish(second); err != nil || !slices.Equal(kept, []string{"solved.ipynb", "theirs.txt"}) {
			t.Fatalf("then it keeps %v, %v", kept, err)
		}
		for name, want := range map[string][]byte{
			"read.ipynb": second["read.ipynb"], "run.ipynb": second["run.ipynb"], "deleted.ipynb": second["deleted.ipynb"], "go.mod": second["go.mod"],
			"solved.ipynb": cells(t, true, "my answer"), "theirs.txt": []byte("was there before\n"),
		} {
			if got, err := os.ReadFile(path(name)); err != nil || string(got) != string(want) {
				t.Errorf("%s is now %q, %v", name, got, err)
			}
		}
	}
}

// A folder with some of the exercises gets no others from a newer version.
func TestFurnishOnly(t *testing.T) {
	f := Folder{Dir: t.TempDir(), Record: ".faultline/course.json", Version: "v1", Only: []string{"03a-exactly-once"}}
	files := map[string][]byte{}
	for _, name := range []string{"exercises/03a-exactly-once.ipynb", "exercises/10a-raft-election.ipynb", "notebooks/03-unreliable-networks.ipynb"} {
		files[name] = cells(t, false, "text")
	}
	for _, f := range []Folder{f, {Dir: f.Dir, Record: f.Record, Version: "v2"}} {
		if _, err := f.Furnish(files); err != nil {
			t.Fatal(err)
		}
		for name, want := range map[string]bool{"exercises/03a-exactly-once.ipynb": true, "exercises/10a-raft-election.ipynb": false, "notebooks/03-unreliable-networks.ipynb": true} {
			if _, err := os.Stat(filepath.Join(f.Dir, name)); (err == nil) != want {
				t.Errorf("%s: %s is there: %v", f.Version, name, err == nil)
			}
		}
	}
}
