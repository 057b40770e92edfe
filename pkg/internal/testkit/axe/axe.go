//go:build browser

// Package axe lets browser tests check a page's accessibility with axe-core.
package axe

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"testing"
)

// Violations returns a JavaScript expression for a promise of the accessibility
// violations, as sentences, in the elements that match a selector. A selector that
// matches nothing rejects the promise.
func Violations(t testing.TB, selector string) string {
	t.Helper()
	_, self, _, _ := runtime.Caller(0)
	source, err := os.ReadFile(filepath.Join(filepath.Dir(self), "../../../web/node_modules/axe-core/axe.min.js"))
	if err != nil {
		t.Fatalf("axe-core is missing (%v): run .ci/npm, which installs it", err)
	}
	return fmt.Sprintf(`(async () => {
		if (!window.axe) { %s
		}
		const { violations } = await window.axe.run(%q);
		return violations.flatMap(v => v.nodes.map(n => v.id + ": " + n.html.slice(0, 200) + ": " + n.failureSummary));
	})()`, source, selector)
}
