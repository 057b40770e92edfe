package notebooktest

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

const fold = "<details><summary>"

var (
	folded   = regexp.MustCompile(`(?s)<details>.*?</details>`)
	listItem = regexp.MustCompile(`(?m)^(?:-|\d+\.) `)
)

// The result that answers a prediction opens folded, and so does the text below
// it, unless that text begins a new section.
func TestPredictionsAreNotAnswered(t *testing.T) {
	for _, path := range paths(t) {
		n, err := notebook.Read(path)
		if err != nil {
			t.Fatal(err)
		}
		for _, answer := range n.Answers() {
			if !answer.OutputsFolded() {
				t.Errorf("%s, cell %s: its output answers a prediction and is not folded: go run . exec --write notebooks/%[1]s", filepath.Base(path), answer.ID)
			}
			if text := textBelow(n, answer); text != "" && !strings.HasPrefix(text, fold) && !strings.HasPrefix(text, "#") {
				t.Errorf("%s: %.50q follows a folded result in plain sight: put it into %sWhat happened</summary> … </details>", filepath.Base(path), text, fold)
			}
		}
	}
}

// textBelow returns the first markdown after a cell, or "" if there is none.
func textBelow(n *notebook.Notebook, above *notebook.Cell) string {
	for _, cell := range n.Cells[slices.Index(n.Cells, above)+1:] {
		if cell.Type == notebook.Markdown {
			return cell.Source
		}
	}
	return ""
}

// Every item under the heading "Questions" has a folded answer.
func TestQuestionsHaveAnswers(t *testing.T) {
	for _, path := range append(paths(t), exercises(t)...) {
		_, section, _ := strings.Cut(textOf(t, path), "# Questions\n")
		section, _, _ = strings.Cut(section, "\n#")
		section = folded.ReplaceAllString(section, fold) // an answer may have a list of its own
		for _, question := range listItem.Split(section, -1)[1:] {
			if !strings.Contains(question, fold) {
				t.Errorf("%s: the question %.50q has no answer: add one in %sAnswer</summary> … </details>", filepath.Base(path), question, fold)
			}
		}
	}
}
