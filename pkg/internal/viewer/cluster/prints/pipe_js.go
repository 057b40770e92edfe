package prints

import "syscall/js"

// Capture is a redirection in progress. A browser has no pipes, so it replaces the
// JavaScript function through which Go writes to files.
type Capture struct {
	collector
	fs, write js.Value
	ours      js.Func
}

// Start redirects the output until Stop is called.
func Start() (*Capture, error) {
	fs := js.Global().Get("fs")
	c := &Capture{collector: collector{printed: Printed{}}, fs: fs, write: fs.Get("write")}
	c.ours = js.FuncOf(func(_ js.Value, args []js.Value) any { // fd, buffer, offset, length, position, callback
		if args[0].Int() > 2 {
			return c.write.Invoke(args[0], args[1], args[2], args[3], args[4], args[5])
		}
		text := make([]byte, args[1].Length())
		js.CopyBytesToGo(text, args[1])
		c.add(text[args[2].Int():][:args[3].Int()])
		return args[5].Invoke(nil, args[3])
	})
	fs.Set("write", c.ours)
	return c, nil
}

// End attributes everything that was printed since the previous call to the step.
// A negative step discards it.
func (c *Capture) End(step int) { c.end(step) }

// Stop restores the output and returns what the steps have printed.
func (c *Capture) Stop() Printed {
	c.fs.Set("write", c.write)
	c.ours.Release()
	return c.printed
}
