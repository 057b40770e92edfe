// Package prints captures what a program writes to os.Stdout and os.Stderr, and
// attributes it to the numbered step that was running at the time.
package prints

import "strings"

const (
	perStep = 2 << 10   // bytes that are kept of one step
	inAll   = 256 << 10 // and of all steps
	cutNote = "… (more was printed)"
)

// Printed holds the text of each step that printed something, by step.
type Printed map[int]string

// collector keeps the text of the steps, within the limits.
type collector struct {
	printed Printed
	current strings.Builder
	cut     bool
	total   int
	tail    []byte // the end of everything that was printed
	bytes   int    // and its length
}

// Tail returns the end of what was printed in all steps, and the number of all
// bytes. Call it after Stop.
func (c *collector) Tail() (text string, bytes int) {
	return string(c.tail[max(len(c.tail)-perStep, 0):]), c.bytes
}

func (c *collector) add(text []byte) {
	if c.tail, c.bytes = append(c.tail, text...), c.bytes+len(text); len(c.tail) > 2*perStep {
		c.tail = append(c.tail[:0], c.tail[len(c.tail)-perStep:]...)
	}
	room := max(min(perStep-c.current.Len(), inAll-c.total), 0)
	if len(text) > room {
		text, c.cut = text[:room], true
	}
	c.current.Write(text)
	c.total += len(text)
}

// end attributes the text since the previous call to a step. A negative step discards it.
func (c *collector) end(step int) {
	text := c.current.String()
	if c.cut {
		text += cutNote
	}
	if step < 0 {
		c.total -= c.current.Len()
	} else if text != "" {
		c.printed[step] += strings.ToValidUTF8(text, "\uFFFD")
	}
	c.current.Reset()
	c.cut = false
}
