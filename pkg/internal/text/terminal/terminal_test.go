package terminal

import (
	"os/exec"
	"strings"
	"testing"
)

func TestFilter(t *testing.T) {
	const text = "a\x1b[2J\a\tb\r\n\rc\u009b2J µ→\n"
	for strict, want := range map[bool]string{true: "a·[2J·\tb\r\n·c·2J µ→\n", false: "a·[2J·\tb\r\n\rc\u009b2J µ→\n"} {
		for cut := range len(text) {
			if cut > 0 && text[cut-1] == '\r' {
				continue
			}
			var out strings.Builder
			f := &filter{out: &out, strict: strict}
			for _, part := range []string{text[:cut], text[cut:]} {
				if n, err := f.Write([]byte(part)); n != len(part) || err != nil {
					t.Fatal(n, err)
				}
			}
			if out.String() != want {
				t.Errorf("strict is %v, cut at %d: got %q, want %q", strict, cut, out.String(), want)
			}
		}
	}
}

func TestAShellReadsWhatIsQuoted(t *testing.T) {
	for path, want := range map[string]string{"run (1).json": "", "Zoë's $(echo x) `y`;*.json": "", "a/b.json": "", "-x.json": "./-x.json"} {
		if want == "" {
			want = path
		}
		if got, err := exec.Command("sh", "-c", "printf '<%s>' "+Quote(path)).Output(); err != nil || string(got) != "<"+want+">" {
			t.Errorf("the shell reads %s as %s (%v)", Quote(path), got, err)
		}
	}
}
