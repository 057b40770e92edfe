package layout

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

const root = "../../../../"

// TestTheReadmeOfPkgNamesEveryFolder requires the top-level folders, and the groups in pkg/internal.
func TestTheReadmeOfPkgNamesEveryFolder(t *testing.T) {
	readme, missing := read(t, root+"pkg/README.md"), map[string]bool{}
	for path := range packages(t) {
		parts := strings.Split(path, "/")
		if parts[0] != "pkg" {
			continue
		}
		folder := parts[1]
		if folder == "internal" {
			folder += "/" + parts[2]
		}
		if !strings.Contains(readme, "`"+folder+"`") && !missing[folder] {
			missing[folder] = true
			t.Errorf("pkg/README.md does not mention `%s`", folder)
		}
	}
}

// TestPagesNameWhatExists checks the tests and paths that the maintainers' pages refer to.
func TestPagesNameWhatExists(t *testing.T) {
	var tests strings.Builder
	err := filepath.WalkDir(root+"pkg", func(path string, _ fs.DirEntry, err error) error {
		if strings.HasSuffix(path, "_test.go") {
			tests.WriteString(read(t, path))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, page := range []string{"docs/internals/architecture.md", "docs/internals/contributing.md", "docs/internals/recipes.md"} {
		text := read(t, root+page)
		for _, name := range regexp.MustCompile(`\bTest[A-Z0-9]\w+`).FindAllString(text, -1) {
			if !strings.Contains(tests.String(), "func "+name+"(") {
				t.Errorf("%s names %s, which does not exist", page, name)
			}
		}
		for _, path := range regexp.MustCompile(`\bpkg/[\w/.*-]*[\w*]`).FindAllString(text, -1) {
			// The recipe's protocol, toy, is for the reader to write.
			if found, _ := filepath.Glob(root + path); len(found) == 0 && !strings.Contains(path, "toy") {
				t.Errorf("%s names %s, which does not exist", page, path)
			}
		}
	}
}

func read(t *testing.T, file string) string {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}
