package sandbox

import (
	"context"
	"strconv"

	"github.com/tetratelabs/wazero/api"

	"github.com/faultline-go/faultline/pkg/sim"
)

// newborn is an instance in which the submission has just initialised itself. All
// begin alike, so that this is done once: later boots are copies of it.
type newborn struct {
	memory  []byte
	globals []uint64
	clock   fakeClock
	random  sim.Rand
	sink    sink
}

// take gives an instance in which the submission has initialised itself.
func (p *Program) take() (*instance, error) {
	ctx := context.Background()
	if p.born == nil {
		i, err := p.newInstance(ctx, "_initialize")
		if err == nil {
			p.born = i.remember()
		}
		return i, err
	}
	if n := len(p.idle); n > 0 {
		i := p.idle[n-1]
		p.idle = p.idle[:n-1]
		i.become(p.born)
		return i, nil
	}
	i, err := p.newInstance(ctx)
	if err == nil {
		i.become(p.born)
	}
	return i, err
}

// give takes an instance back. It is used again only if its memory has a newborn's size, so
// that each boot can grow by the same amount, and finds zeros there.
func (p *Program) give(ctx context.Context, i *instance) {
	usable := !i.failed && p.born != nil
	if usable && i.memory() > len(p.born.memory) {
		i.linear.shrink(i.module.Memory(), len(p.born.memory))
	}
	if !usable || i.memory() != len(p.born.memory) {
		i.close(ctx)
		return
	}
	p.idle = append(p.idle, i)
}

func (i *instance) remember() *newborn {
	view, _ := i.module.Memory().Read(0, i.module.Memory().Size())
	b := &newborn{memory: append([]byte(nil), view...), clock: i.clock, random: *i.random.Rand, sink: *i.sink}
	b.sink.said = append([]byte(nil), i.sink.said...)
	for _, g := range i.globals {
		b.globals = append(b.globals, g.Get())
	}
	return b
}

func (i *instance) become(b *newborn) {
	if missing := len(b.memory) - i.memory(); missing > 0 {
		i.module.Memory().Grow(uint32(missing >> 16))
	}
	i.module.Memory().Write(0, b.memory)
	for n, g := range i.globals {
		g.Set(b.globals[n])
	}
	i.clock, *i.random.Rand = b.clock, b.random
	i.sink.said, i.sink.last = append(i.sink.said[:0], b.sink.said...), b.sink.last
	i.address, i.room = 0, 0
}

// variables are the module's mutable globals, which fit exports.
func variables(module api.Module) []api.MutableGlobal {
	var list []api.MutableGlobal
	for n := 0; ; n++ {
		g, ok := module.ExportedGlobal(globalName + strconv.Itoa(n)).(api.MutableGlobal)
		if !ok {
			return list
		}
		list = append(list, g)
	}
}
