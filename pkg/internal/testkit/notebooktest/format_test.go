package notebooktest

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"github.com/faultline-go/faultline/pkg/lab/program"
)

func TestFormattingACellTwiceChangesNothing(t *testing.T) {
	// Formatting moves white space and imports, and drops semicolons and parentheses.
	letters := func(text string) []rune {
		return slices.Sorted(slices.Values([]rune(strings.Join(strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }), ""))))
	}
	for _, folder := range notebookFolders {
		for _, path := range notebooksIn(t, folder) {
			for i, source := range codeOf(t, path) {
				once, err := program.Format(source)
				twice, _ := program.Format(once)
				if err != nil || twice != once || !slices.Equal(letters(once), letters(source)) {
					t.Errorf("%s, code cell %d (%v):\n%s\nand then\n%s", path, i+1, err, once, twice)
				}
			}
		}
	}
}

// widest is how many columns fit into the lab's editor on a laptop, with the file browser open.
const widest = 90

func TestNotebooksAreFormattedAndFitTheEditor(t *testing.T) {
	for _, path := range append(paths(t), notebooksIn(t, "solutions")...) {
		for i, source := range codeOf(t, path) {
			if formatted, err := program.Format(source); err != nil || formatted != source {
				t.Errorf("%s, code cell %d is not formatted (%v): use Format Cell", filepath.Base(path), i+1, err)
			}
			for line := range strings.SplitSeq(strings.ReplaceAll(source, "\t", "    "), "\n") {
				if utf8.RuneCountInString(line) > widest {
					t.Errorf("%s, code cell %d has a line of more than %d columns: %s", filepath.Base(path), i+1, widest, line)
				}
			}
		}
	}
}
