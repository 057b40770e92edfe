//go:build !windows

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
)

// laterGo is a go command of a release that has not built this test. What it builds prints its arguments.
const laterGo = `#!/bin/sh
case "$*" in
"env GOTOOLCHAIN") echo local;;
env*) printf 'go1.99.0\n/nowhere\n';;
build*)
	while [ "$1" != -o ]; do shift; done
	printf '#!/bin/sh\necho "$FAULTLINE_BUILT_WITH: $*"; exit 1\n' >"$2"; chmod +x "$2";;
esac
`

func TestVerbsThatReadCompiledPackagesNeedAMatchingGo(t *testing.T) {
	root := t.TempDir()
	for name, content := range map[string]string{
		"go.mod": "module " + module + "\n", "go.sum": "", "main.go": "", "pkg/sim/sim.go": "", "bin/go": laterGo, "in/ann.ipynb": "",
	} {
		path := filepath.Join(root, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(content), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	t.Chdir(root)
	t.Setenv("PATH", filepath.Join(root, "bin")+":"+os.Getenv("PATH"))
	for _, line := range []string{"site ../site --only 04b", "slides tour.html", "quiz in --print out"} {
		var stdout, stderr strings.Builder
		t.Setenv(gorelease.TestedVariable, "")
		if code := Main(strings.Fields(line), &stdout, &stderr); code != 2 || !strings.Contains(stderr.String(), "GOTOOLCHAIN="+gorelease.Tested()) {
			t.Errorf("with an untested Go, %s exits with %d and says %q", line, code, stderr.String())
		}
		t.Setenv(gorelease.TestedVariable, "go1.99.0")
		if code := Main(strings.Fields(line), &stdout, &stderr); code != 1 || stdout.String() != "go1.99.0: "+line+"\n" {
			t.Errorf("%s was not handed to the rebuilt program: exit code %d, %q, %q", line, code, stdout.String(), stderr.String())
		}
	}
}
