package layout

import (
	"slices"
	"strings"
	"testing"
)

// groups are the parts of the module, from the ground up. Each imports only from itself and from
// those before it, so nothing but a test imports testkit.
var groups = []string{"text", "system", "library", "source", "lab", "course", "grading", "site", "cli", "testkit"}

// groupOf returns the group of a package. It is "" for a folder of pkg/internal that is in none.
func groupOf(path string) string {
	inner, isInPkg := strings.CutPrefix(path, "pkg/")
	if !isInPkg {
		return "cli" // the program and the examples
	}
	inner, isInternal := strings.CutPrefix(inner, "internal/")
	folder, _, _ := strings.Cut(inner, "/")
	switch {
	case slices.Contains(groups, folder):
		return folder
	case !isInternal, folder == "viewer", folder == "network":
		return "library"
	}
	return ""
}

func TestEachGroupImportsOnlyThoseBeforeIt(t *testing.T) {
	for path, p := range packages(t) {
		group := groupOf(path)
		if group == "" {
			t.Errorf("%s is in no group: move it into one of those in pkg/README.md", path)
			continue
		}
		for _, imp := range p.Imports {
			imported := groupOf(relative(imp))
			if strings.HasPrefix(imp, module+"/") && slices.Index(groups, imported) > slices.Index(groups, group) {
				t.Errorf("%s imports %s, but the group %s comes before %s", path, relative(imp), group, imported)
			}
		}
	}
}
