package setup

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
)

// reporter tells a person what set-up does. On a terminal the last line names
// what is under way, and its seconds tick; elsewhere each step is one line,
// written when it ends.
type reporter struct {
	out      io.Writer
	terminal bool

	mu       sync.Mutex
	header   string // written before the first step
	running  []running
	warnings []string
}

// running is a step under way.
type running struct {
	says  string
	since time.Time
}

func (h Home) newReporter(out io.Writer) *reporter {
	header := fmt.Sprintf("Setting up %s (once; later starts skip the finished steps)", h.Dir())
	return &reporter{out: terminal.Raw(out), terminal: terminal.Is(out), header: header}
}

// begin announces a step and returns what to call with its result.
func (r *reporter) begin(says string) (finish func(result string)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.header != "" {
		fmt.Fprintln(r.out, r.header)
		r.header = ""
	}
	r.running = append(r.running, running{says, time.Now()})
	if r.terminal && len(r.running) == 1 {
		go r.tick()
	}
	return func(result string) {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.running = slices.DeleteFunc(r.running, func(s running) bool { return s.says == says })
		r.print(fmt.Sprintf("  %-52s %s\n", says, result))
	}
}

// print writes a line above the one that ticks.
func (r *reporter) print(line string) {
	if r.terminal {
		line = "\r\x1b[K" + line
	}
	fmt.Fprint(r.out, line)
	r.now()
}

// pause removes the line that ticks, and lets the caller write until it calls resume.
// The next tick shows the line again.
func (r *reporter) pause() (resume func()) {
	r.mu.Lock()
	if r.terminal && len(r.running) > 0 {
		fmt.Fprint(r.out, "\r\x1b[K")
	}
	return r.mu.Unlock
}

// now shows what is under way.
func (r *reporter) now() {
	if !r.terminal || len(r.running) == 0 {
		return
	}
	var list []string
	for _, s := range r.running {
		name, _, _ := strings.Cut(s.says, " (")
		name, _, _ = strings.Cut(name, ",") // Three steps must fit on one line.
		list = append(list, fmt.Sprintf("%s %.0f s", name, time.Since(s.since).Seconds()))
	}
	fmt.Fprintf(r.out, "\r\x1b[K  %s …", strings.Join(list, ", "))
}

func (r *reporter) tick() {
	for range time.Tick(time.Second) {
		r.mu.Lock()
		idle := len(r.running) == 0
		r.now()
		r.mu.Unlock()
		if idle {
			return
		}
	}
}

func (r *reporter) say(format string, args ...any) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.print(fmt.Sprintf(format+"\n", args...))
}

func (r *reporter) warn(warning string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.warnings = append(r.warnings, warning)
	r.print("  warning: " + warning + "\n")
}

// warned returns all warnings so far as one text.
func (r *reporter) warned() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return strings.Join(r.warnings, "; ")
}
