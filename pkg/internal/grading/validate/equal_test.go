package validate

import (
	"os"
	"path/filepath"
	"reflect"
	"testing"
)

// TestEqual: what validate prints can be copied, with a reason below several
// changes.
func TestEqual(t *testing.T) {
	path := filepath.Join(t.TempDir(), equalFile)
	text := `Proposer.refuse (solution, cell [12], line 3)
- p.round = max(p.round, 2)
+ p.round = 2
- p.save()
No refusal names
a lower number.

Catch
- return - 1
`
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	got, err := readEqual(path)
	want := map[Line]string{
		{"Proposer.refuse", "p.round = max(p.round, 2)", "p.round = 2"}: "No refusal names a lower number.",
		{"Proposer.refuse", "p.save()", ""}:                             "No refusal names a lower number.",
		{"Catch", "return - 1", ""}:                                     "",
	}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("read %v, %v", got, err)
	}
	if none, err := readEqual(path + "-that-is-not-there"); err != nil || len(none) > 0 {
		t.Errorf("without a file: %v, %v", none, err)
	}
}
