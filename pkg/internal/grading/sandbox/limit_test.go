package sandbox

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/system/watchdog"
)

// The processes in these tests stay below every resource limit of the system, so they are
// ended in the way that they would be on macOS.

func TestTheWatchEndsAChildWithTooMuchMemory(t *testing.T) {
	c := &child{box: &blackBox{make([]byte, blackBoxSize)}, ended: make(chan struct{}), watched: make(chan struct{})}
	c.ctx, c.cancel = context.WithCancelCause(t.Context())
	c.cmd = exec.CommandContext(c.ctx, "/bin/sleep", "600")
	if err := c.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	c.watch(eventTime, totalTime, 1)
	if err := c.wait(); !errors.Is(err, watchdog.ErrMemory) {
		t.Errorf("the child ended with %v", err)
	}
}

func TestTheWatchdogEndsASlowCompiler(t *testing.T) {
	w := &Workshop{dir: t.TempDir(), tools: t.TempDir()}
	// The compiler works until it has used a tenth of a second, and then waits.
	const fake = `#!/bin/sh
(
	until times >times && read -r line <times && [ "${line#0m0.0}" = "$line" ]; do
		i=0; while [ $i -lt 2000 ]; do i=$((i + 1)); done
	done
	exec /bin/sleep 600
)
exit 1
`
	if err := os.WriteFile(filepath.Join(w.tools, "compile"), []byte(fake), 0o755); err != nil {
		t.Fatal(err)
	}
	said, err := w.run(t.Context(), 80*time.Millisecond, w.dir, "compile")
	if err != errBuildTime {
		t.Errorf("the build said %q, and ended with %v", said, err)
	}
}

func TestACompilerThatIsKilledForItsMemoryRefusesTheCode(t *testing.T) {
	err := buildFailure(t.Context(), Source{}, "", watchdog.ErrMemory)
	if refused, ok := errors.AsType[*Refused](err); !ok || !strings.Contains(refused.Message, "too much memory to compile") {
		t.Errorf("the error is %v", err)
	}
}
