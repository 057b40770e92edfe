package limit

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"
)

// notebook gathers what a cell shows.
type notebook struct {
	text     strings.Builder
	messages int
	ended    chan string
}

func newNotebook() (*notebook, *Output) {
	n := &notebook{ended: make(chan string, 9)}
	return n, NewOutput(func(_, text string) {
		n.text.WriteString(text)
		n.messages++
	}, func(why string) { n.ended <- why })
}

func TestAShortOutputComesWholeAndAtOnce(t *testing.T) {
	n, o := newNotebook()
	fmt.Fprintln(o.Stream("stdout"), "one")
	if n.text.String() != "one\n" {
		t.Errorf("the first line waits: %q", n.text.String())
	}
	fmt.Fprintln(o.Stream("stderr"), "two")
	fmt.Fprint(o.Stream("stdout"), "three")
	o.Close()
	if n.text.String() != "one\ntwo\nthree" {
		t.Errorf("got %q", n.text.String())
	}
}

func TestAnEndlessOutputShowsItsBeginningAndEnd(t *testing.T) {
	n, o := newNotebook()
	out, i := o.Stream("stdout"), 0
	for ; len(n.ended) == 0; i++ {
		fmt.Fprintln(out, i)
	}
	fmt.Fprintln(out, "last words")
	o.Close()
	text := n.text.String()
	if !strings.HasPrefix(text, "0\n1\n2\n") || !strings.HasSuffix(text, fmt.Sprintf("\n%d\nlast words\n", i-1)) {
		t.Errorf("the output begins %q and ends %q", text[:20], text[len(text)-40:])
	}
	if len(text) > Head+3*Tail {
		t.Errorf("%d bytes were shown", len(text))
	}
	shown := strings.Count(text, "\n") - 4 // the sentence's own lines, and the last words
	var left int
	if _, rest, ok := strings.Cut(text, "\n… "); !ok {
		t.Error("no sentence says that lines are left out")
	} else if _, err := fmt.Sscanf(rest, "%d lines left out …", &left); err != nil || left+shown != i {
		t.Errorf("%d lines left out and %d shown are not the %d printed (%v)", left, shown, i, err)
	}
	if why := <-n.ended; why != "it printed more than 8 MB" || len(n.ended) > 0 {
		t.Errorf("the cell was ended because %q", why)
	}
}

func TestManyPrintsAreFewMessages(t *testing.T) {
	n, o := newNotebook()
	start := time.Now()
	for range 10_000 {
		fmt.Fprint(o.Stream("stdout"), "x")
	}
	o.Close()
	if most := int(time.Since(start)/pause) + 2; n.messages > most {
		t.Errorf("%d messages, more than %d", n.messages, most)
	}
	if n.text.Len() != 10_000 {
		t.Errorf("%d bytes arrived", n.text.Len())
	}
}

func TestOneLongLine(t *testing.T) {
	n, o := newNotebook()
	o.write("stdout", []byte(strings.Repeat("a", Head+5*Tail)+"z"))
	o.Close()
	if text := n.text.String(); !strings.HasSuffix(text, "az") || !strings.Contains(text, "KB left out") {
		t.Errorf("it ends %q", text[len(text)-40:])
	}
}

func TestPicturesWithoutEnd(t *testing.T) {
	n, o := newNotebook()
	fmt.Fprint(o.Stream("stdout"), "a")
	fmt.Fprint(o.Stream("stdout"), "b")
	if !o.Show(1) || n.text.String() != "ab" {
		t.Errorf("a picture comes before what was printed: %q", n.text.String())
	}
	if o.Show(Shown) {
		t.Error("there is room for everything")
	}
	if why := <-n.ended; !strings.Contains(why, "64 MB of pictures") {
		t.Error(why)
	}
}

func TestDisplaysWithoutEnd(t *testing.T) {
	n, o := newNotebook()
	for i := range Count {
		if !o.Show(1) || !o.Update(1) {
			t.Fatalf("there is no room for display %d", i+1)
		}
	}
	if o.Show(1) {
		t.Error("there is room for any number")
	}
	if why := <-n.ended; why != "it showed more than 300 things" {
		t.Error(why)
	}
}

// A message is JSON, in which half a character becomes U+FFFD.
func TestNoMessageEndsInsideACharacter(t *testing.T) {
	for _, size := range []int{1, 7, 4096, Head + 1} {
		for _, line := range []string{"→ 節点 µs 😀\n", "節😀"} {
			var all strings.Builder
			o := NewOutput(func(_, text string) {
				if all.WriteString(text); !utf8.ValidString(text) {
					t.Fatalf("with writes of %d bytes, a message is %.40q…", size, text)
				}
			}, func(string) {})
			for piece := range slices.Chunk([]byte(strings.Repeat(line, 30_000)), size) {
				o.Stream("stdout").Write(piece)
				o.Flush()
			}
			if o.Close(); !strings.HasPrefix(all.String(), line+line) || !strings.HasSuffix(all.String(), line+line) {
				t.Errorf("with writes of %d bytes, the beginning or the end is missing", size)
			}
		}
	}
	n, o := newNotebook()
	fmt.Fprint(o.Stream("stdout"), "a\xe2\x86")
	if o.Close(); n.text.String() != "a\xe2\x86" {
		t.Errorf("an incomplete last character is lost: %q", n.text.String())
	}
}
