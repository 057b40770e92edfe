package program

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/viewer/lines/instrument"
)

var crashing = []struct{ body, message, printed, frames string }{
	{`panic("the bank is gone")`, "panic: the bank is gone", "", "[cell [3], line 2]"},
	{`panic("two\nlines")`, "panic: two", "", "[cell [3], line 2]"},
	{`var p *int; *p = 1`, "panic: runtime error: invalid memory address or nil pointer dereference", "", ""},
	{`println("hello"); var p *int; *p = 1`, "panic: runtime error: invalid memory address or nil pointer dereference", "hello\n", "[cell [3], line 2]"},
	{`clerk{}.add(3)`, "panic: runtime error: index out of range [3] with length 0", "", "[clerk.add, cell [7], line 5 cell [3], line 2]"},
	{`deep(1)`, "A function calls itself too deeply, or without end (stack overflow).", "", ""},
	{`select {}`, "The cell waits for ever: all goroutines are asleep (deadlock).", "", "[cell [3], line 2]"},
	{`panic(struct{ a *int }{})`, "panic with a value that cannot be printed", "", "[cell [3], line 2]"},
	{`println("panic: no, only a joke")`, "", "panic: no, only a joke\n", ""},
	{`print("pan"); println("ic")`, "", "panic\n", ""},
}

// crasher is a program that does what its argument names.
func crasher(t *testing.T) string {
	t.Helper()
	var b strings.Builder
	b.WriteString("package main\n\nimport (\n\"os\"\n\"runtime/debug\"\n)\n\nfunc main() {\ndebug.SetMaxStack(1 << 20)\nswitch os.Args[1] {\n")
	for i, c := range crashing {
		fmt.Fprintf(&b, "case \"%d\":\n//line cell-3:2\n%s\n", i, c.body)
	}
	b.WriteString("}\n}\n\n//line cell-7:4\nfunc (clerk) add(n int) {\n_ = []int{}[n]\n}\n\ntype clerk struct{}\n\nfunc deep(n int) int { return deep(n+1) + 1 }\n")
	file := filepath.Join(t.TempDir(), "main.go")
	if err := os.WriteFile(file, []byte(b.String()), 0o644); err != nil {
		t.Fatal(err)
	}
	exe := file + ".exe"
	if said, err := exec.Command("go", "build", "-ldflags=-s -w", "-o", exe, file).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, said)
	}
	return exe
}

// TestCrash runs programs that end badly, and reads what Go says of them.
func TestCrash(t *testing.T) {
	exe := crasher(t)
	for i, c := range crashing {
		var printed strings.Builder
		w := NewCrashWriter(&printed, func() {})
		cmd := exec.Command(exe, strconv.Itoa(i))
		cmd.Stderr = w
		err := cmd.Run()
		crash := w.Close()
		if (crash != nil) != (err != nil) {
			t.Errorf("%s: it ended with %v, and the crash is %v", c.body, err, crash)
			continue
		}
		if crash == nil {
			crash = &Crash{}
		}
		if crash.Message != c.message || printed.String() != c.printed {
			t.Errorf("%s: %q, printed %q", c.body, crash.Message, printed.String())
		}
		if c.frames != "" && fmt.Sprint(crash.Frames) != c.frames {
			t.Errorf("%s: frames %v, want %s", c.body, crash.Frames, c.frames)
		}
		if slices.ContainsFunc(crash.Frames, func(f Frame) bool { return f.Cell == 0 }) {
			t.Errorf("%s: a frame in no cell: %v", c.body, crash.Frames)
		}
	}
}

// A pipe may deliver a program's last words and any part of Go's report in one piece.
func TestCrashAfterAnUnfinishedLine(t *testing.T) {
	const own = "recovered from a panic: no harm\nworking"
	exe := crasher(t)
	for i, c := range crashing {
		if c.printed != "" {
			continue
		}
		report, _ := exec.Command(exe, strconv.Itoa(i)).CombinedOutput() // It fails on purpose.
		firstLine := slices.Index(report, '\n')
		for cut := firstLine; cut <= min(len(report), 300); cut++ {
			var printed strings.Builder
			w := NewCrashWriter(&printed, func() {})
			fmt.Fprintf(w, "%s%s", own, report[:cut])
			fmt.Fprintf(w, "%s", report[cut:])
			if crash := w.Close(); crash == nil || crash.Message != c.message || printed.String() != own {
				t.Fatalf("%s, cut at %d: the crash is %v, and %q was printed", c.body, cut, crash, &printed)
			}
		}
	}
}

