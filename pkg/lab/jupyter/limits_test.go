package jupyter

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// A cell that runs without end is ended, and the kernel goes on.
func TestACellHasATimeLimit(t *testing.T) {
	sample.Slow(t)
	t.Setenv("FAULTLINE_CELL_TIME", "1s")
	s := newSession(t, readyHome(t))
	a := s.ask("execute", "%%\nfor {\n}")
	if a.Status != "error" || !strings.Contains(a.Text, "it ran for more than 1s") || a.took() < time.Second {
		t.Errorf("after %v: %s, %q", a.took(), a.Status, a.Text)
	}
	if a := s.ask("execute", "%%\nfmt.Println(6 * 7)"); a.Text != "42\n" {
		t.Errorf("then the kernel says %q", a.Text)
	}
}

func TestTheAdviceAtTheMemoryLimitWorks(t *testing.T) {
	sample.Slow(t)
	const cell = "%%\nlarge := bytes.Repeat([]byte{1}, 1100<<20)\ntime.Sleep(time.Second)\nfmt.Println(large[7] + 41)"
	s := newSession(t, readyHome(t))
	a := s.ask("execute", cell)
	advice := regexp.MustCompile("%env [^`]+").FindString(a.Text)
	if a.Status != "error" || advice == "" {
		t.Fatalf("%s, %q", a.Status, a.Text)
	}
	if a := s.ask("execute", advice+"\n"+cell); !strings.HasSuffix(a.Text, "42\n") {
		t.Errorf("after %s, the kernel says %q", advice, a.Text)
	}
}

func TestAnInvalidMemoryLimitGetsAWarning(t *testing.T) {
	sample.Slow(t)
	s := newSession(t, readyHome(t))
	for value, invalid := range map[string]bool{"8GB": true, "1.5": true, "0": true, "99999": true, "2": false} {
		a := s.ask("execute", "%env FAULTLINE_CELL_MEMORY "+value+"\n%%\n_ = 1")
		if a.Status != "ok" || strings.Contains(a.Text, "is not valid, so the limit returns to its default of") != invalid {
			t.Errorf("%s: %s, %q", value, a.Status, a.Text)
		}
	}
}

// A test has no ulimit, so the watchdog ends it, as it ends every cell on macOS.
func TestATestCellHasAMemoryLimit(t *testing.T) {
	sample.Slow(t)
	s := newSession(t, readyHome(t))
	a := s.ask("execute", `%test
func TestLarge(t *testing.T) {
	large := make([]byte, 1100<<20)
	for i := 0; i < len(large); i += 4096 {
		large[i] = 1
	}
	time.Sleep(time.Minute)
	runtime.KeepAlive(large)
}`)
	if a.Status != "error" || !strings.Contains(a.Text, "The cell has exceeded its memory limit") {
		t.Errorf("%s, %q", a.Status, a.Text)
	}
	if a := s.ask("execute", "%%\nfmt.Println(6 * 7)"); a.Text != "42\n" {
		t.Errorf("then the kernel says %q", a.Text)
	}
}

// Both memory limits can act at once: the watchdog kills a program that has begun to report a
// refused allocation. This cell stops in such a report, and takes shared memory, which has no ulimit.
func TestACellKilledInItsCrashShowsOneError(t *testing.T) {
	sample.Slow(t)
	s := newSession(t, readyHome(t))
	a := s.ask("execute", `%%
println("growing")
println("fatal error: out of memory allocating heap arena metadata")
large, err := syscall.Mmap(-1, 0, 1100<<20, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_ANON|syscall.MAP_SHARED)
if err != nil {
	log.Fatal(err)
}
for i := 0; i < len(large); i += 4096 {
	large[i] = 1
}
time.Sleep(time.Minute)`)
	if a.Status != "error" || !strings.Contains(a.Text, "The cell has exceeded its memory limit") {
		t.Errorf("%s, %q", a.Status, a.Text)
	}
	if !strings.Contains(a.Text, "%env FAULTLINE_CELL_MEMORY") {
		t.Errorf("%q does not say how to allow more memory", a.Text)
	}
	if !strings.HasPrefix(a.Text, "growing\n") || strings.Contains(a.Text, "fatal error") {
		t.Errorf("want the cell's own output and nothing of the report, got %q", a.Text)
	}
}
