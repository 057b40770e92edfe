package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/sample"
)

const readmePath = "../../README.md"

func readText(t *testing.T, path string) string {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// matchingFiles returns the files that match a pattern, and fails if there are none.
func matchingFiles(t *testing.T, pattern string) []string {
	t.Helper()
	paths, err := filepath.Glob(pattern)
	if err != nil || len(paths) == 0 {
		t.Fatalf("no file matches %s (%v)", pattern, err)
	}
	return paths
}

// manualPages returns the paths of the README and of the pages in docs/.
func manualPages(t *testing.T) []string {
	t.Helper()
	return append(matchingFiles(t, "../../docs/*/*.md"), readmePath)
}

func TestReadmeIsShortAndListsEveryPage(t *testing.T) {
	readme := readText(t, readmePath)
	if lines := strings.Count(readme, "\n"); lines > 120 {
		t.Errorf("README.md has %d lines, more than 120: move something to docs/", lines)
	}
	for _, page := range matchingFiles(t, "../../docs/*/*.md") {
		if link := "(" + strings.TrimPrefix(page, "../../") + ")"; !strings.Contains(readme, link) {
			t.Errorf("README.md has no link %s", link)
		}
	}
}

// TestReadmeFigures checks that the headline figures, which are bold, are those that
// docs/internals/performance.md gives with their method.
func TestReadmeFigures(t *testing.T) {
	figures := regexp.MustCompile(`\*\*(\d[^*]*)\*\*`).FindAllStringSubmatch(readText(t, readmePath), -1)
	if len(figures) == 0 {
		t.Fatal("README.md has no figures in bold")
	}
	performance := readText(t, "../../docs/internals/performance.md")
	for _, figure := range figures {
		if !strings.Contains(performance, " "+figure[1]) {
			t.Errorf("README.md says %s, but docs/internals/performance.md does not", figure[1])
		}
	}
}

// TestDocsShowWhatExamplesPrint runs every program in examples/. Some page must show its
// command and its output in a console block.
func TestDocsShowWhatExamplesPrint(t *testing.T) {
	sample.EndToEnd(t)
	for _, source := range matchingFiles(t, "../../examples/*/main.go") {
		// Reading the source also keeps go test from reusing a result after the example has changed.
		if text := readText(t, source); strings.Contains(text, `/pkg/realnet"`) || strings.Contains(text, `/pkg/cli"`) {
			continue // it is interactive or needs arguments, and has tests of its own
		}
		name := filepath.Base(filepath.Dir(source))
		out, err := exec.Command("go", "run", filepath.Dir(source)).CombinedOutput()
		if err != nil {
			t.Fatalf("examples/%s: %v\n%s", name, err, out)
		}
		command := "go run ./examples/" + name + "\n"
		block := regexp.MustCompile("(?s)```console\n\\$ " + regexp.QuoteMeta(command) + ".*?```")
		shown := false
		for _, page := range manualPages(t) {
			if text := readText(t, page); block.MatchString(text) {
				shown = true
				wantGenerated(t, page, block.ReplaceAllLiteralString(text, "```console\n$ "+command+string(out)+"```"))
			}
		}
		if !shown {
			t.Errorf("no page shows the output of examples/%s", name)
		}
	}
}

// TestDocsQuoteTheExamples checks that the Go code on the tutorial pages is copied from the
// examples, apart from its indentation.
func TestDocsQuoteTheExamples(t *testing.T) {
	unindent := func(code string) string { return regexp.MustCompile(`(?m)^\t+`).ReplaceAllString(code, "") }
	var examples []string
	for _, source := range matchingFiles(t, "../../examples/*/*.go") {
		examples = append(examples, unindent(readText(t, source)))
	}
	for _, page := range []string{readmePath, "../../docs/library/simulator.md", "../../docs/library/testing.md"} {
		blocks := regexp.MustCompile("(?s)```go\n(.*?)```").FindAllStringSubmatch(readText(t, page), -1)
		if len(blocks) == 0 {
			t.Errorf("%s has no Go code", page)
		}
		for _, block := range blocks {
			if !slices.ContainsFunc(examples, func(example string) bool { return strings.Contains(example, unindent(block[1])) }) {
				t.Errorf("%s has code that is in no example:\n%s", page, block[1])
			}
		}
	}
}

// TestReadmeProgramIsComplete checks the program that an installed Faultline copies
// from the README to first/main.go.
func TestReadmeProgramIsComplete(t *testing.T) {
	_, body, _ := strings.Cut(readText(t, "../../examples/ring/main.go"), "\npackage main\n")
	if !strings.Contains(readText(t, readmePath), "```go\npackage main\n"+body+"```") {
		t.Error("README.md does not have the whole of examples/ring/main.go")
	}
}
