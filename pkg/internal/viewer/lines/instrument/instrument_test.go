package instrument

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// awkward has every kind of statement, in the forms in which an insertion could break it.
const awkward = `package main

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
)

//line cell-3:1
func sign[T ~int](n T) string {
	if n < 0 { return "-" } else if m := n; m == 0 {
		return "0"
	} else if n > 99 {
		panic("large")
	} else {
		return "+"
	}
}

//line cell-4:5
func walk(list []any) (out string) {
	defer func() { if recover() != nil { out += "!" } }()
outer:
	for _, item := range list {
		switch v := item.(type) {
		case int:
			switch {
			case v == 7:
				fallthrough
			case v == 8:
				continue outer
			default:
			}
			out += sign(v) + here()
		case nil:
			goto end
		}
	}
end:
	select {
	default:
	}
	return out
}

//line cell-5:1
var twice = func(f func()) { for range 2 {f()};}

//line cell-5:3
func empty() {}

//line cell-7:1
func jumps(n int) {
	defer at(2)
	defer func() { at(3) }()
	if n == 0 {
		goto reply
	}
	n = 5
reply:
	at(9)
	for i := 0; i < 3 && at(10); i, _ = i+1, at(10) {
		if i == 1 {
			continue
		}
		at(14)
	}
again:
	for ; at(17) && n < 2; n++ {
		for range 2 {
			func() { again: for range 1 { continue again } }()
			continue again
		}
	}
	if n++; n < 4 {
		goto again
	}
	for i := 0; at(26) && i < 2; i++ {
		if i == 0 { at(27) } else if at(27) {}}
	for i := 0; at(28) && i < 2; i++ {
		goto skip
	skip:
		continue
	}
	for i := 0; at(33) && i < 2; i++ {
		defer at(34)}
	goto last
last:
	defer at(37)
	at(38)
}

//line other:1
var calls, wrong = 0, []string{}

// at notes a call whose line is not the current one.
func at(line int) bool {
	calls++
	if now := lines.Current.Here().Line; now != line {
		wrong = append(wrong, fmt.Sprint(now, " for ", line))
	}
	return true
}

func here() string { return fmt.Sprint("<", lines.Current.Here().Line, ">") }

//line cell-6:1
func main() {
	twice(empty)
	fmt.Println(walk([]any{-1, 0, 7, 1, nil}), walk([]any{100}))
	lines.Current = &lines.Tracker{}
	fmt.Println(walk([]any{8, 0}), lines.Current.Here().Line)
	for _, p := range lines.Current.Ran() {
		fmt.Print(p.Cell, ":", p.Line, " ")
	}
	jumps(0)
	fmt.Print("\n", calls, "\n", wrong, "\n", lines.Current.Ran())
}
`

func run(t *testing.T, source []byte) []string {
	t.Helper()
	dir := t.TempDir()
	file, overlay := filepath.Join(dir, "main.go"), filepath.Join(dir, "overlay.json")
	inside, _ := filepath.Abs("testdata/main.go") // where it may import an internal package
	for name, data := range map[string][]byte{file: source, overlay: fmt.Appendf(nil, `{"Replace": {%q: %q}}`, inside, file)} {
		if err := os.WriteFile(name, data, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	out, err := exec.Command("go", "run", "-overlay", overlay, inside).CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s\n%s", err, out, source)
	}
	return strings.Split(string(out), "\n")
}

func TestProbesReportLinesAndChangeNothing(t *testing.T) {
	plain, probed := run(t, []byte(awkward)), run(t, Program([]byte(awkward)))
	if want := "-<0>0<0>+<0> !"; plain[0] != want || probed[0] != want {
		t.Errorf("without probes %q, with probes %q, want %q", plain[0], probed[0], want)
	}
	// After sign has returned, the current line is that of its caller again.
	if want := "0<18> 0"; probed[1] != want {
		t.Errorf("the current lines are %q, want %q", probed[1], want)
	}
	if want := "4:5 4:6 4:7 4:8 4:9 4:10 4:11 4:14 4:15 4:16 4:18 3:1 3:2 3:3 4:23 4:24 4:25 4:27 "; probed[2] != want {
		t.Errorf("these lines ran: %q, want %q", probed[2], want)
	}
	if probed[3] != plain[3] || probed[4] != "[]" {
		t.Errorf("after jumps, %s calls instead of %s were made, and these had a wrong line: %s", probed[3], plain[3], probed[4])
	}
	if ran := probed[5]; !strings.Contains(ran, "cell [7], line 9 ") || strings.Contains(ran, "cell [7], line 7 ") {
		t.Errorf("the line after the label has run, and the one before it has not, but the lines are %s", ran)
	}
}

func TestOriginalUndoesProgram(t *testing.T) {
	probed := Program([]byte(awkward))
	if bytes.Equal(probed, []byte(awkward)) || string(Original(probed)) != awkward || string(Original([]byte(awkward))) != awkward {
		t.Errorf("the program with probes is\n%s", probed)
	}
	for _, source := range []string{awkward + "func (", strings.Replace(awkward, "outer", alias, 2), "package main\nfunc f() {}"} {
		if string(Program([]byte(source))) != source {
			t.Errorf("this has got probes:\n%s", source)
		}
	}
}
