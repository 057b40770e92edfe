package layout

import (
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "regenerate the map in docs/internals/architecture.md")

const root = "../../../../"

func TestArchitecturePageShowsTheTable(t *testing.T) {
	const file, begin, end = root + "docs/internals/architecture.md", "<!-- generated from pkg/internal/source/layout -->\n", "<!-- end of generated text -->\n"
	before, rest, _ := strings.Cut(read(t, file), begin)
	old, after, found := strings.Cut(rest, end)
	switch want := packageMap(); {
	case !found:
		t.Fatalf("docs/internals/architecture.md lacks the lines %q and %q", begin, end)
	case *update:
		if err := os.WriteFile(file, []byte(before+begin+want+end+after), 0o644); err != nil {
			t.Fatal(err)
		}
	case old != want:
		t.Error("the map in docs/internals/architecture.md is out of date: run go test ./pkg/internal/source/layout -update")
	}
}

// packageMap describes the library and the top-level packages.
func packageMap() string {
	var b strings.Builder
	b.WriteString("| package | audience | what it does |\n|---|---|---|\n")
	for _, p := range table {
		if name, ok := strings.CutPrefix(p.Path, "pkg/"); ok && (p.Audience == Library || !strings.Contains(name, "/")) {
			fmt.Fprintf(&b, "| `%s` | %s | %s |\n", name, p.Audience, p.About)
		}
	}
	return b.String()
}

// TestTheReadmeOfPkgNamesEveryFolder requires the top-level folders, and the groups in pkg/internal.
func TestTheReadmeOfPkgNamesEveryFolder(t *testing.T) {
	readme, missing := read(t, root+"pkg/README.md"), map[string]bool{}
	for _, p := range table {
		parts := strings.Split(p.Path, "/")
		if parts[0] != "pkg" {
			continue
		}
		folder := parts[1]
		if folder == "internal" && len(parts) > 3 {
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
