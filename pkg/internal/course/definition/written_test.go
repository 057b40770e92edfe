package definition

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func TestAnAnswerThatIsMergedWithTheTextAboveIsFound(t *testing.T) {
	text := func(id, source string) *notebook.Cell {
		return &notebook.Cell{Type: notebook.Markdown, ID: id, Source: source}
	}
	const merged = "Why?\n\nBecause messages get lost."
	d := &Definition{cells: []*cell{{isAnswer: true}}, Blank: &notebook.Notebook{Cells: []*notebook.Cell{text("title", "# Rings"), text("why", "Why?"), text("answer", textStub)}}}
	got := d.WrittenAnswer(&notebook.Notebook{Cells: []*notebook.Cell{text("0", "# Rings"), text("why", merged)}}).Text
	if got != merged {
		t.Errorf("the answer is %q", got)
	}
}
