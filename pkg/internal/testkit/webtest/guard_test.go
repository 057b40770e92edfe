//go:build browser

package webtest

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"strings"
	"testing"
)

// imitation matches code that fakes a person's action in a page script, or that sends
// input events without package hands.
var imitation = regexp.MustCompile(`\.(click|focus|select|requestSubmit)\((\)|\{)|dispatchEvent|execCommand|` +
	`\.(value|valueAsNumber|selectedIndex|checked|files)( [-+]?= |\+\+|--)|` +
	`chromedp\.(Key|Mouse|Click|Tap|SendKeys|SetValue|SetUploadFiles)|input\.Dispatch`)

// A synthetic event skips hit testing, focus changes and default actions, so a test that
// uses one can pass although nobody can use the page. A line that does not stand for a
// person's action says why after "// scripted:". Benchmarks are exempt, because they
// measure with the page's clock.
func TestBrowserTestsUseHands(t *testing.T) {
	packages, checked := os.DirFS("../../.."), 0
	err := fs.WalkDir(packages, ".", func(name string, entry fs.DirEntry, err error) error {
		isScript := path.Dir(name) == "internal/testkit/labtest/testdata" && err == nil && !entry.IsDir()
		if err != nil || !isScript && path.Ext(name) != ".go" || path.Dir(name) == "internal/testkit/hands" || name == "internal/testkit/webtest/guard_test.go" {
			return err
		}
		source, err := fs.ReadFile(packages, name)
		if err != nil || !isScript && !strings.HasPrefix(string(source), "//go:build browser\n") {
			return err
		}
		checked++
		for i, line := range strings.Split(string(source), "\n") {
			if found := imitation.FindString(line); found != "" && !strings.Contains(line, "// scripted: ") {
				t.Errorf("pkg/%s:%d imitates a person with %q: use package hands", name, i+1, found)
			}
		}
		return nil
	})
	if err != nil || checked == 0 {
		t.Fatalf("%d files were checked: %v", checked, err)
	}
}
