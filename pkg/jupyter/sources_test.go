package jupyter

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/publish/frontend"
)

// stepKeys returns the key of each step of set-up, by its name.
func stepKeys(t *testing.T, h Home) map[string]string {
	t.Helper()
	sources, err := h.sourceKey()
	if err != nil {
		t.Fatal(err)
	}
	keys := map[string]string{}
	for _, s := range h.steps(machine{sources: sources}) {
		if keys[s.name], err = s.key(); err != nil {
			t.Fatal(err)
		}
	}
	return keys
}

func TestEditingTheFrontEndBuildsNoGo(t *testing.T) {
	h := smallClone(t)
	for _, edit := range []struct {
		path, content string
		repeated      []string
	}{
		{frontend.Dir + "/components/quiz/style.css", "p { color: red }", []string{"charts"}},
		{frontend.Dir + "/components/cluster/viewer.js", "export const showCluster = () => 1;", []string{"charts"}},
		{frontend.Dir + "/hosts/pages/page.js", "", nil},
		{"pkg/web/node_modules/a/a.go", "package a", nil},
		{"pkg/sim/sim.go", "package sim", []string{"cells", "faultline", "gonb", "sandbox"}},
	} {
		before := stepKeys(t, h)
		write(t, filepath.Join(h.Root, edit.path), edit.content, 0o644)
		var repeated []string
		for name, key := range stepKeys(t, h) {
			if key != before[name] {
				repeated = append(repeated, name)
			}
		}
		if slices.Sort(repeated); !slices.Equal(repeated, edit.repeated) {
			t.Errorf("after a change to %s, set-up repeats %q, want %q", edit.path, repeated, edit.repeated)
		}
	}
}
