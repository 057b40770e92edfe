package carry

import (
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"testing"
)

func TestRefresh(t *testing.T) {
	text, err := os.ReadFile("testdata/copies.json")
	if err != nil {
		t.Fatal(err)
	}
	var cases []struct {
		Name      string
		Old, Want any
		Cells     json.RawMessage

		NeedsBackup bool
	}
	if err := json.Unmarshal(text, &cases); err != nil {
		t.Fatal(err)
	}
	for _, c := range cases {
		folder, metadata := t.TempDir(), map[string]any{Key: c.Old}
		if c.Cells != nil {
			if err := os.WriteFile(filepath.Join(folder, "a.ipynb"), []byte(`{"cells":`+string(c.Cells)+`}`), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		if !Refresh(metadata, folder) || !reflect.DeepEqual(metadata[Key], c.Want) {
			t.Errorf("%s: the copy is %v, want %v", c.Name, metadata[Key], c.Want)
		}
		if got := Loses(In(map[string]any{Key: c.Old}).Cells, In(metadata).Cells); got != c.NeedsBackup {
			t.Errorf("%s: Loses returns %t", c.Name, got)
		}
		if Refresh(metadata, folder) {
			t.Errorf("%s: the copy changes a second time", c.Name)
		}
	}
}

func TestAMalformedEntryIsNoCopy(t *testing.T) {
	for _, entry := range []any{nil, "20a", map[string]any{"from": 1}, map[string]any{"from": "../a.ipynb"}} {
		if c := In(map[string]any{Key: entry}); c != nil {
			t.Errorf("%v is read as %+v", entry, c)
		}
	}
}
