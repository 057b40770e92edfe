//go:build browser

package labtest

import (
	"bytes"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
)

const (
	// Beyond ten times what a script in the page waits while nothing runs, since the
	// machine may be busy:
	pageWaits = 3 * time.Second // what it may wait while a cell prints
	stopTakes = time.Second     // what the stop button may take

	// kernelMemory is what the kernel may hold at its worst.
	kernelMemory = 300 << 20
	// savedSize is what may be left of an endless output in the saved notebook.
	savedSize = 1 << 20
)

// A loop that never ends is a common mistake. It ends by itself, or by the stop
// button; meanwhile the page answers, and the kernel and the notebook stay small.
func checkEndless(t *testing.T, lab *Lab) {
	path := lab.Write("endless.ipynb",
		"%%\nfmt.Println(\"alive\")",
		"%%\nfor i := 0; ; i++ {\n\tfmt.Println(i)\n}",
		"%%\nfor i := 0; ; i++ {\n\tnb.Markdown(fmt.Sprintf(\"**%d** times\", i))\n}",
		"%%\nfor i := 0; ; i++ {\n\tfmt.Println(i)\n\ttime.Sleep(time.Millisecond)\n}",
	)
	page := lab.Open(path)
	page.watchWaits()
	page.Run(0)
	idle := page.longestWait()

	said := page.Run(1)
	page.Screenshot("endless-numbers")
	if !strings.HasPrefix(said, "0\n1\n2\n") || !strings.Contains(said, "lines left out …") ||
		!strings.HasSuffix(strings.TrimSpace(said), "This cell was stopped: it printed more than 8 MB. Does a loop in it never end?") {
		t.Errorf("the numbers begin %q and end %q", said[:min(20, len(said))], said[max(0, len(said)-200):])
	}
	printing := page.longestWait()
	if said := page.Run(2); !strings.Contains(said, "This cell was stopped: it showed more than") {
		t.Errorf("the displays end %q", said[max(0, len(said)-200):])
	}
	showing := page.longestWait()
	if limit := pageWaits + 10*idle; max(printing, showing) > limit {
		t.Errorf("a script in the page waits %v while a cell prints and %v while it shows, more than %v", printing, showing, limit)
	}

	stopped := page.stop(3)
	if said := page.Shown(3); !strings.Contains(said, "This cell was stopped.") {
		t.Errorf("the stopped cell ends %q", said[max(0, len(said)-200):])
	}
	if limit := stopTakes + 10*idle; stopped > limit {
		t.Errorf("the stop button took %v, more than %v", stopped, limit)
	}
	if said := page.Run(0); said != "alive\n" {
		t.Errorf("the next cell says %q", said)
	}
	page.Save()
	memory, size := page.kernelPeak(), len(lab.Read(path))
	if memory > kernelMemory || size > savedSize {
		t.Errorf("the kernel had %d MB and the notebook has %d KB", memory>>20, size>>10)
	}
	t.Logf("a script in the page waits at most %v idle, %v while numbers are printed, %v while text is shown; the stop button takes %v; the kernel had %d MB, the notebook has %d KB",
		idle, printing, showing, stopped, memory>>20, size>>10)
}

// watchWaits starts a clock in the page that notes how late it is called.
func (p *Page) watchWaits() {
	p.lab.t.Helper()
	within(p.lab, 10*time.Second, "start a clock", chromedp.Evaluate[bool](`(() => {
		const every = 20;
		let last = performance.now();
		window.longestWait = 0;
		setInterval(() => {
			const now = performance.now();
			window.longestWait = Math.max(window.longestWait, now - last - every);
			last = now;
		}, every);
		return true;
	})()`))
}

// longestWait is the longest time since the last call, or since watchWaits, for
// which a script in the page had to wait.
func (p *Page) longestWait() time.Duration {
	p.lab.t.Helper()
	return milliseconds(within(p.lab, time.Minute, "read the clock", chromedp.Evaluate[float64](
		`(() => { const longest = window.longestWait; window.longestWait = 0; return longest; })()`)))
}

func milliseconds(n float64) time.Duration {
	return time.Duration(n * float64(time.Millisecond)).Round(time.Millisecond)
}

// stop runs a cell, presses the stop button when it has printed something, and
// returns the time from there to its end, by the page's clock.
func (p *Page) stop(cell int) time.Duration {
	p.lab.t.Helper()
	x, y := p.lab.hands().Hover(`document.querySelector('.jp-Toolbar [data-command="notebook:interrupt-kernel"], .jp-Toolbar [data-jp-item-name="interrupt"] jp-button')`)
	p.StartCell(cell)
	p.lab.until(time.Minute, "see the first output", script(`panel.content.activeCell.model.outputs.length > 0`))
	within(p.lab, 10*time.Second, "watch the kernel", chromedp.Evaluate[bool](script(`(() => {
		addEventListener("pointerdown", event => { window.pressed = event.timeStamp; }, {capture: true, once: true});
		panel.sessionContext.statusChanged.connect((_, status) => { if (status === "idle") window.stopped ??= performance.now(); });
		return true;
	})()`)))
	p.lab.hands().ClickAt(x, y)
	p.lab.until(30*time.Second, "see the end", `window.stopped > 0`)
	return milliseconds(within(p.lab, 10*time.Second, "read the time", chromedp.Evaluate[float64](`window.stopped - window.pressed`)))
}

// kernelPeak is the most memory that the notebook's kernel has held, in bytes.
func (p *Page) kernelPeak() int {
	p.lab.t.Helper()
	id := within(p.lab, time.Minute, "ask for the kernel's name", chromedp.Evaluate[string](script(`panel.sessionContext.session.kernel.id`)))
	processes, err := filepath.Glob("/proc/[0-9]*/cmdline")
	if err != nil {
		p.lab.t.Fatal(err)
	}
	for _, process := range processes {
		command, err := os.ReadFile(process)
		if err != nil || !bytes.Contains(command, []byte(id)) || !strings.HasSuffix(strings.Split(string(command), "\x00")[0], "/gonb") {
			continue
		}
		status, err := os.ReadFile(filepath.Join(filepath.Dir(process), "status"))
		if err != nil {
			p.lab.t.Fatal(err)
		}
		_, rest, _ := strings.Cut(string(status), "VmHWM:")
		kilobytes, err := strconv.Atoi(strings.Fields(rest)[0])
		if err != nil {
			p.lab.t.Fatal(err)
		}
		return kilobytes << 10
	}
	p.lab.t.Fatalf("there is no gonb for kernel %s", id)
	return 0
}
