// Package limit keeps what a notebook's cell does within bounds that nobody
// meets in earnest: a page stays quick, and a kernel alive, whatever a cell
// prints and however much memory it wants.
//
// This package is part of Faultline's tooling and is not meant to be imported.
package limit

import (
	"bytes"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"
	"unicode/utf8"
)

// What a cell may show. A page with more text than this is slow.
const (
	Head  = 64 << 10 // bytes that are shown as they come
	Tail  = 8 << 10  // bytes that are shown of the end, if there were more
	Most  = 8 << 20  // bytes after which the cell is ended
	Shown = 64 << 20 // bytes of pictures and other displays, likewise
	Count = 300      // displays, likewise: each is a part of the page
	pause = 50 * time.Millisecond
)

// Output passes on what a cell prints, in few messages. Of a long output it
// shows the beginning as it comes and the end at the end.
type Output struct {
	send func(stream, text string)
	stop func(why string)

	mu       sync.Mutex
	printed  int // bytes, of all streams
	shown    int // bytes of displays
	count    int // displays
	stopped  bool
	sent     time.Time // when the last message went out
	waiting  []piece   // to be sent soon
	timer    *time.Timer
	tail     []piece
	tailSize int
	left     int     // bytes that have left the tail
	lines    int     // line breaks in them
	partial  []piece // for each stream, the first bytes of a character that the next write completes
}

type piece struct {
	stream string
	text   []byte
}

// NewOutput returns an Output. It calls send for each message, one at a time,
// and stop once, with the reason, when the cell prints or shows without end.
func NewOutput(send func(stream, text string), stop func(why string)) *Output {
	return &Output{send: send, stop: stop}
}

// Stream is where the cell writes to one of its streams.
func (o *Output) Stream(name string) io.Writer { return stream{o, name} }

type stream struct {
	output *Output
	name   string
}

func (s stream) Write(p []byte) (int, error) {
	s.output.write(s.name, p)
	return len(p), nil
}

func (o *Output) write(stream string, p []byte) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if i := slices.IndexFunc(o.partial, func(held piece) bool { return held.stream == stream }); i >= 0 {
		p = append(o.partial[i].text, p...)
		o.partial = slices.Delete(o.partial, i, i+1)
	}
	if last := characterStart(p, len(p)-1); last >= 0 && !utf8.FullRune(p[last:]) {
		p, o.partial = p[:last], add(o.partial, stream, p[last:])
	}
	o.print(stream, p)
}

// characterStart moves an index back to the first byte of the character that it is in.
func characterStart(text []byte, at int) int {
	for i := at; 0 <= i && i < len(text) && at-i < utf8.UTFMax; i-- {
		if utf8.RuneStart(text[i]) {
			return i
		}
	}
	return at
}

func (o *Output) print(stream string, p []byte) {
	if room := max(Head-o.printed, 0); room > 0 {
		head := p
		if len(p) > room { // up to the end of the line
			if end := bytes.IndexByte(p[room:], '\n'); end >= 0 && end < Tail {
				head = p[:room+end+1]
			} else {
				head = p[:characterStart(p, room)]
			}
		}
		o.waiting = add(o.waiting, stream, head)
		o.soon()
		o.keep(stream, p[len(head):])
	} else {
		o.keep(stream, p)
	}
	o.printed += len(p)
	if o.printed > Most {
		o.end(fmt.Sprintf("it printed more than %d MB", Most>>20))
	}
}

// end ends the cell; what it still prints is only counted.
func (o *Output) end(why string) {
	if !o.stopped {
		o.stopped = true
		go o.stop(why)
	}
}

// add puts text at the end of a list of pieces.
func add(list []piece, stream string, text []byte) []piece {
	if len(text) == 0 {
		return list
	}
	if last := len(list) - 1; last >= 0 && list[last].stream == stream {
		list[last].text = append(list[last].text, text...)
		return list
	}
	return append(list, piece{stream, bytes.Clone(text)})
}

// keep holds back the end of what was printed.
func (o *Output) keep(stream string, text []byte) {
	if more := characterStart(text, len(text)-Tail); more > 0 {
		o.drop(o.tail)
		o.tail, o.tailSize = nil, 0
		o.drop([]piece{{stream, text[:more]}})
		text = text[more:]
	}
	o.tail = add(o.tail, stream, text)
	o.tailSize += len(text)
	if o.tailSize < 2*Tail { // cut seldom, and much then
		return
	}
	for excess := o.tailSize - Tail; excess > 0; {
		first := &o.tail[0]
		cut := min(excess, len(first.text))
		for cut < len(first.text) && !utf8.RuneStart(first.text[cut]) {
			cut++
		}
		o.drop([]piece{{stream, first.text[:cut]}})
		first.text = bytes.Clone(first.text[cut:])
		excess, o.tailSize = excess-cut, o.tailSize-cut
		if len(first.text) == 0 {
			o.tail = o.tail[1:]
		}
	}
}

func (o *Output) drop(list []piece) {
	for _, p := range list {
		o.left += len(p.text)
		o.lines += bytes.Count(p.text, []byte("\n"))
	}
}

// soon sends what waits, at once if nothing was sent just now.
func (o *Output) soon() {
	if since := time.Since(o.sent); since >= pause {
		o.flush()
	} else if o.timer == nil {
		o.timer = time.AfterFunc(pause-since, o.Flush)
	}
}

// Flush sends what was printed so far, so that a display comes after it.
func (o *Output) Flush() {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.flush()
}

func (o *Output) flush() {
	if o.timer != nil {
		o.timer.Stop()
		o.timer = nil
	}
	for _, p := range o.waiting {
		o.send(p.stream, string(p.text))
		o.sent = time.Now()
	}
	o.waiting = nil
}

// Show counts a display of that many bytes, and says whether there is room for it.
func (o *Output) Show(size int) bool {
	o.mu.Lock()
	o.count++
	many := o.count > Count
	if many {
		o.end(fmt.Sprintf("it showed more than %d things", Count))
	}
	o.mu.Unlock()
	return o.Update(size) && !many
}

// Update is Show for what takes the place of an earlier display.
func (o *Output) Update(size int) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.flush()
	o.shown += size
	if o.shown > Shown {
		o.end(fmt.Sprintf("it showed more than %d MB of pictures", Shown>>20))
		return false
	}
	return true
}

// Close sends the end of what was printed.
func (o *Output) Close() {
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, p := range o.partial {
		o.print(p.stream, p.text)
	}
	o.partial = nil
	o.flush()
	if o.left > 0 {
		// Begin with a whole line, if there is one.
		first := &o.tail[0]
		if end := bytes.IndexByte(first.text, '\n'); end >= 0 && end+1 < o.tailSize {
			o.drop([]piece{{first.stream, first.text[:end+1]}})
			first.text = first.text[end+1:]
		}
		o.send(first.stream, fmt.Sprintf("\n… %s left out …\n\n", counted(o.lines, o.left)))
	}
	for _, p := range o.tail {
		o.send(p.stream, string(p.text))
	}
	o.tail = nil
}

func counted(lines, size int) string {
	if lines > 1 {
		return fmt.Sprintf("%d lines", lines)
	}
	return fmt.Sprintf("%d KB", (size+1023)>>10)
}
