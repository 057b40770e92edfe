package toolchain

import (
	"context"
	"crypto/sha256"
	"fmt"
	"runtime"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
)

// installation is the toolchain that the go command runs. GOTOOLCHAIN or a version
// manager can change it while the command's file stays the same.
type installation struct {
	Version string
	System  string // GOOS
	Tools   string // the folder of compiler and linker
}

func (t *Toolchain) installed(ctx context.Context) (installation, error) {
	said, err := t.goCommand(ctx, "env", "GOVERSION", "GOOS", "GOTOOLDIR")
	version, rest, _ := strings.Cut(strings.TrimSpace(said), "\n")
	system, tools, _ := strings.Cut(rest, "\n")
	return installation{version, system, tools}, err
}

// readable returns nil if this program's importer can read what the installation compiles.
// The importer panics on the export data of a later release.
func (i installation) readable() error {
	if gorelease.SameRelease(i.Version, runtime.Version()) {
		return nil
	}
	return fmt.Errorf("the packages were compiled by %s, but this program by %s: restart the kernel, or run the command again", i.Version, runtime.Version())
}

// toolFlags returns the flags with which the compiler and the linker build a program as the go
// command would. It reports false on a system for which they are not known.
func (k index) toolFlags(file []byte) (compile, link []string, known bool) {
	compile, link = []string{"-p=main", "-complete", "-pack"}, []string{"-s", "-w"}
	switch k.System {
	case "linux":
		return compile, append(link, "-buildmode=exe"), true
	case "darwin":
		// Programs are position-independent there. The linker signs them by itself, but it writes
		// their UUID, which recent versions of macOS require, only if it has a build ID.
		id := fmt.Sprintf("-buildid=%x", sha256.Sum256(append([]byte(k.Stamp), file...)))
		return append(compile, "-shared"), append(link, "-buildmode=pie", id), true
	}
	return nil, nil, false
}
