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

// TargetSize is the rule that WCAG 2.2 adds at level AA. It is off by default.
const TargetSize = "target-size"

// Violations returns a JavaScript expression for a promise of the accessibility
// violations, as sentences, in the elements that match a selector. A selector that
// matches nothing rejects the promise. The extra rules are checked besides the default ones.
func Violations(t testing.TB, selector string, extraRules ...string) string {
	t.Helper()
	_, self, _, _ := runtime.Caller(0)
	source, err := os.ReadFile(filepath.Join(filepath.Dir(self), "../../viewer/web/node_modules/axe-core/axe.min.js"))
	if err != nil {
		t.Fatalf("axe-core is missing (%v): run .ci/npm, which installs it", err)
	}
	rules := ""
	for _, rule := range extraRules {
		rules += fmt.Sprintf("%q: { enabled: true },", rule)
	}
	return fmt.Sprintf(`(async () => {
		if (!window.axe) { %s
		}
		const { violations } = await window.axe.run(%q, { rules: { %s } });
		return violations.flatMap(v => v.nodes.map(n => v.id + ": " + n.html.slice(0, 200) + ": " + n.failureSummary));
	})()`, source, selector, rules)
}
