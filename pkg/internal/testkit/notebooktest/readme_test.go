package notebooktest

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// refutation matches the name of a rule, and the description of the screenshot below it.
var refutation = regexp.MustCompile(`Switch off its rule \*([^*]+)\*[^!]*!\[(.+)\]`)

// The README's switch must refute the claim of the Raft lesson, with the sentences that the
// screenshot's description quotes. If they change, take the screenshot again.
func TestReadmeRefutesAClaim(t *testing.T) {
	sample.Slow(t)
	readme, err := os.ReadFile(filepath.Join(home(t).Root, "README.md"))
	if err != nil {
		t.Fatal(err)
	}
	match := refutation.FindStringSubmatch(string(readme))
	if match == nil {
		t.Fatal("README.md has no rule with a picture below it")
	}
	directives := fmt.Sprintf("// edit: claim := => rules.Without = %q; claim :=\n// cell: claim\n", match[1])
	for sentence := range strings.SplitSeq(match[2], ". ") {
		directives += "// want: " + regexp.QuoteMeta(sentence) + "\n"
	}
	tryCase(t, packages(t), filepath.Join(home(t).Notebooks(), "10-raft.ipynb"), directives)
}
