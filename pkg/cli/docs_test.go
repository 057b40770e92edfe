package cli

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/sim"
)

var fencedBlock = regexp.MustCompile("(?s)```.*?```")

// TestDocsLinks follows every relative link, including the heading that it names.
func TestDocsLinks(t *testing.T) {
	link := regexp.MustCompile(`\]\(([^)#:]*)(?:#([^)]+))?\)`)
	for _, page := range manualPages(t) {
		for _, m := range link.FindAllStringSubmatch(fencedBlock.ReplaceAllString(readText(t, page), ""), -1) {
			target := page
			if m[1] != "" {
				target = filepath.Join(filepath.Dir(page), m[1])
			}
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s links to %s, which does not exist", page, m[1])
			} else if m[2] != "" && !slices.Contains(headingAnchors(readText(t, target)), m[2]) {
				t.Errorf("%s links to the heading #%s, which %s does not have", page, m[2], target)
			}
		}
	}
}

// headingAnchors returns the anchors that GitHub gives to the headings of a page.
func headingAnchors(page string) (anchors []string) {
	punctuation := regexp.MustCompile(`[^\pL\pN _-]`)
	for _, m := range regexp.MustCompile(`(?m)^#+ (.*)$`).FindAllStringSubmatch(fencedBlock.ReplaceAllString(page, ""), -1) {
		anchors = append(anchors, strings.ReplaceAll(punctuation.ReplaceAllString(strings.ToLower(m[1]), ""), " ", "-"))
	}
	return anchors
}

func TestDocsListTheWholeCourse(t *testing.T) {
	page := readText(t, "../../docs/learn/course.md")
	for _, folder := range []string{"notebooks", "exercises"} {
		for _, path := range matchingFiles(t, "../../"+folder+"/[0-9][0-9]*[a-z].ipynb") {
			if link := "(../../" + folder + "/" + filepath.Base(path) + ")"; !strings.Contains(page, link) {
				t.Errorf("docs/learn/course.md has no link %s", link)
			}
		}
	}
}

// TestDocsNameOnlyWhatExists looks up each name of the form sim.New in its package, which
// also covers the fragments of code that are not compiled.
func TestDocsNameOnlyWhatExists(t *testing.T) {
	declared := map[string]map[string]bool{}
	for _, dir := range []string{"sim", "check", "explore", "consensus", "consensus/trial", "chart", "export", "nb", "experiment", "game", "exercise"} {
		declared[filepath.Base(dir)] = topLevelNames(t, "../"+dir)
	}
	qualified := regexp.MustCompile(`\b([a-z]+)\.([A-Z]\w*)`)
	for _, page := range manualPages(t) {
		for _, m := range qualified.FindAllStringSubmatch(readText(t, page), -1) {
			if names, ours := declared[m[1]]; ours && !names[m[2]] {
				t.Errorf("%s mentions %s, which is not declared", page, m[0])
			}
		}
	}
}

func topLevelNames(t *testing.T, dir string) map[string]bool {
	t.Helper()
	names := map[string]bool{}
	for _, path := range matchingFiles(t, dir+"/*.go") {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(file, func(node ast.Node) bool {
			switch n := node.(type) {
			case *ast.FuncDecl:
				names[n.Name.Name] = names[n.Name.Name] || n.Recv == nil
				return false
			case *ast.TypeSpec:
				names[n.Name.Name] = true
			case *ast.ValueSpec:
				for _, name := range n.Names {
					names[name.Name] = true
				}
			}
			return true
		})
	}
	return names
}

// TestDocsListEveryVariable compares docs/reference/formats.md with the variables in the sources.
func TestDocsListEveryVariable(t *testing.T) {
	variable := regexp.MustCompile(`FAULTLINE_[A-Z_]+`)
	documented := variable.FindAllString(readText(t, "../../docs/reference/formats.md"), -1)
	used := map[string]bool{}
	err := filepath.WalkDir("..", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || !slices.Contains([]string{".go", ".txt", ".js", ".py"}, filepath.Ext(path)) {
			return err
		}
		for _, name := range variable.FindAllString(readText(t, path), -1) {
			used[name] = true
			if !strings.HasSuffix(path, "_test.go") && !slices.Contains(documented, name) {
				t.Errorf("%s uses %s, which docs/reference/formats.md does not list", path, name)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range documented {
		if !used[name] {
			t.Errorf("docs/reference/formats.md lists %s, which nothing uses", name)
		}
	}
}

func TestDocsScheduleDecodes(t *testing.T) {
	example := regexp.MustCompile("(?s)## Schedules.*?```json\n(.*?)```").FindStringSubmatch(readText(t, "../../docs/reference/formats.md"))
	if example == nil {
		t.Fatal("docs/reference/formats.md has no example of a schedule")
	}
	if c, err := sim.DecodeSchedule([]byte(example[1])); err != nil || len(c.Faults) != 1 {
		t.Errorf("the example gives %+v, %v", c, err)
	}
}
