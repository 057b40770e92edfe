package exercise

import (
	"os"
	"strings"
	"sync"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/prints"
)

const (
	excerptLines = 12
	maxPrinted   = 256 << 10 // bytes that the sandbox lets one process print
)

// capturePrints redirects what the program prints until stop is called, which returns
// the last lines and the number of all bytes. Later calls of stop return the same.
func capturePrints() (stop func() (excerpt string, bytes int)) {
	capture, err := prints.Start()
	if err != nil { // without a pipe, prints go where they always go
		return func() (string, int) { return "", 0 }
	}
	return sync.OnceValues(func() (string, int) {
		capture.Stop()
		tail, bytes := capture.Tail()
		lines := strings.Split(strings.TrimRight(tail, "\n"), "\n")
		if len(tail) < bytes || len(lines) > excerptLines {
			lines = append([]string{"…"}, lines[max(len(lines)-excerptLines, min(len(lines)-1, 1)):]...)
		}
		return strings.ToValidUTF8(strings.Join(lines, "\n"), ""), bytes
	})
}

// transcript keeps what the runs of one check print, so that it does not bury the card.
type transcript struct {
	mutex   sync.Mutex
	stop    func() (string, int) // of the latest run
	excerpt string               // of the latest run that has ended
	loud    bool
}

func (t *transcript) begin() {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	t.stop = capturePrints()
}

// end ends the capture of the latest run, also if that run never ends.
func (t *transcript) end() (excerpt string, loud bool) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if t.stop != nil {
		var bytes int
		t.excerpt, bytes = t.stop()
		t.loud = t.loud || bytes > maxPrinted
	}
	return t.excerpt, t.loud
}

// tooLoud is added to the message of a check in which a run has printed more than maxPrinted.
const tooLoud = " One run printed more than 256 KB. The grader fails a check in which one process prints that much: remove the prints before you hand in."

// silence discards what the program prints from now on: code that hangs may print forever.
func silence() {
	if null, err := os.OpenFile(os.DevNull, os.O_WRONLY, 0); err == nil {
		os.Stdout = null
	}
}
