package notebooktest

import (
	"go/parser"
	"html"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// The Go in the table "From Python to Go" compiles, line after line, in a
// function that gets what a process gets. What a line declares need not be used.
func TestPhrasesCompile(t *testing.T) {
	path := filepath.Join(home(t).Notebooks(), "92-go-primer.ipynb")
	book := program.Book{Packages: packages(t)}
	for _, source := range codeOf(t, path) {
		book.Run(program.Run{Source: source})
	}
	all := "func use(...any) {}\n\nfunc phrases(env sim.Env, message any) {\n" + strings.Join(phrases(t, path), "\n") + "\n}"
	for _, p := range book.Run(program.Run{Source: all}).Problems {
		if !strings.Contains(p.Message, "declared and not used") {
			t.Errorf("%s: %s", strings.TrimSpace(p.Source), p.Message)
		}
	}
}

// phrases are what the last column of the table shows as code. An expression is
// handed to a function use.
func phrases(t *testing.T, path string) (lines []string) {
	t.Helper()
	n, err := notebook.Read(path)
	if err != nil {
		t.Fatal(err)
	}
	code := regexp.MustCompile("`([^`]+)`|<code>(.+?)</code>")
	for _, cell := range n.Cells {
		if !strings.Contains(cell.Source, "| Python | Go |") {
			continue
		}
		_, rows, _ := strings.Cut(cell.Source, "|---|---|\n")
		rows, _, _ = strings.Cut(rows, "\n\n")
		for row := range strings.Lines(rows) {
			columns := strings.Split(row, " | ")
			for _, match := range code.FindAllStringSubmatch(columns[1], -1) {
				phrase := strings.ReplaceAll(html.UnescapeString(match[1]+match[2]), "…", "")
				if _, err := parser.ParseExpr(phrase); err == nil {
					phrase = "use(" + phrase + ")"
				}
				lines = append(lines, phrase)
			}
		}
	}
	if len(lines) < 10 {
		t.Fatalf("the table has only %d phrases", len(lines))
	}
	return lines
}
