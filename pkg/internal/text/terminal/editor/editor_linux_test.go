package editor

import (
	"bufio"
	"io"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/pty"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
)

func TestEditor(t *testing.T) {
	const up, left = "\x1b[A", "\x1b[D"
	p := pty.Open(t)
	interrupted := make(chan struct{})
	e := Edit(p.Device, terminal.Filter(p.Device), func() { close(interrupted) })
	out, lines := e.Writer(), bufio.NewScanner(e)
	enter := func(keys, want string) {
		t.Helper()
		p.Type(keys + "\r")
		if !lines.Scan() || lines.Text() != want {
			t.Fatalf("the keys %q give %q, want %q", keys, lines.Text(), want)
		}
	}

	p.Type("bala")
	p.See(`^> bala$`)
	io.WriteString(out, "mined ")
	io.WriteString(out, "a \x1b[2Kblock\nunfinished")
	p.See(`^mined a ·\[2Kblock\n> bala$`)
	enter("nce", "balance")
	enter("", "")
	enter("alanc\x1b[1~b\x1b[4~e", "balance")
	enter("lnc\x1bOHb\x1bOC\x1bODa\x1bOCa\x1bOFe", "balance")
	enter("\x1bOA\x1bOB\x1bOA", "balance")
	enter(up, "balance")
	enter("kll 1"+strings.Repeat(left, 4)+"i", "kill 1")
	enter(up+up, "balance")

	p.Type("\x04")
	if lines.Scan() {
		t.Errorf("after Ctrl-D, there is the line %q", lines.Text())
	}
	p.Type("\x03")
	<-interrupted
	e.Close()
	p.See(`> kill 1\n> balance\nunfinished\n$`)
	if !p.Echoes() {
		t.Error("the terminal's settings have not been restored")
	}
}

func TestNoEditorWithoutATerminal(t *testing.T) {
	p := pty.Open(t)
	if Edit(strings.NewReader("status\n"), p.Device, nil) != nil || Edit(p.Device, io.Discard, nil) != nil {
		t.Error("a script, or output to a file, has got an editor")
	}
	t.Setenv("TERM", "dumb")
	if Edit(p.Device, p.Device, nil) != nil || !p.Echoes() {
		t.Error("a terminal that cannot move its cursor has got an editor")
	}
}
