// Package editor reads lines from a terminal.
package editor

import (
	"bytes"
	"io"
	"os"
	"strings"
	"sync"

	"golang.org/x/term"

	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
)

// Editor reads lines from a terminal, with line editing and a history. Output that goes
// through it appears above the line that is being typed.
type Editor struct {
	keys, screen *os.File
	line         *term.Terminal
	restore      *term.State
	filtered     bool
	interrupt    func()
	typed        chan string
	unread       string
	writers      []*lineWriter
}

// typeAhead is the number of lines that may wait while a command is running.
const typeAhead = 4096

// Edit takes over a terminal until Close is called. It returns nil unless both streams are
// a terminal that can move its cursor. Ctrl-C then sends no signal, but calls interrupt.
func Edit(in io.Reader, out io.Writer, interrupt func()) *Editor {
	keys, isFile := in.(*os.File)
	if !isFile || !terminal.Is(in) || !terminal.Is(out) || os.Getenv("TERM") == "dumb" {
		return nil
	}
	restore, err := term.MakeRaw(int(keys.Fd()))
	if err != nil {
		return nil
	}
	e := &Editor{keys: keys, screen: terminal.Raw(out).(*os.File), restore: restore, interrupt: interrupt}
	e.filtered = terminal.Raw(out) != out
	e.typed = make(chan string, typeAhead)
	e.line = term.NewTerminal(struct {
		io.Reader
		io.Writer
	}{&keyReader{in: device{e}}, device{e}}, "> ")
	e.line.History = history{e.line.History}
	e.fit()
	go e.readLines()
	return e
}

func (e *Editor) readLines() {
	for {
		line, err := e.line.ReadLine()
		if err != nil && err != term.ErrPasteIndicator {
			break
		}
		e.typed <- line + "\n"
	}
	close(e.typed)
	io.Copy(io.Discard, device{e}) // Ctrl-C must still interrupt the last command
}

// fit follows the size of the window, on which the wrapping of a long line depends.
func (e *Editor) fit() {
	if width, height, err := term.GetSize(int(e.screen.Fd())); err == nil && width > 0 {
		e.line.SetSize(width, height)
	}
}

// Read returns the lines that have been entered. They end with Ctrl-D or Ctrl-C.
func (e *Editor) Read(p []byte) (int, error) {
	if e.unread == "" {
		line, ok := <-e.typed
		if !ok {
			return 0, io.EOF
		}
		e.unread = line
	}
	n := copy(p, e.unread)
	e.unread = e.unread[n:]
	return n, nil
}

// Writer returns a new stream of output. It holds back an unfinished line, which the prompt
// would otherwise overwrite.
func (e *Editor) Writer() io.Writer {
	w := &lineWriter{editor: e}
	e.writers = append(e.writers, w)
	if e.filtered {
		return terminal.StrictFilter(w)
	}
	return w
}

// Close shows the remaining output, removes the prompt, and restores the terminal's settings.
func (e *Editor) Close() {
	for _, w := range e.writers {
		w.flush()
	}
	e.screen.WriteString("\r\x1b[K")
	term.Restore(int(e.keys.Fd()), e.restore)
}

// device is the terminal as package term sees it.
type device struct{ editor *Editor }

func (d device) Read(p []byte) (int, error) {
	const ctrlC = 3
	n, err := d.editor.keys.Read(p)
	if bytes.IndexByte(p[:n], ctrlC) >= 0 {
		d.editor.interrupt()
	}
	d.editor.fit()
	return n, err
}

func (d device) Write(p []byte) (int, error) { return d.editor.screen.Write(p) }

// history leaves out empty lines and repetitions.
type history struct{ term.History }

func (h history) Add(line string) {
	if strings.TrimSpace(line) != "" && (h.Len() == 0 || h.At(0) != line) {
		h.History.Add(line)
	}
}

type lineWriter struct {
	editor  *Editor
	mu      sync.Mutex
	pending []byte
}

func (w *lineWriter) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.pending = append(w.pending, p...)
	if end := bytes.LastIndexByte(w.pending, '\n') + 1; end > 0 {
		w.editor.fit()
		if _, err := w.editor.line.Write(w.pending[:end]); err != nil {
			return 0, err
		}
		w.pending = w.pending[end:]
	}
	return len(p), nil
}

func (w *lineWriter) flush() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.pending) > 0 {
		w.editor.line.Write(append(w.pending, '\n'))
		w.pending = nil
	}
}
