package notebooktest

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"unicode"

	"github.com/faultline-go/faultline/pkg/program"
)

func TestFormattingACellTwiceChangesNothing(t *testing.T) {
	// Formatting moves white space and imports, and drops semicolons and parentheses.
	letters := func(text string) []rune {
		return slices.Sorted(slices.Values([]rune(strings.Join(strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }), ""))))
	}
	for _, folder := range []string{"notebooks", "solutions", "exercises"} {
		found, err := filepath.Glob(filepath.Join(home(t).Root, folder, "*.ipynb"))
		if err != nil || len(found) == 0 {
			t.Fatalf("there are no notebooks in %s (%v)", folder, err)
		}
		for _, path := range found {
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
