package cli

import (
	"fmt"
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
	"testing/fstest"

	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/committed"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestDocsLinks follows every relative link, including the heading that it names. Every page
// must be reachable from the manual's first page, and that page from the README.
func TestDocsLinks(t *testing.T) {
	for _, problem := range linkProblems(t, os.DirFS("../..")) {
		t.Error(problem)
	}
}

func TestDocsDeadLinkIsNoticed(t *testing.T) {
	got := linkProblems(t, fstest.MapFS{
		"README.md":         {Data: []byte("[manual](docs/README.md) [lost](docs/a/c.md) ![picture](gone.png)")},
		handout.ManualIndex: {Data: []byte("[a](a/a.md#what-gos-for)")},
		"docs/a/a.md":       {Data: []byte("# What `Go`'s for\n[b](b.md#nothing)")},
		"docs/a/b.md":       {},
		"docs/a/c.md":       {},
	})
	want := []string{
		"README.md links to gone.png, which does not exist",
		"docs/a/a.md links to the heading #nothing, which docs/a/b.md does not have",
		"docs/a/c.md cannot be reached from docs/README.md",
	}
	if !slices.Equal(got, want) {
		t.Errorf("the problems are %q, want %q", got, want)
	}
}

func linkProblems(t *testing.T, files fs.FS) (problems []string) {
	t.Helper()
	read := func(name string) []byte {
		data, err := fs.ReadFile(files, name)
		if err != nil {
			t.Fatal(err)
		}
		return data
	}
	pages, _ := fs.Glob(files, "docs/*/*.md") // the pattern is valid
	targets := map[string][]string{}
	for _, page := range append([]string{"README.md", handout.ManualIndex}, pages...) {
		for _, link := range handout.Links(page, read(page)) {
			targets[page] = append(targets[page], link.Path)
			isNamed := func(heading string) bool { return handout.Anchor(heading) == link.Anchor }
			if _, err := fs.Stat(files, link.Path); err != nil {
				problems = append(problems, fmt.Sprintf("%s links to %s, which does not exist", page, link.Path))
			} else if link.Anchor != "" && !slices.ContainsFunc(handout.Headings(read(link.Path)), isNamed) {
				problems = append(problems, fmt.Sprintf("%s links to the heading #%s, which %s does not have", page, link.Anchor, link.Path))
			}
		}
	}
	if !slices.Contains(targets["README.md"], handout.ManualIndex) {
		problems = append(problems, "README.md does not link to "+handout.ManualIndex)
	}
	reached := []string{handout.ManualIndex}
	for i := 0; i < len(reached); i++ {
		for _, target := range targets[reached[i]] {
			if slices.Contains(pages, target) && !slices.Contains(reached, target) {
				reached = append(reached, target)
			}
		}
	}
	for _, page := range pages {
		if !slices.Contains(reached, page) {
			problems = append(problems, page+" cannot be reached from "+handout.ManualIndex)
		}
	}
	return problems
}

func TestDocsListTheWholeCourse(t *testing.T) {
	page := readText(t, "../../docs/learn/course.md")
	for folder, dir := range map[string]string{"notebooks": committed.Lesson("."), "exercises": "../../" + layout.Blank} {
		for _, path := range matchingFiles(t, dir+"/[0-9][0-9]*[a-z].ipynb") {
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

func TestDocsListOnlyVariablesThatExist(t *testing.T) {
	variable := regexp.MustCompile(`FAULTLINE_[A-Z_]+`)
	documented := map[string]string{} // the page that lists each variable
	for _, page := range append(matchingFiles(t, "../../docs/internals/*.md"), "../../docs/reference/formats.md") {
		for _, name := range variable.FindAllString(readText(t, page), -1) {
			documented[name] = page
		}
	}
	used := map[string]bool{}
	err := filepath.WalkDir("..", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || !slices.Contains([]string{".go", ".txt", ".js", ".py"}, filepath.Ext(path)) {
			return err
		}
		for _, name := range variable.FindAllString(readText(t, path), -1) {
			used[name] = true
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	for name, page := range documented {
		if !used[name] {
			t.Errorf("%s lists %s, which nothing uses", page, name)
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