func TestALogThatMentionsAPanicIsPassedOn(t *testing.T) {
	for _, log := range []string{
		"12:00 panic: no harm\n12:01 going on\n",
		"12:00 panic: no harm\n\tdetails\n\n12:01 going on\n",
		"12:00 panic: no harm\ngoroutine 1 [running]:\n", // from debug.Stack
		"12:00 panic: " + strings.Repeat("long ", mostHeld),
	} {
		var printed strings.Builder
		w := NewCrashWriter(&printed, func() { t.Errorf("%.60q has stopped the program", log) })
		fmt.Fprint(w, log)
		if printed.String() != log || w.Close() != nil {
			t.Errorf("%.60q was taken for a crash", log)
		}
	}
}

// TestCrashAtMemoryLimit reads the beginnings of reports from Go 1.26. Which of them
// a program gets is a matter of chance, so they are recorded.
func TestCrashAtMemoryLimit(t *testing.T) {
	const (
		memory = "The cell has exceeded its memory limit: does something keep growing?"
		stack  = "\n\ngoroutine 0 gp=0x556dc0 m=0 mp=0x557b80 [idle]:\n"
		signal = "SIGSEGV: segmentation violation\nPC=0x42c95d m=0 sigcode=1 addr=0x0" + stack
	)
	for _, c := range []struct{ report, want string }{
		{"fatal error: runtime: out of memory" + stack, memory},
		{"fatal error: runtime: out of memory\n\nruntime stack:\nruntime.throw()" + stack, memory},
		{"runtime: out of memory: cannot allocate\nfatal error: out of memory" + stack, memory},
		{"fatal error: runtime: cannot allocate memory" + stack, memory},
		{"fatal error: out of memory allocating heap arena metadata" + stack, memory},
		{"runtime/cgo: pthread_create failed: Resource temporarily unavailable\nSIGABRT: abort" + stack, memory},
		{"runtime/cgo: runtime/cgo: pthread_create failed: Resource temporarily unavailable" + stack, memory}, // two threads at once
		{signal + "runtime.(*spanQueue).tryDrain(0x7fff00000400?, 0x4350e5?, 0x5571c8?)\n", memory},
		{signal + "runtime.cgocall(0x4350e5, 0x5571c8)\n", "SIGSEGV: segmentation violation"},
		{"panic: out of memory" + stack, "panic: out of memory"},
	} {
		var printed strings.Builder
		w := NewCrashWriter(&printed, func() {})
		for _, letter := range c.report {
			fmt.Fprint(w, string(letter))
		}
		if crash := w.Close(); crash == nil || crash.Message != c.want || printed.Len() > 0 {
			t.Errorf("%q: the crash is %v, and %q was printed", c.report, crash, printed.String())
		}
		fmt.Fprint(w, "working"+c.report)
		if crash := w.Close(); crash == nil || crash.Message != c.want || printed.String() != "working" {
			t.Errorf("%q within a line: the crash is %v, and %q was printed", c.report, crash, &printed)
		}
	}
}

func TestACrashQuotesItsLines(t *testing.T) {
	file := []byte("package main\n\n//line cell-7:4\nfunc (clerk) add(n int) {\n\t_ = []int{}[n]\n}\n\n//line cell-3:1\nfunc main() {\nclerk{}.add(3)\n}\n")
	crash := &Crash{Message: "panic: no", Frames: []Frame{{"clerk.add", 7, 5}, {"main", 3, 2}}}
	const want = "\n    in clerk.add, cell [7], line 5\n        _ = []int{}[n]\n    in line 2\n        clerk{}.add(3)"
	for _, file := range [][]byte{file, instrument.Program(file)} {
		if got := crash.In(file).Where(3); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
