package notebooktest

import (
	"html"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

var (
	link    = regexp.MustCompile(`\]\(([^)#:]*\.ipynb)?(#[^)]+)?\)`)
	heading = regexp.MustCompile(`(?m)^#+ (.+)$`)
	anchor  = regexp.MustCompile(`<a id="([^"]+)"></a>`)
)

// A link from a notebook to another, or to a heading such as #Happened-before,
// leads somewhere.
func TestLinksLeadSomewhere(t *testing.T) {
	texts := map[string]string{}
	for _, path := range paths(t) {
		texts[filepath.Join(layout.Lessons, nameOf(path))] = textOf(t, path)
	}
	for _, path := range exercises(t) {
		texts[filepath.Join("exercises", filepath.Base(path))] = textOf(t, path)
	}
	for path, text := range texts {
		for _, match := range link.FindAllStringSubmatch(text, -1) {
			to := path
			if match[1] != "" {
				to = filepath.Join(filepath.Dir(path), match[1])
			}
			if _, found := texts[to]; !found || match[2] != "" && !strings.Contains(anchors(texts[to]), match[2]+"\n") {
				t.Errorf("%s links to %s%s, which is not there", filepath.Base(path), match[1], match[2])
			}
		}
	}
}

// exercises returns the paths of the exercises as students get them.
func exercises(t *testing.T) []string {
	t.Helper()
	return notebooksIn(t, layout.Blank)
}

// textOf is the text of a notebook's markdown cells.
func textOf(t *testing.T, path string) (text string) {
	t.Helper()
	n, err := notebook.Read(path)
	if err != nil {
		t.Fatal(err)
	}
	for _, cell := range n.Cells {
		if cell.Type == notebook.Markdown {
			text += cell.Source + "\n\n"
		}
	}
	return text
}

// anchors returns the names that JupyterLab gives to the headings of a text, and its
// explicit anchors, one per line.
func anchors(text string) (lines string) {
	for _, match := range heading.FindAllStringSubmatch(text, -1) {
		lines += "#" + strings.ReplaceAll(match[1], " ", "-") + "\n"
	}
	for _, match := range anchor.FindAllStringSubmatch(text, -1) {
		lines += "#" + html.UnescapeString(match[1]) + "\n"
	}
	return lines
}
