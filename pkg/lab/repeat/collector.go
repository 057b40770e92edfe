package repeat

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
	"sync"

	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/limit"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// collector is the standard output of a repeat. It separates the records of package
// live from printed text, and gathers both as a cell's outputs.
type collector struct {
	marker string
	limit  *limit.Output
	line   []byte // the incomplete last line
	record bool   // whether that line is a record, without its marker
	answer string
	err    error

	mu      sync.Mutex // limit also sends from a timer
	outputs []map[string]any
}

func newCollector(marker string, stop func(why string)) *collector {
	c := &collector{marker: marker, outputs: []map[string]any{}}
	c.limit = limit.NewOutput(c.addText, stop)
	return c
}

func (c *collector) Write(p []byte) (int, error) {
	for piece := range bytes.Lines(p) {
		c.line = append(c.line, piece...)
		complete := piece[len(piece)-1] == '\n'
		if !c.record {
			c.takeText(complete)
		}
		if c.record && (complete || len(c.line) > limit.Shown) {
			c.takeRecord()
		}
	}
	return len(p), nil
}

// takeText passes on the text before a marker, or all that cannot be the start of one.
func (c *collector) takeText(complete bool) {
	text, rest, found := bytes.Cut(c.line, []byte(c.marker))
	if !found && !complete {
		end := max(len(text)-len(c.marker), 0)
		text, rest = text[:end], text[end:]
	}
	_, _ = c.limit.Stream("stdout").Write(text) // never fails
	c.line, c.record = append(c.line[:0], rest...), found
}

func (c *collector) takeRecord() {
	kind, content := c.line[0], c.line[1:]
	c.line, c.record = c.line[:0], false
	if !c.limit.Show(len(content)) {
		return
	}
	if kind == live.AnswerRecord {
		c.answer = string(content)
		return
	}
	var data map[string]any
	if err := json.Unmarshal(content, &data); err != nil {
		c.err = fmt.Errorf("an output of the cell cannot be read: %w", err)
		return
	}
	delete(data, program.VerdictMark)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.outputs = append(c.outputs, map[string]any{"output_type": "display_data", "data": data, "metadata": map[string]any{}})
}

func (c *collector) addText(stream, text string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if n := len(c.outputs); n > 0 && c.outputs[n-1]["name"] == stream {
		c.outputs[n-1]["text"] = c.outputs[n-1]["text"].(string) + text
		return
	}
	c.outputs = append(c.outputs, map[string]any{"output_type": "stream", "name": stream, "text": text})
}

// close must be called when the program has ended, before the outputs are read.
func (c *collector) close() error {
	if !c.record {
		c.takeText(true)
	}
	c.limit.Close()
	return c.err
}

// printed returns what the program has written to a stream.
func (c *collector) printed(stream string) string {
	var text strings.Builder
	for _, output := range c.outputs {
		if output["name"] == stream {
			text.WriteString(output["text"].(string))
		}
	}
	return strings.TrimSpace(text.String())
}
