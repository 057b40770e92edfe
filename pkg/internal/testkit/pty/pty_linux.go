package pty

import (
	"fmt"
	"os"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// Terminal is a pseudo-terminal that is so wide that no line wraps.
type Terminal struct {
	// Device is the end that the program under test reads and writes.
	Device *os.File

	t       testing.TB
	master  *os.File
	mu      sync.Mutex
	written []byte
}

// Open returns a terminal that is closed when the test ends.
func Open(t testing.TB) *Terminal {
	t.Helper()
	t.Setenv("TERM", "xterm")
	must := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	fd, err := unix.Open("/dev/ptmx", unix.O_RDWR|unix.O_NOCTTY|unix.O_CLOEXEC|unix.O_NONBLOCK, 0)
	must(err)
	must(unix.IoctlSetPointerInt(fd, unix.TIOCSPTLCK, 0))
	must(unix.IoctlSetWinsize(fd, unix.TIOCSWINSZ, &unix.Winsize{Row: 50, Col: 500}))
	number, err := unix.IoctlGetInt(fd, unix.TIOCGPTN)
	must(err)
	p := &Terminal{t: t, master: os.NewFile(uintptr(fd), "/dev/ptmx")}
	p.Device, err = os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_RDWR|unix.O_NOCTTY, 0)
	must(err)
	t.Cleanup(func() {
		p.master.Close()
		p.Device.Close()
	})
	go p.watch()
	return p
}

func (p *Terminal) watch() {
	for buffer := make([]byte, 4096); ; {
		n, err := p.master.Read(buffer)
		if err != nil {
			return
		}
		p.mu.Lock()
		p.written = append(p.written, buffer[:n]...)
		p.mu.Unlock()
	}
}

// Type presses keys.
func (p *Terminal) Type(keys string) {
	p.t.Helper()
	if _, err := p.master.WriteString(keys); err != nil {
		p.t.Fatal(err)
	}
}

// Echoes reports whether the terminal has its usual settings, in which it shows what is typed.
func (p *Terminal) Echoes() bool {
	settings, err := unix.IoctlGetTermios(int(p.Device.Fd()), unix.TCGETS)
	return err == nil && settings.Lflag&unix.ECHO != 0
}

var token = regexp.MustCompile(`(?s)\x1b\[(\d*)([CDK])|.`)

// Screen returns all lines as a person would see them, without trailing spaces. It obeys the
// escape sequences that move the cursor within a line, and the one that erases the rest of it.
func (p *Terminal) Screen() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	var lines []string
	var line []rune
	column := 0
	for _, m := range token.FindAllStringSubmatch(string(p.written), -1) {
		distance, _ := strconv.Atoi(m[1])
		switch {
		case m[2] == "C":
			column += max(distance, 1)
		case m[2] == "D":
			column = max(column-max(distance, 1), 0)
		case m[2] == "K":
			line = line[:min(column, len(line))]
		case m[0] == "\r":
			column = 0
		case m[0] == "\n":
			lines, line = append(lines, strings.TrimRight(string(line), " ")), nil
		default:
			for len(line) <= column {
				line = append(line, ' ')
			}
			line[column] = []rune(m[0])[0]
			column++
		}
	}
	return strings.Join(append(lines, strings.TrimRight(string(line), " ")), "\n")
}

// See waits until the screen matches a regular expression.
func (p *Terminal) See(pattern string) {
	p.t.Helper()
	want := regexp.MustCompile(pattern)
	for deadline := time.Now().Add(3 * time.Minute); !want.MatchString(p.Screen()); {
		if time.Now().After(deadline) {
			p.t.Fatalf("the screen does not match %q:\n%s", pattern, p.Screen())
		}
		time.Sleep(20 * time.Millisecond)
	}
}
