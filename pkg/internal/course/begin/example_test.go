package begin

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// The manual, the help and the error messages suggest names, and new-exercise must accept them.
func TestSuggestedNamesAreFree(t *testing.T) {
	const root = "../../../../"
	suggestion := regexp.MustCompile(`(?:new-exercise|such as) "?(\d\d[a-z]-[a-z-]+)`)
	for _, file := range []string{"docs/internals/recipes.md", "docs/reference/commands.md", "pkg/cli/new_exercise.go", "pkg/internal/course/begin/begin.go"} {
		text, err := os.ReadFile(root + file)
		if err != nil {
			t.Fatal(err)
		}
		matches := suggestion.FindAllStringSubmatch(string(text), -1)
		if matches == nil {
			t.Errorf("%s suggests no name for a new exercise", file)
		}
		for _, match := range matches {
			number, _, _ := strings.Cut(match[1], "-")
			taken, _ := filepath.Glob(root + "solutions/" + number + "-*")
			// A reader who has followed the recipe has the suggested exercise itself.
			if len(taken) > 0 && filepath.Base(taken[0]) != match[1]+".ipynb" {
				t.Errorf("%s suggests %s, but %s has that number: suggest a free one", file, match[1], filepath.Base(taken[0]))
			}
		}
	}
}
