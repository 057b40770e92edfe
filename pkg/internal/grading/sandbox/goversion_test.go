package sandbox

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
)

// untestedGo can switch to another toolchain only if FAKE_ROOT says where that is.
const untestedGo = `#!/bin/sh
case "$2 $GOTOOLCHAIN" in
GOTOOLCHAIN*) echo local;;
*local) echo go1.99.0;;
*) [ -n "$FAKE_ROOT" ] && printf '%s\n%s\n' "$GOTOOLCHAIN" "$FAKE_ROOT";;
esac
`

func TestSubmissionsAreBuiltByATestedGo(t *testing.T) {
	fake := filepath.Join(t.TempDir(), "go")
	if err := os.WriteFile(fake, []byte(untestedGo), 0o755); err != nil {
		t.Fatal(err)
	}
	t.Setenv(gorelease.TestedVariable, "go1.27.1")
	if _, _, err := testedGo(t.Context(), fake); err == nil || !strings.Contains(err.Error(), "GOTOOLCHAIN=go1.27.1") {
		t.Errorf("without the tested release, the error is %v", err)
	}
	t.Setenv("FAKE_ROOT", "/tested")
	if goCmd, version, err := testedGo(t.Context(), fake); goCmd != "/tested/bin/go" || version != "go1.27.1" {
		t.Errorf("submissions are built by %q of %q (%v)", goCmd, version, err)
	}
}
