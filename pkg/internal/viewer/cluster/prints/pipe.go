//go:build !js

package prints

import (
	"bufio"
	"bytes"
	"os"
	"strconv"
)

// marker starts the line that ends a step. It shares the pipe with the prints,
// which keeps both in order without waiting for the reader.
const marker = "\x00\x1estep "

// Capture is a redirection in progress. Only one may exist at a time, and no
// other goroutine may print meanwhile.
type Capture struct {
	collector
	stdout, stderr, pipe *os.File
	done                 chan Printed
}

// Start redirects the output until Stop is called.
func Start() (*Capture, error) {
	r, w, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	c := &Capture{stdout: os.Stdout, stderr: os.Stderr, pipe: w, done: make(chan Printed)}
	os.Stdout, os.Stderr = w, w
	go func() {
		printed := c.collect(bufio.NewReader(r))
		r.Close()
		c.done <- printed
	}()
	return c, nil
}

func (c *collector) collect(in *bufio.Reader) Printed {
	c.printed = Printed{}
	for {
		text, err := in.ReadSlice(marker[0])
		c.add(bytes.TrimSuffix(text, []byte(marker[:1])))
		if err == bufio.ErrBufferFull {
			continue
		} else if err != nil {
			return c.printed
		}
		if next, _ := in.Peek(len(marker) - 1); string(next) == marker[1:] {
			line, _ := in.ReadString('\n')
			step, _ := strconv.Atoi(string(bytes.TrimSpace([]byte(line[len(next):]))))
			c.end(step)
		}
	}
}

// End attributes everything that was printed since the previous call to the step.
// A negative step discards it.
func (c *Capture) End(step int) { _, _ = c.pipe.WriteString(marker + strconv.Itoa(step) + "\n") }

// Stop restores the output and returns what the steps have printed.
func (c *Capture) Stop() Printed {
	os.Stdout, os.Stderr = c.stdout, c.stderr
	c.pipe.Close()
	return <-c.done
}
