package reader

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func TestInstructionsForTheLabGetANote(t *testing.T) {
	for text, want := range map[string]int{
		"**Try it:** Set `n` to 3.\n\n**Try it:** Delete `Sync`.":    2,
		"Press <kbd>Shift</kbd>+<kbd>Enter</kbd>.":                   1,
		"**Try it:** Drag the slider.\n\nThe next cell runs `Raft`.": 0,
	} {
		l := &lesson{notebook: &notebook.Notebook{Cells: []*notebook.Cell{textCell(text)}}}
		if got := strings.Count(l.body(unlinked(), nil), editNote); got != want {
			t.Errorf("%q gets %d notes, want %d", text, got, want)
		}
	}
}
