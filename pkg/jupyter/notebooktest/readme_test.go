package notebooktest

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/sample"
)

// refutation matches an edit of one line, and the description of the screenshot below it.
var refutation = regexp.MustCompile("```diff\n-(.+)\n\\+(.+)\n```\n\n!\\[(.+)\\]")

// The README's edit must refute the claim of the Raft lesson, with the sentences that the
// screenshot's description quotes. If they change, take the screenshot again.
func TestReadmeRefutesAClaim(t *testing.T) {
	sample.Slow(t)
	readme, err := os.ReadFile(filepath.Join(home(t).Root, "README.md"))
	if err != nil {
		t.Fatal(err)
	}
	match := refutation.FindStringSubmatch(string(readme))
	if match == nil {
		t.Fatal("README.md has no diff with a picture below it")
	}
	directives := fmt.Sprintf("// edit: %s => %s\n// cell: claim\n", match[1], match[2])
	for sentence := range strings.SplitSeq(match[3], ". ") {
		directives += "// want: " + regexp.QuoteMeta(sentence) + "\n"
	}
	tryCase(t, packages(t), filepath.Join(home(t).Notebooks(), "10-raft.ipynb"), directives)
}
