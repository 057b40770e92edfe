package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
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
	return append(matchingFiles(t, "../../docs/*/*.md"), "../../docs/README.md", readmePath)
}

// codeBlock returns a pattern for the blocks in a language. Its group is a block's content.
func codeBlock(language string) *regexp.Regexp {
	return regexp.MustCompile("(?ms)^```" + language + "\n(.*?)^```")
}

// pagesWith returns those of the pages that have a block in a language.
func pagesWith(t *testing.T, language string, pages []string) []string {
	t.Helper()
	return slices.DeleteFunc(pages, func(page string) bool {
		text := readText(t, page)
		if strings.Contains(text, " ```"+language+"\n") {
			t.Errorf("%s has an indented %s block, which would not be tested", page, language)
		}
		return !codeBlock(language).MatchString(text)
	})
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

// TestDocsShowEveryExample checks that each program in examples/ is in a console block, where
// TestDocsShowWhatCommandsPrint runs it.
func TestDocsShowEveryExample(t *testing.T) {
	for _, source := range matchingFiles(t, "../../examples/*/main.go") {
		if text := readText(t, source); strings.Contains(text, `/pkg/realnet"`) || strings.Contains(text, `/pkg/cli"`) {
			continue // it is interactive or needs arguments, and has tests of its own
		}
		name := filepath.Base(filepath.Dir(source))
		shows := func(page string) bool { return strings.Contains(readText(t, page), "\n$ go run ./examples/"+name+"\n") }
		if !slices.ContainsFunc(manualPages(t), shows) {
			t.Errorf("no page shows the output of examples/%s", name)
		}
	}
}

// TestDocsQuoteTheExamples checks that the Go code in the README and in docs/library is copied
// from the examples or the protocols that simtest is tested on, apart from its indentation.
func TestDocsQuoteTheExamples(t *testing.T) {
	unindent := func(code string) string { return regexp.MustCompile(`(?m)^\t+`).ReplaceAllString(code, "") }
	var examples []string
	for _, source := range append(matchingFiles(t, "../../examples/*/*.go"), matchingFiles(t, "../simtest/testdata/*/*.go")...) {
		examples = append(examples, unindent(readText(t, source)))
	}
	for _, page := range append(matchingFiles(t, "../../docs/library/*.md"), readmePath) {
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
