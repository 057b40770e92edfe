//go:build !js

package nb

import (
	"encoding/gob"
	"fmt"
	"os"
	"sync"

	"github.com/janpfeifer/gonb/gonbui/protocol"
)

func toKernel(data *protocol.DisplayData) error {
	sending.Lock()
	defer sending.Unlock()
	if kernel == nil {
		var err error
		if kernel, err = openPipes(); err != nil {
			return err
		}
	}
	return kernel.send(data)
}

// inNotebook says whether a kernel has started this program.
var inNotebook = os.Getenv(protocol.GONB_PIPE_ENV) != ""

// pipes are the way to GoNB's kernel and back. gonbui does the same and brings a
// hundred packages with it, which would double what a cell takes to link.
type pipes struct {
	out  *gob.Encoder
	in   *gob.Decoder
	sent int
}

var (
	sending sync.Mutex // a cell may show things from several goroutines
	kernel  *pipes
)

func openPipes() (*pipes, error) {
	out, err := os.OpenFile(os.Getenv(protocol.GONB_PIPE_ENV), os.O_WRONLY, 0)
	if err != nil {
		return nil, err
	}
	in, err := os.Open(os.Getenv(protocol.GONB_PIPE_BACK_ENV))
	if err != nil {
		return nil, err
	}
	return &pipes{out: gob.NewEncoder(out), in: gob.NewDecoder(in)}, nil
}

// send writes the display and then asks for an answer.
func (p *pipes) send(data *protocol.DisplayData) error {
	if data != nil {
		if err := p.out.Encode(data); err != nil {
			return err
		}
	}
	p.sent++
	ask := protocol.CommValue{Address: protocol.GonbuiSyncAddress, Value: p.sent}
	if err := p.out.Encode(&protocol.DisplayData{Data: map[protocol.MIMEType]any{protocol.MIMECommValue: ask}}); err != nil {
		return err
	}
	for {
		var answer protocol.CommValue
		if err := p.in.Decode(&answer); err != nil {
			return fmt.Errorf("no answer arrived: %w", err)
		}
		if answer.Address == protocol.GonbuiSyncAckAddress && answer.Value == p.sent {
			return nil
		}
	}
}
