package exercise

import (
	"os"
	"strings"
	"sync"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/prints"
)

const excerptLines = 12

// capturePrints redirects what the program prints until stop is called, which returns
// the last lines. Later calls of stop return the same.
func capturePrints() (stop func() (excerpt string)) {
	capture, err := prints.Start()
	if err != nil { // without a pipe, prints go where they always go
		return func() string { return "" }
	}
	return sync.OnceValue(func() string {
		capture.Stop()
		tail, bytes := capture.Tail()
		lines := strings.Split(strings.TrimRight(tail, "\n"), "\n")
		if len(tail) < bytes || len(lines) > excerptLines {
			lines = append([]string{"…"}, lines[max(len(lines)-excerptLines, min(len(lines)-1, 1)):]...)
		}
		return strings.ToValidUTF8(strings.Join(lines, "\n"), "")
	})
}

// transcript keeps what the runs of one check print, so that it does not bury the card.
type transcript struct {
	mutex sync.Mutex
	stop  func() string // of the latest run
}

func (t *transcript) begin() {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	t.stop = capturePrints()
}

// end ends the capture of the latest run, also if that run never ends, and returns its last lines.
func (t *transcript) end() (excerpt string) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if t.stop == nil {
		return ""
	}
	return t.stop()
}

// silence discards what the program prints from now on: code that hangs may print forever.
func silence() {
	if null, err := os.OpenFile(os.DevNull, os.O_WRONLY, 0); err == nil {
		os.Stdout = null
	}
}
