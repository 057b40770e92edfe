//go:build !windows

package cli

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/setup"
)

func TestOnlyAnUpgradedSiteIsToldOfAddedExercises(t *testing.T) {
	fresh := setup.Home{Root: t.TempDir()}
	for build := range 2 {
		if hasOlderSite(fresh) {
			t.Errorf("a new user's site %d counts as an upgrade", build+1)
		}
	}
	released := setup.Home{Root: t.TempDir()}
	if err := os.MkdirAll(filepath.Join(released.Dir(), "site"), 0o755); err != nil {
		t.Fatal(err)
	}
	if !hasOlderSite(released) {
		t.Error("the site of an earlier release is not noticed")
	}
}
